package live

// This file compares the dynamic configs of this process's brokers with ZooKeeper, for the status
// command. It asks the brokers instead of the trace, which has only the znodes that they have read and
// is off in a large cluster. It sets no watches.

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
	"controllerscope/headless/internal/terminal"
)

const (
	// These limit the output of status. A list of throttled replicas can take a megabyte.
	maxListedConfigs = 20
	maxValueLength   = 200
)

var noStaleConfig = locale.NewMessage("live.noStaleConfig")

// configDifference is a key for which a broker and ZooKeeper have different values.
type configDifference struct {
	differenceID
	applied, stored any   // see formatSetting
	processed       int64 // the broker's last notification
}

// differenceID identifies a difference over time. After any write to the znode, it is another one.
type differenceID struct {
	broker *Broker
	entity string // such as "topics/orders"
	key    string
	mzxid  int64
}

// describeConfigs returns the lines of status about configs, or "" if no broker is running.
func (o *operator) describeConfigs() (string, error) {
	isRunning := func(b BrokerStatus) bool { return b.State == server.Running }
	if !slices.ContainsFunc(o.command.cluster.Status(), isRunning) {
		return "", nil
	}
	differences, err := o.lastingDifferences(func() { o.sleepQuietly("recheck", settleTimeout.Milliseconds()) })
	if err != nil {
		return "", err
	}
	if len(differences) == 0 {
		return noStaleConfig.Text(o.command.Language) + "\n", nil
	}
	announced, err := o.latestNotifications()
	if err != nil {
		return "", err
	}
	var stale, pending []*locale.Message
	for _, d := range differences {
		if number, found := announced[d.entity]; found && number > d.processed {
			pending = append(pending, locale.NewMessage("live.pendingConfig", "difference", d.describe()))
		} else {
			stale = append(stale, locale.NewMessage("live.staleConfig", "difference", d.describe()))
		}
	}
	lines := slices.Concat(stale, pending)
	if len(lines) > maxListedConfigs {
		lines = append(lines[:maxListedConfigs],
			locale.NewMessage("live.firstDifferences", "count", maxListedConfigs, "total", len(lines)))
	}
	if len(pending) > 0 {
		lines = append(lines, locale.NewMessage("live.pendingAdvice"))
	}
	if len(stale) > 0 {
		lines = append(lines, locale.NewMessage("live.staleAdvice"))
	} else {
		lines = append(lines, noStaleConfig)
	}
	var text strings.Builder
	for _, line := range lines { // a config's value may have line breaks
		text.WriteString(terminal.Escape(strings.ReplaceAll(line.Text(o.command.Language), "\n", " ")) + "\n")
	}
	return text.String(), nil
}

func (d configDifference) describe() *locale.Message {
	broker := d.broker.name
	if status := d.broker.status(); status.silent() {
		broker += " (" + status.String() + ")"
	}
	return locale.NewMessage("live.configDifference",
		"broker", broker, "applied", d.applied, "entity", d.entity, "stored", d.stored)
}

// formatSetting returns "KEY=VALUE" without a secret, or the message "no KEY".
func formatSetting(config map[string]string, key string) any {
	value, isSet := config[key]
	if !isSet {
		return locale.NewMessage("live.noSetting", "key", key)
	}
	value = redact.Properties(map[string]string{key: value})[key]
	if len(value) > maxValueLength {
		value = strings.ToValidUTF8(value[:maxValueLength], "") + "…"
	}
	return key + "=" + value
}

// lastingDifferences returns the differences that exist both before and after a call to wait. A single
// look would also find every change in flight, because a writer stores the config first and creates the
// notification afterward.
func (o *operator) lastingDifferences(wait func()) ([]configDifference, error) {
	entities, err := o.configEntities()
	if err != nil {
		return nil, err
	}
	before, err := o.compareConfigs(entities)
	if len(before) == 0 {
		return nil, err
	}
	wait()
	seen, suspects := map[differenceID]bool{}, map[string]bool{}
	for _, d := range before {
		seen[d.differenceID], suspects[d.entity] = true, true
	}
	after, err := o.compareConfigs(suspects)
	return slices.DeleteFunc(after, func(d configDifference) bool { return !seen[d.differenceID] }), err
}

// configEntities returns the set of entities for which ZooKeeper or a broker has a config.
func (o *operator) configEntities() (map[string]bool, error) {
	entities := map[string]bool{}
	for parents := zkdata.ConfigTypes(); len(parents) > 0; {
		lists, err := o.readAll(zk.Children, zkdata.ConfigPath, parents)
		if err != nil {
			return nil, err
		}
		var users []string
		for i, list := range lists {
			for _, name := range list.Children {
				entity := parents[i] + "/" + name
				entities[entity] = true
				if parents[i] == zkdata.ConfigTypeUsers {
					users = append(users, entity+"/"+zkdata.ConfigTypeClients)
				}
			}
		}
		parents = users
	}
	o.inspectConfigs(func(_ *Broker, configs *dynconfig.Manager) {
		for _, entity := range configs.Entities() {
			entities[entity] = true
		}
	})
	return entities, nil
}

// compareConfigs returns the differences in a set of entities, sorted by broker, entity and key.
func (o *operator) compareConfigs(entities map[string]bool) (differences []configDifference, err error) {
	names := slices.Sorted(maps.Keys(entities))
	znodes, err := o.readAll(zk.Get, zkdata.ConfigPath, names)
	if err != nil {
		return nil, err
	}
	stored := make([]map[string]string, len(names)) // nil if malformed, in which case no broker can apply it
	for i, znode := range znodes {
		stored[i], _ = zkdata.DecodeConfig(names[i], znode.Data)
	}
	o.inspectConfigs(func(b *Broker, configs *dynconfig.Manager) {
		for i, entity := range names {
			entityType, name, _ := strings.Cut(entity, "/")
			if stored[i] == nil || !view.UsesConfig(b.name, entityType, name, configs.HasLog(name)) {
				continue
			}
			applied := configs.Config(entityType, name)
			for _, key := range differingKeys(applied, stored[i]) {
				differences = append(differences, configDifference{
					differenceID: differenceID{broker: b, entity: entity, key: key, mzxid: znodes[i].Stat.Mzxid},
					processed:    configs.LastNotification(),
					applied:      formatSetting(applied, key),
					stored:       formatSetting(stored[i], key),
				})
			}
		}
	})
	return differences, nil
}

// differingKeys returns the sorted keys that only one config has, or whose values differ.
func differingKeys(a, b map[string]string) (keys []string) {
	for key, value := range a {
		if other, found := b[key]; !found || other != value {
			keys = append(keys, key)
		}
	}
	for key := range b {
		if _, found := a[key]; !found {
			keys = append(keys, key)
		}
	}
	slices.Sort(keys)
	return keys
}

// inspectConfigs calls f for each broker, by ID, that has started up and is not shutting down. It does
// not wait for a paused one.
func (o *operator) inspectConfigs(f func(*Broker, *dynconfig.Manager)) {
	brokers := o.command.cluster.Brokers()
	slices.SortFunc(brokers, func(a, b *Broker) int { return cmp.Compare(a.ID, b.ID) })
	for _, b := range brokers {
		b.Inspect(func(s *server.Server) {
			if !b.exited && s.State() == server.Running {
				f(b, s.Config())
			}
		})
	}
}

// latestNotifications returns the highest sequence number under /config/changes for each entity.
func (o *operator) latestNotifications() (map[string]int64, error) {
	names, err := o.directory.GetChildren(zkdata.ConfigChangesPath)
	if err != nil {
		return nil, err
	}
	znodes, err := o.readAll(zk.Get, zkdata.ConfigChangesPath, names)
	latest := map[string]int64{}
	for i, znode := range znodes {
		digits := strings.TrimPrefix(zkdata.ConfigChangesPath+"/"+names[i], zkdata.ConfigChangeSequencePath)
		if number, err := strconv.ParseInt(digits, 10, 64); err == nil {
			entity := dynconfig.NotifiedEntity(znode.Data)
			latest[entity] = max(latest[entity], number)
		}
	}
	return latest, err
}

// readAll reads znodes below a parent in one batch. A missing znode has an empty result.
func (o *operator) readAll(kind zk.Kind, parent string, names []string) ([]zk.Result, error) {
	// Without the sync, this session's server might be behind a broker's.
	ops := []zk.Op{{Kind: zk.Sync, Path: "/"}}
	for _, name := range names {
		ops = append(ops, zk.Op{Kind: kind, Path: parent + "/" + name})
	}
	results, err := o.directory.RetryRequestsUntilConnected(ops)
	if err != nil {
		return nil, err
	}
	for i, result := range results {
		if result.Err != zk.OK && result.Err != zk.NoNode {
			return nil, fmt.Errorf("compare configs: %s: %w", ops[i].Path, result.Err)
		}
	}
	return results[1:], nil
}
