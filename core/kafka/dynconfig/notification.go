package dynconfig

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka/zkdata"
)

// This file decodes the znodes under /config/changes, which announce whose config has changed.

// notification is a decoded config change notification. It names the entity whose config changed.
type notification struct{ entityType, entity string }

// decodeNotification decodes a version 1 or 2 notification. Invalid JSON sets ok to false without
// an error, because brokers before 0.9 wrote notifications in another format. It mirrors
// DynamicConfigManager.ConfigChangedNotificationHandler.
func decodeNotification(data []byte) (n notification, ok bool, err error) {
	data = bytes.TrimPrefix(data, []byte("\ufeff")) // Jackson skips a byte order mark
	if len(bytes.TrimSpace(data)) == 0 {
		return n, false, errors.New("config change notification is empty")
	}
	decoder := json.NewDecoder(bytes.NewReader(data))
	decoder.UseNumber()
	var v any
	if decoder.Decode(&v) != nil {
		return n, false, nil
	}
	fields, isObject := v.(map[string]any)
	if !isObject {
		return n, false,
			fmt.Errorf("config change notification has an unexpected value, the format is "+
				"{\"version\":1 or 2, ...}: %s", data)
	}
	version, isNumber := fields["version"].(json.Number)
	if !isNumber {
		return n, false, fmt.Errorf("config change notification has no numeric version: %s", data)
	}
	switch version {
	case "1":
		n, err = decodeVersion1(fields)
	case "2":
		n, err = decodeVersion2(fields)
	default:
		err = fmt.Errorf("version %s is not supported (want 1 or 2)", version)
	}
	return n, err == nil, err
}

func decodeVersion1(fields map[string]any) (n notification, err error) {
	n.entityType, _ = fields["entity_type"].(string)
	if n.entityType != zkdata.ConfigTypeTopics && n.entityType != zkdata.ConfigTypeClients {
		return n, errors.New("version 1 config change notification must have 'entity_type' set to " +
			"either 'clients' or 'topics'")
	}
	entity, found := fields["entity_name"].(string)
	if !found {
		return n, errors.New("version 1 config change notification does not specify 'entity_name'")
	}
	n.entity = entity
	return n, nil
}

func decodeVersion2(fields map[string]any) (n notification, err error) {
	path, found := fields["entity_path"].(string)
	if !found {
		return n, errors.New("version 2 config change notification must specify 'entity_path'")
	}
	entityType, entity, found := strings.Cut(path, "/")
	if !found || !slices.Contains(zkdata.ConfigTypes(), entityType) {
		return n, fmt.Errorf("version 2 config change notification must have 'entity_path' starting "+
			"with one of %s, got %q",
			strings.Join(zkdata.ConfigTypes(), ", "), path)
	}
	if entity == "" {
		return n, fmt.Errorf("entity path %q has no entity name", path)
	}
	return notification{entityType, entity}, nil
}

// checkPath rejects an entity name with an empty or relative path segment, as
// PathUtils.validatePath does in the ZooKeeper client.
func (n notification) checkPath() error {
	for _, name := range strings.Split(n.entity, "/") {
		if name == "" || name == "." || name == ".." {
			return fmt.Errorf("invalid path %s: the node name %q is not allowed",
				zkdata.ConfigEntityPath(n.entityType, n.entity), name)
		}
	}
	return nil
}

// NotifiedEntity returns the entity that the data of a config change notification names, such as
// "topics/orders", or "" if brokers do not act on such data.
func NotifiedEntity(data []byte) string {
	n, ok, err := decodeNotification(data)
	if err != nil || !ok || n.checkPath() != nil {
		return ""
	}
	return n.entityType + "/" + n.entity
}
