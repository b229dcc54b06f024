// Package script parses and formats scenario scripts, and evaluates their expressions. The language
// is documented in headless/docs/scripts.md.
//
// A script has one command per line:
//
//	topic create orders [1,2,0] [2,0,1] config retention.ms=1000 # a comment
//	until broker[2].replica[orders-1].role = leader
//
// The parser is driven by a [Grammar] and has no built-in commands; package scenario declares and
// executes them. Formatting a parsed script normalizes its spacing and quoting, and the result
// parses to the same commands.
//
// An expression queries the state document and the current trace event:
//
//	context[0].epoch = 2 and not zk[/controller]
//	event.name in [ZkCreate, ZkSetData] and event.entity contains /brokers/ids
//
// Lessons and exercises use the same expressions through [ParseExpr]. Parsing checks fields, events,
// arguments and literals against their declarations in packages state and events. Evaluation never
// fails: a missing path yields nil, and ordering values of different types yields false.
package script
