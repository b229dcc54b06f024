package lesson

import (
	"errors"
	"strings"
)

// This file parses and validates the summary at the end of a lesson.

// Recap is the summary at the end of a lesson, in one language.
type Recap struct {
	Points     [3]string `json:"points"` // key takeaways
	Kafka39    string    `json:"last"`   // what differs in Kafka 3.9, the last release with ZooKeeper
	KRaft      string    `json:"kraft"`  // what KRaft does instead
	pointCount int       // number of Points parsed so far
}

// parseLine consumes the next list item: three takeaways, then Kafka 3.9, then KRaft.
func (r *Recap) parseLine(line string) error {
	item, ok := strings.CutPrefix(line, "- ")
	kafka39, isKafka39 := strings.CutPrefix(item, "**3.9** ")
	kraft, isKRaft := strings.CutPrefix(item, "**KRaft** ")
	switch {
	case ok && isKafka39 && r.pointCount == len(r.Points) && r.Kafka39 == "":
		r.Kafka39 = kafka39
	case ok && isKRaft && r.Kafka39 != "" && r.KRaft == "":
		r.KRaft = kraft
	case ok && !isKafka39 && !isKRaft && r.pointCount < len(r.Points):
		r.Points[r.pointCount] = item
		r.pointCount++
	default:
		return errors.New("expected three items - SENTENCE, then - **3.9** SENTENCE and - **KRaft** SENTENCE")
	}
	return nil
}

// validate checks that the recap is complete. Items are parsed in order, so checking the last
// suffices.
func (r *Recap) validate() error {
	if r == nil || r.KRaft == "" {
		return errors.New("incomplete recap; add ## recap with three items, then **3.9** and **KRaft**")
	}
	return nil
}
