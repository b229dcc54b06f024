package cli

import (
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/headless/internal/terminal"
)

// This file implements "config explain", which shows where a Kafka config value comes from.

// configOptions holds the flags of "config explain", which shows where a config value comes from.
type configOptions struct {
	scriptFile, treeFile, propertiesFile string
	zk                                   zkFlags
	broker                               int
	seed                                 uint64
	json                                 bool
}

func (a *app) configCommand() *cobra.Command {
	var opts configOptions
	explain := &cobra.Command{
		Use:   "explain TYPE NAME KEY {-f SCRIPT | --load TREE | --zk ADDRESS}",
		Short: "List the sources of a config value in order of precedence",
		Long: `List every source that sets a config, highest precedence first, like the
synonyms in "kafka-configs --describe --all". Sensitive values are hidden.

TYPE is broker, topic, user, client or ip. To name one client of a user, use
the type user and a NAME such as alice/clients/app-1.`,
		Example: `  controllerscope config explain broker 1 log.cleaner.threads -f script.txt
  controllerscope config explain topic orders retention.ms --zk localhost:2181/kafka`,
		Args: exactArgs("TYPE", "NAME", "KEY"),
		RunE: func(_ *cobra.Command, args []string) error {
			explanation, err := opts.explain(args[0], args[1], args[2])
			if err != nil {
				return err
			}
			if opts.json {
				return a.printJSON(explanation)
			}
			a.printExplanation(explanation)
			return nil
		},
	}
	cmd := &cobra.Command{
		Use:     "config",
		Short:   "Explain where a config value comes from",
		Example: explain.Example,
		RunE:    requireSubcommand,
	}
	cmd.AddCommand(explain)
	flags := cmd.PersistentFlags()
	flags.StringVarP(&opts.scriptFile, "file", "f", "",
		"use the state after the script in `FILE` (- for standard input)")
	flags.StringVar(&opts.treeFile, "load", "", "use the dump in `FILE`")
	opts.zk.register(flags, "read from")
	flags.StringVar(&opts.propertiesFile, "properties", "", "the broker's server.properties `FILE`, for --load or --zk")
	flags.IntVar(&opts.broker, "broker", -1, "resolve a topic config on the broker with this `ID`; -1 for any")
	flags.Uint64Var(&opts.seed, "seed", 1, "random `SEED` for the script")
	flags.BoolVar(&opts.json, "json", false, "print a JSON object")
	return cmd
}

// configExplanation is the output of "config explain".
type configExplanation struct {
	Entity string            `json:"entity"`
	Key    string            `json:"key"`
	Mode   string            `json:"mode,omitempty"`   // the dynamic update mode of a broker config
	Layers []dynconfig.Layer `json:"layers"`           // highest precedence first
	Stored string            `json:"stored,omitempty"` // a value in ZooKeeper that the broker has not applied
}

func (a *app) printExplanation(e configExplanation) {
	heading := e.Entity + " " + e.Key
	if e.Mode != "" {
		heading += " (" + e.Mode + ")"
	}
	fmt.Fprintln(a.stdout, a.style.Bold(heading))
	for i, layer := range e.Layers {
		marker := "    "
		if i == 0 {
			marker = a.style.Green("wins")
		}
		fmt.Fprintf(a.stdout, "  %s %s\n", marker, terminal.Escape(layer.String()))
	}
	if len(e.Layers) == 0 {
		fmt.Fprintln(a.stdout, "  not set")
	}
	if e.Stored != "" {
		fmt.Fprintf(a.stdout, "  ZooKeeper has %s, which the broker has not applied\n", terminal.Escape(e.Stored))
	}
}

func (o configOptions) explain(kind, name, key string) (configExplanation, error) {
	entityType := strings.TrimSuffix(kind, "s") + "s" // the znodes under /config have plural names
	e := configExplanation{Entity: entityType + "/" + name, Key: key}
	if !slices.Contains(zkdata.ConfigTypes(), entityType) {
		return e, fmt.Errorf("invalid entity type %q (want broker, topic, user, client or ip)", kind)
	}
	if err := dynconfig.ValidateKey(entityType, key); err != nil {
		return e, err
	}
	if o.broker < -1 || o.broker > math.MaxInt32 {
		return e, fmt.Errorf("invalid --broker %d (want a broker ID)", o.broker)
	}
	id := kafka.BrokerID(o.broker)
	if entityType == zkdata.ConfigTypeBrokers {
		n, err := strconv.ParseInt(name, 10, 32)
		if err != nil {
			return e, fmt.Errorf("invalid broker ID %q", name)
		}
		id, e.Mode = kafka.BrokerID(n), dynconfig.UpdateMode(key)
	}
	values, err := o.loadValues(id)
	if err != nil {
		return e, err
	}
	if err := values.checkReadable(entityType, name, key, id); err != nil {
		return e, withExitCode(exitEnvironment, err)
	}
	e.Layers = configLayers(entityType, name, key, values.appliedLevels, values.applied)
	stored := configLayers(entityType, name, key, values.storedLevels, values.stored)
	if len(stored) > 0 && (len(e.Layers) == 0 || stored[0] != e.Layers[0]) {
		e.Stored = stored[0].String()
	}
	for i, layer := range e.Layers {
		e.Layers[i].Value = layer.DisplayValue()
	}
	return e, nil
}

// configLayers returns the sources that set a key for an entity, highest precedence first.
func configLayers(entityType, name, key string, levels dynconfig.Levels, config configLookup) []dynconfig.Layer {
	switch entityType {
	case zkdata.ConfigTypeBrokers:
		return dynconfig.ExplainBroker(key, levels)
	case zkdata.ConfigTypeTopics:
		return dynconfig.ExplainTopic(key, config("topics/"+name), levels)
	case zkdata.ConfigTypeUsers:
		user, client, _ := strings.Cut(name, "/clients/")
		return dynconfig.ExplainQuota(key, user, client, config)
	case zkdata.ConfigTypeClients:
		return dynconfig.ExplainQuota(key, "", name, config)
	}
	var layers []dynconfig.Layer
	for _, entity := range []string{"ips/" + name, "ips/" + zkdata.DefaultEntity} {
		if value, found := config(entity)[key]; found {
			layers = append(layers, dynconfig.Layer{Source: entity, Key: key, Value: value})
		}
	}
	return layers
}
