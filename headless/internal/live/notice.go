package live

// This file reports news that belongs in the log whether or not the cluster is being traced.

// Notice is a message for the people who watch a cluster.
type Notice struct {
	// Key selects the templates notice.KEY.title and, if it exists, notice.KEY.text in package locale.
	Key     string
	Args    []any // alternating placeholder names and values, which must not be secret
	Warning bool
}

// Notify reports a notice. It does not block, so the caller may hold a process lock.
func (r *Recorder) Notify(notice Notice) {}
