package dump

import (
	"regexp"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
)

// This file reads the output of kafka-topics --describe, as printed by TopicCommand in Kafka 2.8
// and 3.x.

// Description is the output of kafka-topics --describe. The tool's filters, ACLs or an error may
// have left out any topic or partition.
type Description struct {
	Topics map[string]*DescribedTopic
	// Failed reports that the tool ended with an error, and TimedOut that it was a timeout.
	Failed, TimedOut bool
	// HasELR reports that the output has the columns of KIP-966. Only a 3.x tool prints them, and
	// unlike a 2.x tool, it cannot have read ZooKeeper instead of asking a broker.
	HasELR bool
}

// DescribedTopic is one topic in a Description.
type DescribedTopic struct {
	ID             kafka.UUID // zero if none was printed
	PartitionCount int        // 0 if the topic's own line is missing
	// Configs holds the values that differ from Kafka's defaults. If they came from a broker, they
	// include its static and dynamic defaults. The map is nil if the list is missing or cut off.
	Configs    map[string]string
	Partitions map[int32]DescribedPartition
}

// DescribedPartition is one partition in a Description.
type DescribedPartition struct {
	kafka.ReplicaAssignment
	Leader kafka.BrokerID // kafka.NoLeader for "none"
	ISR    []kafka.BrokerID
	// Observers are the replicas that Confluent Server keeps out of the ISR. Some versions list only the live
	// ones. KnowsObservers is set if the line is from Confluent's tool, since Apache Kafka's would not list any.
	Observers      []kafka.BrokerID
	KnowsObservers bool
}

// DescriptionError reports that a file is not the output of kafka-topics --describe. It quotes
// nothing from the file, which may hold secrets.
type DescriptionError struct {
	File string
	Line int // of a malformed or repeated entry, or 0 if the whole file is something else
}

func (e *DescriptionError) Error() string { return e.Text("en") }

// Text says, in a language, what is wrong with the file and how to produce a valid one.
func (e *DescriptionError) Text(language string) string {
	key := "describe.wrongFile"
	if e.Line > 0 {
		key = "describe.badLine"
	}
	return translate(language, key, "file", e.File, "line", e.Line) + "\n" + translate(language, "describe.howTo")
}

// toolError matches how TopicCommand.main and the JVM report a failure.
const toolError = `Error while executing topic command|Exception in thread "main"|\.TopicCommand\b`

const idList = `\d{1,10}(?:,\d{1,10})*`

// The patterns accept spaces for tabs and text before "Topic:", because output is often pasted from
// a terminal or a container's log.
var (
	entryStart = regexp.MustCompile(`\bTopic: ?\S+\s+(TopicId|Partition)`)
	topicLine  = regexp.MustCompile(`\bTopic: ?(\S+)(?:\s+TopicId: (\S+))?\s+PartitionCount: ?(\d{1,9})` +
		`\s+ReplicationFactor: ?\d+\s+Configs: ?([^\t]*)`)
	partitionLine = regexp.MustCompile(strings.ReplaceAll(
		`\bTopic: (\S+)\s+Partition: (\d{1,9})\s+Leader: (none|-?\d{1,10})\s+Replicas: (IDS)\s+Isr: ?(IDS)?`,
		"IDS", idList))
	// optionalColumn matches what may follow the ISR, depending on the tool's version and vendor.
	optionalColumn = regexp.MustCompile(
		`\b(Adding Replicas|Removing Replicas|Elr|Offline|Observers|LiveObservers): ?(` + idList + `)?`)
	toolErrorLine = regexp.MustCompile(toolError)
)

// ParseDescription parses the output of kafka-topics --describe, skipping log lines. An empty file
// and one that holds only the tool's error are valid, and describe no topic. The error is a
// *DescriptionError.
func ParseDescription(file, text string) (*Description, error) {
	d := &Description{Topics: map[string]*DescribedTopic{}}
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		line = strings.TrimRight(line, " \r")
		switch {
		case !mayMatch(line):
		case d.addPartition(line):
		case d.addTopic(line, i+1 < len(lines) && isEntryOrBlank(lines[i+1])):
		case entryStart.MatchString(line):
			return nil, &DescriptionError{file, i + 1}
		case toolErrorLine.MatchString(line) && !strings.Contains(line, " WARN "):
			d.Failed = true
		}
	}
	if kind := identify(text); len(d.Topics) == 0 && kind != "empty" {
		// Without its last lines, the output of a tool that cannot connect is only client warnings.
		if !d.Failed && !strings.Contains(text, "[AdminClient ") {
			return nil, &DescriptionError{File: file}
		}
		d.Failed = true
	}
	d.TimedOut = d.Failed && strings.Contains(text, "TimeoutException")
	return d, nil
}

// mayMatch reports whether a line could be an entry or the tool's error. The patterns would take half a minute to
// reject a large log that was given by mistake.
func mayMatch(line string) bool {
	return strings.Contains(line, "Topic:") || strings.Contains(line, "topic command") ||
		strings.Contains(line, "Exception in thread") || strings.Contains(line, ".TopicCommand")
}

func isEntryOrBlank(line string) bool {
	return strings.TrimSpace(line) == "" || entryStart.MatchString(line)
}

func (d *Description) topic(name string) *DescribedTopic {
	if d.Topics[name] == nil {
		d.Topics[name] = &DescribedTopic{Partitions: map[int32]DescribedPartition{}}
	}
	return d.Topics[name]
}

// addTopic reports whether the line describes a topic for the first time. A config that is absent
// has its default, so the configs count only if the line was neither cut off nor wrapped.
func (d *Description) addTopic(line string, isWhole bool) bool {
	match := topicLine.FindStringSubmatch(line)
	if match == nil || d.topic(match[1]).PartitionCount > 0 {
		return false
	}
	topic := d.topic(match[1])
	topic.PartitionCount, _ = strconv.Atoi(match[3])
	if isWhole {
		topic.Configs = parseConfigs(match[4])
	}
	var err error
	if match[2] != "" {
		topic.ID, err = kafka.ParseUUID(match[2])
	}
	return err == nil
}

// parseConfigs parses "a=1,b=x,y". The tool does not escape the commas in a value.
func parseConfigs(text string) map[string]string {
	configs, last := map[string]string{}, ""
	for item := range strings.SplitSeq(strings.TrimSpace(text), ",") {
		if key, value, ok := strings.Cut(item, "="); ok {
			configs[key], last = value, key
		} else if last != "" {
			configs[last] += "," + item
		}
	}
	return configs
}

// addPartition reports whether the line describes a partition for the first time.
func (d *Description) addPartition(line string) bool {
	match := partitionLine.FindStringSubmatch(line)
	if match == nil {
		return false
	}
	p := DescribedPartition{Leader: kafka.NoLeader, ISR: parseIDs(match[5])}
	p.Replicas = parseIDs(match[4])
	for _, column := range optionalColumn.FindAllStringSubmatch(line, -1) {
		switch ids := parseIDs(column[2]); column[1] {
		case "Adding Replicas":
			p.Adding = ids
		case "Removing Replicas":
			p.Removing = ids
		case "Elr":
			d.HasELR = true
		case "Offline":
			p.KnowsObservers = true
		default:
			p.Observers, p.KnowsObservers = ids, true
		}
	}
	if leader := parseIDs(match[3]); len(leader) > 0 {
		p.Leader = leader[0]
	}
	number, _ := strconv.Atoi(match[2])
	partitions := d.topic(match[1]).Partitions
	_, repeated := partitions[int32(number)]
	partitions[int32(number)] = p
	return !repeated && len(p.Origin()) > 0
}

// parseIDs parses broker IDs that are separated by commas, and skips anything else.
func parseIDs(text string) (ids []kafka.BrokerID) {
	for item := range strings.SplitSeq(text, ",") {
		if id, err := strconv.ParseUint(item, 10, 31); err == nil {
			ids = append(ids, kafka.BrokerID(id))
		}
	}
	return ids
}
