package exercise

// This file searches for commands that earn full marks although they do harm, or only by winning a race. It needs
// the trace of each run, so it is inside the package, and holes_test.go applies it to the built-in exercises.

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"controllerscope/core/explain/availability"
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// Hole is a way to earn full marks while doing harm that the model solution avoids.
type Hole struct {
	Harm     string
	Commands []string
	Runs     int // how many it took to find
}

// Search is the outcome of searching one variant of a part.
type Search struct {
	Values       string
	Runs, States int
	Holes        []Hole // the first one for each harm
}

// searchNode is the outcome of a list of commands.
type searchNode struct {
	commands  []string
	key       string // equal for the nodes that the search merges
	brokers   []string
	harms     []string
	next      []string // the commands to try from here, besides the author's
	fullMarks bool
	hasRace   bool // brokers have competed to become the controller
	isDeadEnd bool // a command has failed, or a goal can no longer be met
}

// brokerCandidate matches the commands that candidates offers only in the states where they can run.
var brokerCandidate = regexp.MustCompile(`^broker (start|stop|kill|wipe) `)

// SearchHoles searches a variant of one case of a part breadth-first, for up to maxRuns runs. It starts
// from every prefix of the solution and of the mistakes, and goes on past full marks, since harm can follow them.
func (e *Exercise) SearchHoles(partIndex, caseIndex int, seed uint64, maxRuns int) (Search, error) {
	p := e.instantiate(partIndex, caseIndex, seed)
	search := Search{Values: p.values.String()}
	scripts, err := p.authorScripts()
	if err != nil {
		return search, err
	}
	model, err := p.examine(scripts[0])
	if err != nil {
		return search, err
	}
	accepted := slices.Clone(model.harms)
	for _, harm := range model.harms {
		if partition, ok := strings.CutSuffix(harm, string(availability.Leaderless)); ok {
			accepted = append(accepted, partition+string(availability.Waiting)) // a delay is the lesser harm
		}
	}
	// Few of the states have done harm and can still earn full marks, so they get every other turn.
	var harmless, harmful []searchNode
	tried, seen := map[string]bool{}, map[string]bool{}
	races := maxRuns / 20 // each takes another run per broker
	visit := func(commands []string, isAuthors bool) error {
		text := joinScripts(commands...)
		if tried[text] || search.Runs == maxRuns {
			return nil
		}
		tried[text] = true
		search.Runs++
		node, err := p.examine(commands)
		if err == nil && node.hasRace && races > 0 {
			var isLuck bool
			races--
			if isLuck, err = p.dependsOnLuck(node); isLuck {
				search.Holes, races = append(search.Holes, Hole{wonByLuck, commands, search.Runs}), 0
			}
		}
		queue := &harmless
		for _, harm := range node.harms {
			switch {
			case slices.Contains(accepted, harm):
			case !node.fullMarks:
				queue = &harmful
			default:
				search.Holes = append(search.Holes, Hole{harm, commands, search.Runs})
				accepted = append(accepted, harm)
			}
		}
		// The author's lines may change what the key leaves out, such as a config or the time.
		if !node.isDeadEnd && (isAuthors || !seen[node.key]) {
			seen[node.key], *queue = true, append(*queue, node)
			search.States = len(seen)
		}
		return err
	}
	for _, commands := range scripts {
		for length := range len(commands) + 1 {
			if err := visit(commands[:length], true); err != nil {
				return search, err
			}
		}
	}
	lines := slices.DeleteFunc(slices.Concat(scripts...), brokerCandidate.MatchString)
	for len(harmless)+len(harmful) > 0 {
		slices.SortStableFunc(harmful, func(a, b searchNode) int { return len(a.commands) - len(b.commands) })
		for _, queue := range []*[]searchNode{&harmless, &harmful} {
			if len(*queue) == 0 {
				continue
			}
			node := (*queue)[0]
			*queue = (*queue)[1:]
			for _, command := range slices.Concat(node.next, lines) {
				if err := visit(append(slices.Clip(node.commands), command), false); err != nil {
					return search, err
				}
			}
		}
	}
	return search, nil
}

const wonByLuck = "that depends on which broker is the fastest"

// dependsOnLuck reports whether making any one broker the fastest changes whether a node's commands earn full marks.
// The simulator would otherwise decide each race in the same way.
func (p *instance) dependsOnLuck(node searchNode) (bool, error) {
	for _, fastest := range node.brokers {
		other := *p
		for _, broker := range node.brokers {
			if broker != fastest {
				other.Setup += "latency " + broker + " 3ms 3ms\n"
			}
		}
		if again, err := other.examine(node.commands); err != nil || again.fullMarks != node.fullMarks {
			return err == nil, err
		}
	}
	return false, nil
}

// authorScripts returns the commands of the solution, and then those of each mistake.
func (p *instance) authorScripts() (scripts [][]string, err error) {
	for _, text := range slices.Concat([]string{p.Solution}, p.Mistakes) {
		commands, err := splitCommands(text)
		if err != nil {
			return nil, err
		}
		scripts = append(scripts, commands)
	}
	return scripts, nil
}

func (p *instance) examine(commands []string) (searchNode, error) {
	r, err := p.play(commands)
	if err != nil {
		return searchNode{}, err
	}
	defer r.close()
	if r.problem != nil {
		return searchNode{isDeadEnd: true}, nil
	}
	last := r.begin // the event at which the next command would come, before any faults
	if len(r.entryEnds) > 0 {
		last = r.entryEnds[len(r.entryEnds)-1]
	}
	node := searchNode{commands: commands, harms: r.harms(last), fullMarks: true}
	key := []any{node.harms}
	for i, result := range r.scoreGoals() {
		node.fullMarks = node.fullMarks && result.Points > 0
		if r.Goals[i].Never != "" && !result.Met && result.Event <= last && r.faultProblem == nil {
			return searchNode{isDeadEnd: true}, nil
		}
		key = append(key, result.Met)
	}
	doc, partitions := r.query.State(last), r.query.Partitions()
	key = append(key, view.Controllers(doc), state.Holds.Names(doc), state.QuorumLost.Get(doc))
	node.brokers = state.Brokers.Names(doc)
	node.hasRace = len(r.query.Matches("event.name = ControllerElectionLost", r.begin, r.query.Last())) > 0
	for _, broker := range node.brokers {
		key = append(key, view.IsUp(doc, broker))
	}
	for _, partition := range partitions {
		stored, _ := view.StoredState(doc, partition)
		key = append(key, stored.Leader, slices.Sorted(slices.Values(stored.ISR)))
	}
	node.key, node.next = fmt.Sprint(key), p.candidates(doc, partitions)
	return node, nil
}

// harms lists the losses that remain, and each partition's kinds of interruption. It reads no goal.
// The part's faults begin after the event last.
func (r *run) harms(last int) []string {
	// Even a clean change of leader interrupts writes for a moment. An interruption in an idle cluster
	// counts however short it is, because it goes on until the student acts. Nothing else counts during
	// the faults, since no preparation can shorten a session timeout.
	const toleratedMS = 1000
	found, history, events := map[string]bool{}, availability.Measure(r.trace), r.trace.Events
	for _, partition := range history.Partitions() {
		for i := r.begin; i < len(events); i++ {
			status := history.At(partition, i)
			if !status.Exists && history.At(partition, r.begin).Exists {
				found[partition+" is deleted"] = true
			}
			if status.Interruption() == "" {
				continue
			}
			began := events[max(r.begin, history.Began(partition, history.At(partition, i).Interruption(), i))]
			if i == r.begin || events[i].Idle || i <= last && events[i].TimeMS-began.TimeMS > toleratedMS {
				found[fmt.Sprint(partition, " is ", status.Interruption())] = true
			}
		}
	}
	doc := r.query.State(r.query.Last())
	var lost int64
	for _, producer := range state.Producers.Names(doc) {
		lost += view.Totals(doc, producer).Lost
	}
	if lost > 0 && lost > r.lostToPendingDeletions() {
		found["records are lost"] = true
	}
	return slices.Sorted(maps.Keys(found))
}

// lostToPendingDeletions counts the lost records of the topics that were marked for deletion when the student began,
// and have been deleted since. The simulator counts them as lost if the marker is removed first.
func (r *run) lostToPendingDeletions() (records int64) {
	for _, event := range r.trace.Events[r.begin:] {
		if e, ok := event.Data.(events.RecordsLost); ok && !e.Deleted {
			topic, _ := kafka.SplitPartition(event.Entity)
			isGone := "not exists(zk[/brokers/topics/" + topic + "])"
			if view.IsBeingDeleted(r.query.State(r.begin), event.Entity) &&
				len(r.query.Matches(isGone, event.Index, r.query.Last())) > 0 {
				records += e.Records
			}
		}
	}
	return records
}

// candidates returns the broker commands, elections, reassignments and deletions that the part allows, and the one
// config that can stop writes.
func (p *instance) candidates(doc *trace.Document, partitions []string) (commands []string) {
	add := func(spellings ...string) {
		if i := slices.IndexFunc(spellings, p.allowsAll); i >= 0 {
			commands = append(commands, spellings[i])
		}
	}
	const server = " --bootstrap-server localhost:9092"
	brokers := state.Brokers.Names(doc)
	for _, broker := range brokers {
		if view.IsUp(doc, broker) {
			add("broker stop " + broker)
			add("broker kill "+broker, "broker crash "+broker)
		} else {
			add("broker start " + broker)
			add("broker wipe " + broker)
		}
	}
	add("zk delete /controller")
	for _, kind := range []string{"preferred", "unclean"} {
		add("elect "+kind+" *", "kafka-leader-election"+server+" --all-topic-partitions --election-type "+kind)
	}
	for _, partition := range partitions {
		topic, number := kafka.SplitPartition(partition)
		add("topic delete "+topic, "kafka-topics"+server+" --delete --topic "+topic)
		add("config set topics/" + topic + " min.insync.replicas=9")
		replicas := transform(storedAssignment(doc, partition).Replicas, kafka.BrokerID.String)
		for _, target := range neighbors(replicas, brokers) {
			plan := fmt.Sprintf(`{"partitions":[{"topic":%q,"partition":%v,"replicas":%s}]}`, topic, number, target)
			add("reassign "+partition+" "+target, "echo '"+plan+"' > search.json\n"+
				"kafka-reassign-partitions"+server+" --reassignment-json-file search.json --execute")
		}
	}
	return commands
}

func (p *instance) allowsAll(commands string) bool {
	parsed, err := scenario.Parse("candidate", commands)
	if err != nil {
		panic(err)
	}
	return !slices.Contains(transform(parsed.Commands(), p.allows), false)
}

// neighbors returns the assignments in which one replica is dropped, or moved to another broker.
func neighbors(replicas, brokers []string) (targets []string) {
	for i := range replicas {
		add := func(replacement ...string) {
			if target := slices.Concat(replicas[:i], replacement, replicas[i+1:]); len(target) > 0 {
				targets = append(targets, "["+strings.Join(target, ",")+"]")
			}
		}
		add()
		for _, broker := range brokers {
			if !slices.Contains(replicas, broker) {
				add(broker)
			}
		}
	}
	return targets
}
