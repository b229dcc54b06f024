package redact

import (
	"bytes"
	"encoding/json"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/zkdata"
)

// This file removes passwords and other secrets from znode data before it is printed or saved.

// plainState matches a partition state as Kafka writes it. Most znodes of a large cluster are such
// states, and searching them all for secrets would take seconds.
var plainState = regexp.MustCompile(
	`^\{"controller_epoch":\d+,"leader":-?\d+,"version":1,"leader_epoch":\d+,"isr":\[[\d,]*\]\}$`)

// Znode redacts the data of a znode. path may start at Kafka's chroot or anywhere above it. Data
// without secrets is returned byte for byte.
func Znode(path string, data []byte) []byte {
	if len(data) == 0 || plainState.Match(data) {
		return data
	}
	if strings.Contains(path, "/delegation_token/tokens/") {
		return []byte(Placeholder)
	}
	for _, entityType := range zkdata.ConfigTypes() {
		if strings.Contains(path, zkdata.ConfigEntityTypePath(entityType)+"/") {
			return configZnode(data)
		}
	}
	if !json.Valid(data) {
		return []byte(Text(string(data)))
	}
	value := bytes.TrimSpace(data)
	return bytes.Replace(data, value, jsonMember("", value, 0), 1)
}

// configZnode redacts {"version":1,"config":{...}} and hides anything that does not fit that form.
func configZnode(data []byte) []byte {
	var object json.RawMessage
	decoder := json.NewDecoder(bytes.NewReader(data))
	if decoder.Decode(&object) != nil || object[0] != '{' {
		return []byte(Placeholder)
	}
	end := int(decoder.InputOffset())
	trailer := data[end:] // Kafka ignores text after the first JSON value
	if len(bytes.TrimSpace(trailer)) > 0 {
		trailer = []byte(Placeholder)
	}
	redacted := rewrite(object, func(key string, value []byte) []byte {
		switch {
		case key == "config" && value[0] == '{':
			return rewrite(value, configEntry)
		case key == "version" && value[0] >= '0' && value[0] <= '9':
			return value
		}
		return hide(value)
	})
	return slices.Concat(data[:end-len(object)], redacted, trailer)
}

func configEntry(key string, value []byte) []byte {
	if dynconfig.IsSensitive(key) || isContainer(value) {
		return hide(value)
	}
	return scalar(value)
}

// maxDepth bounds the work on deeply nested JSON, which is parsed again at each level.
const maxDepth = 32

// jsonMember redacts a JSON value outside Kafka's config znodes. key is "" if the value has none.
func jsonMember(key string, value []byte, depth int) []byte {
	switch {
	case secretKey.MatchString(key) || depth > maxDepth:
		return hide(value)
	case !isContainer(value):
		return scalar(value)
	case key == "config": // possibly a copy of a config znode
		return rewrite(value, configEntry)
	}
	return rewrite(value, func(childKey string, child []byte) []byte {
		if key == "listener_security_protocol_map" {
			childKey = "" // TOKEN is a valid listener name
		}
		return jsonMember(childKey, child, depth+1)
	})
}

func isContainer(value []byte) bool { return value[0] == '{' || value[0] == '[' }

// scalar applies Text to a JSON string and keeps other scalars.
func scalar(value []byte) []byte {
	var text string
	if json.Unmarshal(value, &text) == nil {
		if redacted := Text(text); redacted != text {
			quoted, _ := json.Marshal(redacted) // cannot fail on a string
			return quoted
		}
	}
	return value
}

// hide replaces a JSON value. A non-string stays a non-string, so a config that Kafka rejects for
// that reason is still rejected when the dump is loaded.
func hide(value []byte) []byte {
	if value[0] == '"' {
		return []byte(`"` + Placeholder + `"`)
	}
	return []byte(`["` + Placeholder + `"]`)
}

// rewrite replaces each value in a JSON object or array and keeps the text between the values.
// Unlike decoding into a map, it visits every occurrence of a duplicate key.
func rewrite(container []byte, replace func(key string, value []byte) []byte) []byte {
	decoder := json.NewDecoder(bytes.NewReader(container))
	opening, err := decoder.Token()
	if err != nil {
		return hide(container)
	}
	var out []byte
	copied := 0
	for decoder.More() {
		var key string
		if opening == json.Delim('{') {
			token, err := decoder.Token()
			if err != nil {
				return hide(container)
			}
			key, _ = token.(string)
		}
		var value json.RawMessage
		if decoder.Decode(&value) != nil {
			return hide(container)
		}
		end := int(decoder.InputOffset())
		out = append(out, container[copied:end-len(value)]...)
		out = append(out, replace(key, value)...)
		copied = end
	}
	return append(out, container[copied:]...)
}
