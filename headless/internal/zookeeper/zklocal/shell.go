package zklocal

import "os/exec"

// Shell returns the equivalent of "zkCli.sh -server connect command...". Without a command, the
// shell reads commands from its standard input. classpath comes from Find or Download.
func Shell(classpath, connect string, command ...string) *exec.Cmd {
	args := []string{
		"-XX:TieredStopAtLevel=1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=off",
		"-cp", classpath, "org.apache.zookeeper.ZooKeeperMain", "-server", connect,
	}
	return exec.Command("java", append(args, command...)...)
}
