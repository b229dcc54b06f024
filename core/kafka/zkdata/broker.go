package zkdata

import (
	"errors"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
)

// This file encodes and decodes the registration that a broker stores in /brokers/ids/ID.

// BrokerInfo is the registration that a broker stores in /brokers/ids/ID. It mirrors
// kafka.zk.BrokerInfo.
type BrokerInfo struct {
	kafka.Broker
	Features Features
	Version  int32 // 5, or 4 if inter.broker.protocol.version is below 2.7-IV0
	JmxPort  int32 // -1 when JMX is off
}

// DefaultBrokerInfo returns a version 5 registration for b with JMX disabled.
func DefaultBrokerInfo(b kafka.Broker) BrokerInfo {
	return BrokerInfo{Broker: b, Features: Features{}, Version: 5, JmxPort: -1}
}

// EncodeBroker encodes /brokers/ids/ID. The legacy host and port fields describe the first
// PLAINTEXT endpoint, and are null and -1 if there is none. It mirrors BrokerIdZNode.encode.
func EncodeBroker(info BrokerInfo, timestampMS int64) []byte {
	b := []byte{'{'}
	if info.Version >= 5 {
		features := formatFeatures(info.Features, "min_version", "max_version")
		b = fmt.Appendf(b, `"features":%s,`, features)
	}
	if info.Version >= 4 {
		protocols := join(info.Endpoints, func(e kafka.Endpoint) string {
			return Quote(e.Listener) + ":" + Quote(e.Protocol)
		})
		b = fmt.Appendf(b, `"listener_security_protocol_map":{%s},`, protocols)
	}
	endpoints := formatList(info.Endpoints, func(e kafka.Endpoint) string {
		return Quote(connectionString(e))
	})
	b = fmt.Appendf(b, `"endpoints":%s,`, endpoints)
	if info.Rack != "" {
		b = fmt.Appendf(b, `"rack":%s,`, Quote(info.Rack))
	}
	host, port := "null", int32(-1)
	for _, e := range info.Endpoints {
		if e.Protocol == "PLAINTEXT" {
			host, port = Quote(e.Host), e.Port
			break
		}
	}
	return fmt.Appendf(b, `"jmx_port":%d,"port":%d,"host":%s,"version":%d,"timestamp":"%d"}`,
		info.JmxPort, port, host, info.Version, timestampMS)
}

// connectionString formats an endpoint, with brackets around an IPv6 address. It mirrors
// EndPoint.connectionString.
func connectionString(e kafka.Endpoint) string { return e.Listener + "://" + e.HostPort() }

// DecodeBroker decodes a broker registration of version 1 or later. Invalid JSON, a malformed
// endpoint and a duplicate listener name are errors. It mirrors BrokerIdZNode.decode.
func DecodeBroker(id kafka.BrokerID, data []byte) (BrokerInfo, error) {
	info, err := decodeBroker(id, data)
	return info, withPath(BrokerIDPath(id), err)
}

func decodeBroker(id kafka.BrokerID, data []byte) (info BrokerInfo, err error) {
	o, err := requireObject(data)
	if err != nil {
		return info, err
	}
	info.ID = id
	if info.Version, err = o.int32("version"); err != nil {
		return info, err
	}
	if info.JmxPort, err = o.int32("jmx_port"); err != nil {
		return info, err
	}
	switch {
	case info.Version < 1:
		return info, fmt.Errorf("unsupported registration version %d", info.Version)
	case info.Version == 1:
		info.Endpoints, err = decodeLegacyEndpoint(o)
	default:
		info.Endpoints, err = decodeEndpoints(o)
	}
	if err != nil {
		return info, err
	}
	if o["rack"] != nil {
		if info.Rack, err = o.string("rack"); err != nil {
			return info, err
		}
	}
	if o["features"] == nil {
		info.Features = Features{}
		return info, nil
	}
	features, err := o.object("features")
	if err != nil {
		return info, err
	}
	info.Features, err = decodeFeatures(features, "min_version", "max_version")
	return info, err
}

func decodeLegacyEndpoint(o object) ([]kafka.Endpoint, error) {
	host, err := o.string("host")
	if err != nil {
		return nil, err
	}
	port, err := o.int32("port")
	return []kafka.Endpoint{{Listener: "PLAINTEXT", Protocol: "PLAINTEXT", Host: host, Port: port}}, err
}

var securityProtocols = []string{"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"}

// listenerProtocols maps a registration's listener names to security protocols. Every entry must be
// valid, even if no endpoint uses it. Without a map, listeners must be named after a protocol.
func listenerProtocols(registration object) (map[string]string, error) {
	declared, err := registration.object("listener_security_protocol_map")
	if err != nil {
		return nil, err
	}
	protocols := map[string]string{}
	if declared == nil {
		for _, name := range securityProtocols {
			protocols[name] = name
		}
	}
	for _, listener := range slices.Sorted(maps.Keys(declared)) {
		name, err := declared.string(listener)
		if err != nil {
			return nil, err
		}
		protocols[listener] = strings.ToUpper(name)
		if !slices.Contains(securityProtocols, protocols[listener]) {
			return nil, fmt.Errorf("listener %q has unknown security protocol %q", listener, name)
		}
	}
	return protocols, nil
}

func decodeEndpoints(o object) ([]kafka.Endpoint, error) {
	protocols, err := listenerProtocols(o)
	if err != nil {
		return nil, err
	}
	listeners, err := o.list("endpoints")
	if err != nil {
		return nil, err
	}
	var endpoints []kafka.Endpoint
	seen := map[string]bool{}
	for _, l := range listeners {
		text, isString := l.(string)
		if !isString {
			return nil, errors.New(`field "endpoints": expected a list of strings`)
		}
		e, err := ParseEndpoint(text)
		if err != nil {
			return nil, err
		}
		if e.Protocol = protocols[e.Listener]; e.Protocol == "" {
			return nil, fmt.Errorf("no security protocol defined for listener %q", e.Listener)
		}
		if seen[e.Listener] {
			return nil, fmt.Errorf("duplicate listener name %q", e.Listener)
		}
		seen[e.Listener] = true
		endpoints = append(endpoints, e)
	}
	return endpoints, nil
}

// ParseEndpoint parses "LISTENER://host:port". It converts the listener name to uppercase and
// leaves Protocol empty. It mirrors EndPoint.createEndPoint.
func ParseEndpoint(s string) (kafka.Endpoint, error) {
	match := endpointPattern.FindStringSubmatch(s)
	if match == nil {
		return kafka.Endpoint{}, fmt.Errorf("%q is not an endpoint: expected LISTENER://host:port", s)
	}
	listener, host, digits := match[1], match[2], match[3]
	port, err := strconv.ParseInt(digits, 10, 32)
	if err != nil {
		return kafka.Endpoint{}, fmt.Errorf("%q is not an endpoint: the port %s is too large", s, digits)
	}
	return kafka.Endpoint{Listener: strings.ToUpper(listener), Host: host, Port: int32(port)}, nil
}

// endpointPattern is Kafka's EndPoint.uriParseExp.
var endpointPattern = regexp.MustCompile(`^(.*)://\[?([0-9a-zA-Z\-%._:]*)\]?:(-?[0-9]+)$`)
