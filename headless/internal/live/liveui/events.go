package liveui

// This file streams the feed as server-sent events. Each viewer pulls from the feed at its own pace,
// so nothing is queued for one that stalls. The events are:
//
//	hello  a Hello
//	step   a Step
//	sync   the viewer is up to date; this is also the heartbeat
//	end    why the stream ends: "stopped" or "full"
//
// A stream resumes after the step whose ID is in the Last-Event-ID header or the "after" parameter.

import (
	"cmp"
	"compress/gzip"
	"context"
	"errors"
	"io"
	"net/http"
	"strconv"
	"strings"
	"time"

	"controllerscope/site/serve"
)

const heartbeatInterval = 10 * time.Second

func (s *Server) serveEvents(w http.ResponseWriter, r *http.Request) {
	language := cmp.Or(r.URL.Query().Get("lang"), "en")
	if s.encoders[language] == nil {
		http.Error(w, "invalid lang (want en or zh)", http.StatusBadRequest)
		return
	}
	setContentType(w, "text/event-stream")
	w.Header().Set("Vary", "Accept-Encoding")
	if r.Method == http.MethodHead {
		return
	}
	stream := &eventStream{response: w}
	viewers := s.remoteViewers
	if isLoopback(hostOf(r.RemoteAddr)) {
		viewers = s.localViewers
	}
	select {
	case viewers <- struct{}{}:
		defer func() { <-viewers }()
		// Consecutive scenes are much alike, so gzip saves over 90%. A compressor takes almost a
		// megabyte, which is why only a viewer with a slot gets one.
		if serve.Accepts(r, "gzip") {
			w.Header().Set("Content-Encoding", "gzip")
			stream.compressor = gzip.NewWriter(w)
			defer stream.compressor.Close()
		}
		stream.send(encodeEvent("hello", s.hello))
		s.follow(r.Context(), stream, language, s.lastReceived(r))
	default:
		// An HTTP error would not do: a page can read neither its status nor its text.
		stream.send(encodeEvent("end", "full"))
	}
}

// lastReceived returns the sequence number of the last step of this run that a viewer has, or 0.
func (s *Server) lastReceived(r *http.Request) int {
	run, number, _ := strings.Cut(cmp.Or(r.Header.Get("Last-Event-ID"), r.URL.Query().Get("after")), "-")
	sequence, err := strconv.Atoi(number)
	if err != nil || run != s.hello.Run {
		return 0
	}
	return sequence
}

// follow sends steps until the feed ends or the viewer is gone.
func (s *Server) follow(ctx context.Context, stream *eventStream, language string, after int) {
	for stream.flush() == nil {
		untilHeartbeat, cancel := context.WithTimeout(ctx, heartbeatInterval)
		entries, err := s.config.Feed.Read(untilHeartbeat, language, after)
		cancel()
		if errors.Is(err, io.EOF) {
			stream.send(encodeEvent("end", "stopped"))
		}
		if err != nil && !errors.Is(err, context.DeadlineExceeded) {
			return
		}
		for _, e := range entries {
			stream.send(s.encoders[language].encode(e))
			after = e.Sequence
		}
		stream.send(encodeEvent("sync", nil))
	}
}

// eventStream writes events until the first error, which flush returns.
type eventStream struct {
	response   http.ResponseWriter
	compressor *gzip.Writer // writes to response; nil if the stream is not compressed
	err        error
}

func (e *eventStream) send(event []byte) {
	if e.err != nil {
		return
	}
	http.NewResponseController(e.response).SetWriteDeadline(time.Now().Add(writeTimeout))
	if e.compressor != nil {
		_, e.err = e.compressor.Write(event)
	} else {
		_, e.err = e.response.Write(event)
	}
}

func (e *eventStream) flush() error {
	if e.err == nil && e.compressor != nil {
		e.err = e.compressor.Flush()
	}
	if e.err != nil {
		return e.err
	}
	return http.NewResponseController(e.response).Flush()
}
