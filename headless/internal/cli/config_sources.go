package cli

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"strings"

	"github.com/magiconair/properties"

	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario"
	"controllerscope/core/zk/zktree"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// This file loads the values for "config explain" from a simulation, a ZooKeeper server or dump,
// and a properties file.

// configValues is the input of "config explain": the configs that a broker has applied and those
// stored in ZooKeeper. The two differ if the broker has not processed a change notification, which
// can be observed only in a simulation.
type configValues struct {
	appliedLevels, storedLevels dynconfig.Levels
	applied, stored             configLookup
	unreadable                  []string // subtrees hidden by ACLs
}

// configLookup returns the dynamic config of an entity such as "topics/orders".
type configLookup func(entity string) map[string]string

// checkReadable returns an error if an ACL hides a znode that could set the config.
func (v configValues) checkReadable(entityType, name, key string, id kafka.BrokerID) error {
	var entities []string
	if entityType == zkdata.ConfigTypeBrokers || entityType == zkdata.ConfigTypeTopics {
		entities = []string{"brokers/" + id.String(), "brokers/" + zkdata.DefaultEntity}
	}
	configLayers(entityType, name, key, v.appliedLevels, func(entity string) map[string]string {
		entities = append(entities, entity)
		return nil
	})
	for _, path := range v.unreadable {
		for _, entity := range entities {
			if path == "/" || strings.HasPrefix(zkdata.ConfigPath+"/"+entity+"/", path+"/") {
				return fmt.Errorf("cannot read %s, which may set %s: denied by its ACL; "+
					"check --zk-sasl-file, --zk-digest-file or --zk-cert", path, key)
			}
		}
	}
	return nil
}

// loadValues reads a broker's configs from the source that the flags select.
func (o configOptions) loadValues(id kafka.BrokerID) (configValues, error) {
	switch {
	case o.scriptFile != "" && o.propertiesFile != "":
		return configValues{}, errors.New("--properties cannot be used with a script, which sets its own")
	case o.scriptFile != "" && o.treeFile == "" && o.zk.connect == "":
		return o.valuesAfterScript(id)
	case o.scriptFile == "" && (o.treeFile == "") != (o.zk.connect == ""):
		return o.valuesInTree(id)
	}
	return configValues{}, errors.New("specify exactly one of -f, --load and --zk")
}

// valuesAfterScript runs the script and inspects a broker that is still running at the end. A
// negative id selects the first such broker.
func (o configOptions) valuesAfterScript(id kafka.BrokerID) (configValues, error) {
	text, err := readScript(o.scriptFile)
	if err != nil {
		return configValues{}, err
	}
	run, err := scenario.Start(scenario.Inputs{Name: scriptName(o.scriptFile), Script: text, Seed: o.seed},
		scenario.Options{Store: newEmulator(), Record: true})
	if err != nil {
		return configValues{}, err
	}
	defer run.Close()
	if err := run.Finish(); err != nil {
		return configValues{}, withExitCode(exitFailed, err)
	}
	if run.Simulation() == nil {
		return configValues{}, errors.New("the script does not create a cluster")
	}
	var broker *server.Server
	for _, candidate := range run.Simulation().Brokers() {
		if (id < 0 || candidate == id) && run.Simulation().Running(candidate) && broker == nil {
			broker, id = run.Simulation().Server(candidate), candidate
		}
	}
	if broker == nil {
		return configValues{}, fmt.Errorf("broker %s is not running at the end of the script", id)
	}
	values := storedValues(id, broker.Levels().Static, func(path string) []byte {
		data := state.Znode(path).Data().Get(run.Doc())
		return []byte(data)
	})
	values.appliedLevels = broker.Levels()
	values.applied = func(entity string) map[string]string {
		entityType, name, _ := strings.Cut(entity, "/")
		if entityType == zkdata.ConfigTypeTopics && !broker.Config().HasLog(name) {
			return values.stored(entity) // a new log would start with this config
		}
		return broker.Config().Config(entityType, name)
	}
	return values, nil
}

// storedValues returns the configs that a broker would load from ZooKeeper if it started now.
func storedValues(id kafka.BrokerID, static map[string]string, data func(path string) []byte) configValues {
	config := func(entity string) map[string]string {
		path := zkdata.ConfigPath + "/" + entity
		c, err := zkdata.DecodeConfig(path, data(path))
		if err != nil {
			return nil // a broker could not read it either
		}
		return c
	}
	passwords := dynconfig.NewPasswordEncoder(static, "password.encoder.secret", nil) // only decodes
	levels := dynconfig.Levels{Static: static}
	levels.ClusterWide, _ = dynconfig.DecodeBrokerConfig(config("brokers/"+zkdata.DefaultEntity), false, passwords)
	levels.PerBroker, _ = dynconfig.DecodeBrokerConfig(config("brokers/"+id.String()), true, passwords)
	return configValues{appliedLevels: levels, storedLevels: levels, applied: config, stored: config}
}

// valuesInTree reads the configs from a dump or from a real ZooKeeper.
func (o configOptions) valuesInTree(id kafka.BrokerID) (configValues, error) {
	static, err := readProperties(o.propertiesFile)
	if err != nil {
		return configValues{}, err
	}
	var source dump.Dump
	if o.zk.connect != "" {
		source.Tree, source.Unreadable, err = fetchTree(o.zk)
	} else {
		source, err = readDump(o.treeFile)
	}
	if err != nil {
		return configValues{}, err
	}
	if cluster, err := source.Cluster(""); err == nil { // otherwise the configs are expected at the root
		source = cluster
	}
	data := map[string][]byte{}
	for _, node := range source.Tree {
		data[node.Path] = node.Data
	}
	values := storedValues(id, static, func(path string) []byte { return data[path] })
	values.unreadable = source.Unreadable
	return values, nil
}

// fetchTree returns the redacted tree of a real ZooKeeper and the paths that ACLs hide.
func fetchTree(server zkFlags) (tree zktree.Tree, unreadable []string, err error) {
	address, err := server.readOnlyAddress()
	if err != nil {
		return nil, nil, err
	}
	return fetchTreeAt(address)
}

func fetchTreeAt(address zkreal.Address) (tree zktree.Tree, unreadable []string, err error) {
	nodes, err := zkreal.Snapshot(address, nil)
	if err != nil {
		return nil, nil, withExitCode(exitEnvironment, err)
	}
	for _, node := range nodes {
		if node.Unreadable {
			unreadable = append(unreadable, node.Path)
		}
	}
	tree, _ = redactSnapshot(nodes, true)
	return tree, unreadable, nil
}

// readProperties reads a Java properties file as Kafka's Utils.loadProps does, and trims the values
// as ConfigDef does. An empty name yields an empty map.
func readProperties(file string) (map[string]string, error) {
	if file == "" {
		return map[string]string{}, nil
	}
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	// Unlike Java, the library mishandles a backslash before CRLF or at the end of the file.
	text = append(bytes.ReplaceAll(text, []byte("\r\n"), []byte("\n")), '\n')
	loader := properties.Loader{Encoding: properties.ISO_8859_1, DisableExpansion: true}
	parsed, err := loader.LoadBytes(text)
	if err != nil {
		// The library's message may quote a secret, so only its line number is kept.
		location, line := file, 0
		if _, err := fmt.Sscanf(err.Error(), "properties: Line %d:", &line); err == nil {
			location = fmt.Sprintf("%s:%d", file, line)
		}
		return nil, fmt.Errorf(`%s: missing key or malformed \uXXXX escape`, location)
	}
	values := parsed.Map()
	for key, value := range values {
		values[key] = strings.TrimSpace(value)
	}
	return values, nil
}
