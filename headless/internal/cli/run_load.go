package cli

import (
	"fmt"
	"path/filepath"
	"slices"
	"strings"

	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
	"controllerscope/core/zk/zktree"
	"controllerscope/headless/internal/terminal"
	"controllerscope/lessons/load/prose"
)

// This file implements "run --load", which starts a script from the dump of a real cluster.

// loadCluster adds the dump and --props to the inputs.
func (r *runner) loadCluster(inputs *scenario.Inputs) (err error) {
	if inputs.Props, err = r.parseLoadProps(r.load.props); err != nil {
		return err
	}
	if r.cluster, err = r.load.read(r.treeFile); err != nil {
		return locale.At("--load", err)
	}
	if count := countPartitions(r.cluster.Tree); count > maxTracedPartitions {
		return locale.NewMessage("cli.dumpTooLarge",
			"partitions", count, "limit", maxTracedPartitions, "command", r.diagnoseHint())
	}
	for _, path := range r.cluster.Unreadable {
		fmt.Fprintf(r.stderr, "warning: the dump is incomplete: an ACL hid %q, which is loaded as empty\n", path)
	}
	if warning := r.cluster.VersionWarning(r.language); warning != "" {
		fmt.Fprintln(r.stderr, "warning:", terminal.Escape(warning))
	}
	inputs.Name, inputs.Tree = filepath.Base(r.treeFile), r.cluster.Tree.String()
	return nil
}

func countPartitions(tree zktree.Tree) (count int) {
	for _, node := range tree {
		if _, _, isState := zkdata.SplitStatePath(node.Path); isState {
			count++
		}
	}
	return count
}

// printLoadNotes says how the simulation may differ from the real cluster, and what to do next.
func (r *runner) printLoadNotes(tr *trace.Trace) {
	var notes []string
	if r.cluster.Chroot != "/" {
		notes = append(notes, r.catalog.Format("dump.run.chroot", "chroot", r.cluster.Chroot))
	}
	if changed := changedByLoading(r.cluster.Tree, trace.NewCursor(tr).Doc()); len(changed) > 0 {
		notes = append(notes, r.catalog.Format("dump.run.changed", "count", len(changed), "path", changed[0]))
	}
	for _, note := range append(notes, dump.Limits(r.language), r.catalog.Format("dump.run.next")) {
		fmt.Fprintln(r.stdout, prose.Wrap(terminal.Escape(note), r.width()))
	}
	fmt.Fprintln(r.stdout, " ", terminal.Escape(r.diagnoseHint()))
}

// diagnoseHint returns the command that diagnoses the loaded cluster.
func (r *runner) diagnoseHint() string {
	command := "controllerscope diagnose " + script.ShellQuote(r.treeFile)
	if r.load.chroot != "" {
		command += " --chroot " + script.ShellQuote(r.cluster.Chroot)
	}
	return command
}

// changedByLoading returns the admin znodes that loading removed, and the partition states that it
// gave another leader or ISR.
func changedByLoading(tree zktree.Tree, loaded *trace.Document) (paths []string) {
	for _, node := range tree {
		if strings.HasPrefix(node.Path, zkdata.AdminPath+"/") && !state.Znodes.Has(loaded, node.Path) {
			paths = append(paths, node.Path)
		}
	}
	for _, path := range state.Znodes.Names(loaded) {
		node, _ := tree.Find(path)
		data := state.Znode(path).Data().Get(loaded)
		if _, _, isState := zkdata.SplitStatePath(path); !isState || data == string(node.Data) {
			continue
		}
		before, _, _ := zkdata.DecodeTopicPartitionState(kafka.TopicPartition{}, node.Data, 0)
		after, _, _ := zkdata.DecodeTopicPartitionState(kafka.TopicPartition{}, []byte(data), 0)
		if before.Leader != after.Leader || !slices.Equal(before.ISR, after.ISR) {
			paths = append(paths, path)
		}
	}
	return paths
}
