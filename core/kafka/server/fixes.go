package server

// This file holds the package's fixes, which are not in Kafka 2.8.2. See [env.Fixes].

import (
	"errors"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkclient"
	"controllerscope/core/zk"
)

// fixLogConfig reports whether to read a log's config again, because the session has expired during the read. If
// so, it first waits for the new session.
func (s *Server) fixLogConfig(err error) (retry bool) {
	hasExpired := errors.Is(err, zkclient.ErrClientExpired) || errors.Is(err, zk.SessionExpired)
	if !s.env.Fix(env.FixLogConfig) || !hasExpired || s.stopping {
		return false
	}
	s.env.Wait("connection", func() bool { return s.stopping || s.zk.State() == zk.Connected })
	return true
}
