package liveui

// These tests cover access control, the limits, and the event stream.

import (
	"bufio"
	"compress/gzip"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/site/serve"
)

func TestHostIsCheckedOnEveryRequest(t *testing.T) {
	for _, lan := range []bool{false, true} {
		withServer(t, lan, func(t *testing.T, f fixture) {
			for host, allowed := range map[string]bool{
				"127.0.0.1:8080": true, "LOCALHOST:9000": true, "[::1]": true, "192.168.1.5:8080": lan,
				"evil.example:8080": false, "127.0.0.1.evil.example": false, "localhost.evil.example": false,
			} {
				want := map[bool]int{true: http.StatusOK, false: http.StatusForbidden}[allowed]
				for path, method := range map[string]string{"": "GET", "api/events": "GET", "api/menu": "POST"} {
					response := f.request(method, "http://"+host+"/live/"+path, "", "Authorization", "Bearer "+f.token)
					assert.Equal(t, want, response.StatusCode, "%s/live/%s, LAN %t", host, path, lan)
				}
			}
		})
	}
}

func TestActionsNeedTokenAndOwnOrigin(t *testing.T) {
	withServer(t, false, func(t *testing.T, f fixture) {
		const own = "http://127.0.0.1:8080"
		require.Equal(t, own+"/live/#token="+f.token, f.ControlURL())
		require.Equal(t, []string{own + "/live/"}, f.ViewerURLs())
		for _, c := range []struct {
			name, token, origin string
			want                int
		}{
			{"page", f.token, own, http.StatusOK},
			{"curl", f.token, "", http.StatusOK},
			{"viewer", "", own, http.StatusUnauthorized},
			{"partial token", f.token[:10], own, http.StatusUnauthorized},
			{"other site", f.token, "http://evil.example", http.StatusForbidden},
			{"other port", f.token, "http://127.0.0.1:8081", http.StatusForbidden},
			{"sandboxed frame", f.token, "null", http.StatusForbidden},
		} {
			for _, action := range []string{"menu", "complete", "execute"} {
				response := f.request("POST", api+action, c.name,
					"Authorization", "Bearer "+c.token, "Origin", c.origin)
				assert.Equal(t, c.want, response.StatusCode, "%s: %s", c.name, action)
			}
		}
		assert.Equal(t, []string{"page", "curl"}, f.cluster.executed)
	})
}

func TestActions(t *testing.T) {
	withServer(t, false, func(t *testing.T, f fixture) {
		assert.Contains(t, f.post("execute", strings.Repeat("x", maxScriptBytes+1)), "at most 64 KiB")
		assert.Empty(t, f.cluster.executed)
		assert.JSONEq(t, `[]`, f.post("menu", ""))
		assert.JSONEq(t, `[]`, f.post("complete", "x"))
		assert.JSONEq(t, `{"output": "partial", "error": "failed"}`, f.post("execute", "fail"))
		assert.JSONEq(t, `{"output": ""}`, f.post("execute", "wait"))
		assert.Contains(t, f.post("execute", "flood"), `x\n(7 more bytes)`)
	})
}

func TestStreamResumesAndEnds(t *testing.T) {
	withServer(t, false, func(t *testing.T, f fixture) {
		const sync = "event: sync\ndata: null\n\n"
		run := f.hello.Run
		stream := f.readAll(f.request("GET", api+"events?lang=zh&after="+run+"-1", "", "Last-Event-ID", run+"-2"))
		assert.Equal(t, int(time.Hour/heartbeatInterval), strings.Count(stream, sync))
		assert.Equal(t, `event: hello
data: {"run":"RUN"}

id: RUN-3
event: step
data: {"sequence":3,"time":946684803000,"title":"zh"}

event: end
data: "stopped"

`, strings.NewReplacer(sync, "", run, "RUN").Replace(stream))

		for id, want := range map[string]int{run + "-1": 2, "EARLIER-2": 3, run + "-x": 3, "": 3} {
			stream := f.readAll(f.request("GET", api+"events?after="+id, ""))
			assert.Equal(t, want, strings.Count(stream, "event: step"), id)
		}
		assert.Equal(t, http.StatusBadRequest, f.request("GET", api+"events?lang=xx", "").StatusCode)
	})
}

func TestCompressionHoldsNothingBack(t *testing.T) {
	// timeline returns each line of a stream with the time at which it arrived.
	timeline := func(encoding string) (lines []string) {
		withServer(t, false, func(t *testing.T, f fixture) {
			start := time.Now()
			response := f.request("GET", api+"events", "", "Accept-Encoding", encoding)
			require.Equal(t, encoding, response.Header.Get("Content-Encoding"))
			body, err := response.Body, error(nil)
			if encoding == "gzip" {
				body, err = gzip.NewReader(body)
				require.NoError(t, err)
			}
			scanner := bufio.NewScanner(body)
			for scanner.Scan() {
				line := strings.ReplaceAll(scanner.Text(), f.hello.Run, "RUN")
				lines = append(lines, time.Since(start).String()+" "+line)
			}
			require.NoError(t, scanner.Err())
		})
		return lines
	}
	compressed := timeline("gzip")
	assert.Subset(t, compressed, []string{"1s id: RUN-1", "13s event: sync", `1h0m0s data: "stopped"`})
	assert.Equal(t, timeline(""), compressed)
}

func TestStalledViewerHoldsNothingUp(t *testing.T) {
	withServer(t, false, func(t *testing.T, f fixture) {
		start := time.Now()
		f.request("GET", api+"events", "")
		lines := bufio.NewScanner(f.request("GET", api+"events", "").Body)
		for !strings.Contains(lines.Text(), `"sequence":3`) {
			require.True(t, lines.Scan())
		}
		assert.JSONEq(t, `{"output": ""}`, f.post("execute", "command"))
		assert.Equal(t, 3*time.Second, time.Since(start))
		f.Close()
		assert.Equal(t, 3*time.Second+closeTimeout, time.Since(start))
	})
}

func TestStalledViewersLoseTheirSlots(t *testing.T) {
	withServer(t, false, func(t *testing.T, f fixture) {
		for range maxViewers {
			f.request("GET", api+"events", "")
		}
		refused := f.request("GET", api+"events", "", "Accept-Encoding", "gzip")
		assert.Equal(t, "event: end\ndata: \"full\"\n\n", f.readAll(refused), "needs no compressor")
		time.Sleep(writeTimeout + heartbeatInterval)
		assert.Contains(t, f.readAll(f.request("GET", api+"events", "")), "event: step")
	})
}

func TestDownloadMayBeSlowButNotStall(t *testing.T) {
	withServer(t, false, func(t *testing.T, f fixture) {
		slow, stalled := f.request("GET", "http://localhost/large", ""), f.request("GET", "http://localhost/large", "")
		for range 10 {
			time.Sleep(serve.StallTimeout / 2)
			_, err := io.CopyN(io.Discard, slow.Body, 100_000)
			require.NoError(t, err)
		}
		_, err := io.ReadAll(stalled.Body)
		assert.ErrorIs(t, err, io.ErrUnexpectedEOF)
	})
}
