package controller

import "strconv"

// This file implements the queue in which events wait for the controller's single thread.

// eventManager is the controller's event queue. It is an unbounded FIFO with no priorities and no
// deduplication, so one slow event delays everything behind it, even a broker failure. It mirrors
// ControllerEventManager.
type eventManager struct {
	trace  *tracer
	events []*queuedEvent
	lastID int64
}

// queuedEvent is an entry in the event queue. It is either processed or preempted, exactly once. It
// mirrors QueuedEvent.
type queuedEvent struct {
	id      string // unique within the broker process, such as "e17"
	event   event
	started bool // the event thread has taken it
}

func (q *eventManager) len() int { return len(q.events) }

// put appends ev to the queue. It mirrors ControllerEventManager.put.
func (q *eventManager) put(ev event) *queuedEvent {
	q.lastID++
	item := &queuedEvent{id: "e" + strconv.FormatInt(q.lastID, 10), event: ev}
	q.events = append(q.events, item)
	q.trace.eventPut(item, q.len())
	return item
}

// clearAndPut discards all queued events, oldest first, calling preempt for each, and then enqueues
// ev. It does not interrupt the event being processed. It mirrors
// ControllerEventManager.clearAndPut.
func (q *eventManager) clearAndPut(ev event, preempt func(event)) *queuedEvent {
	for q.len() > 0 {
		item := q.pop()
		q.trace.eventPreempted(item)
		preempt(item.event)
	}
	return q.put(ev)
}

// take removes the oldest event and marks it as started. The queue must not be empty.
func (q *eventManager) take() *queuedEvent {
	item := q.pop()
	item.started = true
	return item
}

func (q *eventManager) pop() *queuedEvent {
	item := q.events[0]
	q.events[0] = nil
	q.events = q.events[1:]
	q.trace.unsetQueuedEvent(item, q.len())
	return item
}
