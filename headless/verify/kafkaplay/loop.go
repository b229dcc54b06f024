package kafkaplay

import (
	"fmt"
	"strings"
)

// This file handles steps in which real Kafka never became idle. The usual cause of a busy step is
// harmless, such as a short rebalance interval. The exception is an election loop, in which every
// new controller fails to initialize and resigns.

// loopElections is the number of controller elections in one step that counts as a loop. A command
// normally causes one at most, and a loop causes hundreds before the recorder stops waiting.
const loopElections = 20

// busy reports whether the recorder gave up waiting for the cluster to become idle.
func (s *Step) busy() bool { return s.Quiet != nil && !*s.Quiet }

// winsElection reports whether e is the transaction with which a broker became the controller.
func (e *entry) winsElection() bool {
	return strings.Contains(e.key, " + create /controller ") && e.fields.text("err") == "OK"
}

// elections counts the controller elections that a broker won.
func (t traffic) elections() (n int) {
	for _, list := range t {
		for _, e := range list {
			if e.winsElection() {
				n++
			}
		}
	}
	return n
}

// busyStep compares a step that ended before the real cluster was idle. The recorded state is a
// snapshot at an arbitrary moment, so it can only check that either both sides or neither is in an
// election loop. If the simulation is not idle either, the step is left undecided.
func (c *comparison) busyStep() {
	c.skip(SkipBusyStep, 1)
	const (
		loop        = "an election loop"
		notCompared = "; the state and traffic were not compared, because they depend on when the recorder stopped"
	)
	s := c.scheduler
	simulationLoops := s.elections >= loopElections
	switch {
	case s.recordedLoop && simulationLoops:
		c.undecided = fmt.Sprintf("the result matches, and both Kafka (%d elections) and the simulation "+
			"(stopped after %d) are in %s", s.recordedElections, s.elections, loop) + notCompared
	case s.recordedLoop:
		c.fail("elections", loop, fmt.Sprint(s.elections))
	case simulationLoops && s.livelocked:
		c.fail("elections", fmt.Sprint(s.recordedElections), loop)
	case s.livelocked:
		c.undecided = "the result matches, and neither Kafka nor the simulation became idle" + notCompared
	}
}
