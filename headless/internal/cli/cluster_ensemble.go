package cli

// This file implements --ensemble, which starts real ZooKeeper servers.

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"net/netip"
	"slices"

	"controllerscope/headless/internal/live"
	"controllerscope/headless/internal/zookeeper/zklocal"
)

func checkEnsembleSize(servers int, zk zkFlags) error {
	switch {
	case !slices.Contains([]int{1, 3, 5, 7}, servers):
		return fmt.Errorf("invalid --ensemble %d (want 1, 3, 5 or 7)", servers)
	case zk.connect != "":
		return errors.New("--ensemble starts its own ZooKeeper and cannot be combined with --zk")
	}
	return nil
}

func checkEnsembleFlags(o clusterOptions) error {
	_, err := firstEnsemblePort(o)
	return cmp.Or(checkEnsembleSize(o.ensemble, o.zk), err)
}

// firstEnsemblePort returns the first of the servers' consecutive ports, or 0 for any free ones.
func firstEnsemblePort(o clusterOptions) (int, error) {
	if o.zkListen == "" {
		return live.UsualZooKeeperPort, nil
	}
	address, err := netip.ParseAddrPort(o.zkListen)
	if err != nil || address.Addr().String() != "127.0.0.1" {
		return 0, fmt.Errorf("invalid --zk-listen %q (with --ensemble, want 127.0.0.1:PORT)", o.zkListen)
	}
	if int(address.Port())+o.ensemble-1 > math.MaxUint16 {
		return 0, fmt.Errorf("invalid --zk-listen %q (want room for %d consecutive ports)", o.zkListen, o.ensemble)
	}
	return int(address.Port()), nil
}

// startEnsemble starts the servers and points config at their root. If it succeeds, the caller must
// stop config.Ensemble.
func (a *app) startEnsemble(ctx context.Context, o clusterOptions, config *live.Config) error {
	port, err := firstEnsemblePort(o)
	if err != nil {
		return err
	}
	ensemble, err := a.startServers(ctx, o.ensemble, port, "cluster --ui")
	if err != nil {
		return err
	}
	if o.zkListen != "" && port != 0 && ensemble.Addresses()[0] != o.zkListen {
		err := fmt.Errorf("ports %d to %d are not all free; choose another --zk-listen", port, port+o.ensemble-1)
		return withExitCode(exitEnvironment, errors.Join(err, ensemble.Stop()))
	}
	config.Ensemble, config.ZK.Servers = ensemble, ensemble.Addresses()
	return nil
}

// startServers starts real ZooKeeper servers, on consecutive ports from port if those are free. If Java or
// ZooKeeper is missing, the error suggests the command emulated. The caller must stop the servers.
func (a *app) startServers(ctx context.Context, servers, port int, emulated string) (*zklocal.Ensemble, error) {
	var ensemble *zklocal.Ensemble
	classpath, err := zklocal.Find(ctx, a.stderr)
	if err != nil {
		err = fmt.Errorf("%w\nTo use the built-in ZooKeeper emulator instead, run: %s %s", err, binaryName(), emulated)
	} else {
		fmt.Fprintln(a.stderr, "Starting ZooKeeper...")
		ensemble, err = zklocal.Start(ctx, classpath, zklocal.Options{Servers: servers, PreferredPort: port})
	}
	if err != nil && ctx.Err() != nil {
		return nil, &exitError{code: exitInterrupted}
	}
	return ensemble, withExitCode(exitEnvironment, err)
}
