package live

// This file links each trace event to those that caused it, across threads and connections.

import (
	"maps"
	"slices"
	"strings"

	"controllerscope/headless/internal/live/livetrace"
)

// causeList refers to earlier trace events.
type causeList = []*livetrace.Observation

// inFlightRequest links the sender's and the receiver's trace events for one request.
type inFlightRequest struct {
	channel, id    string
	sendEvent      *livetrace.Observation
	responseCauses causeList // the receiver's events that led to the response
}

// cursor is a thread's position in the trace: its name and the causes of its next event.
type cursor struct {
	thread string
	causes causeList
}

// fork returns a cursor for another thread with the same causes.
func (c *cursor) fork(thread string) cursor { return cursor{thread, slices.Clone(c.causes)} }

func (c *cursor) addCauses(events causeList) {
	for _, s := range events {
		if len(c.causes) == 0 || c.causes[len(c.causes)-1] != s {
			c.causes = append(c.causes, s)
		}
	}
}

// addRequest registers a request that was sent by events[0].
func (r *Recorder) addRequest(key, channel, id string, events causeList) {
	if !r.tracing() || len(events) == 0 {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.inFlight[key] = inFlightRequest{channel: channel, id: id, sendEvent: events[0]}
}

// findRequest looks up a request. It finds only those whose sender uses this recorder.
func (r *Recorder) findRequest(key string) (s inFlightRequest, found bool) {
	if !r.tracing() {
		return inFlightRequest{}, false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	s, found = r.inFlight[key]
	return s, found
}

// setResponseCauses saves the events that led to a request's response.
func (r *Recorder) setResponseCauses(key string, events causeList) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if s, waiting := r.inFlight[key]; waiting {
		s.responseCauses = events
		r.inFlight[key] = s
	}
}

// finishRequest forgets a request and returns the causes of its response.
func (r *Recorder) finishRequest(key string) causeList {
	if !r.tracing() {
		return nil
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	s := r.inFlight[key]
	delete(r.inFlight, key)
	return s.responseCauses
}

// abandonRequests forgets the requests of a process that has exited.
func (r *Recorder) abandonRequests(process string) {
	if !r.tracing() {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	maps.DeleteFunc(r.inFlight, func(_ string, request inFlightRequest) bool {
		return strings.HasPrefix(request.channel, process+">")
	})
}
