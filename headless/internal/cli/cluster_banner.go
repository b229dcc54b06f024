package cli

// This file prints a live cluster's addresses and some commands to try on it.

import (
	"fmt"
	"strings"

	"controllerscope/headless/internal/live"
)

const clusterBanner = `
ZooKeeper:          %[1]s
Bootstrap servers:  %[2]s
%[5]s
Try these commands here ("help" lists them all; "quit" or Ctrl+C stops the cluster):
  topic create orders 3x%[3]d
  broker kill %[4]d
  broker start %[4]d
  status

Or these in another terminal:
  kcat -L -b %[2]s
  zkCli.sh -server %[1]s delete /controller
(Without zkCli.sh, run "make zkcli ZK=%[1]s" in the source tree.)

`

func (a *app) printBanner(cluster *live.Cluster, config live.Config, ui *clusterUI) {
	fmt.Fprintf(a.stdout, clusterBanner, cluster.ConnectString(), strings.Join(cluster.BootstrapServers(), ","),
		min(3, len(config.Brokers)), config.Brokers[0], ui.banner())
}
