package kafkawire

// This file encodes and decodes DescribeConfigs.

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka/request"
)

func encodeDescribeConfigs(r request.DescribeConfigs) *kmsg.DescribeConfigsRequest {
	msg := &kmsg.DescribeConfigsRequest{IncludeSynonyms: r.IncludeSynonyms}
	for _, x := range r.Resources {
		msg.Resources = append(msg.Resources, kmsg.DescribeConfigsRequestResource{
			ResourceType: resourceType(x.Type), ResourceName: x.Name, ConfigNames: x.Keys})
	}
	return msg
}

func decodeDescribeConfigs(msg *kmsg.DescribeConfigsRequest) request.DescribeConfigs {
	r := request.DescribeConfigs{IncludeSynonyms: msg.IncludeSynonyms}
	for _, x := range msg.Resources {
		r.Resources = append(r.Resources,
			request.ConfigResource{Type: entityTypeOf(x.ResourceType), Name: x.ResourceName, Keys: x.ConfigNames})
	}
	return r
}

func encodeDescribeConfigsResponse(response request.DescribeConfigsResponse) *kmsg.DescribeConfigsResponse {
	msg := &kmsg.DescribeConfigsResponse{}
	for _, x := range response.Resources {
		resource := kmsg.DescribeConfigsResponseResource{ResourceType: resourceType(x.Type), ResourceName: x.Name,
			ErrorCode: int16(x.Error), ErrorMessage: &x.Message}
		for _, config := range x.Configs {
			resource.Configs = append(resource.Configs, encodeConfig(config))
		}
		msg.Resources = append(msg.Resources, resource)
	}
	return msg
}

func encodeConfig(config request.DescribedConfig) kmsg.DescribeConfigsResponseResourceConfig {
	encode := func(c request.ConfigValue) (out kmsg.DescribeConfigsResponseResourceConfigConfigSynonym) {
		out.Name = c.Key
		out.Source, _ = kmsg.ParseConfigSource(c.Source) // UNKNOWN after an error
		if !config.Sensitive {
			out.Value = &c.Value
		}
		return out
	}
	effective := encode(config.ConfigValue)
	out := kmsg.DescribeConfigsResponseResourceConfig{
		Name:        effective.Name,
		Value:       effective.Value,
		Source:      effective.Source,
		IsDefault:   effective.Source == kmsg.ConfigSourceDefaultConfig,
		IsSensitive: config.Sensitive,
		ReadOnly:    config.ReadOnly,
	}
	for _, synonym := range config.Synonyms {
		out.ConfigSynonyms = append(out.ConfigSynonyms, encode(synonym))
	}
	return out
}

func decodeDescribeConfigsResponse(msg *kmsg.DescribeConfigsResponse) (response request.DescribeConfigsResponse) {
	for _, x := range msg.Resources {
		resource := request.DescribedResource{
			EntityResult: entityResult(entityTypeOf(x.ResourceType), x.ResourceName, x.ErrorCode, x.ErrorMessage)}
		for _, c := range x.Configs {
			config := request.DescribedConfig{
				ConfigValue: configValue(c.Source, c.Name, c.Value), Sensitive: c.IsSensitive, ReadOnly: c.ReadOnly}
			for _, synonym := range c.ConfigSynonyms {
				config.Synonyms = append(config.Synonyms, configValue(synonym.Source, synonym.Name, synonym.Value))
			}
			resource.Configs = append(resource.Configs, config)
		}
		response.Resources = append(response.Resources, resource)
	}
	return response
}

func configValue(source kmsg.ConfigSource, key string, value *string) request.ConfigValue {
	return request.ConfigValue{Source: source.String(), Key: key, Value: stringValue(value)}
}
