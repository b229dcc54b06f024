package cli

import (
	"bytes"
	"errors"
	"fmt"
	"strings"
	"unicode/utf8"

	"github.com/spf13/cobra"

	"controllerscope/core/dump"
	"controllerscope/core/kafka/redact"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zktree"
	"controllerscope/headless/internal/terminal"
	"controllerscope/headless/internal/zookeeper/zkreal"
)

// This file implements the dump command, which prints a ZooKeeper tree with secrets removed.

// dumpOptions holds the flags of the dump command, which prints a ZooKeeper tree without secrets.
type dumpOptions struct {
	zk            zkFlags
	output        string
	allData, json bool
}

func (a *app) dumpCommand() *cobra.Command {
	var opts dumpOptions
	cmd := &cobra.Command{
		Use:   "dump --zk ADDRESS",
		Short: "Print a ZooKeeper tree with secrets redacted",
		Long: `Print the znodes under a chroot, or the whole tree, in the format that --load
reads. The command never writes to ZooKeeper.

Kafka's secrets are redacted and other applications' data is omitted. Znode
names are kept. If an ACL hides a subtree, the rest is printed and the exit
code is 3.`,
		Example: `  # Simulate a copy of a real cluster
  controllerscope dump --zk localhost:2181/kafka -o tree.txt
  controllerscope run --load tree.txt`,
		Args: exactArgs(),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if opts.zk.connect == "" {
				return usageErrorf(cmd, "--zk is required")
			}
			return a.dump(opts)
		},
	}
	flags := cmd.Flags()
	opts.zk.register(flags, "read from")
	flags.StringVarP(&opts.output, "output", "o", "", "write to `FILE` (mode 0600) instead of standard output")
	flags.BoolVar(&opts.allData, "all-data", false, "include non-Kafka data, which may hold unrecognized secrets")
	flags.BoolVar(&opts.json, "json", false, "print one JSON object per znode (not readable by --load)")
	return cmd
}

func (a *app) dump(opts dumpOptions) error {
	address, err := opts.zk.readOnlyAddress()
	if err != nil {
		return err
	}
	if err := checkWritable("-o", opts.output, opts.zk.sources()); err != nil {
		return err
	}
	terminal.ShowProgress(a.stderr, "Reading %s", address)
	nodes, err := zkreal.Snapshot(address, nil)
	terminal.ClearProgress(a.stderr)
	switch {
	case errors.Is(err, zk.NoNode):
		return err
	case err != nil:
		return withExitCode(exitEnvironment, err)
	}

	tree, summary := redactSnapshot(nodes, opts.allData)
	var problems, marks []string // marks use paths relative to the chroot, like the rest of the dump
	for _, node := range nodes {
		if node.Unreadable {
			problems = append(problems, dump.DescribeUnreadable(node.ServerPath))
			marks = append(marks, node.Path)
		}
	}
	format := formatDumpText
	if opts.json {
		format = formatDumpJSON
	}
	data := format(tree, marks)
	if opts.output == "" {
		_, err = a.stdout.Write(data)
	} else {
		err = writeOutput("-o", opts.output, data, privateMode)
	}
	if err != nil {
		return withExitCode(exitEnvironment, err)
	}
	fmt.Fprintf(a.stderr, "%s: %s\n", address, summary)
	if len(problems) > 0 {
		fmt.Fprintln(a.stderr, strings.Join(problems, "\n"))
		return withExitCode(exitEnvironment, errors.New("dump is incomplete: "+address.Security.Advice(zk.NoAuth)))
	}
	return nil
}

func formatDumpText(tree zktree.Tree, unreadable []string) []byte {
	return []byte(dump.Dump{Tree: tree, Unreadable: unreadable}.String())
}

func formatDumpJSON(tree zktree.Tree, unreadable []string) []byte {
	var text bytes.Buffer
	for _, node := range tree {
		object := map[string]any{"path": node.Path, "version": node.Version, "creates": node.Creates}
		if node.Owner != 0 {
			object["owner"] = fmt.Sprintf("%#x", uint64(node.Owner))
		}
		if !utf8.Valid(node.Data) {
			object["base64"] = node.Data
		} else if node.Data != nil {
			object["data"] = string(node.Data)
		}
		_ = terminal.WriteJSON(&text, object) // cannot fail on strings and integers
	}
	for _, path := range unreadable {
		_ = terminal.WriteJSON(&text, map[string]string{"incomplete": dump.DescribeUnreadable(path)})
	}
	return text.Bytes()
}

// fetchTreeAt returns the redacted tree of a real ZooKeeper and the paths that ACLs hide.
func fetchTreeAt(address zkreal.Address) (tree zktree.Tree, unreadable []string, err error) {
	nodes, err := zkreal.Snapshot(address, nil)
	if err != nil {
		return nil, nil, withExitCode(exitEnvironment, err)
	}
	for _, node := range nodes {
		if node.Unreadable {
			unreadable = append(unreadable, node.Path)
		}
	}
	tree, _ = redactSnapshot(nodes, true)
	return tree, unreadable, nil
}

// redactSnapshot removes secrets and, unless allData is set, other applications' data.
func redactSnapshot(nodes []zkreal.Znode, allData bool) (tree zktree.Tree, summary string) {
	var ephemeral, redacted, omitted int
	for _, node := range nodes {
		var data []byte
		if node.Foreign && !allData && len(node.Data) > 0 {
			data = []byte(dump.Omitted)
			omitted++
		} else if data = redact.Znode(node.ServerPath, node.Data); !bytes.Equal(data, node.Data) {
			redacted++
		}
		if node.Stat.EphemeralOwner != 0 {
			ephemeral++
		}
		tree = append(tree, zktree.Node(node.Path, data, node.Stat))
	}
	summary = fmt.Sprintf("%d znodes, %d ephemeral, %d redacted", len(tree), ephemeral, redacted)
	if omitted > 0 {
		summary += fmt.Sprintf(", %d with non-Kafka data omitted (--all-data includes it)", omitted)
	}
	return tree, summary
}
