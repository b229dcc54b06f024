// Package liveui serves the website together with a live view of a running cluster.
//
//	GET  /live/api/events    the narrated steps, as server-sent events
//	POST /live/api/menu      the operations that apply to each broker now
//	POST /live/api/complete  the completions of the partial command in the body
//	POST /live/api/execute   runs the script in the body
//
// Anyone who can connect may watch. A POST needs the token of the control URL.
package liveui

import (
	"context"
	"crypto/rand"
	"io"
	"io/fs"
	"net"
	"net/http"
	"time"

	"controllerscope/core/scenario"
	"controllerscope/headless/internal/live/feed"
	"controllerscope/site/serve"
)

// Feed is the narration of a cluster. See feed.Feed.
type Feed interface {
	Read(ctx context.Context, language string, after int) ([]feed.Entry, error)
}

// Cluster runs commands. See live.Cluster.
type Cluster interface {
	Operations() []scenario.Operation
	Complete(line string) []string
	Execute(ctx context.Context, text, language string, out io.Writer) error
}

// Config describes what a Server shows, and to whom.
type Config struct {
	Site    fs.FS
	Page    string // the path of the live page in Site, such as "zh/live/"
	Feed    Feed
	Cluster Cluster
	LAN     bool // whether the listener accepts other machines
}

const (
	// writeTimeout applies to one event or one result.
	writeTimeout = 30 * time.Second
	// closeTimeout is how long viewers get to receive the last steps.
	closeTimeout = time.Second
	maxViewers   = 500
)

// Server is a running web server.
type Server struct {
	config   Config
	http     *http.Server
	urls     []string
	token    string
	hello    Hello
	encoders map[string]*stepEncoder // by language
	// Each viewer holds a slot in one of these. They are separate so that the classroom cannot lock
	// the instructor out.
	localViewers, remoteViewers chan struct{}
}

// Start serves on listener until Close is called.
func Start(listener net.Listener, config Config) *Server {
	s := &Server{
		config:        config,
		token:         rand.Text(),
		hello:         Hello{Run: rand.Text()},
		localViewers:  make(chan struct{}, maxViewers),
		remoteViewers: make(chan struct{}, maxViewers),
	}
	s.encoders = map[string]*stepEncoder{"en": {run: s.hello.Run}, "zh": {run: s.hello.Run}}
	for _, address := range serve.Addresses(listener, config.LAN) {
		s.urls = append(s.urls, address+config.Page)
	}
	if len(s.urls) > 1 {
		s.hello.Classroom = s.urls[1]
	}
	mux := http.NewServeMux()
	mux.Handle("/", serve.Handler(config.Site))
	mux.HandleFunc("GET /live/api/events", s.serveEvents)
	mux.Handle("POST /live/api/menu", s.authorize(action(s.menu)))
	mux.Handle("POST /live/api/complete", s.authorize(action(s.complete)))
	mux.Handle("POST /live/api/execute", s.authorize(action(s.execute)))
	s.http = serve.NewServer(s.checkHost(mux))
	go s.http.Serve(listener)
	return s
}

// ControlURL returns the address that lets a browser run commands. The token is in the fragment,
// which browsers leave out of requests and referrers.
func (s *Server) ControlURL() string { return s.urls[0] + "#token=" + s.token }

// ViewerURLs returns the read-only addresses, starting with the loopback one.
func (s *Server) ViewerURLs() []string { return s.urls }

// Close stops the server. Close the feed first, so that viewers learn that the cluster has stopped.
func (s *Server) Close() {
	ctx, cancel := context.WithTimeout(context.Background(), closeTimeout)
	defer cancel()
	if s.http.Shutdown(ctx) != nil {
		s.http.Close()
	}
}
