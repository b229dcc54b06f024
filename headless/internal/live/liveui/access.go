package liveui

// This file decides which requests may watch the cluster and which may control it.

import (
	"crypto/subtle"
	"net"
	"net/http"
	"net/url"
	"os"
	"strings"
)

// checkHost defeats DNS rebinding, in which a hostile site points its own name at this machine so
// that the browser lets it read our responses. Such requests carry that name as their Host.
func (s *Server) checkHost(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !s.isOwnHost(hostOf(r.Host)) {
			http.Error(w, "unknown host name; use an address that the cluster printed", http.StatusForbidden)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// isOwnHost accepts any IP address on a LAN: it cannot be rebound, and NAT may hide which is ours.
func (s *Server) isOwnHost(host string) bool {
	if isLoopback(host) {
		return true
	}
	if !s.config.LAN {
		return false
	}
	name, err := os.Hostname()
	isOwnName := err == nil && (strings.EqualFold(host, name) || strings.EqualFold(host, name+".local"))
	return isOwnName || net.ParseIP(host) != nil
}

func hostOf(address string) string { return (&url.URL{Host: address}).Hostname() }

func isLoopback(host string) bool {
	return strings.EqualFold(host, "localhost") || net.ParseIP(host).IsLoopback()
}

// authorize requires the token, and refuses pages of other origins even if they have it. Browsers
// send an Origin with every POST, so a request without one is from a tool such as curl.
func (s *Server) authorize(next http.Handler) http.Handler {
	want := []byte("Bearer " + s.token)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch origin := r.Header.Get("Origin"); {
		case origin != "" && origin != "http://"+r.Host:
			http.Error(w, "requests from other sites are not allowed", http.StatusForbidden)
		case subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), want) != 1:
			w.Header().Set("WWW-Authenticate", "Bearer")
			http.Error(w, "invalid token; use the control URL that the cluster printed", http.StatusUnauthorized)
		default:
			next.ServeHTTP(w, r)
		}
	})
}
