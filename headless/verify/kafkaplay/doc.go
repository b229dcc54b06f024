// Package kafkaplay checks the simulation against recordings of a real Kafka 2.8.2 cluster.
//
// A recording, made by headless/verify/recorder, is a list of steps. Each has a command, such as
// "broker kill 2", and everything that followed: ZooKeeper traffic, control requests, state
// transitions, znode changes and metrics. [Play] runs the same commands on the simulation and
// compares all of it.
//
// # Why a replay needs a search
//
// A real cluster is concurrent, so a recording shows just one of many valid interleavings. When a
// topic is deleted, for example, the controller's next requests depend on which broker's
// StopReplica response arrives first. The simulation exposes each such decision as a set of pending
// actions (deliver a message, wake a thread, fire a timer), and a schedule is the order in which
// they are taken. A replay asks whether some schedule reproduces the recording.
//
// A schedule only reorders actions that the simulation itself offers, so the search cannot make the
// controller do something that its code would not. Apart from the commands, two kinds of input come
// from the recording because they depend on real time: the ISR changes that leaders decide on
// (isr.go), and whether a pause cost a broker its connection or session.
//
// # The greedy scheduler
//
// A recording reveals most of its schedule: it has the order of each thread's ZooKeeper requests,
// the response to each, the global order of writes, and the position of every watch notification.
// An action fits if taking it now is consistent with all of those (fit.go). The scheduler takes the
// earliest action that fits (scheduler.go), which is enough for most steps. If none fits, it takes
// the closest one, and the replay has diverged.
//
// # The search
//
// When several actions fit, the earliest may be the wrong one, and that only becomes apparent
// later. The search (search.go) corrects such decisions with hints to the scheduler:
//
//   - defer an action, or a round of responses, until nothing else fits;
//   - let some actions run before a command;
//   - inject an ISR change earlier;
//   - as a last resort, let the threads of one broker overtake each other.
//
// For the first step that does not match, it tries one additional hint at a time, favoring
// decisions made shortly before the divergence. Each attempt replays the recording from the start.
// The search keeps the hint that matches the most ZooKeeper traffic before diverging, with ties
// going to fewer mismatches, and repeats from there. Once the step matches, its hints are fixed and
// the search moves on to the next mismatch.
//
// # Verdicts
//
// A step passes if a matching schedule is found. It fails if no hint is an improvement, and the
// report then shows the mismatches of the greedy schedule. It is inconclusive if the search reaches
// a limit first (see [DefaultBudget]). Hill climbing is not exhaustive, so a failure is strong
// evidence of a difference from Kafka, but not proof. Timing-dependent details that were left out
// of the comparison are counted in the report (see [Skip]).
//
// If the real cluster never became idle, its state is a snapshot at an arbitrary moment and is not
// compared. An election loop on only one side is then a mismatch. If both sides loop, the step is
// inconclusive, as is any later step that differs, and no search can change that (loop.go).
package kafkaplay
