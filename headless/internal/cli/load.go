package cli

import (
	"errors"
	"fmt"
	"os"

	"github.com/spf13/cobra"

	"controllerscope/core/dump"
	"controllerscope/core/kafka/redact"
	"controllerscope/headless/internal/input"
)

// This file reads the dump of a cluster for the commands that simulate it.

// loadFlags select a cluster in a dump and supply what the dump lacks.
type loadFlags struct {
	chroot string
	props  []string // see parseProps
}

func (f *loadFlags) register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.chroot, "chroot", "", "select the Kafka cluster at `PATH` if there are several")
	addPropsFlag(cmd, &f.props)
}

// read returns the selected cluster of a dump file. It redacts secrets, because the file may not have
// come from the dump command.
func (f *loadFlags) read(file string) (dump.Dump, error) {
	whole, err := readDump(file)
	if err != nil {
		return dump.Dump{}, err
	}
	cluster, err := f.selectCluster(whole)
	for i, node := range cluster.Tree {
		cluster.Tree[i].Data = redact.Znode(node.Path, node.Data)
	}
	return cluster, err
}

// selectCluster applies --chroot.
func (f *loadFlags) selectCluster(whole dump.Dump) (dump.Dump, error) {
	cluster, err := whole.Cluster(f.chroot)
	var choice *dump.ChrootError
	if errors.As(err, &choice) && len(choice.Found) > 0 {
		err = fmt.Errorf("%w\nChoose one, as in --chroot %s", err, choice.Found[0])
	}
	return cluster, err
}

// readDump reads a file that the dump command wrote, which may be compressed with gzip.
func readDump(file string) (dump.Dump, error) {
	data, err := os.ReadFile(file)
	if err != nil {
		return dump.Dump{}, err
	}
	if plain, err := input.Decompress(data); err == nil { // otherwise Parse says what the file is
		data = plain
	}
	return dump.Parse(file, string(data))
}
