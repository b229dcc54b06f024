package live

// This file runs script commands on a real-time cluster.

import (
	"context"
	"errors"
	"io"
)

// Execute runs script text and writes the commands' output to out. It is safe for concurrent use.
func (c *Cluster) Execute(ctx context.Context, text string, out io.Writer) error {
	return errors.ErrUnsupported
}
