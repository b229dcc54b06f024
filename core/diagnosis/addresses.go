package diagnosis

import (
	"net/netip"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file finds the advertised addresses that no other machine can use.

// checkAddresses flags each broker that advertises a nonroutable address. Unlike loopback, that is not a way to run
// a cluster on one machine or to keep a listener private: Kafka refuses to start with it, but recognizes only the
// spelling "0.0.0.0" (KafkaConfig.validateValues).
func (c *cluster) checkAddresses() {
	for _, id := range sortedKeys(c.brokers) {
		if slices.ContainsFunc(c.brokers[id].Endpoints, isNonroutable) {
			c.symptoms = append(c.symptoms, symptom{
				kind: nonroutableAddress.kind, cause: nonroutableAddress, broker: id,
				subject: subject{znode: zkdata.BrokerIDPath(id)},
			})
		}
	}
}

// findLoopbackBrokers finds the brokers that advertise only loopback addresses. That works if the whole cluster and
// its clients are on one machine, which the znodes cannot tell.
func (c *cluster) findLoopbackBrokers([]*partition) exposure {
	return exposure{brokers: filter(sortedKeys(c.brokers), func(id kafka.BrokerID) bool {
		endpoints := c.brokers[id].Endpoints
		return len(endpoints) > 0 && len(filter(endpoints, isLoopback)) == len(endpoints)
	})}
}

// loopbackName matches the names in RFC 6761 and in the usual /etc/hosts files.
var loopbackName = regexp.MustCompile(`(?i)^((.+\.)?localhost|localhost[46]?(\.localdomain[46]?)?|` +
	`ip6-(localhost|loopback))\.?$`)

// isLoopback includes an empty host, as Java's InetAddress does.
func isLoopback(e kafka.Endpoint) bool {
	return e.Host == "" || loopbackName.MatchString(e.Host) || parseIP(e.Host).IsLoopback()
}

// isNonroutable reports whether the host is an address that names no machine: a wildcard, the rest of 0.0.0.0/8,
// or a multicast or broadcast address.
func isNonroutable(e kafka.Endpoint) bool {
	ip := parseIP(e.Host)
	return ip.IsUnspecified() || ip.IsMulticast() ||
		ip.Is4() && (ip.As4()[0] == 0 || ip.As4() == [4]byte{255, 255, 255, 255})
}

// parseIP returns the zero Addr for a host name. Java reads an IPv4 address as decimal, even with leading zeros
// (IPAddressUtil.textToNumericFormatV4). Failing that, the system's resolver also accepts octal and hexadecimal.
func parseIP(host string) netip.Addr {
	if ip, err := netip.ParseAddr(strings.Trim(host, "[]")); err == nil {
		return ip.WithZone("").Unmap()
	}
	if ip := parseIPv4(host, 10); ip.IsValid() {
		return ip
	}
	return parseIPv4(host, 0)
}

// parseIPv4 takes one to four numbers. The last fills the remaining bytes, so 127.1 is 127.0.0.1.
func parseIPv4(host string, base int) netip.Addr {
	var value uint64
	parts := strings.SplitN(host, ".", 4)
	for i, part := range parts {
		bits := 8
		if i == len(parts)-1 {
			bits = 32 - 8*i
		}
		number, err := strconv.ParseUint(part, base, bits)
		if err != nil {
			return netip.Addr{}
		}
		value = value<<bits | number
	}
	return netip.AddrFrom4([4]byte{byte(value >> 24), byte(value >> 16), byte(value >> 8), byte(value)})
}
