package kafkawire

// This file encodes and decodes AlterClientQuotas and DescribeClientQuotas.

import (
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

func encodeQuotas(r request.AlterClientQuotas) *kmsg.AlterClientQuotasRequest {
	msg := &kmsg.AlterClientQuotasRequest{ValidateOnly: r.ValidateOnly}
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

// quotaEntity is the inverse of quotaName.
func quotaEntity(entityType string, name *string) request.QuotaEntity {
	return request.QuotaEntity{Type: entityType, Name: stringValue(name), Default: name == nil}
}

func decodeQuotas(msg *kmsg.AlterClientQuotasRequest) request.AlterClientQuotas {
	r := request.AlterClientQuotas{ValidateOnly: msg.ValidateOnly}
	for _, x := range msg.Entries {
		var entry request.AlterQuotas
		for _, e := range x.Entity {
			entry.Entity = append(entry.Entity, quotaEntity(e.Type, e.Name))
		}
		for _, op := range x.Ops {
			entry.Ops = append(entry.Ops, request.QuotaOp{Key: op.Key, Value: op.Value, Remove: op.Remove})
		}
		r.Entries = append(r.Entries, entry)
	}
	return r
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

func encodeDescribeQuotas(r request.DescribeClientQuotas) *kmsg.DescribeClientQuotasRequest {
	msg := &kmsg.DescribeClientQuotasRequest{Strict: r.Strict}
	for _, e := range r.Filter {
		component := kmsg.DescribeClientQuotasRequestComponent{EntityType: e.Type, MatchType: kmsg.QuotasMatchTypeAny}
		if e.Default {
			component.MatchType = kmsg.QuotasMatchTypeDefault
		} else if e.Name != "" {
			component.MatchType, component.Match = kmsg.QuotasMatchTypeExact, &e.Name
		}
		msg.Components = append(msg.Components, component)
	}
	return msg
}

func decodeDescribeQuotas(msg *kmsg.DescribeClientQuotasRequest) request.DescribeClientQuotas {
	r := request.DescribeClientQuotas{Strict: msg.Strict}
	for _, c := range msg.Components {
		r.Filter = append(r.Filter, request.QuotaEntity{
			Type: c.EntityType, Name: stringValue(c.Match), Default: c.MatchType == kmsg.QuotasMatchTypeDefault})
	}
	return r
}

func encodeDescribeQuotasResponse(response request.DescribeClientQuotasResponse) *kmsg.DescribeClientQuotasResponse {
	msg := &kmsg.DescribeClientQuotasResponse{
		ErrorCode:    int16(response.Error),
		ErrorMessage: nullableString(response.Message),
		Entries:      []kmsg.DescribeClientQuotasResponseEntry{}, // The Java client cannot handle null.
	}
	for _, x := range response.Entries {
		var entry kmsg.DescribeClientQuotasResponseEntry
		for _, e := range x.Entity {
			entry.Entity = append(entry.Entity,
				kmsg.DescribeClientQuotasResponseEntryEntity{Type: e.Type, Name: quotaName(e)})
		}
		for _, key := range kafka.HashOrderedKeys(x.Values) {
			entry.Values = append(entry.Values,
				kmsg.DescribeClientQuotasResponseEntryValue{Key: key, Value: x.Values[key]})
		}
		msg.Entries = append(msg.Entries, entry)
	}
	return msg
}

func decodeDescribeQuotasResponse(msg *kmsg.DescribeClientQuotasResponse) request.DescribeClientQuotasResponse {
	response := request.DescribeClientQuotasResponse{
		Error: kafka.Error(msg.ErrorCode), Message: stringValue(msg.ErrorMessage)}
	for _, x := range msg.Entries {
		entry := request.DescribedQuotas{Values: map[string]float64{}}
		for _, e := range x.Entity {
			entry.Entity = append(entry.Entity, quotaEntity(e.Type, e.Name))
		}
		for _, quota := range x.Values {
			entry.Values[quota.Key] = quota.Value
		}
		response.Entries = append(response.Entries, entry)
	}
	return response
}
