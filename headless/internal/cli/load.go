package cli

import (
	"io"
	"os"
	"path/filepath"

	"controllerscope/core/scenario"
	"controllerscope/core/zk/zktree"
	"controllerscope/headless/internal/redact"
)

// loaded plays a script over a tree that grew elsewhere; without a script the tree's brokers start
// again.
func (t *teller) loaded(errw io.Writer) int {
	text, err := os.ReadFile(t.o.load)
	if err != nil {
		return fail(errw, exitUsage, "--load: %v", err)
	}
	tree, err := zktree.Read(t.o.load, string(text))
	if err != nil {
		return fail(errw, exitUsage, "--load: %v", err)
	}
	// The tree ends up in the trace, and the file may not have come from dump.
	for i, node := range tree {
		tree[i].Data = redact.Znode(node.Path, node.Data)
	}
	in := scenario.Inputs{Name: filepath.Base(t.o.load), Tree: tree.String(), Seed: t.o.seed}
	if t.o.file != "" {
		in.Name = scriptName(t.o.file)
		in.Script, err = readScript(t.o.file)
	} else {
		in.Script, err = scenario.TakeOver(tree)
	}
	if err != nil {
		return fail(errw, exitUsage, "%v", err)
	}
	return t.inputs(in, errw)
}
