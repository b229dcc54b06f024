package zkserver

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"controllerscope/core/zk"
)

// This file implements ZooKeeper's admin commands ("four-letter words"), such as ruok and mntr.

// Version is the version string that the server reports. It names the emulated ZooKeeper release.
const Version = "3.8.0-controllerscope, built on 2022-02-25 08:49 UTC"

// counters holds packet counts for a connection or the whole server. sent includes notifications.
type counters struct {
	received, sent atomic.Int64
}

// latency accumulates request processing times in microseconds.
type latency struct {
	count, total, min, max int64
}

func (l *latency) add(d time.Duration) {
	us := d.Microseconds()
	if l.count == 0 || us < l.min {
		l.min = us
	}
	l.max = max(l.max, us)
	l.count, l.total = l.count+1, l.total+us
}

// avgMS formats the mean in milliseconds as ZooKeeper does, with one to four decimal places.
func (l *latency) avgMS() string {
	if l.count == 0 {
		return "0.0"
	}
	text := strings.TrimRight(strconv.FormatFloat(float64(l.total)/float64(l.count)/1000, 'f', 4, 64), "0")
	if strings.HasSuffix(text, ".") {
		text += "0"
	}
	return text
}

// fourLetterWord returns the output of command w. ok is false if w is not a known command.
func (s *Server) fourLetterWord(w string) (text string, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	switch w {
	case "ruok":
		if s.storeErr != nil {
			return "", true // an unhealthy server sends nothing
		}
		return "imok", true
	case "isro":
		return "rw", true
	case "srvr":
		return s.header() + s.summary(), true
	case "stat":
		return s.header() + "Clients:\n" + s.clients() + "\n" + s.summary(), true
	case "mntr":
		return s.monitor(), true
	case "conf":
		return fmt.Sprintf("tickTime=%d\nminSessionTimeout=%d\nmaxSessionTimeout=%d\n", s.options.TickMS,
			s.options.MinSessionMS, s.options.MaxSessionMS), true
	case "dump":
		return s.dump(), true
	case "cons", "crst", "dirs", "envi", "gtmk", "hash", "lead", "srst", "stmk", "wchc", "wchp", "wchs":
		return w + " is not executed because it is not in the whitelist.\n", true
	}
	return "", false
}

// header returns the first line of srvr and stat.
func (s *Server) header() string { return "Zookeeper version: " + Version + "\n" }

// clients returns the connection list of stat, sorted by address.
func (s *Server) clients() string {
	lines := make([]string, 0, len(s.conns))
	for c := range s.conns {
		lines = append(lines, fmt.Sprintf(" /%s[%d](queued=0,recved=%d,sent=%d)\n", c.net.RemoteAddr(),
			interestOps(c), c.stats.received.Load(), c.stats.sent.Load()))
	}
	slices.Sort(lines)
	return strings.Join(lines, "")
}

// dump lists the open sessions as a follower does. It omits the ephemeral znodes and connections that
// ZooKeeper lists after them.
func (s *Server) dump() string {
	var b strings.Builder
	fmt.Fprintf(&b, "SessionTracker dump:\nGlobal Sessions(%d):\n", len(s.sessions))
	for _, id := range slices.Sorted(maps.Keys(s.sessions)) {
		fmt.Fprintf(&b, "0x%x\t%dms\n", uint64(id), s.sessions[id].timeoutMS)
	}
	return b.String()
}

// interestOps approximates the NIO interest set that stat prints: OP_READ (1) for a connection with
// a session, and 0 otherwise.
func interestOps(c *conn) int {
	if c.session != nil {
		return 1
	}
	return 0
}

// sizes returns the store's statistics, or zeros if it keeps none.
func (s *Server) sizes() zk.Sizes {
	if z, ok := s.store.(zk.Sizer); ok {
		return z.Sizes()
	}
	return zk.Sizes{}
}

// summary returns the body of srvr and stat.
func (s *Server) summary() string {
	return fmt.Sprintf("Latency min/avg/max: %d/%s/%d\nReceived: %d\nSent: %d\nConnections: %d\nOutstanding: 0\n"+
		"Zxid: 0x%x\nMode: standalone\nNode count: %d\n",
		s.latency.min/1000, s.latency.avgMS(), s.latency.max/1000, s.stats.received.Load(),
		s.stats.sent.Load(), len(s.conns), s.lastZxid, s.sizes().Nodes)
}

// monitor returns the output of mntr: one tab-separated name and value per line.
func (s *Server) monitor() string {
	z := s.sizes()
	var b strings.Builder
	line := func(name string, value any) { fmt.Fprintf(&b, "zk_%s\t%v\n", name, value) }
	line("version", Version)
	line("server_state", "standalone")
	line("ephemerals_count", z.Ephemerals)
	line("num_alive_connections", len(s.conns))
	line("avg_latency", s.latency.avgMS())
	line("outstanding_requests", 0)
	line("znode_count", z.Nodes)
	line("global_sessions", len(s.sessions))
	line("packets_sent", s.stats.sent.Load())
	line("packets_received", s.stats.received.Load())
	line("watch_count", z.Watches)
	line("uptime", time.Since(s.started).Milliseconds())
	line("min_latency", s.latency.min/1000)
	line("max_latency", s.latency.max/1000)
	line("approximate_data_size", z.DataBytes)
	return b.String()
}
