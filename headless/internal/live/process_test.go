//go:build slow

package live

import (
	"testing"

	"github.com/stretchr/testify/require"

	"controllerscope/core/kafka/env"
)

// These tests cover the goroutine-based threads and timers of a real-time broker: mutual exclusion,
// timer callbacks and termination.

// The threads of a process run one at a time and see each other's writes.
func TestThreadsTakeTurns(t *testing.T) {
	t.Parallel()
	p := newProcess("1", nil)
	done := make(chan []int)
	var order []int
	turn := 0
	p.lock()
	for i := range 10 {
		p.Go("t"+string(rune('0'+i)), func() {
			for round := range 20 {
				p.Wait("turn", func() bool { return turn == round*10+i })
				order = append(order, turn)
				turn++
			}
			if turn == 200 {
				done <- order
			}
		})
	}
	p.unlock()
	got := <-done
	require.Len(t, got, 200)
	for i, n := range got {
		require.Equal(t, i, n)
	}
}

// A timer fires once, unless it is canceled or its process exits.
func TestTimers(t *testing.T) {
	t.Parallel()
	p := newProcess("1", nil)
	fired := make(chan string, 10)
	p.lock()
	p.After(env.Timer{Name: "never"}, func() { fired <- "never" })()
	p.After(env.Timer{Name: "once"}, func() { fired <- "once" })
	late := p.After(env.Timer{Name: "late", MS: 3_600_000}, func() { fired <- "late" })
	p.unlock()
	require.Equal(t, "once", <-fired)
	p.lock()
	require.Len(t, p.timers, 1)
	late()
	late()
	p.After(env.Timer{Name: "ended"}, func() { fired <- "ended" })
	p.exit()
	p.Go("after the end", func() { fired <- "after the end" })
	p.unlock()
	waiting := make(chan struct{})
	q := newProcess("2", nil)
	q.lock()
	q.Go("sleeper", func() {
		q.Sleep("nap", 1)
		close(waiting)
	})
	q.unlock()
	<-waiting
	require.Empty(t, fired)
}

func TestExitTerminatesBlockedThreads(t *testing.T) {
	t.Parallel()
	p := newProcess("1", nil)
	gone := make(chan bool, 2)
	ready, waits := false, false
	p.lock()
	p.Go("waiter", func() {
		defer func() { gone <- true }()
		waits = true
		p.Wait("ever", func() bool { return ready })
		gone <- false
	})
	p.unlock()
	eventually(t, "the thread is waiting", func() bool { p.lock(); defer p.unlock(); return waits })
	p.lock()
	p.exit()
	ready = true
	p.unlock()
	require.True(t, <-gone)
	require.Empty(t, gone)
}
