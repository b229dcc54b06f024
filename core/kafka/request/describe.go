package request

import "controllerscope/core/kafka"

// This file defines the requests that read configs and quotas.

// DescribeConfigs asks for the configs of topics or brokers. It mirrors DescribeConfigsRequest.
type DescribeConfigs struct {
	Resources       []ConfigResource
	IncludeSynonyms bool
}

// ConfigResource selects configs of one entity. Type is "topics" or "brokers". A broker describes
// only itself or, given an empty name, the cluster-wide defaults.
type ConfigResource struct {
	Type, Name string
	Keys       []string // empty selects all
}

// DescribeConfigsResponse has one result per distinct resource, in request order.
type DescribeConfigsResponse struct{ Resources []DescribedResource }

// DescribedResource holds the configs of one entity, or an error.
type DescribedResource struct {
	EntityResult
	Configs []DescribedConfig
}

// DescribedConfig is the effective value of a config. If it is sensitive, all values are empty.
type DescribedConfig struct {
	ConfigValue
	Sensitive bool
	ReadOnly  bool
	Synonyms  []ConfigValue // highest precedence first
}

// ConfigValue is the value of a config in one source, such as DYNAMIC_TOPIC_CONFIG.
type ConfigValue struct{ Source, Key, Value string }

// DescribeClientQuotas asks for the entities that have the components of Filter. A component
// without Name or Default matches any name. It mirrors DescribeClientQuotasRequest.
type DescribeClientQuotas struct {
	Filter []QuotaEntity
	Strict bool // exclude entities that have other components too
}

// DescribeClientQuotasResponse lists the matching entities that have quotas.
type DescribeClientQuotasResponse struct {
	Error   kafka.Error
	Message string
	Entries []DescribedQuotas
}

// DescribedQuotas holds the quotas of one entity.
type DescribedQuotas struct {
	Entity []QuotaEntity
	Values map[string]float64
}

// These methods implement Request and Response.

func (DescribeConfigs) Kind() string                              { return "DescribeConfigs" }
func (DescribeConfigsResponse) Kind() string                      { return "DescribeConfigs" }
func (DescribeConfigsResponse) TopLevelError() kafka.Error        { return kafka.NONE }
func (DescribeClientQuotas) Kind() string                         { return "DescribeClientQuotas" }
func (DescribeClientQuotasResponse) Kind() string                 { return "DescribeClientQuotas" }
func (r DescribeClientQuotasResponse) TopLevelError() kafka.Error { return r.Error }
