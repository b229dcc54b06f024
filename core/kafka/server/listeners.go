package server

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/configdef"
	"controllerscope/core/kafka/dynconfig"
)

// Parsing and validation of listener configs.

//lint:file-ignore ST1005 The error messages follow Kafka's wording.

// advertisedEndpoints returns the endpoints in advertised.listeners, falling back to listeners and
// then to Config.Endpoints. It validates them like DynamicListenerConfig.validateReconfiguration.
func (s *Server) advertisedEndpoints(config map[string]string) ([]kafka.Endpoint, error) {
	advertised, given := config[dynconfig.AdvertisedListeners]
	if !given {
		advertised, given = config[dynconfig.Listeners]
	}
	if !given {
		return s.config.Endpoints, nil
	}
	protocols, err := parseProtocolMap(config[dynconfig.ProtocolMap])
	if err != nil {
		return nil, err
	}
	endpoints, err := parseListeners(advertised, protocols)
	if err != nil {
		return nil, err
	}
	if listeners, found := config[dynconfig.Listeners]; found {
		open, err := parseListeners(listeners, protocols)
		if err != nil {
			return nil, err
		}
		for _, e := range endpoints {
			if !hasListener(open, e.Listener) {
				return nil, fmt.Errorf("Advertised listeners '%s' must be a subset of listeners '%s'",
					advertised, listeners)
			}
		}
	}
	// An empty host defaults to the machine's host name, as in KafkaServer.createBrokerInfo.
	for i := range endpoints {
		if endpoints[i].Host == "" && len(s.config.Endpoints) > 0 {
			endpoints[i].Host = s.config.Endpoints[0].Host
		}
	}
	if !hasListener(endpoints, s.settings.listener) {
		return nil, fmt.Errorf("Advertised listener must be specified for inter-broker listener %s",
			s.settings.listener)
	}
	return endpoints, nil
}

func hasListener(endpoints []kafka.Endpoint, name string) bool {
	return slices.ContainsFunc(endpoints, func(e kafka.Endpoint) bool { return e.Listener == name })
}

// csvItems splits a config of type STRING that holds a list. It mirrors CoreUtils.parseCsvList.
func csvItems(text string) []string {
	return slices.DeleteFunc(configdef.List(text), func(item string) bool { return item == "" })
}

// parseProtocolMap parses listener.security.protocol.map, a list of NAME:PROTOCOL pairs. By
// default, each protocol name maps to itself.
func parseProtocolMap(text string) (map[string]string, error) {
	protocols := map[string]string{}
	for _, p := range []string{"PLAINTEXT", "SSL", "SASL_PLAINTEXT", "SASL_SSL"} {
		protocols[p] = p
	}
	if configdef.String(text) == "" {
		return protocols, nil
	}
	known := maps.Clone(protocols)
	clear(protocols)
	for _, item := range csvItems(text) {
		name, protocol, found := strings.Cut(strings.ToUpper(item), ":")
		name, protocol = configdef.String(name), configdef.String(protocol)
		if !found || known[protocol] == "" {
			return nil, fmt.Errorf("Invalid value %s for configuration %s: expected LISTENER:PROTOCOL",
				item, dynconfig.ProtocolMap)
		}
		protocols[name] = protocol
	}
	return protocols, nil
}

// parseListeners parses a list of NAME://host:port entries. It mirrors
// CoreUtils.listenerListToEndPoints.
func parseListeners(text string, protocols map[string]string) (out []kafka.Endpoint, err error) {
	for _, item := range csvItems(text) {
		name, address, found := strings.Cut(item, "://")
		colon := strings.LastIndexByte(address, ':')
		if !found || colon < 0 {
			return nil, fmt.Errorf("Unable to parse %s to a broker endpoint: expected LISTENER://HOST:PORT", item)
		}
		port, err := strconv.ParseInt(address[colon+1:], 10, 32)
		if err != nil {
			return nil, fmt.Errorf("Unable to parse %s to a broker endpoint: %q is not a port", item, address[colon+1:])
		}
		name = strings.ToUpper(name)
		protocol := protocols[name]
		switch {
		case protocol == "":
			return nil, fmt.Errorf("No security protocol defined for listener %s", name)
		case hasListener(out, name):
			return nil, fmt.Errorf("Each listener must have a different name, listeners: %s", text)
		}
		host := strings.Trim(address[:colon], "[]")
		out = append(out, kafka.Endpoint{Listener: name, Protocol: protocol, Host: host, Port: int32(port)})
	}
	return out, nil
}
