package live

// This file reports messages that belong in the log whether or not the cluster is being traced.

import (
	"fmt"
	"maps"
	"time"
)

// Notice is a message for the people who watch a cluster.
type Notice struct {
	// Key selects the templates notice.KEY.title and, if it exists, notice.KEY.text in package locale.
	Key     string
	Args    []any // alternating placeholder names and values, which must not be secret
	Warning bool
}

// repeatInterval is how long a notice is suppressed after it has been shown.
const repeatInterval = 30 * time.Second

// Notify reports a notice, unless it repeats a recent one. It does not block, so the caller may hold
// a process lock.
func (r *Recorder) Notify(notice Notice) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	maps.DeleteFunc(r.notified, func(_ string, at time.Time) bool { return time.Since(at) >= repeatInterval })
	if key := fmt.Sprint(notice); r.notified[key].IsZero() {
		r.notified[key] = time.Now()
		r.queueNotice(notice)
	}
}

func (r *Recorder) warn(key string, args ...any) {
	r.Notify(Notice{Key: key, Args: args, Warning: true})
}

// announce is like Notify, but does not suppress repeats. It is for changes of state.
func (r *Recorder) announce(notice Notice) {
	if r == nil {
		return
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.queueNotice(notice)
}

// queueNotice adds a notice to the pending burst. The caller must hold r.mu.
func (r *Recorder) queueNotice(notice Notice) {
	b := r.extendBurst()
	b.notices = append(b.notices, notice)
}
