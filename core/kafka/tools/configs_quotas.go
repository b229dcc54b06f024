package tools

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/request"
)

// This file implements kafka-configs --bootstrap-server for the quotas of users, clients and IPs.

// quotaTypes maps the tool's entity types to those of the quota API.
var quotaTypes = map[string]string{"users": "user", "clients": "client-id", "ips": "ip"}

func (s entitySelector) quotaEntity() (entity []request.QuotaEntity) {
	for i, entityType := range s.types {
		part := request.QuotaEntity{Type: quotaTypes[entityType]}
		if i < len(s.names) {
			part.Name, part.Default = s.names[i], s.names[i] == ""
		}
		entity = append(entity, part)
	}
	return entity
}

func (t clientConfigs) describeQuotas() error {
	entries, err := t.Client.DescribeClientQuotas(t.quotaEntity())
	for _, entry := range entries {
		var labels []string
		for _, part := range entry.Entity {
			noun := strings.Replace(part.Type, "user", "user-principal", 1)
			if part.Default {
				labels = append(labels, "the default "+noun)
			} else {
				labels = append(labels, noun+" '"+part.Name+"'")
			}
		}
		keys := kafka.JavaMapOrder(kafka.HashOrderedKeys(entry.Values), len(entry.Values))
		t.printf("Quota configs for %s are %s", strings.Join(labels, ", "),
			joinEntries(keys, formatQuotas(entry), ", "))
	}
	return err
}

func formatQuotas(entry request.DescribedQuotas) map[string]string {
	formatted := map[string]string{}
	for key, value := range entry.Values {
		formatted[key] = dynconfig.JavaDouble(value)
	}
	return formatted
}

func (t clientConfigs) alterQuotas(change configChange) error {
	if err := t.checkQuotaNames(change); err != nil {
		return err
	}
	entry := request.AlterQuotas{Entity: t.quotaEntity()}
	described, err := t.Client.DescribeClientQuotas(entry.Entity)
	var current map[string]string
	if len(described) > 0 {
		current = formatQuotas(described[0])
	}
	if err := cmp.Or(err, change.checkDeletions(current)); err != nil {
		return err
	}
	for _, op := range change.ops() {
		value, ok := configdef.Double(op.Value)
		if !op.Delete && (!ok || math.IsNaN(value) || math.IsInf(value, 0)) {
			return throw(illegalArgument, "Cannot parse quota configuration value for %s: %s", op.Key, op.Value)
		}
		entry.Ops = append(entry.Ops, request.QuotaOp{Key: op.Key, Value: value, Remove: op.Delete})
	}
	return t.Client.alterConfigs(AnyBroker, request.AlterClientQuotas{Entries: []request.AlterQuotas{entry}})
}

func (s entitySelector) checkQuotaNames(change configChange) error {
	const format = "Only %s configs can be %s for '%s' using --bootstrap-server. Unexpected config names: %s"
	unknown := func(key string) bool { return !dynconfig.IsValidKey(s.types[0], key) }
	added, deleted := filter(change.addedKeys(), unknown), filter(change.deleted, unknown)
	kind, entityType := "quota and SCRAM credential", "users"
	if slices.Contains(s.types, "clients") {
		kind, entityType = "quota", "clients"
	}
	switch {
	case added == nil && deleted == nil:
		return nil
	case s.types[0] == "ips":
		names := strings.Join(append(added, deleted...), ",")
		return throw(illegalArgument, format, "connection quota", "added", "ips", names)
	case added != nil:
		return throw(illegalArgument, format, kind, "added", entityType, scalaString("Set", added))
	}
	return throw(illegalArgument, format, kind, "deleted", entityType, scalaString("ArrayBuffer", deleted))
}
