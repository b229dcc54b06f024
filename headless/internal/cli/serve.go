package cli

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"net"
	"net/http"

	"github.com/spf13/cobra"

	"controllerscope/site/embedded"
	"controllerscope/site/serve"
)

// This file implements the serve command, which serves the website over HTTP.

const defaultSitePort = 8080

// serveOptions holds the flags of the serve command, which serves the website over HTTP.
type serveOptions struct {
	dir    string
	course string
	port   int
	lan    bool
}

func (a *app) serveCommand() *cobra.Command {
	var opts serveOptions
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Serve the website",
		Long: `Serve the website until interrupted. Release binaries contain the site; other
builds serve site/dist, which "make site" creates.

With --course, serve your own course. Pages reload whenever you save a file.`,
		Example: `  controllerscope serve

  # Share the site with a classroom
  controllerscope serve --lan --port 8000`,
		Args: exactArgs(),
		RunE: func(cmd *cobra.Command, _ []string) error { return a.serveSite(cmd.Context(), opts) },
	}
	flags := cmd.Flags()
	flags.StringVar(&opts.dir, "dir", "", "serve the built site in `DIR`")
	flags.StringVar(&opts.course, "course", "", "preview the course in `DIR`")
	flags.IntVar(&opts.port, "port", defaultSitePort, "listen on `PORT`, or on a free one if it is taken or 0")
	flags.BoolVar(&opts.lan, "lan", false, "accept connections from other machines")
	return cmd
}

func (a *app) serveSite(ctx context.Context, opts serveOptions) error {
	if err := checkPort(opts.port); err != nil {
		return err
	}
	ctx, stop := withInterrupt(ctx)
	defer stop()
	handler, err := a.siteHandler(ctx, opts)
	if err != nil {
		return err
	}
	listener, err := a.listenForBrowsers(opts.port, opts.lan)
	if err != nil {
		return err
	}
	addresses := serve.Addresses(listener, opts.lan)
	for _, address := range addresses {
		fmt.Fprintln(a.stdout, a.style.Cyan(address))
	}
	if len(addresses) > 1 {
		fmt.Fprintln(a.stderr, "The first address works only on this machine. Give students one of the others.")
	}
	fmt.Fprintln(a.stderr, "Press Ctrl+C to stop.")

	server := serve.NewServer(handler)
	context.AfterFunc(ctx, func() { server.Close() })
	if err := server.Serve(listener); !errors.Is(err, http.ErrServerClosed) {
		return withExitCode(exitEnvironment, err)
	}
	return nil
}

func checkPort(port int) error {
	if port < 0 || port > math.MaxUint16 {
		return fmt.Errorf("invalid --port %d (want 0 to %d)", port, math.MaxUint16)
	}
	return nil
}

func (a *app) listenForBrowsers(port int, lan bool) (net.Listener, error) {
	listener, warning, err := serve.Listen(port, lan)
	if warning != "" {
		fmt.Fprintln(a.stderr, warning)
	}
	return listener, withExitCode(exitEnvironment, err)
}

// siteHandler returns the handler for a built site, or for a course that is watched until ctx is done.
func (a *app) siteHandler(ctx context.Context, opts serveOptions) (http.Handler, error) {
	if opts.course == "" {
		site, err := openSite(opts.dir)
		return serve.Handler(site), withExitCode(exitEnvironment, err)
	}
	preview, err := a.previewCourse(opts.course, opts.dir)
	if err != nil {
		return nil, err
	}
	go preview.Watch(ctx)
	return preview, nil
}

// openSite returns the built site in dir. If dir is empty, it prefers the site embedded in the
// binary and falls back to site/dist.
func openSite(dir string) (fs.FS, error) {
	advice := `write one with "controllerscope course build" or "make site"`
	if dir == "" {
		if site, err := embedded.Site(); site != nil || err != nil {
			return site, err
		}
		dir = "site/dist"
		advice = `this binary has none embedded; use a release binary, or run "make install" in a checkout`
	}
	if _, err := fs.Stat(serve.Dir(dir), "index.html"); err != nil {
		return nil, fmt.Errorf("no built site in %s (%s)", dir, advice)
	}
	return serve.Dir(dir), nil
}
