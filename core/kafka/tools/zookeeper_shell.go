package tools

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/kafka/redact"
	"controllerscope/core/kafka/zkclient"
)

// This file implements the command line and the session of zookeeper-shell.sh and zkCli.sh. It
// mirrors ZooKeeperMain in ZooKeeper 3.5.9, which Kafka 2.8.2 ships.

// The names under which the ZooKeeper shell runs. The first takes the server's address as its first
// argument, and the second after -server.
const (
	ZooKeeperShell = "zookeeper-shell"
	ZkCli          = "zkCli"
)

// IsZooKeeperShell reports whether the named tool is the ZooKeeper shell.
func IsZooKeeperShell(name string) bool { return name == ZooKeeperShell || name == ZkCli }

// ShellSession is the session of a ZooKeeper shell. The zero value connects when it is first used.
type ShellSession struct{ client *zkclient.Client }

func (s *ShellSession) close() {
	if client := s.client; client != nil {
		s.client = nil
		client.Close()
	}
}

// ShellCommand is a command of the ZooKeeper shell, split into words. It is never empty.
type ShellCommand []string

var shellWord = regexp.MustCompile(`[^"'\s]\S*|"[^"]*"|'[^']*'`)

// splitShellLine mirrors zkCli's MyCommandOptions.parseCommand. Quotes count only at the start of a word,
// so JSON without spaces needs none.
func splitShellLine(line string) ShellCommand {
	words := shellWord.FindAllString(line, -1)
	for i, word := range words {
		if word[0] == '"' || word[0] == '\'' {
			words[i] = word[1 : len(word)-1]
		}
	}
	return words
}

// ShellCommands returns what an invocation of the ZooKeeper shell executes: the command in its
// arguments, or else those on its standard input.
func (c Command) ShellCommands() (commands []ShellCommand) {
	if _, command := c.shellArgs(); len(command) > 0 {
		return []ShellCommand{command}
	}
	for line := range strings.Lines(cmp.Or(c.Typed, c.Files[Stdin])) {
		if command := splitShellLine(line); len(command) > 0 {
			commands = append(commands, command)
		}
	}
	return commands
}

// shellArgs separates the connection options from the command.
func (c Command) shellArgs() (connection []string, command ShellCommand) {
	n := 0
	if c.Name == ZooKeeperShell && len(c.Args) > 0 && c.Args[0] != "-server" {
		n++
	}
	for ; n < len(c.Args) && strings.HasPrefix(c.Args[n], "-"); n++ {
		if c.Args[n] != "-r" && n+1 < len(c.Args) { // the others take a value
			n++
		}
	}
	return c.Args[:n], c.Args[n:]
}

// Path returns the znode that the command names, or "".
func (c ShellCommand) Path() string {
	if i := c.pathIndex(); i >= 0 {
		return c[i]
	}
	return ""
}

func (c ShellCommand) pathIndex() int {
	return slices.IndexFunc(c, func(word string) bool { return strings.HasPrefix(word, "/") })
}

// Writes reports whether the command can change a znode.
func (c ShellCommand) Writes() bool { return shellVerbs[c[0]].writes }

// redacted returns the command as text, without secrets.
func (c ShellCommand) redacted() string {
	i := c.pathIndex()
	switch {
	case i < 0 && len(c) > 1: // such as addauth, whose argument is a password
		return redact.Text(c[0]) + " " + redact.Placeholder
	case i < 0 || i == len(c)-1:
		return redact.Text(strings.Join(c, " "))
	}
	return strings.Join(c[:i+1], " ") + " " + string(redact.Znode(c[i], []byte(strings.Join(c[i+1:], " "))))
}

func (c Command) redactedShellArgs() string {
	connection, command := c.shellArgs()
	var commands []string
	for _, command := range c.ShellCommands() {
		commands = append(commands, command.redacted())
	}
	if len(command) == 0 && c.Typed == "" && commands != nil {
		commands[0] = "<<< " + commands[0]
	}
	return strings.TrimSpace(strings.Join(connection, " ") + " " + strings.Join(commands, "; "))
}

// runShell executes the shell's commands and, like the original, reports whether the last one
// succeeded.
func (c Command) runShell(host Host) bool {
	s := &shell{process: &process{Host: host}, session: host.Shell}
	if c.Typed == "" || s.session == nil {
		s.session = &ShellSession{}
		defer s.session.close()
	}
	s.closesEarly = c.Typed != "" && host.Shell == nil
	commands := c.ShellCommands()
	switch {
	case c.Name == ZooKeeperShell && c.Typed == "" && len(c.Args) == 0:
		s.printf("USAGE: zookeeper-shell.sh zookeeper_host:port[/path] [-zk-tls-config-file file] [args...]")
		return false
	case commands == nil:
		s.printf("Welcome to ZooKeeper!")
	}
	var err error
	for _, command := range commands {
		if command[0] == "quit" {
			s.session.close()
			break
		}
		if err = s.execute(command); err != nil {
			s.printf("%s", err)
		}
	}
	return err == nil
}
