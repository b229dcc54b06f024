// Ensemble runs a real three-server ZooKeeper ensemble on this machine until it is interrupted. With
// the arguments "zkcli ADDRESS [COMMAND...]", it runs ZooKeeper's own shell instead.
//
// "make ensemble" and "make zkcli" build and run it.
package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"controllerscope/headless/tools/zkensemble"
)

const instructions = `ZooKeeper: %[1]s

In two other terminals, start a cluster and then ZooKeeper's shell:
  make lab ZK=%[1]s/lab
  make zkcli ZK=%[1]s/lab

Ctrl+C stops the ensemble and deletes its data.
`

func main() {
	if err := run(os.Args[1:]); err != nil {
		fmt.Fprintln(os.Stderr, "ensemble:", err)
		os.Exit(1)
	}
}

func run(args []string) error {
	switch {
	case len(args) == 0:
		ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
		defer stop()
		fmt.Println("Starting three ZooKeeper servers...")
		return serve(ctx, 2181, os.Stdout)
	case len(args) >= 2 && args[0] == "zkcli":
		shell, err := zkensemble.Shell(args[1], args[2:]...)
		if err != nil {
			return err
		}
		shell.Stdin, shell.Stdout, shell.Stderr = os.Stdin, os.Stdout, os.Stderr
		return shell.Run()
	}
	return errors.New("usage: ensemble [zkcli ADDRESS [COMMAND...]]")
}

func serve(ctx context.Context, preferredPort int, out io.Writer) error {
	ensemble, err := zkensemble.Start(zkensemble.Options{Servers: 3, PreferredPort: preferredPort})
	if err != nil {
		return err
	}
	if ctx.Err() == nil {
		fmt.Fprintf(out, instructions, ensemble.Connect())
	}
	<-ctx.Done()
	return ensemble.Stop()
}
