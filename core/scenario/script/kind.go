package script

import (
	"math"
	"strconv"
	"strings"

	"controllerscope/core/locale"
)

// This file defines and parses the types of arguments that script commands take, such as broker
// IDs, partitions and durations.

// Kind is the type of a command argument. It determines the syntax and the Arg fields that hold the
// value.
type Kind int

const (
	Broker     Kind = iota // broker ID: Arg.Int
	Int                    // integer: Arg.Int
	Word                   // any word
	Path                   // znode path
	Partition              // orders-0: Arg.Topic, Arg.Int
	All                    // the word *
	List                   // [1,2,0]: Arg.Ints
	Shape                  // 2x3, partitions x replicas: Arg.Ints has both
	Duration               // 4s, +15m, -250ms, 1h30m: Arg.Int in ms
	Epoch                  // E3.1, the 1st registration of broker 3: Arg.Ints has both
	Switch                 // on or off: Arg.Int is 1 or 0
	Entity                 // topics/orders, users/U/clients/C, brokers/<default>
	HostPort               // host:port: Arg.Topic is the host, Arg.Int the port
	Key                    // a word without =
	KeyValue               // k=v: goes to Line.Options
	Raw                    // the rest of the line
	Expression             // an expression up to the end of the line: Line.Expr
)

// kinds holds each kind's description for error messages and its parser. Raw and Expression span
// several words, so lineParser handles them directly.
var kinds = map[Kind]struct {
	want  *locale.Message
	parse func(text string, a *Arg) bool
}{
	Broker: {locale.NewMessage("script.wantBroker"), parseID},
	Int:    {locale.NewMessage("script.wantInteger"), parseInt},
	Word:   {locale.NewMessage("script.wantWord"), func(text string, a *Arg) bool { return text != "" }},
	Path: {locale.NewMessage("script.wantZnode"), func(text string, a *Arg) bool {
		return strings.HasPrefix(text, "/")
	}},
	Partition: {locale.NewMessage("script.wantPartition"), parsePartition},
	All:       {locale.NewMessage("script.wantAll"), func(text string, a *Arg) bool { return text == "*" }},
	List:      {locale.NewMessage("script.wantList"), parseList},
	Shape:     {locale.NewMessage("script.wantShape"), parseShape},
	Duration:  {locale.NewMessage("script.wantDuration"), parseDuration},
	Epoch:     {locale.NewMessage("script.wantEpoch"), parseEpoch},
	Switch:    {locale.NewMessage("script.wantSwitch"), parseSwitch},
	Entity:    {locale.NewMessage("script.wantEntity"), parseEntity},
	HostPort:  {locale.NewMessage("script.wantHostPort"), parseHostPort},
	Key: {locale.NewMessage("script.wantName"), func(text string, a *Arg) bool {
		return text != "" && !strings.Contains(text, "=")
	}},
	KeyValue: {locale.NewMessage("script.wantKeyValue"), func(text string, a *Arg) bool {
		return strings.Index(text, "=") > 0
	}},
	Raw:        {locale.NewMessage("script.wantData"), nil},
	Expression: {locale.NewMessage("script.wantExpression"), nil},
}

func parseID(text string, a *Arg) bool {
	return parseInt(text, a) && a.Int >= 0 && a.Int <= math.MaxInt32
}

func parseInt(text string, a *Arg) (ok bool) {
	n, err := strconv.ParseInt(text, 10, 64)
	a.Int = n
	return err == nil
}

func parsePartition(text string, a *Arg) bool {
	dash := strings.LastIndexByte(text, '-')
	if dash < 1 {
		return false
	}
	a.Topic = text[:dash]
	return parseID(text[dash+1:], a)
}

func parseList(text string, a *Arg) bool {
	inner, open := strings.CutPrefix(text, "[")
	inner, closed := strings.CutSuffix(inner, "]")
	if !open || !closed {
		return false
	}
	a.Ints = []int64{}
	if inner == "" {
		return true
	}
	for _, element := range strings.Split(inner, ",") {
		var one Arg
		if !parseInt(element, &one) {
			return false
		}
		a.Ints = append(a.Ints, one.Int)
	}
	return true
}

// parseShape parses PxR. It allows at most a million replicas, so that a typo cannot exhaust
// memory.
func parseShape(text string, a *Arg) bool {
	return parsePair(text, "", "x", a) && a.Ints[0]*a.Ints[1] <= 1_000_000
}

func parseEpoch(text string, a *Arg) bool { return parsePair(text, "E", ".", a) }

func parsePair(text, prefix, separator string, a *Arg) bool {
	text, ok := strings.CutPrefix(text, prefix)
	left, right, cut := strings.Cut(text, separator)
	var l, r Arg
	if !ok || !cut || !parseID(left, &l) || !parseID(right, &r) {
		return false
	}
	a.Ints = []int64{l.Int, r.Int}
	return true
}

// durationUnits lists "ms" before "m" because the first matching prefix wins.
var durationUnits = []struct {
	name string
	ms   int64
}{{"ms", 1}, {"h", 3_600_000}, {"m", 60_000}, {"s", 1000}}

// ParseDuration returns the milliseconds in a duration such as 4s, +15m or 250ms.
func ParseDuration(text string) (ms int64, ok bool) {
	var a Arg
	ok = parseDuration(text, &a)
	return a.Int, ok
}

// parseDuration parses an optional sign followed by integers with the units h, m, s or ms.
func parseDuration(text string, a *Arg) bool {
	sign := int64(1)
	rest := strings.TrimPrefix(text, "+")
	if rest == text {
		if rest = strings.TrimPrefix(text, "-"); rest != text {
			sign = -1
		}
	}
	total := int64(0)
	for first := true; first || rest != ""; first = false {
		n := 0
		for n < len(rest) && rest[n] >= '0' && rest[n] <= '9' {
			n++
		}
		number, err := strconv.ParseInt(rest[:n], 10, 32)
		rest = rest[n:]
		unit := int64(0)
		for _, u := range durationUnits {
			if strings.HasPrefix(rest, u.name) {
				rest, unit = rest[len(u.name):], u.ms
				break
			}
		}
		if err != nil || unit == 0 {
			return false
		}
		total += number * unit
	}
	a.Int = sign * total
	return true
}

func parseSwitch(text string, a *Arg) bool {
	if text == "on" {
		a.Int = 1
	}
	return text == "on" || text == "off"
}

// parseEntity accepts one or more TYPE/NAME pairs separated by slashes.
func parseEntity(text string, a *Arg) bool {
	parts := strings.Split(text, "/")
	for i := 0; i < len(parts); i += 2 {
		switch parts[i] {
		case "topics", "clients", "users", "brokers", "ips":
		default:
			return false
		}
		if i+1 >= len(parts) || parts[i+1] == "" {
			return false
		}
	}
	return true
}

func parseHostPort(text string, a *Arg) bool {
	colon := strings.LastIndexByte(text, ':')
	if colon < 1 {
		return false
	}
	a.Topic = text[:colon]
	return parseID(text[colon+1:], a) && a.Int <= 65535
}
