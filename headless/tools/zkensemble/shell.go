package zkensemble

// This file runs zkCli, ZooKeeper's shell, from the downloaded jars.

import "os/exec"

// Shell returns the equivalent of "zkCli.sh -server connect command...". Without a command, the
// shell reads commands from its standard input.
func Shell(connect string, command ...string) (*exec.Cmd, error) {
	classpath, err := Classpath()
	if err != nil {
		return nil, err
	}
	args := []string{
		"-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
		"-cp", classpath, "org.apache.zookeeper.ZooKeeperMain", "-server", connect,
	}
	shell := exec.Command("java", append(args, command...)...)
	KillWithParent(shell)
	return shell, nil
}
