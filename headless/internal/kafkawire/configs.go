package kafkawire

// This file encodes and decodes IncrementalAlterConfigs and its predecessor, AlterConfigs.

import (
	"fmt"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/zkdata"
)

// entityTypeOf converts Kafka's ConfigResource.Type to a config entity type. Other types keep their
// name, such as BROKER_LOGGER, so that the broker can reject them.
func entityTypeOf(kind kmsg.ConfigResourceType) string {
	switch kind {
	case kmsg.ConfigResourceTypeTopic:
		return zkdata.ConfigTypeTopics
	case kmsg.ConfigResourceTypeBroker:
		return zkdata.ConfigTypeBrokers
	}
	return kind.String()
}

// resourceType is the inverse of entityTypeOf.
func resourceType(name string) kmsg.ConfigResourceType {
	switch name {
	case zkdata.ConfigTypeTopics:
		return kmsg.ConfigResourceTypeTopic
	case zkdata.ConfigTypeBrokers:
		return kmsg.ConfigResourceTypeBroker
	}
	kind, _ := kmsg.ParseConfigResourceType(name) // UNKNOWN after an error
	return kind
}

func encodeAlterConfigs(r request.IncrementalAlterConfigs) *kmsg.IncrementalAlterConfigsRequest {
	msg := &kmsg.IncrementalAlterConfigsRequest{ValidateOnly: r.ValidateOnly}
	for _, x := range r.Resources {
		resource := kmsg.IncrementalAlterConfigsRequestResource{
			ResourceType: resourceType(x.Type), ResourceName: x.Name}
		for _, op := range x.Ops {
			c := kmsg.IncrementalAlterConfigsRequestResourceConfig{Name: op.Key, Value: &op.Value}
			switch {
			case op.Delete:
				c.Op = kmsg.IncrementalAlterConfigOpDelete
			case op.Append:
				c.Op = kmsg.IncrementalAlterConfigOpAppend
			case op.Subtract:
				c.Op = kmsg.IncrementalAlterConfigOpSubtract
			}
			resource.Configs = append(resource.Configs, c)
		}
		msg.Resources = append(msg.Resources, resource)
	}
	return msg
}

func decodeAlterConfigs(msg *kmsg.IncrementalAlterConfigsRequest) (request.IncrementalAlterConfigs, error) {
	r := request.IncrementalAlterConfigs{ValidateOnly: msg.ValidateOnly}
	for _, x := range msg.Resources {
		resource := request.AlterConfigs{Type: entityTypeOf(x.ResourceType), Name: x.ResourceName}
		for _, c := range x.Configs {
			op := request.ConfigOp{Key: c.Name, Value: stringValue(c.Value), Null: c.Value == nil}
			switch c.Op {
			case kmsg.IncrementalAlterConfigOpSet:
			case kmsg.IncrementalAlterConfigOpDelete:
				op.Delete = true
			case kmsg.IncrementalAlterConfigOpAppend:
				op.Append = true
			case kmsg.IncrementalAlterConfigOpSubtract:
				op.Subtract = true
			default:
				return r, fmt.Errorf("IncrementalAlterConfigs has unknown operation %d", c.Op)
			}
			resource.Ops = append(resource.Ops, op)
		}
		r.Resources = append(r.Resources, resource)
	}
	return r, nil
}

func decodeReplaceConfigs(msg *kmsg.AlterConfigsRequest) request.ReplaceConfigs {
	r := request.ReplaceConfigs{ValidateOnly: msg.ValidateOnly}
	for _, x := range msg.Resources {
		resource := request.AlterConfigs{Type: entityTypeOf(x.ResourceType), Name: x.ResourceName}
		for _, c := range x.Configs {
			resource.Ops = append(resource.Ops,
				request.ConfigOp{Key: c.Name, Value: stringValue(c.Value), Null: c.Value == nil})
		}
		r.Resources = append(r.Resources, resource)
	}
	return r
}

func encodeReplaceConfigsResponse(r request.ReplaceConfigs, response request.EntityResponse) kmsg.Response {
	msg := &kmsg.AlterConfigsResponse{}
	for _, x := range encodeAlterConfigsResponse(request.IncrementalAlterConfigs(r), response).Resources {
		msg.Resources = append(msg.Resources, kmsg.AlterConfigsResponseResource(x))
	}
	return msg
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
			ResourceType: resourceType(r.Resources[i].Type),
			ResourceName: r.Resources[i].Name,
		})
	}
	return msg
}

func decodeAlterConfigsResponse(msg *kmsg.IncrementalAlterConfigsResponse) request.EntityResponse {
	response := request.EntityResponse{RequestKind: request.IncrementalAlterConfigs{}.Kind()}
	for _, x := range msg.Resources {
		response.Entities = append(response.Entities,
			entityResult(entityTypeOf(x.ResourceType), x.ResourceName, x.ErrorCode, x.ErrorMessage))
	}
	return response
}

func entityResult(entityType, name string, code int16, text *string) request.EntityResult {
	return request.EntityResult{Type: entityType, Name: name, Error: kafka.Error(code), Message: stringValue(text)}
}
