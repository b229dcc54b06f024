package cli

// This file prints a live cluster's addresses and some commands to try on it.

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"controllerscope/headless/internal/live"
)

// clusterBanner takes the connect string, the bootstrap servers, a replication factor, a broker ID,
// the lines for --ui, the commands for --ensemble and the name of this binary.
const clusterBanner = `
ZooKeeper:          %[1]s
Bootstrap servers:  %[2]s
%[5]s
Try these commands here ("help" lists them all; "quit" or Ctrl+C stops the cluster):
  topic create orders 3x%[3]d
  broker kill %[4]d
  broker start %[4]d
%[6]s  status

Or these in another terminal:
  kcat -L -b %[2]s
  %[7]s zkcli %[1]s

`

// controllerOnlyBanner takes the connect string, the node's address and ID, an ID for a real broker
// and the lines for --ui.
const controllerOnlyBanner = `
ZooKeeper:          %[1]s
Bootstrap servers:  %[2]s
%[5]s
Node %[3]d is controller-only: it hosts no replicas. This is for labs, not production.
Start real Kafka 2.8 brokers, each with its own ID, port and new log directory:
  kafka-server-start.sh config/server.properties \
    --override zookeeper.connect=%[1]s \
    --override broker.id=%[4]d --override log.dirs=/tmp/kafka-lab-%[4]d \
    --override listeners=PLAINTEXT://127.0.0.1:9092

Try these commands here ("help" lists them all; "quit" or Ctrl+C stops this node):
  status              show the brokers and the current controller
  controller yield    hand the controller role to a Kafka broker
  controller take     take it back

`

func (a *app) printBanner(cluster *live.Cluster, config live.Config, ui *clusterUI) {
	if config.ControllerOnly {
		id := config.Brokers[0]
		otherID := id%live.MaxBrokerID + 1
		fmt.Fprintf(a.stdout, controllerOnlyBanner, cluster.ConnectString(), cluster.BootstrapServers()[0],
			id, otherID, ui.banner())
		return
	}
	var serverCommands string
	if config.Ensemble != nil && len(config.ZK.Servers) > 1 {
		serverCommands = "  zk stop leader\n  zk start\n"
	}
	fmt.Fprintf(a.stdout, clusterBanner, cluster.ConnectString(), strings.Join(cluster.BootstrapServers(), ","),
		min(3, len(config.Brokers)), config.Brokers[0], ui.banner(), serverCommands, binaryName())
}

// binaryName returns what to type in another terminal, in any directory, to run this binary.
func binaryName() string {
	name := os.Args[0]
	if absolute, err := filepath.Abs(name); err == nil && name != filepath.Base(name) {
		name = absolute
	}
	if strings.ContainsAny(name, " ()&'") {
		return `"` + name + `"`
	}
	return name
}
