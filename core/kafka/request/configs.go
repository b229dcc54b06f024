package request

import "controllerscope/core/kafka"

// This file defines the requests that change configs and quotas.

// IncrementalAlterConfigs changes individual topic or broker configs. A per-broker change must be
// sent to that broker; any broker can handle the others. It mirrors IncrementalAlterConfigsRequest.
type IncrementalAlterConfigs struct {
	Resources    []AlterConfigs
	ValidateOnly bool
}

// ReplaceConfigs is like IncrementalAlterConfigs, but deletes the configs that it does not set. It
// mirrors AlterConfigsRequest, which kafka-configs still uses for brokers.
type ReplaceConfigs IncrementalAlterConfigs

// AlterConfigs holds the changes to one entity. Type is "topics" or "brokers". An empty broker Name
// selects the cluster-wide default.
type AlterConfigs struct {
	Type, Name string
	Ops        []ConfigOp
}

// ConfigOp sets a config, unless Delete, Append or Subtract is true. It mirrors AlterConfigOp.
type ConfigOp struct {
	Key, Value       string
	Delete           bool
	Append, Subtract bool // add or remove the items of Value in a list config
	Null             bool // the client sent no value, which only Delete allows
}

// AlterClientQuotas changes user, client or IP quotas. Any broker can handle it. It mirrors
// AlterClientQuotasRequest.
type AlterClientQuotas struct {
	Entries      []AlterQuotas
	ValidateOnly bool
}

// AlterQuotas holds the quota changes for one entity.
type AlterQuotas struct {
	Entity []QuotaEntity
	Ops    []QuotaOp
}

// QuotaEntity is one component of a ClientQuotaEntity. Type is "user", "client-id" or "ip".
type QuotaEntity struct {
	Type, Name string
	Default    bool // selects the default entity of the type instead of Name
}

// QuotaOp sets or removes a quota. It mirrors ClientQuotaAlteration.Op.
type QuotaOp struct {
	Key    string
	Value  float64
	Remove bool
}

// EntityResponse is the response to a request that changes configs, quotas or credentials. It has
// one result per entity, in request order.
type EntityResponse struct {
	RequestKind string
	Error       kafka.Error
	Entities    []EntityResult
}

// EntityResult holds the error code and error message for one entity.
type EntityResult struct {
	Type, Name string
	Error      kafka.Error
	Message    string
}

// These methods implement Request and Response.

func (IncrementalAlterConfigs) Kind() string        { return "IncrementalAlterConfigs" }
func (ReplaceConfigs) Kind() string                 { return "AlterConfigs" }
func (AlterClientQuotas) Kind() string              { return "AlterClientQuotas" }
func (r EntityResponse) Kind() string               { return r.RequestKind }
func (r EntityResponse) TopLevelError() kafka.Error { return r.Error }
