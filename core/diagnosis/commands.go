package diagnosis

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario/script"
)

// This file writes the steps of remedies, both as shell commands and as script lines. For Kafka's
// tools the two are the same text, so the simulation tests what the operator will paste.

// Placeholders for what a dump does not contain. A remedy explains each one that it uses.
const (
	zooKeeperVariable = `"$ZK"`
	bootstrapVariable = `"$BOOTSTRAP"`
	clientConfigFile  = "client.properties"
)

// step is one part of a remedy.
type step struct {
	command  string           // empty if the operator must do it by hand
	script   string           // empty if it cannot be simulated
	standIn  string           // in that case, the nearest script, which shows its harm but not whether it works
	inspects []kafka.BrokerID // the brokers whose logs the operator reads
	// What the step does besides its purpose. See precautions.go.
	starts        []kafka.BrokerID // starts or restarts these brokers
	failover      bool             // makes the brokers elect a controller
	viaController bool             // the controller carries it out
}

var shellQuote = script.ShellQuote

// bootstrapEndpoint picks an endpoint for Kafka's tools, preferring one that needs no credentials.
func (c *cluster) bootstrapEndpoint() (best kafka.Endpoint) {
	for _, id := range sortedKeys(c.brokers) {
		for _, endpoint := range c.brokers[id].Endpoints {
			switch {
			case !hasPlainHost(endpoint):
			case endpoint.Protocol == "PLAINTEXT":
				return endpoint
			case best.Host == "":
				best = endpoint
			}
		}
	}
	return best
}

// hasPlainHost reports whether an endpoint's host looks like one, rather than like arbitrary znode data.
func hasPlainHost(endpoint kafka.Endpoint) bool {
	return endpoint.Host != "" && shellQuote(endpoint.Host) == endpoint.Host
}

// tool runs one of Kafka's tools against the cluster. The arguments must already be quoted.
func (d *diagnoser) tool(name, arguments string) []step {
	endpoint, server := d.cluster.bootstrapEndpoint(), bootstrapVariable
	if endpoint.Host != "" {
		server = shellQuote(endpoint.HostPort())
	}
	switch {
	case endpoint.Host == "" || endpoint.Protocol == "PLAINTEXT":
	case name == "kafka-leader-election":
		server += " --admin.config " + clientConfigFile
	default:
		server += " --command-config " + clientConfigFile
	}
	command := name + ".sh --bootstrap-server " + server + " " + arguments
	return []step{{command: command, script: command + "\nuntil idle", viaController: name != "kafka-configs"}}
}

// inspect runs a tool that only prints something for the operator.
func (d *diagnoser) inspect(name, arguments string) []step {
	return []step{{command: d.tool(name, arguments)[0].command}}
}

func (d *diagnoser) alterTopic(topic, change string) []step {
	return d.tool("kafka-configs", "--alter --topic "+shellQuote(topic)+" "+change)
}

// writePartitions creates the JSON file that a tool reads. replicas may be nil.
func writePartitions(file string, partitions []*partition, replicas func(*partition) []kafka.BrokerID) []step {
	entries := make([]string, len(partitions))
	for i, p := range partitions {
		entries[i] = fmt.Sprintf(`"topic":%q,"partition":%d`, p.id.Topic, p.id.Partition)
		if replicas != nil {
			entries[i] += `,"replicas":[` + joinIDs(replicas(p)) + "]"
		}
	}
	command := "echo " + shellQuote(`{"partitions":[{`+strings.Join(entries, "},{")+"}]}") + " > " + file
	return []step{{command: command, script: command}}
}

func (d *diagnoser) elect(electionType string, partitions []*partition) []step {
	arguments := "--election-type " + electionType
	switch len(partitions) {
	case 0:
		return nil
	case 1:
		id := partitions[0].id
		return d.tool("kafka-leader-election",
			fmt.Sprint(arguments, " --topic ", id.Topic, " --partition ", id.Partition))
	}
	return append(writePartitions("elect.json", partitions, nil),
		d.tool("kafka-leader-election", arguments+" --path-to-json-file elect.json")...)
}

func (d *diagnoser) reassign(action string, partitions []*partition, target func(*partition) []kafka.BrokerID) []step {
	if len(partitions) == 0 {
		return nil
	}
	return append(writePartitions("move.json", partitions, target),
		d.tool("kafka-reassign-partitions", action+" --reassignment-json-file move.json")...)
}

// cancel cancels the ongoing reassignments of the partitions. It preserves throttles, because
// clearing those of a dead broker times out.
func (d *diagnoser) cancel(partitions []*partition) []step {
	moving := filter(partitions, (*partition).IsReassigning)
	return d.reassign("--cancel --preserve-throttles", moving, (*partition).Target)
}

func (d *diagnoser) zooKeeperShell(verb, znode string) string {
	server := zooKeeperVariable
	if d.options.ZooKeeper != "" {
		server = shellQuote(d.options.ZooKeeper)
	}
	return "zookeeper-shell.sh " + server + " " + verb + " " + shellQuote(d.fullPath(znode))
}

// writeZnodes sets the data of znodes, creating those that are missing.
func (d *diagnoser) writeZnodes(data string, znodes ...string) (steps []step) {
	for _, znode := range znodes {
		verb := "set"
		if d.cluster.nodes[znode] == nil {
			verb = "create"
		}
		steps = append(steps, step{
			command: d.zooKeeperShell(verb, znode) + " " + shellQuote(data),
			script:  "zk " + verb + " " + script.QuoteWord(znode) + " " + data + "\nuntil idle",
		})
	}
	return steps
}

// deleteZnodes deletes znodes and their descendants, children first.
func (d *diagnoser) deleteZnodes(znodes ...string) (steps []step) {
	requested, root := map[string]bool{}, ""
	for _, znode := range znodes {
		requested[znode] = true
	}
	for _, node := range d.cluster.tree {
		if root == "" || !within(node.Path, root) {
			if !requested[node.Path] {
				continue
			}
			root = node.Path
		}
		steps = append(steps, step{
			command: d.zooKeeperShell("delete", node.Path), script: "zk delete " + script.QuoteWord(node.Path),
		})
	}
	slices.Reverse(steps)
	return append(steps, step{script: "until idle"})
}

// failover forces a controller election, or waits for one if there is no /controller.
func (d *diagnoser) failover() []step {
	return append(d.deleteZnodes(zkdata.ControllerPath), step{failover: true})
}

// start and restart are manual actions, which a script plays one broker at a time.
func start(ids []kafka.BrokerID) []step   { return onBrokers(ids, "start") }
func restart(ids []kafka.BrokerID) []step { return onBrokers(ids, "stop", "start") }

func onBrokers(ids []kafka.BrokerID, verbs ...string) []step {
	steps := []step{{starts: ids}}
	for _, id := range ids {
		for _, verb := range verbs {
			steps = append(steps, step{script: fmt.Sprintf("broker %s %d\nuntil idle", verb, id)})
		}
	}
	return steps
}

// withoutScript keeps steps from being tried or played, because the copy lacks what they act on.
func withoutScript(steps []step) []step {
	for i := range steps {
		steps[i].script, steps[i].standIn = "", steps[i].script
	}
	return steps
}

// byHand returns a manual action that has the effect of the steps, but needs none of their precautions.
func byHand(steps []step) []step { return []step{{standIn: proposal{steps: steps}.rehearsal()}} }

// rehearsal returns the script that shows the harm of a proposal. If no step has a stand-in, it is the remedy's script.
func (p proposal) rehearsal() string {
	var text strings.Builder
	for _, step := range p.steps {
		if lines := step.script + step.standIn; lines != "" {
			text.WriteString(lines + "\n")
		}
	}
	return text.String()
}
