package dynconfig

import (
	"fmt"
	"maps"
	"math"
	"net/netip"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/zkdata"
)

// This file defines, validates and looks up the quotas of users, clients and IP addresses.

// quotaConfigs defines the user and client quotas. It mirrors DynamicConfig.Client.
var quotaConfigs = definitions{
	"producer_byte_rate":       long(noMinimum),
	"consumer_byte_rate":       long(noMinimum),
	"request_percentage":       anyDouble,
	"controller_mutation_rate": anyDouble,
}

// ipConfigs defines the IP quotas. It mirrors DynamicConfig.Ip.
var ipConfigs = definitions{ConnectionRate: integer(0)}

// ConnectionRate is the name of the quota on new connections per second from an IP address.
const ConnectionRate = "connection_creation_rate"

// quotaBits holds the size in bits of each integer quota, and 0 for those of type DOUBLE.
var quotaBits = map[string]int{
	"producer_byte_rate":       64,
	"consumer_byte_rate":       64,
	"request_percentage":       0,
	"controller_mutation_rate": 0,
	ConnectionRate:             32,
}

// QuotaNames returns the names of all quotas.
func QuotaNames() []string { return slices.Sorted(maps.Keys(quotaBits)) }

// FormatQuota formats a quota for storage in ZooKeeper. known is false if the entity type has no
// such quota. A fractional value for an integer quota is an error. It mirrors
// ZkAdminManager.alterClientQuotas.
func FormatQuota(entityType, key string, value float64) (text string, known bool, err error) {
	defined := quotaConfigs
	if entityType == zkdata.ConfigTypeIPs {
		defined = ipConfigs
	}
	if _, known := defined[key]; !known {
		return "", false, nil
	}
	const epsilon = 1e-6
	bits := quotaBits[key]
	if bits == 0 {
		return JavaDouble(value), true, nil
	}
	n := int64(value + epsilon)
	if d := float64(n) - value; d > epsilon || d < -epsilon {
		//lint:ignore ST1005 This is Kafka's message.
		return "", true, fmt.Errorf("Configuration %s must be a %s value", key,
			map[int]string{32: "INT", 64: "LONG"}[bits])
	}
	return strconv.FormatInt(n, 10), true, nil
}

// JavaDouble formats f like Java's Double.toString: always with a fraction, and in scientific
// notation if its magnitude is outside [1e-3, 1e7).
func JavaDouble(f float64) string {
	switch {
	case math.IsNaN(f):
		return "NaN"
	case math.IsInf(f, 1):
		return "Infinity"
	case math.IsInf(f, -1):
		return "-Infinity"
	}
	if size := math.Abs(f); size != 0 && (size < 1e-3 || size >= 1e7) {
		mantissa, exponent, _ := strings.Cut(strconv.FormatFloat(f, 'e', -1, 64), "e")
		if !strings.Contains(mantissa, ".") {
			mantissa += ".0"
		}
		n, _ := strconv.Atoi(exponent)
		return mantissa + "E" + strconv.Itoa(n)
	}
	s := strconv.FormatFloat(f, 'f', -1, 64)
	if !strings.Contains(s, ".") {
		s += ".0"
	}
	return s
}

// ValidateQuotas validates the complete config of a user, client or IP address, as
// AdminZkClient.changeConfigs does.
func ValidateQuotas(entityType, entity string, config map[string]string) error {
	defined, scram := quotaConfigs, false
	switch entityType {
	case zkdata.ConfigTypeIPs:
		if !ValidIP(entity) {
			//lint:ignore ST1005 This is Kafka's message.
			return fmt.Errorf("%s is not a valid IP or resolvable host.", entity)
		}
		defined = ipConfigs
	case zkdata.ConfigTypeUsers:
		scram = entity != zkdata.DefaultEntity && !strings.Contains(entity, "/clients")
	}
	for _, key := range slices.Sorted(maps.Keys(config)) {
		_, known := defined[key]
		if !known && !(scram && strings.HasPrefix(key, "SCRAM-SHA-")) {
			//lint:ignore ST1005 This is Kafka's message.
			return fmt.Errorf("requirement failed: Unknown Dynamic Configuration: HashSet(%s).", key)
		}
	}
	return defined.validate(config)
}

// ValidIP reports whether entity is the default entity, an IP address or localhost. Kafka's
// DynamicConfig.Ip.isValidIpEntity also resolves host names, which would require I/O.
func ValidIP(entity string) bool {
	if entity == zkdata.DefaultEntity || entity == "localhost" {
		return true
	}
	_, err := netip.ParseAddr(entity)
	return err == nil
}

// quotaEntities returns the eight entity paths whose quotas can apply to a user and client ID, most
// specific first. It mirrors ClientQuotaManager.DefaultQuotaCallback.
func quotaEntities(user, clientID string) []string {
	const d = zkdata.DefaultEntity
	pair := func(u, c string) string { return "users/" + u + "/" + zkdata.ConfigTypeClients + "/" + c }
	return []string{
		pair(user, clientID),
		pair(user, d),
		"users/" + user,
		pair(d, clientID),
		pair(d, d),
		"users/" + d,
		"clients/" + clientID,
		"clients/" + d,
	}
}

// Quota returns the quota in effect for a sanitized user and client ID, and the entity that defines
// it. found is false if there is no limit. It mirrors ClientQuotaManager.DefaultQuotaCallback.
func (m *Manager) Quota(user, clientID, key string) (value float64, entity string, found bool) {
	for _, entity := range quotaEntities(user, clientID) {
		entityType, name, _ := strings.Cut(entity, "/")
		if n, ok := appliedQuota(key, m.applied[entityType][name][key]); ok {
			return n, entity, true
		}
	}
	return 0, "", false
}

// appliedQuota parses a stored quota or replication throttle as Kafka's config handlers do. They do
// not use ConfigDef, so an integer may be negative, but not surrounded by spaces.
func appliedQuota(key, text string) (value float64, ok bool) {
	parse := configdef.ToLong // also for a throttle, which is not in quotaBits
	switch bits, isQuota := quotaBits[key]; {
	case isQuota && bits == 0:
		return configdef.Double(text)
	case bits == 32:
		parse = configdef.ToInt
	}
	n, ok := parse(text)
	return float64(n), ok
}

// validateNumbers returns an error for the first of the keys whose value appliedQuota cannot parse.
func validateNumbers(config map[string]string, keys ...string) error {
	for _, key := range keys {
		text, isSet := config[key]
		if _, ok := appliedQuota(key, text); isSet && !ok {
			return fmt.Errorf("%s: invalid number %q", key, text)
		}
	}
	return nil
}

// ValidateReplicationRates returns an error if a replication throttle in a broker's stored config is
// not a number. It mirrors BrokerConfigHandler.processConfigChanges.
func ValidateReplicationRates(config map[string]string) error {
	return validateNumbers(config, rateOrder...)
}

// rateOrder has the replication throttles in the order in which a broker applies them.
var rateOrder = []string{
	"leader.replication.throttled.rate", "follower.replication.throttled.rate",
	"replica.alter.log.dirs.io.max.bytes.per.second",
}

// IsThrottle reports whether key is a broker or topic config that throttles replication (KIP-73).
func IsThrottle(key string) bool {
	return slices.Contains(rateOrder, key) || key == LeaderThrottledReplicas || key == FollowerThrottledReplicas
}

// AppliesRate reports whether key is a replication throttle that a broker passes to its quota manager, given its
// own stored config. BrokerConfigHandler.processConfigChanges takes any number, even one that
// [DecodeBrokerConfig] drops, and stops at the first rate that is not a number.
func AppliesRate(config map[string]string, key string) bool {
	i := slices.Index(rateOrder, key)
	return i >= 0 && config[key] != "" && validateNumbers(config, rateOrder[:i+1]...) == nil
}

// ReplicationRate returns a replication throttle in bytes per second. found is false if there is no
// limit. As in BrokerConfigHandler.processConfigChanges, the cluster-wide value is ignored.
func (m *Manager) ReplicationRate(key string) (rate int64, found bool) {
	return configdef.ToLong(m.applied[zkdata.ConfigTypeBrokers][m.id.String()][key])
}

// ConnectionRateForIP returns the connection rate quota of ip, falling back to the default entity.
// It mirrors ConnectionQuotas.connectionRateForIp.
func (m *Manager) ConnectionRateForIP(ip string) (rate int64, found bool) {
	for _, entity := range []string{ip, zkdata.DefaultEntity} {
		if n, ok := configdef.ToInt(m.applied[zkdata.ConfigTypeIPs][entity][ConnectionRate]); ok {
			return n, true
		}
	}
	return 0, false
}
