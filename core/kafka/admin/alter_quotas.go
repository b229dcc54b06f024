package admin

import (
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file handles AlterClientQuotas requests by validating them and updating configs in
// ZooKeeper.

// AlterClientQuotas updates the quotas of users, client IDs and IP addresses. It mirrors
// ZkAdminManager.alterClientQuotas.
func (m *Manager) AlterClientQuotas(r request.AlterClientQuotas) request.EntityResponse {
	response := request.EntityResponse{RequestKind: r.Kind()}
	for _, x := range r.Entries {
		entityType, entity, err := quotaEntity(x.Entity)
		if err == nil {
			err = m.alterQuotas(entityType, entity, x.Ops, r.ValidateOnly)
		}
		response.Entities = append(response.Entities, entityResult(entityType, entity, err))
	}
	return response
}

// quotaEntity returns the location of a quota under /config, for example "users" and
// "alice/clients/app". It mirrors ZkAdminManager.parseAndSanitizeQuotaEntity.
func quotaEntity(parts []request.QuotaEntity) (entityType, entity string, err error) {
	if len(parts) == 0 {
		return "", "", apiErrorf(kafka.INVALID_REQUEST, "Invalid empty client quota entity")
	}
	names := map[string]string{}
	for _, p := range parts {
		name := zkdata.Sanitize(p.Name)
		switch {
		case p.Default:
			name = zkdata.DefaultEntity
		case p.Name == "":
			return "", "", apiErrorf(kafka.INVALID_REQUEST, "Empty %s not supported", p.Type)
		}
		if p.Type != "user" && p.Type != "client-id" && p.Type != "ip" {
			return "", "", apiErrorf(kafka.INVALID_REQUEST, "Unhandled client quota entity type: %s", p.Type)
		}
		names[p.Type] = name
	}
	user, client, ip := names["user"], names["client-id"], names["ip"]
	switch {
	case ip != "" && (user != "" || client != ""):
		return "", "", apiErrorf(kafka.INVALID_REQUEST,
			"Invalid quota entity combination, IP entity should not be combined with User or ClientId")
	case ip != "":
		return zkdata.ConfigTypeIPs, ip, nil
	case user != "" && client != "":
		return zkdata.ConfigTypeUsers, strings.Join([]string{user, zkdata.ConfigTypeClients, client}, "/"), nil
	case user != "":
		return zkdata.ConfigTypeUsers, user, nil
	}
	return zkdata.ConfigTypeClients, client, nil
}

func (m *Manager) alterQuotas(entityType, entity string, ops []request.QuotaOp, validateOnly bool) error {
	if entityType == zkdata.ConfigTypeIPs && !dynconfig.ValidIP(entity) {
		return apiErrorf(kafka.INVALID_REQUEST, "%s is not a valid IP or resolvable host.", entity)
	}
	config, err := m.zk.GetEntityConfigs(entityType, entity)
	if err != nil {
		return err
	}
	for _, op := range ops {
		text, known, err := dynconfig.FormatQuota(entityType, op.Key, op.Value)
		switch {
		case !known:
			return apiErrorf(kafka.INVALID_REQUEST, "Invalid configuration key %s", op.Key)
		case op.Remove:
			delete(config, op.Key)
			continue
		case err != nil:
			return apiErrorf(kafka.INVALID_REQUEST, "%s", err)
		}
		config[op.Key] = text
	}
	if err := dynconfig.ValidateQuotas(entityType, entity, config); err != nil {
		return apiErrorf(kafka.INVALID_REQUEST, "%s", err)
	}
	if validateOnly {
		return nil
	}
	return m.writeConfig(entityType, entity, config)
}
