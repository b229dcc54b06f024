package liveui

// This file handles the requests of the broker menu and the command line.

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"time"

	"controllerscope/core/locale"
	"controllerscope/core/scenario"
)

const (
	maxScriptBytes = 64 << 10
	maxOutputBytes = 256 << 10
)

// action computes a JSON response from the text of a request, and the language in its query parameter "lang".
type action func(ctx context.Context, text, language string) any

func (a action) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	text, err := io.ReadAll(http.MaxBytesReader(w, r.Body, maxScriptBytes))
	if err != nil {
		message := fmt.Sprintf("read the script (at most %d KiB): %v", maxScriptBytes>>10, err)
		http.Error(w, message, http.StatusBadRequest)
		return
	}
	controller := http.NewResponseController(w)
	controller.SetWriteDeadline(time.Time{}) // A script may wait for any length of time.
	response := a(r.Context(), string(text), r.URL.Query().Get("lang"))
	controller.SetWriteDeadline(time.Now().Add(writeTimeout))
	setContentType(w, "application/json")
	json.NewEncoder(w).Encode(response)
}

// setContentType also keeps browsers from guessing another type and from caching the response.
func setContentType(w http.ResponseWriter, contentType string) {
	w.Header().Set("Content-Type", contentType)
	w.Header().Set("X-Content-Type-Options", "nosniff")
	w.Header().Set("Cache-Control", "no-store")
}

func (s *Server) menu(context.Context, string, string) any {
	return append([]scenario.Operation{}, s.config.Cluster.Operations()...)
}

func (s *Server) complete(_ context.Context, line, _ string) any {
	return append([]string{}, s.config.Cluster.Complete(line)...)
}

// execute buffers the output, so that a slow browser cannot hold up a command.
func (s *Server) execute(ctx context.Context, script, language string) any {
	var output truncatingBuffer
	var result Result
	if err := s.config.Cluster.Execute(ctx, script, language, &output); err != nil {
		result.Error = locale.Describe(err, language)
	}
	result.Output = output.String()
	return result
}

// truncatingBuffer keeps the first maxOutputBytes that are written to it.
type truncatingBuffer struct {
	kept    []byte
	omitted int
}

func (b *truncatingBuffer) Write(p []byte) (int, error) {
	n := min(len(p), maxOutputBytes-len(b.kept))
	b.kept = append(b.kept, p[:n]...)
	b.omitted += len(p) - n
	return len(p), nil
}

func (b *truncatingBuffer) String() string {
	if b.omitted > 0 {
		return fmt.Sprintf("%s\n(%d more bytes)", b.kept, b.omitted)
	}
	return string(b.kept)
}
