// Package trace records a simulation as a sequence of reversible, causally linked events, and
// stores, replays and compares such traces.
//
// # The state document
//
// All observable state (znodes, sessions, controller caches, requests in flight) is mirrored in one
// tree, the [Document]. A leaf is addressed by a path such as ["context", "0", "epoch"] and holds a
// string, a bool, an int64, a list ([]any) or a [state.Record]. Lists and records are replaced as a
// whole, and nil means absent. This package attaches almost no meaning to paths and events. They are
// declared in [controllerscope/core/kafka/state] and [controllerscope/core/kafka/events].
//
// Components report what they change and what they read to a [Recorder], which produces an [Event]
// for each report. An event holds the old and new value of every leaf it changed, so a [Cursor], or
// the site, can move through a trace in either direction without running the simulation. It also
// lists its causes, which [Why] follows back to the script command responsible for a value.
//
// # Tagged strings
//
// Zxids, session IDs, wall-clock times and correlation IDs differ between the emulator and a real
// ZooKeeper even when the behavior is the same. They are therefore stored with a prefix, as in
// "zxid:0x2a", that lets [Compare] and [Normalize] disregard the actual numbers.
//
// # File formats
//
// [Read] accepts two encodings, with an example of each in testdata:
//
//   - a single JSON object ([Trace.JSON]);
//   - JSON Lines, which a live cluster can append to ([Trace.HeaderLine]).
//
// # Passwords
//
// Events reveal no more about password configs than Kafka's own logs and znodes do: key names,
// encrypted values and "[hidden]". However, data written directly to a znode is recorded verbatim,
// and so are the setup and the script, which are needed to run the trace again. Sharing a trace
// therefore shares any password in its script. Traces of live clusters have no script and are
// redacted as they are recorded.
package trace
