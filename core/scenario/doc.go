// Package scenario runs scripts against a simulated Kafka cluster and records their traces.
// Lessons, exercises, the sandbox and the fuzzer all drive the simulation through it.
// headless/docs/scripts.md is the reference for the script language.
//
// [Start] creates a [Run] from [Inputs] and executes the setup, which is not traced. [Run.Advance]
// and [Run.Finish] then execute the script, and [Run.Append] extends it interactively.
//
// A run is a deterministic function of its inputs. Its state includes suspended coroutines, which
// cannot be copied, so there are no snapshots. To branch from an earlier point, [Run.At] derives
// a script that replays the run up to that point, and [Run.Continue] lets such a replay go on
// to a later one.
//
// Each script command is declared once, with its syntax, help text and handler, in one of the
// commands_*.go files. Package script provides the parser and knows no specific commands.
package scenario
