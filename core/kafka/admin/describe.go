package admin

import (
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file handles the admin requests that read configs and quotas.

// DescribeConfigs reads topic configs from ZooKeeper and broker configs from memory. It mirrors
// ConfigHelper.describeConfigs.
func (m *Manager) DescribeConfigs(r request.DescribeConfigs) (response request.DescribeConfigsResponse) {
	seen := map[[2]string]bool{} // Repetition must not turn a small request into a huge response.
	for _, resource := range r.Resources {
		entity := [2]string{resource.Type, resource.Name}
		if seen[entity] {
			continue
		}
		seen[entity] = true
		configs, err := m.describeResource(resource)
		result := request.DescribedResource{EntityResult: entityResult(resource.Type, resource.Name, err)}
		for _, config := range configs {
			if !r.IncludeSynonyms {
				config.Synonyms = nil
			}
			if len(resource.Keys) == 0 || slices.Contains(resource.Keys, config.Key) {
				result.Configs = append(result.Configs, config)
			}
		}
		response.Resources = append(response.Resources, result)
	}
	return response
}

func (m *Manager) describeResource(resource request.ConfigResource) ([]request.DescribedConfig, error) {
	switch {
	case resource.Type == zkdata.ConfigTypeTopics:
		return m.describeTopic(resource.Name)
	case resource.Type != zkdata.ConfigTypeBrokers:
		return nil, resourceTypeError(resource.Type)
	case resource.Name != "":
		if err := m.checkBrokerID(resource.Name); err != nil {
			return nil, err
		}
	}
	levels := m.config.Levels()
	static := map[string]string{"broker.id": m.config.BrokerID.String()}
	maps.Copy(static, levels.Static)
	levels.Static = static
	return dynconfig.DescribeBroker(levels, resource.Name != ""), nil
}

func (m *Manager) describeTopic(topic string) ([]request.DescribedConfig, error) {
	if err := ValidateTopicName(topic); err != nil {
		return nil, err
	}
	if !m.cache.HasTopic(topic) {
		return nil, &APIError{Code: kafka.UNKNOWN_TOPIC_OR_PARTITION}
	}
	config, err := m.zk.GetEntityConfigs(zkdata.ConfigTypeTopics, topic)
	if err != nil {
		return nil, err
	}
	return dynconfig.DescribeTopic(config, m.config.Levels()), nil
}

// quotaFolders maps the entity types of the quota API to their znodes under /config.
var quotaFolders = map[string]string{
	"user": zkdata.ConfigTypeUsers, "client-id": zkdata.ConfigTypeClients, "ip": zkdata.ConfigTypeIPs,
}

// DescribeClientQuotas reads quotas from ZooKeeper. It mirrors ZkAdminManager.describeClientQuotas.
func (m *Manager) DescribeClientQuotas(r request.DescribeClientQuotas) (response request.DescribeClientQuotasResponse) {
	filters := strictFilters(r)
	if len(filters) == 0 && len(r.Filter) > 0 {
		return request.DescribeClientQuotasResponse{Error: kafka.INVALID_REQUEST,
			Message: "Invalid entity filter component combination: use ip, user, client-id, or user and client-id"}
	}
	for _, filter := range filters {
		entries, err := m.findQuotas(filter)
		if err != nil {
			return request.DescribeClientQuotasResponse{Error: kafka.UNKNOWN_SERVER_ERROR}
		}
		response.Entries = append(response.Entries, entries...)
	}
	return response
}

// strictFilters returns a filter for each kind of entity that r can match, with all the components
// of that kind in path order.
func strictFilters(r request.DescribeClientQuotas) (filters [][]request.QuotaEntity) {
	for _, types := range [][]string{{"user"}, {"client-id"}, {"user", "client-id"}, {"ip"}} {
		filter, used := make([]request.QuotaEntity, len(types)), 0
		for i, entityType := range types {
			filter[i].Type = entityType
			j := slices.IndexFunc(r.Filter, func(e request.QuotaEntity) bool { return e.Type == entityType })
			if j >= 0 {
				filter[i] = r.Filter[j]
				used++
			}
		}
		if used == len(r.Filter) && (!r.Strict || used == len(types)) {
			filters = append(filters, filter)
		}
	}
	return filters
}

func (m *Manager) findQuotas(filter []request.QuotaEntity) (entries []request.DescribedQuotas, err error) {
	var pattern EntityPath
	for _, part := range filter {
		name := zkdata.Sanitize(part.Name)
		if part.Default {
			name = zkdata.DefaultEntity
		}
		pattern = append(pattern, quotaFolders[part.Type], name)
	}
	entities, err := m.FindEntities(pattern)
	slices.SortFunc(entities, slices.Compare)
	for i := 0; err == nil && i < len(entities); i++ {
		var config map[string]string
		config, err = m.zk.GetEntityConfigs(entities[i].Split())
		if values := dynconfig.DescribeQuotas(config); len(values) > 0 {
			entries = append(entries, request.DescribedQuotas{Entity: namedEntity(filter, entities[i]), Values: values})
		}
	}
	return entries, err
}

// namedEntity returns filter with the names of an entity that matches it.
func namedEntity(filter []request.QuotaEntity, match EntityPath) []request.QuotaEntity {
	entity := slices.Clone(filter)
	for i := range entity {
		if name := match[2*i+1]; name == zkdata.DefaultEntity {
			entity[i].Default = true
		} else {
			entity[i].Name = zkdata.Desanitize(name)
		}
	}
	return entity
}

// EntityPath is a path below /config. It alternates between entity types and sanitized names, as in
// {"users", "alice", "clients", "app"}.
type EntityPath []string

// Split returns the first entity type and the rest of the path.
func (p EntityPath) Split() (entityType, name string) { return p[0], strings.Join(p[1:], "/") }

// FindEntities expands each empty name in pattern to all the names that exist in ZooKeeper.
func (m *Manager) FindEntities(pattern EntityPath) (found []EntityPath, err error) {
	wildcard := slices.Index(pattern, "")
	if wildcard < 0 {
		return []EntityPath{pattern}, nil
	}
	names, err := m.zk.GetAllEntitiesWithConfig(strings.Join(pattern[:wildcard], "/"))
	for _, name := range names {
		matches, err := m.FindEntities(slices.Concat(pattern[:wildcard], EntityPath{name}, pattern[wildcard+1:]))
		if err != nil {
			return nil, err
		}
		found = append(found, matches...)
	}
	return found, err
}
