package cli

import (
	"errors"
	"os"

	"github.com/spf13/cobra"

	"controllerscope/core/dump"
	"controllerscope/core/input"
	"controllerscope/core/locale"
)

// This file reads the dump of a cluster for the commands that simulate it.

// loadFlags select a cluster in a dump and supply what the dump lacks.
type loadFlags struct {
	chroot string
	props  []string // see parseLoadProps
}

func (f *loadFlags) register(cmd *cobra.Command) {
	cmd.Flags().StringVar(&f.chroot, "chroot", "", "select the Kafka cluster at `PATH` if there are several")
	addPropsFlag(cmd, &f.props)
}

// read returns the selected cluster of a dump file, without secrets.
func (f *loadFlags) read(file string) (dump.Dump, error) {
	whole, err := readDump(file)
	if err != nil {
		return dump.Dump{}, err
	}
	return f.redactedCluster(whole)
}

// redactedCluster applies --chroot and removes secrets.
func (f *loadFlags) redactedCluster(whole dump.Dump) (dump.Dump, error) {
	cluster, err := f.selectCluster(whole)
	cluster.Redact()
	return cluster, err
}

// selectCluster applies --chroot.
func (f *loadFlags) selectCluster(whole dump.Dump) (dump.Dump, error) {
	cluster, err := whole.Cluster(f.chroot)
	var choice *dump.ChrootError
	if errors.As(err, &choice) && len(choice.Found) > 0 {
		err = locale.Join(err, locale.NewMessage("cli.chooseChroot", "chroot", choice.Found[0]))
	}
	return cluster, err
}

// readDump reads a file that the dump command wrote.
func readDump(file string) (dump.Dump, error) {
	opened, err := os.Open(file)
	if err != nil {
		return dump.Dump{}, input.OpenError(err)
	}
	defer opened.Close()
	return sampleFile(file, opened).parseDump()
}
