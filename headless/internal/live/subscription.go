package live

// This file passes a recorder's events to a program, which must not be able to stall the brokers.

import (
	"errors"
	"time"

	"controllerscope/core/trace"
)

const (
	// subscriptionBuffer is the number of events by which a subscriber may fall behind.
	subscriptionBuffer = 20_000
	// subscriptionGrace is how long a burst waits for room, because it can be larger than the whole buffer.
	subscriptionGrace = 5 * time.Second
)

// ErrSlowReader indicates that events were dropped because their reader did not keep up.
var ErrSlowReader = errors.New("the reader of the events has fallen too far behind")

type subscription struct {
	events     chan *trace.Event // nil once it is closed
	onOverflow func()
	err        error
}

// Subscribe returns the events that the recorder would save, and keeps tracing on however large the cluster is.
// It may be called once, in Config.Record. The channel is closed when the cluster stops.
//
// If the reader falls behind, the channel is emptied and closed at once, onOverflow is called, and
// [Cluster.Stop] returns [ErrSlowReader]. onOverflow must not block.
func (r *Recorder) Subscribe(onOverflow func()) <-chan *trace.Event {
	r.subscription = &subscription{events: make(chan *trace.Event, subscriptionBuffer), onOverflow: onOverflow}
	return r.subscription.events
}

// send queues a burst of events. The caller must hold Recorder.flushing.
func (s *subscription) send(events []*trace.Event) {
	if s == nil || s.events == nil {
		return
	}
	grace := time.After(subscriptionGrace)
	for _, event := range events {
		select {
		case s.events <- event:
			continue
		default: // the deadline counts only while the buffer is full
		}
		select {
		case s.events <- event:
		case <-grace:
			s.overflow()
			return
		}
	}
}

func (s *subscription) overflow() {
	close(s.events)
	for range s.events { // or the shutdown would wait for the reader
	}
	s.events, s.err = nil, ErrSlowReader
	s.onOverflow()
}

// close ends the subscription, and returns an error if it has overflowed. The caller must hold Recorder.flushing.
func (s *subscription) close() error {
	if s == nil {
		return nil
	}
	if s.events != nil {
		close(s.events)
		s.events = nil
	}
	return s.err
}
