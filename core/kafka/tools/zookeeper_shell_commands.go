package tools

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/redact"
	"controllerscope/core/zk"
)

// This file implements the commands of the ZooKeeper shell. Each mirrors a class in
// org.apache.zookeeper.cli, such as LsCommand.

// shellVerb describes one command of the shell.
type shellVerb struct {
	usage    string
	flags    string // the letters of its options; only -v takes a value
	operands int    // how many are required
	writes   bool
	run      func(*shell) error
}

var shellVerbs = map[string]shellVerb{
	"ls":        {"[-s] [-w] [-R] path", "swR", 1, false, (*shell).ls},
	"ls2":       {"path [watch]", "", 1, false, (*shell).ls2},
	"get":       {"[-s] [-w] path", "sw", 1, false, (*shell).get},
	"stat":      {"[-w] path", "w", 1, false, (*shell).stat},
	"sync":      {"path", "", 1, false, (*shell).sync},
	"set":       {"[-s] [-v version] path data", "sv", 2, true, (*shell).set},
	"create":    {"[-s] [-e] [-c] [-t ttl] path [data] [acl]", "sect", 1, true, (*shell).create},
	"delete":    {"[-v version] path", "v", 1, true, (*shell).delete},
	"deleteall": {"path", "", 1, true, (*shell).deleteAll},
	"rmr":       {"path", "", 1, true, (*shell).rmr},
}

// shell is a running ZooKeeper shell.
type shell struct {
	*process
	session     *ShellSession
	closesEarly bool // the user expects the session to outlast this command, but it does not

	shellOptions // of the current command
}

type shellOptions struct {
	command ShellCommand
	flags   string
	version int32
	path    string
	rest    []string // the operands after the path
	chroot  string   // the prefix of path that stands for the root
}

func (s *shell) execute(command ShellCommand) error {
	verb, found := shellVerbs[command[0]]
	if !found {
		return terseError("Command not supported: " + redact.Text(command[0]) +
			" (want ls, get, stat, set, create, delete, deleteall or sync)")
	}
	if err := s.parse(command, verb); err != nil {
		return err
	}
	if err := s.findChroot(); err != nil {
		return err
	}
	return verb.run(s)
}

func (s *shell) parse(command ShellCommand, verb shellVerb) error {
	s.shellOptions = shellOptions{command: command, version: zk.AnyVersion}
	usage := terseError(command[0] + " " + verb.usage)
	var operands []string
	for i := 1; i < len(command); i++ {
		flags, isOption := strings.CutPrefix(command[i], "-")
		switch {
		case !isOption || flags == "":
			operands = append(operands, command[i])
			continue
		case strings.Trim(flags, verb.flags) != "":
			return terseError("org.apache.commons.cli.UnrecognizedOptionException: Unrecognized option: " +
				s.echo(command[i]))
		case strings.Contains(flags, "v"):
			i++
			if i == len(command) || !s.parseVersion(command[i]) {
				return usage
			}
		}
		s.flags += flags
	}
	if len(operands) < verb.operands {
		return usage
	}
	s.path, s.rest = operands[0], operands[1:]
	if command[0] == "create" && s.has("s") {
		return validatePath(s.path + "1") // the sequence number may be the whole name
	}
	return validatePath(s.path)
}

func (s *shell) parseVersion(word string) bool {
	version, err := strconv.ParseInt(word, 10, 32)
	s.version = int32(version)
	return err == nil
}

func (s *shell) has(flag string) bool { return strings.Contains(s.flags, flag) }

// echo returns a word of the command for an error message, unless it could be part of a secret.
func (s *shell) echo(word string) string {
	if s.command.redacted() != strings.Join(s.command, " ") {
		return redact.Placeholder
	}
	return word
}

var invalidName = regexp.MustCompile(`/(/)|/\.?(\.)(?:/|$)`)

// validatePath mirrors zkCli's PathUtils.validatePath, but leaves invalid characters to the server.
func validatePath(path string) error {
	switch {
	case path == "":
		return terseError("Path length must be > 0")
	case path[0] != '/':
		return terseError("Path must start with / character")
	case path != "/" && strings.HasSuffix(path, "/"):
		return terseError("Path must not end with / character")
	}
	const invalid = `Invalid path string "%s" caused by %s @%d`
	switch match := invalidName.FindStringSubmatchIndex(path); {
	case match == nil:
		return nil
	case match[2] >= 0:
		return terseError(fmt.Sprintf(invalid, path, "empty node name specified", match[2]))
	default:
		return terseError(fmt.Sprintf(invalid, path, "relative paths not allowed", match[4]))
	}
}

// chrootedPath matches one of Kafka's znodes below a prefix such as /kafka or /kafka-prod.
var chrootedPath = regexp.MustCompile(`^(/[\w.-]*kafka[\w.-]*)/(admin|brokers|cluster|config|consumers|controller|` +
	`controller_epoch|feature|isr_change_notification|latest_producer_id_block|log_dir_event_notification)(/|$)`)

// findChroot lets a tutorial's /kafka/controller stand for /controller, unless /kafka exists.
func (s *shell) findChroot() error {
	prefix := s.path
	if match := chrootedPath.FindStringSubmatch(s.path); match != nil {
		prefix = match[1]
	} else if s.path != "/kafka" || s.command.Writes() {
		return nil
	}
	if _, err := s.send(zk.Op{Kind: zk.Exists, Path: prefix}); !errors.Is(err, zk.NoNode) {
		return err
	}
	if s.command.Writes() && !s.Simulated { // too risky a guess where znodes may be real
		return terseError(fmt.Sprintf("Node does not exist: %s\nIf that is Kafka's chroot, use %s.",
			prefix, s.path[len(prefix):]))
	}
	s.printf("Treating %s as Kafka's chroot.", prefix)
	s.chroot = prefix
	return nil
}

func (s *shell) send(op zk.Op) (zk.Result, error) {
	if s.session.client == nil {
		client, err := s.ZooKeeper()
		if err != nil {
			return zk.Result{}, err
		}
		s.session.client = client
	}
	path := op.Path
	op.Path = cmp.Or(path[len(s.chroot):], "/")
	results, err := s.session.client.RetryRequestsUntilConnected([]zk.Op{op})
	if err != nil {
		return zk.Result{}, err
	}
	if code := results[0].Err; code != zk.OK {
		return zk.Result{}, exception{message: shellMessage(code, path), cause: code}
	}
	return results[0], nil
}

// show sends a request for the command's path and prints the result, followed by the Stat for -s.
func (s *shell) show(op zk.Op) error {
	op.Path = s.path
	result, err := s.send(op)
	if err != nil {
		return err
	}
	lines := FormatRead(op, result)
	if s.has("s") {
		lines = append(lines, formatStat(result.Stat)...)
	}
	if op.Kind == zk.Children && s.has("s") && s.command[0] == "ls" { // LsCommand puts its line break last
		lines = slices.Concat([]string{lines[0] + lines[1]}, lines[2:], []string{""})
	}
	for _, line := range lines {
		s.Print(line)
	}
	return nil
}

// deprecate warns about the syntax of ZooKeeper 3.4, which had an operand in place of an option.
func (s *shell) deprecate(operand, options string) {
	if len(s.rest) > 0 {
		s.printf("'%s path [%s]' has been deprecated. Please use '%[1]s %[3]s path' instead.",
			s.command[0], operand, options)
	}
}

func (s *shell) ls() error {
	s.deprecate("watch", "[-w]")
	if !s.has("R") {
		return s.show(zk.Op{Kind: zk.Children})
	}
	paths, err := s.subtree()
	for _, path := range paths {
		s.Print(path)
	}
	return err
}

// subtree lists the command's znode and its descendants in the order of ZKUtil.visitSubTreeDFS, in
// which each znode comes before its children.
func (s *shell) subtree() ([]string, error) {
	paths := []string{s.path}
	for pending := []string{s.path}; len(pending) > 0; {
		parent := pending[len(pending)-1]
		pending = pending[:len(pending)-1]
		result, err := s.send(zk.Op{Kind: zk.Children, Path: parent})
		if err != nil && (parent == s.path || !errors.Is(err, zk.NoNode)) {
			return nil, err
		}
		children := slices.Sorted(slices.Values(result.Children))
		for i, name := range children {
			children[i] = strings.TrimSuffix(parent, "/") + "/" + name
		}
		paths = append(paths, children...)
		slices.Reverse(children)
		pending = append(pending, children...)
	}
	return paths, nil
}

func (s *shell) ls2() error {
	s.printf("'ls2' has been deprecated. Please use 'ls [-s] path' instead.")
	s.flags = "s"
	return s.show(zk.Op{Kind: zk.Children})
}

func (s *shell) get() error {
	s.deprecate("watch", "[-s] [-w]")
	err := s.show(zk.Op{Kind: zk.Get})
	if errors.Is(err, zk.NoNode) { // GetCommand does not use CliWrapperException
		return terseError("org.apache.zookeeper.KeeperException$NoNodeException: KeeperErrorCode = NoNode for " +
			s.path)
	}
	return err
}

func (s *shell) stat() error {
	s.deprecate("watch", "[-w]")
	return s.show(zk.Op{Kind: zk.Exists})
}

func (s *shell) sync() error {
	err := s.show(zk.Op{Kind: zk.Sync})
	if err == nil {
		s.printf("Sync is OK")
	}
	return err
}

// set ignores further operands, as SetCommand does, so unquoted data ends at its first space.
func (s *shell) set() error {
	return s.show(zk.Op{Kind: zk.Set, Data: []byte(s.rest[0]), Version: s.version})
}

// openACL is the default ACL, which lets anyone do anything.
const openACL = "world:anyone:cdrwa"

func (s *shell) create() error {
	op := zk.Op{Kind: zk.Create, Path: s.path}
	if s.has("e") {
		op.Mode |= zk.Ephemeral
	}
	if s.has("s") {
		op.Mode |= zk.PersistentSequential
	}
	if len(s.rest) > 0 {
		op.Data = []byte(s.rest[0])
	}
	switch {
	case s.has("c") && op.Mode != zk.Persistent:
		return terseError("-c cannot be combined with -s or -e. Containers cannot be ephemeral or sequential.")
	case s.has("c"):
		return terseError("create -c is not supported; Kafka does not use container znodes")
	case s.has("t"):
		return terseError("create -t is not supported; ZooKeeper disables TTL znodes by default")
	case len(s.rest) > 1 && strings.Count(s.rest[1], ":") < 2:
		return terseError(s.echo(s.rest[1]) + " does not have the form scheme:id:perm\n" +
			"KeeperErrorCode = InvalidACL\nAcl is not valid : null")
	case len(s.rest) > 1 && s.rest[1] != openACL:
		return terseError("ACLs other than " + openACL + " are not supported")
	}
	result, err := s.send(op)
	if err != nil {
		return err
	}
	s.printf("Created %s", s.chroot+result.Path)
	if s.has("e") && s.closesEarly {
		s.printf("The znode is deleted again, because each line has its own session. A heredoc shares one.")
	}
	return nil
}

func (s *shell) delete() error {
	// DeleteCommand only warns about a version in the old place, and then ignores it.
	s.deprecate("version", "[-v version]")
	return s.show(zk.Op{Kind: zk.Delete, Version: s.version})
}

func (s *shell) deleteAll() error {
	paths, err := s.subtree()
	for i := len(paths) - 1; i >= 0 && err == nil; i-- {
		_, err = s.send(zk.Op{Kind: zk.Delete, Path: paths[i], Version: zk.AnyVersion})
	}
	return err
}

func (s *shell) rmr() error {
	s.printf("The command 'rmr' has been deprecated. Please use 'deleteall' instead.")
	return s.deleteAll()
}
