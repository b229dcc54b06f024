package scenario

import (
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/scenario/script"
	"controllerscope/core/zk"
)

// This file implements the script commands for configs, quotas and their change notifications.

// configCommands are the script commands that change dynamic configs and client quotas.
var configCommands = []command{
	{
		name:   "config set",
		params: []script.Param{one("TYPE/NAME", script.Entity), optionsParam},
		help: "Sets dynamic configs. TYPE is topics, brokers, users, clients or ips. Except for " +
			"topics, NAME may be <default>. The request goes to the controller, unless broker=N is given.",
		request: alterConfigRequest,
	},
	{
		name:    "config delete",
		params:  []script.Param{one("TYPE/NAME", script.Entity), many("K", script.Key)},
		help:    "Deletes dynamic configs.",
		request: alterConfigRequest,
	},
	{
		name:   "config notify",
		params: []script.Param{one("JSON", script.Raw)},
		help:   "Writes a config change notification to /config/changes without validating it.",
		op:     notificationOp,
	},
}

// alterConfigRequest picks the API as kafka-configs does: IncrementalAlterConfigs for topics and
// brokers, and AlterClientQuotas for users, clients and IPs. A per-broker config must be sent to
// the broker it applies to, and any broker accepts the others.
func alterConfigRequest(_ ClusterState, line *script.Line) (AdminRequest, error) {
	var ops []request.ConfigOp
	to := kafka.NoBroker
	for _, option := range line.Options {
		if option.Key != "broker" {
			ops = append(ops, request.ConfigOp{Key: option.Key, Value: option.Value})
		} else if id, err := strconv.ParseUint(option.Value, 10, 31); err == nil {
			to = kafka.BrokerID(id)
		} else {
			return AdminRequest{}, locale.NewMessage("command.invalidBroker", "broker", locale.Quoted(option.Value))
		}
	}
	for _, key := range line.All("K") {
		ops = append(ops, request.ConfigOp{Key: key.Text, Delete: true})
	}

	entity := line.Text("TYPE/NAME")
	entityType, name, _ := strings.Cut(entity, "/")
	if entityType != zkdata.ConfigTypeTopics && entityType != zkdata.ConfigTypeBrokers {
		return alterQuotasRequest(to, entity, ops)
	}
	if entityType == zkdata.ConfigTypeBrokers {
		if name == zkdata.DefaultEntity {
			name = ""
		} else if id, err := strconv.ParseInt(name, 10, 32); err == nil {
			to = kafka.BrokerID(id)
		} else {
			return AdminRequest{}, locale.NewMessage("command.invalidBrokerEntity", "broker", locale.Quoted(name))
		}
	}
	resources := []request.AlterConfigs{{Type: entityType, Name: name, Ops: ops}}
	return toBroker(to, request.IncrementalAlterConfigs{Resources: resources}, entity)
}

func alterQuotasRequest(to kafka.BrokerID, entity string, ops []request.ConfigOp) (AdminRequest, error) {
	entry := request.AlterQuotas{Entity: quotaEntity(entity)}
	for _, op := range ops {
		quota := request.QuotaOp{Key: op.Key, Remove: op.Delete}
		if !op.Delete {
			var ok bool
			if quota.Value, ok = configdef.Double(op.Value); !ok {
				// The value may be a SCRAM credential, so the error does not quote it.
				return AdminRequest{}, locale.NewMessage("command.invalidQuota", "key", op.Key)
			}
		}
		entry.Ops = append(entry.Ops, quota)
	}
	return toBroker(to, request.AlterClientQuotas{Entries: []request.AlterQuotas{entry}}, entity)
}

// quotaEntity parses a path such as "users/alice/clients/app-1".
func quotaEntity(path string) (out []request.QuotaEntity) {
	parts := strings.Split(path, "/")
	types := map[string]string{
		zkdata.ConfigTypeUsers:   "user",
		zkdata.ConfigTypeClients: "client-id",
		zkdata.ConfigTypeIPs:     "ip",
	}
	for i := 0; i+1 < len(parts); i += 2 {
		e := request.QuotaEntity{Type: types[parts[i]], Name: parts[i+1], Default: parts[i+1] == zkdata.DefaultEntity}
		if e.Type == "" {
			e.Type = parts[i]
		}
		if e.Default {
			e.Name = ""
		}
		out = append(out, e)
	}
	return out
}

func notificationOp(line *script.Line) zk.Op {
	return zk.Op{
		Kind: zk.Create,
		Path: zkdata.ConfigChangeSequencePath,
		Mode: zk.PersistentSequential,
		Data: []byte(line.Text("JSON")),
	}
}
