package kafkawire

import (
	"errors"
	"fmt"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// This file encodes and decodes IncrementalAlterConfigs and AlterClientQuotas.

// resourceTypes maps the supported config entity types to Kafka's ConfigResource.Type.
var resourceTypes = map[string]kmsg.ConfigResourceType{zkdata.ConfigTypeTopics: kmsg.ConfigResourceTypeTopic,
	zkdata.ConfigTypeBrokers: kmsg.ConfigResourceTypeBroker}

func encodeAlterConfigs(r request.IncrementalAlterConfigs) (*kmsg.IncrementalAlterConfigsRequest, error) {
	msg := &kmsg.IncrementalAlterConfigsRequest{}
	for _, x := range r.Resources {
		kind, known := resourceTypes[x.Type]
		if !known {
			return nil, fmt.Errorf("unsupported config resource type %q", x.Type)
		}
		resource := kmsg.IncrementalAlterConfigsRequestResource{ResourceType: kind, ResourceName: x.Name}
		for _, op := range x.Ops {
			c := kmsg.IncrementalAlterConfigsRequestResourceConfig{
				Name:  op.Key,
				Op:    kmsg.IncrementalAlterConfigOpSet,
				Value: &op.Value,
			}
			if op.Delete {
				c.Op, c.Value = kmsg.IncrementalAlterConfigOpDelete, nil
			}
			resource.Configs = append(resource.Configs, c)
		}
		msg.Resources = append(msg.Resources, resource)
	}
	return msg, nil
}

func decodeAlterConfigs(msg *kmsg.IncrementalAlterConfigsRequest) (request.IncrementalAlterConfigs, error) {
	var r request.IncrementalAlterConfigs
	if msg.ValidateOnly {
		return r, errors.New("IncrementalAlterConfigs with validateOnly is not supported")
	}
	for _, x := range msg.Resources {
		resource := request.AlterConfigs{Type: resourceName(x.ResourceType), Name: x.ResourceName}
		for _, c := range x.Configs {
			op := request.ConfigOp{Key: c.Name, Delete: c.Op == kmsg.IncrementalAlterConfigOpDelete}
			switch {
			case op.Delete:
			case c.Op != kmsg.IncrementalAlterConfigOpSet:
				return r, fmt.Errorf("IncrementalAlterConfigs operation %d on %s is not "+
					"supported: only SET and DELETE are", c.Op, c.Name)
			case c.Value == nil:
				return r, fmt.Errorf("IncrementalAlterConfigs sets %s to null", c.Name)
			default:
				op.Value = *c.Value
			}
			resource.Ops = append(resource.Ops, op)
		}
		r.Resources = append(r.Resources, resource)
	}
	return r, nil
}

func resourceName(kind kmsg.ConfigResourceType) string {
	for name, candidate := range resourceTypes {
		if candidate == kind {
			return name
		}
	}
	return kind.String()
}

// entityResults returns the per-entity results. The wire format has no top-level error, so such an
// error is repeated for each of the n entities.
func entityResults(response request.EntityResponse, n int) []request.EntityResult {
	if response.Error == kafka.NONE {
		return response.Entities
	}
	out := make([]request.EntityResult, n)
	for i := range out {
		out[i].Error = response.Error
	}
	return out
}

func encodeAlterConfigsResponse(
	r request.IncrementalAlterConfigs, response request.EntityResponse,
) *kmsg.IncrementalAlterConfigsResponse {
	msg := &kmsg.IncrementalAlterConfigsResponse{}
	for i, x := range entityResults(response, len(r.Resources)) {
		msg.Resources = append(msg.Resources, kmsg.IncrementalAlterConfigsResponseResource{
			ErrorCode:    int16(x.Error),
			ErrorMessage: nullableString(x.Message),
			ResourceType: resourceTypes[r.Resources[i].Type],
			ResourceName: r.Resources[i].Name,
		})
	}
	return msg
}

func decodeAlterConfigsResponse(msg *kmsg.IncrementalAlterConfigsResponse) request.EntityResponse {
	response := request.EntityResponse{RequestKind: request.IncrementalAlterConfigs{}.Kind()}
	for _, x := range msg.Resources {
		response.Entities = append(response.Entities,
			entityResult(resourceName(x.ResourceType), x.ResourceName, x.ErrorCode, x.ErrorMessage))
	}
	return response
}

func entityResult(entityType, name string, code int16, text *string) request.EntityResult {
	x := request.EntityResult{Type: entityType, Name: name, Error: kafka.Error(code)}
	if text != nil {
		x.Message = *text
	}
	return x
}

func encodeQuotas(r request.AlterClientQuotas) *kmsg.AlterClientQuotasRequest {
	msg := &kmsg.AlterClientQuotasRequest{}
	for _, x := range r.Entries {
		var entry kmsg.AlterClientQuotasRequestEntry
		for _, e := range x.Entity {
			entry.Entity = append(entry.Entity,
				kmsg.AlterClientQuotasRequestEntryEntity{Type: e.Type, Name: quotaName(e)})
		}
		for _, op := range x.Ops {
			entry.Ops = append(entry.Ops, kmsg.AlterClientQuotasRequestEntryOp{
				Key:    op.Key,
				Value:  op.Value,
				Remove: op.Remove,
			})
		}
		msg.Entries = append(msg.Entries, entry)
	}
	return msg
}

// quotaName returns the entity's name, or nil for the default entity.
func quotaName(e request.QuotaEntity) *string {
	if e.Default {
		return nil
	}
	return &e.Name
}

func decodeQuotas(msg *kmsg.AlterClientQuotasRequest) (request.AlterClientQuotas, error) {
	var r request.AlterClientQuotas
	if msg.ValidateOnly {
		return r, errors.New("AlterClientQuotas with validateOnly is not supported")
	}
	for _, x := range msg.Entries {
		var entry request.AlterQuotas
		for _, e := range x.Entity {
			part := request.QuotaEntity{Type: e.Type, Default: e.Name == nil}
			if e.Name != nil {
				part.Name = *e.Name
			}
			entry.Entity = append(entry.Entity, part)
		}
		for _, op := range x.Ops {
			entry.Ops = append(entry.Ops, request.QuotaOp{Key: op.Key, Value: op.Value, Remove: op.Remove})
		}
		r.Entries = append(r.Entries, entry)
	}
	return r, nil
}

func encodeQuotasResponse(
	r request.AlterClientQuotas, response request.EntityResponse,
) *kmsg.AlterClientQuotasResponse {
	msg := &kmsg.AlterClientQuotasResponse{}
	for i, x := range entityResults(response, len(r.Entries)) {
		entry := kmsg.AlterClientQuotasResponseEntry{ErrorCode: int16(x.Error), ErrorMessage: nullableString(x.Message)}
		for _, e := range r.Entries[i].Entity {
			entry.Entity = append(entry.Entity,
				kmsg.AlterClientQuotasResponseEntryEntity{Type: e.Type, Name: quotaName(e)})
		}
		msg.Entries = append(msg.Entries, entry)
	}
	return msg
}

// decodeQuotasResponse names each entity by its components, as in "user=alice client-id=<default>".
func decodeQuotasResponse(msg *kmsg.AlterClientQuotasResponse) request.EntityResponse {
	response := request.EntityResponse{RequestKind: request.AlterClientQuotas{}.Kind()}
	for _, x := range msg.Entries {
		var parts []string
		for _, e := range x.Entity {
			name := zkdata.DefaultEntity
			if e.Name != nil {
				name = *e.Name
			}
			parts = append(parts, e.Type+"="+name)
		}
		response.Entities = append(response.Entities, entityResult("quotas", strings.Join(parts, " "),
			x.ErrorCode, x.ErrorMessage))
	}
	return response
}
