package request

import "controllerscope/core/kafka"

// This file defines the requests that change configs and quotas.

// IncrementalAlterConfigs changes individual topic or broker configs. A per-broker change must be
// sent to that broker; any broker can handle the others. It mirrors IncrementalAlterConfigsRequest.
type IncrementalAlterConfigs struct {
	Resources []AlterConfigs
}

// AlterConfigs holds the changes to one entity. Type is "topics" or "brokers". An empty broker Name
// selects the cluster-wide default.
type AlterConfigs struct {
	Type, Name string
	Ops        []ConfigOp
}

// ConfigOp sets or deletes a config. It mirrors the SET and DELETE types of AlterConfigOp.
type ConfigOp struct {
	Key, Value string
	Delete     bool
}

// AlterClientQuotas changes user, client or IP quotas. Any broker can handle it. It mirrors
// AlterClientQuotasRequest.
type AlterClientQuotas struct {
	Entries []AlterQuotas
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

// EntityResponse is the response to IncrementalAlterConfigs and AlterClientQuotas. It has one
// result per entity, in request order.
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
func (AlterClientQuotas) Kind() string              { return "AlterClientQuotas" }
func (r EntityResponse) Kind() string               { return r.RequestKind }
func (r EntityResponse) TopLevelError() kafka.Error { return r.Error }
