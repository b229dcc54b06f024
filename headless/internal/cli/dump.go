package cli

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"strings"

	"controllerscope/core/zk"
	"controllerscope/core/zk/zktree"
	"controllerscope/headless/internal/redact"
	"controllerscope/headless/internal/zkreal"
)

// dumpCommand prints the tree of any ZooKeeper as text. It only reads. Secrets that Kafka keeps
// there are left out.
func dumpCommand(args []string, out, errw io.Writer) int {
	var server, file string
	f := newFlags("dump", errw)
	f.StringVar(&server, "zk", "", "the ZooKeeper: `HOST:PORT[,HOST:PORT…][/CHROOT]`; without a chroot the whole tree")
	f.StringVar(&file, "o", "", "write to `FILE` (mode 0600) instead of standard output")
	allData := f.Bool("all-data", false,
		"include the data of znodes that are not Kafka's; it may hold secrets that are not recognized")
	rest, err := parse(f, args)
	switch {
	case err != nil:
		return usage(err)
	case len(rest) > 0 || server == "":
		return fail(errw, exitUsage, "dump takes --zk HOST:PORT/CHROOT and nothing else but -o FILE and --all-data")
	}
	if !strings.Contains(server, "/") {
		server += "/"
	}
	address, err := zkreal.ParseAddress(server)
	if err == nil {
		err = writable("-o", file)
	}
	if err != nil {
		return fail(errw, exitUsage, "dump: %v", err)
	}
	nodes, err := zkreal.Snapshot(address, nil)
	switch {
	case errors.Is(err, zk.NoNode):
		return fail(errw, exitUsage, "dump: %v", err)
	case err != nil:
		return fail(errw, exitEnvironment, "dump: %v", err)
	}
	tree, summary := dumpTree(nodes, *allData)
	var text bytes.Buffer
	text.WriteString(tree.String())
	var problems []string
	for _, node := range nodes {
		if node.Unreadable {
			problem := "cannot read " + node.ServerPath + " or list its children: denied by its ACL"
			problems = append(problems, problem)
			fmt.Fprintf(&text, "# incomplete: %s\n", problem)
		}
	}
	if file == "" {
		_, err = text.WriteTo(out)
	} else {
		err = named("-o", file, writeWithMode(file, text.Bytes(), privateMode))
	}
	if err != nil {
		return fail(errw, exitEnvironment, "dump: %v", err)
	}
	fmt.Fprintf(errw, "%s: %s\n", address, summary)
	for _, problem := range problems {
		fmt.Fprintln(errw, problem)
	}
	if len(problems) > 0 {
		return fail(errw, exitEnvironment,
			"dump is incomplete: grant this host read access to the znodes above, or dump a path without them")
	}
	return exitOK
}

// omittedData replaces the data of a znode that is not Kafka's.
const omittedData = "(omitted)"

// dumpTree redacts a snapshot and, unless allData is set, omits other applications' data.
func dumpTree(nodes []zkreal.Znode, allData bool) (tree zktree.Tree, summary string) {
	var ephemeral, redacted, omitted int
	for _, node := range nodes {
		var data []byte
		if node.Foreign && !allData && len(node.Data) > 0 {
			data = []byte(omittedData)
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
