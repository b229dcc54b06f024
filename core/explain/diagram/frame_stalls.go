package diagram

// This file says why a steady producer has to wait, according to its incidents.

import (
	"controllerscope/core/explain/incident"
	"controllerscope/core/explain/stall"
)

// stallReason says why a producer's records wait, or returns "" if nothing is in their way.
func (s *snapshot) stallReason(producer string) string {
	link := s.stall(producer, s.event)
	switch key := "producer.stall." + string(link.Reason); {
	case link.Reason == "":
		return ""
	case link.Reason == incident.AwaitsExpiry && !s.isUp(link.Broker):
		return s.format("producer.unreachable", "broker", link.Broker)
	case s.text.Has("scene." + key):
		return s.format(key, "broker", link.Broker)
	}
	return s.format("producer.blocked") // the reason takes more than a few words
}

// Stalls tells why producers have waited, as a stall.Log does.
type Stalls interface {
	Stall(producer string, event int) incident.Link
}

// ReadStalls makes the builder ask stalls, which has to follow the same trace. That saves it a pass of its own.
func (b *Builder) ReadStalls(stalls Stalls) { b.sharedStalls = stalls }

// stall is like Stalls.Stall. The builder's own log follows the trace only as far as a frame asks, so a run without a
// stall costs nothing.
func (b *Builder) stall(producer string, event int) incident.Link {
	if b.sharedStalls != nil {
		return b.sharedStalls.Stall(producer, event)
	}
	if b.stalls == nil {
		b.stalls = stall.NewLog(b.trace)
	}
	b.stalls.Extend(b.trace)
	return b.stalls.Stall(producer, event)
}
