//go:build !unix

package main

import (
	"errors"

	"github.com/spf13/cobra"
)

// recordCommand only fails, because the recorder controls brokers with Unix signals.
func recordCommand() *cobra.Command {
	return &cobra.Command{
		Use:  "record",
		RunE: func(*cobra.Command, []string) error { return errors.New("the recorder needs a Unix system") },
	}
}
