package zkconn

// This file asks a server about itself with ZooKeeper's admin commands, which need no session.

import (
	"fmt"
	"io"
	"regexp"
	"strconv"
	"strings"
	"time"
)

const (
	notServing       = "not currently serving requests"
	maxResponseBytes = 16 << 20 // "cons" takes about 250 bytes per connection
)

var (
	modeLine         = regexp.MustCompile(`(?m)^Mode: (\S+)`)
	zxidLine         = regexp.MustCompile(`(?m)^Zxid: 0x([0-9a-f]+)`)
	connectedSession = regexp.MustCompile(`\bsid=0x([0-9a-f]+)`)
	// A leader indents the sessions under their expiry times. A follower lists them without.
	trackedSession = regexp.MustCompile(`(?m)^\t?0x([0-9a-f]+)`)
)

// Mode returns the mode that "srvr" reports, such as "leader", or "" if the server says that it is
// not serving requests. It fails if the server is unreachable or the command is disabled.
func (s Security) Mode(server string, timeout time.Duration) (string, error) {
	response, err := s.fourLetterWord(server, "srvr", timeout)
	if err != nil || strings.Contains(response, notServing) {
		return "", err
	}
	match := modeLine.FindStringSubmatch(response)
	if match == nil {
		return "", fmt.Errorf("%s: srvr reports no mode", server)
	}
	return match[1], nil
}

// LatestZxid returns the zxid of an ensemble's latest transaction, as "srvr" reports it. ok is false unless one of
// the servers responds as the leader or as a standalone server, because a follower may lag.
func (s Security) LatestZxid(servers []string, timeout time.Duration) (latest int64, ok bool) {
	for _, server := range servers {
		response, _ := s.fourLetterWord(server, "srvr", timeout)
		mode, zxid := modeLine.FindStringSubmatch(response), zxidLine.FindStringSubmatch(response)
		if mode == nil || zxid == nil {
			continue
		}
		if value, err := strconv.ParseInt(zxid[1], 16, 64); err == nil {
			// A follower can also apply a commit just before the leader does.
			latest, ok = max(latest, value), ok || mode[1] == "leader" || mode[1] == "standalone"
		}
	}
	return latest, ok
}

// ConnectedSessions returns the IDs of the sessions that "cons" lists as connected to a server. It
// fails if the server is unreachable or the command is disabled, as it is by default.
func (s Security) ConnectedSessions(server string, timeout time.Duration) ([]int64, error) {
	response, err := s.fourLetterWord(server, "cons", timeout)
	return findSessions(connectedSession, response), err
}

// OpenSessions returns the IDs of the ensemble's sessions that have not ended, connected or not, as
// "dump" lists them. It fails if the server is unreachable or not serving, or if the command is
// disabled, as it is by default. A ZooKeeper 3.4 follower lists only the sessions that have created an
// ephemeral znode.
func (s Security) OpenSessions(server string, timeout time.Duration) ([]int64, error) {
	response, err := s.fourLetterWord(server, "dump", timeout)
	if err == nil && !strings.HasPrefix(response, "SessionTracker dump:") {
		return nil, fmt.Errorf("%s: dump lists no sessions", server)
	}
	return findSessions(trackedSession, response), err
}

func findSessions(pattern *regexp.Regexp, response string) (ids []int64) {
	for _, match := range pattern.FindAllStringSubmatch(response, -1) {
		// An ID starts with the server's number, which can set the sign bit.
		if id, err := strconv.ParseUint(match[1], 16, 64); err == nil {
			ids = append(ids, int64(id))
		}
	}
	return ids
}

func (s Security) fourLetterWord(server, word string, timeout time.Duration) (string, error) {
	conn, err := dialHost(nil, server, timeout)
	if err == nil && s.TLS != nil {
		conn, _, err = s.TLS.handshake(conn, server)
	}
	if err != nil {
		return "", err
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(timeout))
	if _, err := io.WriteString(conn, word); err != nil {
		return "", err
	}
	response, err := io.ReadAll(io.LimitReader(conn, maxResponseBytes))
	switch {
	case err != nil:
		return "", err
	case len(response) == maxResponseBytes:
		return "", fmt.Errorf("%s: the response to %s is too long", server, word)
	case len(response) == 0, strings.HasPrefix(string(response), word+" is not executed"):
		return "", fmt.Errorf("%s does not execute %s", server, word)
	}
	return string(response), nil
}
