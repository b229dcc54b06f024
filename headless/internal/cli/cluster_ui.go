package cli

// This file implements cluster --ui, which shows the running cluster in a browser.

import (
	"errors"
	"fmt"
	"io/fs"
	"net"

	"github.com/spf13/pflag"

	"controllerscope/headless/internal/live/liveui"
)

type uiFlags struct {
	enabled, lan bool
	port         int
}

func (f *uiFlags) register(flags *pflag.FlagSet) {
	flags.BoolVar(&f.enabled, "ui", false, "serve a live view of the cluster to browsers")
	flags.IntVar(&f.port, "port", defaultSitePort, "serve --ui on `PORT`, or on a free one if it is taken or 0")
	flags.BoolVar(&f.lan, "lan", false, "let other machines connect to --ui")
}

// clusterUI is the web server of a cluster. Without --ui, its methods do nothing.
type clusterUI struct {
	config   liveui.Config
	listener net.Listener
	server   *liveui.Server
}

// openUI does everything that can fail, so that it fails before any broker has started.
func (a *app) openUI(flags uiFlags, language string) (ui *clusterUI, err error) {
	ui = &clusterUI{config: liveui.Config{Page: "live/", LAN: flags.lan}}
	if !flags.enabled {
		if flags.lan || flags.port != defaultSitePort {
			return nil, errors.New("--port and --lan need --ui; for the brokers' addresses, set listeners in --props")
		}
		return ui, nil
	}
	if err := checkPort(flags.port); err != nil {
		return nil, err
	}
	if language != "en" {
		ui.config.Page = language + "/live/"
	}
	if ui.config.Site, err = openLiveSite(); err != nil {
		return nil, withExitCode(exitEnvironment, fmt.Errorf("--ui: %w", err))
	}
	ui.listener, err = a.listenForBrowsers(flags.port, flags.lan)
	return ui, err
}

func openLiveSite() (fs.FS, error) {
	site, err := openSite("")
	if err != nil {
		return nil, err
	}
	if _, err := fs.Stat(site, "live/index.html"); err != nil {
		return nil, errors.New(`site/dist is too old to show a live cluster (run "make site" or "make lab")`)
	}
	return site, nil
}

func (ui *clusterUI) start(feed liveui.Feed, cluster liveui.Cluster) {
	if ui.listener != nil {
		ui.config.Feed, ui.config.Cluster = feed, cluster
		ui.server = liveui.Start(ui.listener, ui.config)
	}
}

// banner returns the lines to print below the cluster's other addresses.
func (ui *clusterUI) banner() string {
	if ui.server == nil {
		return ""
	}
	text := "Control (private):  " + ui.server.ControlURL() + "\n"
	for _, url := range ui.server.ViewerURLs() {
		text += "View (read-only):   " + url + "\n"
	}
	return text
}

func (ui *clusterUI) close() {
	if ui.server != nil {
		ui.server.Close()
	} else if ui.listener != nil {
		ui.listener.Close()
	}
}
