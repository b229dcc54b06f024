package liveui

// This file runs a server over unbuffered in-memory connections and in virtual time, so that a
// viewer stalls as soon as it stops reading, and timeouts take no time.

import (
	"bufio"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"controllerscope/core/scenario"
	"controllerscope/headless/internal/live/feed"
	"controllerscope/site/serve"
)

type pipeListener chan net.Conn

func (l pipeListener) Accept() (net.Conn, error) {
	if conn, ok := <-l; ok {
		return conn, nil
	}
	return nil, net.ErrClosed
}

func (l pipeListener) Close() error   { close(l); return nil }
func (l pipeListener) Addr() net.Addr { return &net.TCPAddr{Port: 8080} }

// timedFeed has one more entry after each second, up to feedLength. It ends after an hour.
type timedFeed struct{ start time.Time }

const feedLength = 3

func (f timedFeed) Read(ctx context.Context, language string, after int) ([]feed.Entry, error) {
	due := f.start.Add(time.Duration(after+1) * time.Second)
	if after >= feedLength {
		due = f.start.Add(time.Hour)
	}
	select {
	case <-ctx.Done():
		return nil, ctx.Err()
	case <-time.After(time.Until(due)):
	}
	if after >= feedLength {
		return nil, io.EOF
	}
	return []feed.Entry{{Sequence: after + 1, Time: due, Title: language}}, nil
}

type fakeCluster struct{ executed []string }

func (*fakeCluster) Operations() []scenario.Operation { return nil }
func (*fakeCluster) Complete(string) []string         { return nil }

func (c *fakeCluster) Execute(ctx context.Context, text, _ string, out io.Writer) error {
	c.executed = append(c.executed, text)
	switch text {
	case "wait":
		time.Sleep(2 * serve.StallTimeout)
	case "flood":
		io.WriteString(out, strings.Repeat("x", maxOutputBytes+7))
	case "fail":
		io.WriteString(out, "partial")
		return errors.New("failed")
	}
	return ctx.Err()
}

type fixture struct {
	*Server
	t        *testing.T
	listener pipeListener
	cluster  *fakeCluster
}

func withServer(t *testing.T, lan bool, test func(*testing.T, fixture)) {
	synctest.Test(t, func(t *testing.T) {
		f := fixture{t: t, listener: make(pipeListener), cluster: &fakeCluster{}}
		site := fstest.MapFS{"live/index.html": {}, "large": {Data: make([]byte, 1_000_000)}}
		f.Server = Start(f.listener,
			Config{Site: site, Page: "live/", Feed: timedFeed{time.Now()}, Cluster: f.cluster, LAN: lan})
		defer f.Close()
		test(t, f)
	})
}

const api = "http://127.0.0.1:8080/live/api/"

// request returns the response without reading its body. The headers alternate names and values.
func (f fixture) request(method, url, body string, headers ...string) *http.Response {
	request, err := http.NewRequest(method, url, strings.NewReader(body))
	require.NoError(f.t, err)
	for i := 0; i < len(headers); i += 2 {
		request.Header.Set(headers[i], headers[i+1])
	}
	client, server := net.Pipe()
	f.t.Cleanup(func() { client.Close() })
	f.listener <- server
	go request.Write(client)
	response, err := http.ReadResponse(bufio.NewReader(client), request)
	require.NoError(f.t, err)
	return response
}

// post sends an authorized request and returns the body of the response.
func (f fixture) post(action, body string) string {
	return f.readAll(f.request("POST", api+action, body, "Authorization", "Bearer "+f.token))
}

func (f fixture) readAll(response *http.Response) string {
	body, err := io.ReadAll(response.Body)
	require.NoError(f.t, err)
	return string(body)
}
