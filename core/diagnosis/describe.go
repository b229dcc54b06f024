package diagnosis

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"controllerscope/core/dump"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/zkdata"
)

// This file puts incidents into words.

// Limits on the names that a sentence lists.
const (
	MaxNames     = 3
	maxBrokers   = 8
	maxListBytes = 200
)

// CountFitting returns how many of the names to list: at most limit, and fewer if they are long.
func CountFitting(names []string, limit int) int {
	count := min(len(names), limit)
	for count > 1 && len(strings.Join(names[:count], "")) > maxListBytes {
		count--
	}
	return count
}

func (d *diagnoser) text(key string, args ...any) string {
	return d.catalog.Format("diagnosis."+key, args...)
}

// list joins names, as in "a, b and 7 more".
func (d *diagnoser) list(names []string, limit int) string {
	first := strings.Join(names[:min(len(names), limit)], d.catalog.Format("narration.list.separator"))
	if len(names) > limit {
		return d.catalog.Format("narration.list.more", "first", first, "rest", len(names)-limit)
	}
	return first
}

// textAbout formats a template that mentions {brokers}.
func (d *diagnoser) textAbout(key string, brokers []kafka.BrokerID) string {
	return d.text(key, "count", len(brokers), "brokers", d.list(toStrings(brokers), maxBrokers))
}

func toStrings[T fmt.Stringer](items []T) []string {
	names := make([]string, len(items))
	for i, item := range items {
		names[i] = item.String()
	}
	return names
}

func (p *partition) String() string { return p.id.String() }

func (d *diagnoser) summarize() Summary {
	c := d.cluster
	controller := d.text("summary.noController")
	if c.controller != kafka.NoBroker {
		controller = d.text("summary.controller", "broker", c.controller)
	} else if c.hidden(zkdata.ControllerPath) {
		controller = d.text("summary.hiddenController")
	}
	return Summary{
		Text: d.text("summary",
			"brokers", d.text("summary.brokers", "count", len(c.brokers)),
			"topics", d.text("summary.topics", "count", c.topics),
			"partitions", d.text("summary.partitions", "count", len(c.partitions)),
			"controller", controller),
		Chroot: d.fullPath("/"), Controller: c.controller, Brokers: distinct(sortedKeys(c.brokers)),
		Topics: c.topics, Partitions: len(c.partitions),
	}
}

func (d *diagnoser) headline(report *Report) string {
	switch {
	case report.Incomplete:
		return d.text("headline.incomplete", "count", report.Problems())
	case report.Problems() > 0:
		return d.text("headline.problems", "count", report.Problems())
	}
	return d.text("headline.healthy")
}

// notes lists the assumptions behind the symptoms of c and the commands of the findings.
func (d *diagnoser) notes(c *cluster, findings []Finding) (notes []string) {
	var commands []string
	for _, finding := range findings {
		for _, remedy := range finding.Remedies {
			commands = append(commands, remedy.Commands...)
		}
	}
	for _, placeholder := range []string{zooKeeperVariable, bootstrapVariable, clientConfigFile} {
		if slices.ContainsFunc(commands, func(command string) bool { return strings.Contains(command, placeholder) }) {
			notes = append(notes, d.text("note."+strings.Trim(placeholder, `"$`)))
		}
	}
	if slices.ContainsFunc(c.symptoms, c.assumesMinISR) {
		notes = append(notes, d.text("note.minISR"))
	}
	if warning := d.source.VersionWarning(d.options.Language); warning != "" {
		notes = append(notes, warning)
	}
	return append(notes, dump.Limits(d.options.Language))
}

// assumesMinISR reports whether an unknown static config could make a symptom critical.
func (c *cluster) assumesMinISR(s symptom) bool {
	p := c.partition(s.partition)
	if p == nil || s.kind != underReplicated || minISROf(c.props) > 0 {
		return false
	}
	_, znode := c.minISR(p)
	return znode == "" && c.isLive(p.Leader)
}

func (d *diagnoser) describe(in *incident) Finding {
	finding := Finding{
		Cause:       in.cause.name,
		Severity:    in.symptoms[0].kind.severity(),
		Title:       d.textAbout("cause."+in.cause.name, in.brokers()),
		Explanation: d.explain(in),
		Brokers:     in.brokers(),
		Partitions:  toStrings(d.cluster.affected(in)),
		Effects: d.effects("effect", filter(in.symptoms, func(s symptom) bool {
			return s.znode == "" || s.indirect && s.kind == noController
		})),
		Evidence: d.evidence(in),
		Lesson:   in.cause.lesson,
		Remedies: d.remedies(in),
	}
	if worst := in.symptoms[0].kind; in.cause == brokerDown && worst == stuckDeletion {
		finding.Lesson = deletionPending.lesson
	} else if in.cause == brokerDown && worst == stuckReassignment {
		finding.Lesson = reassignment.lesson
	}
	return finding
}

func (d *diagnoser) explain(in *incident) string {
	c, key := d.cluster, "cause."+in.cause.name+".why"
	switch in.cause {
	case brokerDown:
		return d.text("maybeFrozen", "why", d.textAbout(key+"."+in.symptoms[0].kind.String(), c.lastInSync(in)))
	case badBrokerName, badBroker, badTopic, duplicateTopicID, badState:
		// During an election loop, /controller exists most of the time.
		return d.text("maybeLooping", "why", d.text(key))
	case followerLags, reassignment:
		if len(c.throttledTopics(in)) > 0 {
			return d.text("throttled", "why", d.text(key))
		}
		// If several brokers cannot keep up with one leader, the leader is the likelier culprit.
		partitions := c.affected(in)
		hasOtherLeader := func(p *partition) bool { return p.Leader != partitions[0].Leader }
		if len(in.brokers()) > 1 && !slices.ContainsFunc(partitions, hasOtherLeader) {
			return d.text("sameLeader", "why", d.text(key), "broker", partitions[0].Leader)
		}
	}
	return d.text(key, "epoch", c.highestEpoch)
}

// lastInSync returns the brokers that hold the latest data of the incident's offline partitions.
func (c *cluster) lastInSync(in *incident) (ids []kafka.BrokerID) {
	for _, p := range c.affected(in, offline) {
		ids = append(ids, c.dead(p.ISR)...)
		if !p.hasState {
			ids = append(ids, p.Replicas...)
		}
	}
	slices.Sort(ids)
	return slices.Compact(ids)
}

// effects summarizes symptoms by kind, with the template that key names.
func (d *diagnoser) effects(key string, symptoms []symptom) []Effect {
	effects := []Effect{}
	symptoms = worstForms(symptoms)
	for _, kind := range kindsOf(symptoms) {
		var partitions, names []string
		ofKind := filter(symptoms, func(s symptom) bool { return s.kind == kind })
		for _, s := range examplesFirst(ofKind) {
			names = append(names, d.nameOf(s))
		}
		for _, s := range ofKind {
			if s.znode == "" {
				partitions = append(partitions, s.partition.String())
			}
		}
		names = distinct(names)
		counted := d.text("count."+kind.String(), "count", len(names))
		text := d.text(key, "what", counted, "names", d.list(names, CountFitting(names, MaxNames)))
		effects = append(effects, Effect{kind.String(), text, distinct(partitions)})
	}
	return effects
}

// examplesFirst moves one symptom of each topic to the front of its kind. Otherwise every short list
// would name only __consumer_offsets, which sorts first and has 50 partitions.
func examplesFirst(symptoms []symptom) []symptom {
	var examples, rest []symptom
	for i, s := range symptoms {
		if i == 0 || s.partition.Topic != symptoms[i-1].partition.Topic {
			examples = append(examples, s)
		} else {
			rest = append(rest, s)
		}
	}
	return worstFirst(append(examples, rest...))
}

// nameOf names the subject of a symptom.
func (d *diagnoser) nameOf(s symptom) string {
	switch p := d.cluster.partition(s.partition); {
	case s.znode != "":
		return d.fullPath(s.znode)
	case s.kind == stuckDeletion:
		return s.partition.Topic
	case (s.kind == stuckReassignment || s.cause == reassignment) && p != nil && p.IsReassigning():
		return d.text("move", "partition", p, "origin", joinIDs(p.Origin()), "target", joinIDs(p.Target()))
	}
	return s.partition.String()
}

func joinIDs(ids []kafka.BrokerID) string { return strings.Join(toStrings(ids), ",") }

// evidence returns the znodes that show an incident, the most telling first.
func (d *diagnoser) evidence(in *incident) []string {
	paths := in.znodes()
	switch in.cause {
	case brokerDown:
		for _, id := range in.brokers() {
			paths = append(paths, zkdata.BrokerIDPath(id))
		}
	case noBrokers:
		paths = append(paths, zkdata.BrokerIDsPath)
	case staleEpoch:
		for _, p := range d.cluster.partitions {
			if p.ControllerEpoch == d.cluster.highestEpoch {
				paths = append(paths, zkdata.TopicPartitionStatePath(p.id))
			}
		}
	}
	for _, s := range in.symptoms {
		paths = append(paths, d.cluster.evidenceOf(s)...)
	}
	paths = distinct(paths)
	for i, znode := range paths {
		paths[i] = d.fullPath(znode)
	}
	return paths
}

func (c *cluster) evidenceOf(s symptom) []string {
	topic, state := zkdata.TopicPath(s.partition.Topic), zkdata.TopicPartitionStatePath(s.partition)
	switch {
	case s.znode != "":
		return []string{s.znode}
	case s.kind == stuckDeletion:
		return []string{zkdata.DeleteTopicPath(s.partition.Topic), topic}
	case s.kind == stuckReassignment || s.kind == reassigning:
		if c.plan[s.partition] != nil {
			return []string{zkdata.ReassignPartitionsPath, topic, state}
		}
		return []string{topic, state}
	case s.kind == belowMinISR:
		if _, config := c.minISR(c.partition(s.partition)); config != "" {
			return []string{state, config}
		}
	}
	return []string{state}
}

// fullPath prefixes a znode path with Kafka's chroot.
func (d *diagnoser) fullPath(znode string) string { return path.Join("/", d.source.Chroot, znode) }
