//go:build unix

package recorder

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"time"

	"github.com/go-zookeeper/zk"
)

// This file parses scenario commands, such as "broker kill 2", and runs them on a real Kafka
// cluster.

// A command implements one kind of scenario step. README.md lists the commands and their syntax.
type command struct {
	minArgs int
	run     func(c *cluster, args []string) error
}

var commands = map[string]command{
	"start":                brokerCommand((*cluster).start),
	"broker start":         brokerCommand((*cluster).start),
	"broker stop":          brokerCommand((*cluster).stop),
	"broker kill":          brokerCommand((*cluster).kill),
	"broker crash":         brokerCommand((*cluster).crash),
	"broker pause":         brokerCommand((*cluster).pause),
	"broker resume":        brokerCommand((*cluster).resume),
	"broker bounce":        brokerCommand((*cluster).bounce),
	"broker isolate":       brokerCommand((*cluster).isolate),
	"broker reconnect":     brokerCommand((*cluster).reconnect),
	"broker power-loss":    {2, (*cluster).powerLoss},
	"zk expire":            brokerCommand((*cluster).expire),
	"broker config":        {2, (*cluster).setBrokerConfig},
	"topic create":         {1, (*cluster).createTopic},
	"topic delete":         {1, (*cluster).deleteTopics},
	"topic add-partitions": {1, (*cluster).addPartitions},
	"reassign":             {2, bind((*cluster).reassign, false)},
	"reassign cancel":      {1, bind((*cluster).reassign, true)},
	"elect preferred":      {0, bind((*cluster).electLeaders, false)},
	"elect unclean":        {0, bind((*cluster).electLeaders, true)},
	"config set":           {1, bind((*cluster).alterConfig, false)},
	"config delete":        {1, bind((*cluster).alterConfig, true)},
	"alterisr":             {6, (*cluster).alterISR},
	"request shutdown":     {1, (*cluster).requestShutdown},
	"produce":              {1, (*cluster).produce},
	"producer start":       {2, (*cluster).startProducer},
	"producer stop":        {1, (*cluster).stopProducer},
	"logdir block":         {3, bind((*cluster).blockLogDir, true)},
	"logdir unblock":       {3, bind((*cluster).blockLogDir, false)},
	"zk create":            {1, bind((*cluster).writeZnode, "create")},
	"zk create-seq":        {1, bind((*cluster).writeZnode, "create-seq")},
	"zk set":               {1, bind((*cluster).writeZnode, "set")},
	"zk delete":            {1, bind((*cluster).writeZnode, "delete")},
	"zk lose-reply":        {2, (*cluster).loseReply},
	"zk lose-quorum":       {0, (*cluster).loseQuorum},
	"zk regain-quorum":     {0, (*cluster).regainQuorum},
	"wait":                 {1, (*cluster).wait},
	"clock":                {1, (*cluster).wait},
	"until idle":           {0, (*cluster).untilIdle},
}

// bind fixes the first argument of a method that implements several commands.
func bind[T any](method func(*cluster, T, []string) error, value T) func(*cluster, []string) error {
	return func(c *cluster, args []string) error { return method(c, value, args) }
}

// brokerCommand returns a command whose only argument is a broker ID.
func brokerCommand(method func(*cluster, *broker) error) command {
	return command{1, func(c *cluster, args []string) error {
		b, err := c.broker(args[0])
		if err != nil {
			return err
		}
		return method(c, b)
	}}
}

// parseCommand splits a line into a command, whose name has one or two words, and its arguments.
func parseCommand(line string) (command, []string, error) {
	words := strings.Fields(line)
	for n := min(2, len(words)); n > 0; n-- {
		cmd, ok := commands[strings.Join(words[:n], " ")]
		if !ok {
			continue
		}
		args := words[n:]
		if len(args) < cmd.minArgs {
			return command{}, nil, fmt.Errorf("%q: want at least %d arguments", line, cmd.minArgs)
		}
		if words[0] == "zk" && len(args) > 2 { // Znode data keeps its whitespace.
			_, data, _ := strings.Cut(line, args[0])
			args = []string{args[0], strings.TrimSpace(data)}
		}
		return cmd, args, nil
	}
	return command{}, nil, fmt.Errorf("unknown command %q", line)
}

// run executes one command. The text of the error becomes the step's result.
func (c *cluster) run(line string) error {
	cmd, args, err := parseCommand(line)
	if err != nil {
		return err
	}
	return cmd.run(c, args)
}

func (c *cluster) broker(id string) (*broker, error) {
	if b := c.brokers[atoi(id)]; b != nil {
		return b, nil
	}
	return nil, fmt.Errorf("no broker %s in this scenario", id)
}

func (c *cluster) wait(args []string) error {
	duration, err := time.ParseDuration(args[0])
	if err != nil {
		return err
	}
	select {
	case <-time.After(duration):
	case <-c.ctx.Done():
	}
	return nil
}

func (c *cluster) untilIdle([]string) error {
	if !c.awaitIdle(c.QuietPeriod) {
		return errors.New("the cluster did not become idle")
	}
	return nil
}

// setBrokerConfig changes server.properties for the broker's next start.
func (c *cluster) setBrokerConfig(args []string) error {
	b, err := c.broker(args[0])
	if err != nil {
		return err
	}
	for _, setting := range args[1:] {
		key, value, _ := strings.Cut(setting, "=")
		b.Config[key] = value
	}
	return nil
}

// blockLogDir creates or removes a regular file where the broker will try to create a partition's
// directory. The resulting IOException takes the whole log directory offline.
func (c *cluster) blockLogDir(block bool, args []string) error {
	b, err := c.broker(args[0])
	if err != nil {
		return err
	}
	file := filepath.Join(b.dir, "data"+args[1], args[2])
	if block {
		return os.WriteFile(file, []byte("x"), 0o644)
	}
	return os.Remove(file)
}

func (c *cluster) loseReply(args []string) error {
	b, err := c.broker(args[0])
	if err != nil {
		return err
	}
	c.capture.update(func() { b.zkProxy.dropPaths = append(b.zkProxy.dropPaths, args[1]) })
	return nil
}

// writeZnode writes to ZooKeeper as the operator. No proxy sees the request, so it is captured
// here.
func (c *cluster) writeZnode(op string, args []string) (err error) {
	path := args[0]
	var data []byte
	if len(args) > 1 {
		data = []byte(c.Ports.expand(args[1]))
	}
	fields := object{"by": "operator", "op": op, "path": path, "data": nullableData(data), "err": "OK"}
	switch op {
	case "create":
		_, err = c.operator.Create(path, data, 0, zk.WorldACL(zk.PermAll))
	case "create-seq":
		fields["op"], fields["mode"] = "create", "persistent_sequential"
		fields["created"], err = c.operator.Create(path, data, zk.FlagSequence, zk.WorldACL(zk.PermAll))
	case "set":
		fields["version"] = -1
		_, err = c.operator.Set(path, data, -1)
	case "delete":
		fields["version"] = -1
		delete(fields, "data")
		err = c.operator.Delete(path, -1)
	}
	if err != nil {
		names := map[error]string{
			zk.ErrNoNode:     "NONODE",
			zk.ErrNodeExists: "NODEEXISTS",
			zk.ErrNotEmpty:   "NOTEMPTY",
			zk.ErrBadVersion: "BADVERSION",
		}
		err = errors.New(cmp.Or(names[err], err.Error()))
		fields["err"] = err.Error()
	}
	c.capture.update(func() { c.capture.entries = append(c.capture.entries, &zkEntry{fields: fields}) })
	return err
}

// atoi parses a decimal number and returns 0 if s is not one.
func atoi(s string) int {
	n, _ := strconv.Atoi(s)
	return n
}

// splitPartition splits "orders-3" into topic and partition. The partition is -1 if it is missing.
func splitPartition(s string) (string, int) {
	i := strings.LastIndexByte(s, '-')
	if i < 0 {
		return s, -1
	}
	return s[:i], atoi(s[i+1:])
}

// parseReplicas parses a list of broker IDs such as "[1,2]".
func parseReplicas(s string) (ids []int32, err error) {
	err = json.Unmarshal([]byte(s), &ids)
	return ids, err
}

// parseAssignment returns the replicas of each partition. An argument is a replica list, or "PxR"
// for P partitions with R replicas each, assigned round-robin.
func (c *cluster) parseAssignment(args []string) ([][]int32, error) {
	var out [][]int32
	for _, a := range args {
		if strings.HasPrefix(a, "[") {
			l, err := parseReplicas(a)
			if err != nil {
				return nil, fmt.Errorf("%s: %v", a, err)
			}
			out = append(out, l)
			continue
		}
		var p, r int
		if _, err := fmt.Sscanf(a, "%dx%d", &p, &r); err != nil {
			return nil, fmt.Errorf("%s: want PxR or [ids]", a)
		}
		n := len(c.scenario.Brokers)
		for i := range p {
			var l []int32
			for j := range r {
				l = append(l, int32(c.scenario.Brokers[(i+j)%n].ID))
			}
			out = append(out, l)
		}
	}
	return out, nil
}
