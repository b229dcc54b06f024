package exercise

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/scenario/script"
	"controllerscope/core/trace/view"
)

// This file describes a wrong answer in terms that mean the same in every variant: brokers by their roles instead of
// their IDs, and a number by its direction.

// Misconception is one thing that is wrong with a choice of brokers or with a number.
type Misconception struct {
	// Action is "elected", "sent", "chose" or "omitted" for a broker. It is "nobody", "emptied", "replaced",
	// "order" or "invalid" for the answer as a whole, and "tooHigh" or "tooLow" for a number.
	Action string
	// Role is what the broker was, such as "dead" or "outOfSync".
	Role         string
	IsController bool
	// IsVague is set if Action and Role do not say which answer was given instead of the correct one.
	IsVague bool
}

// ControllerRole is the role of the controller's broker if nothing else sets it apart.
const ControllerRole = "controller"

// misconceptions describes a wrong answer. It returns nil if there is nothing to say but the answer itself.
func (r *run) misconceptions(result Result) []Misconception {
	key := result.key
	if key == nil || result.Met || strings.TrimSpace(result.answer) == "" {
		return nil
	}
	ids := r.brokerAnswers(key)
	if ids == nil {
		return key.compareNumber(result.answer)
	}
	want, isBrokers := key.brokers(key.want, ids)
	if !isBrokers {
		return nil
	}
	got, isValid := key.brokers(result.answer, ids)
	isSingle := key.isSingle()
	switch {
	case !isValid && key.move.kind == "" && key.control != textControl:
		return nil // an option that is not a broker speaks for itself
	case !isValid, isSingle && len(got) > 1, slices.Equal(got, want):
		return []Misconception{{Action: "invalid"}}
	case isSingle && len(got) == 0:
		return []Misconception{{Action: "nobody"}}
	case key.move.kind == "isr" && len(got) == 0:
		return []Misconception{{Action: "emptied"}}
	}
	roles, controller := r.roles(key)
	brokers := slices.Sorted(maps.Keys(roles))
	keepsLastMember := key.move.kind == "isr" && len(want) == 1 && roles[want[0]] == "dead"
	var found []Misconception
	for _, broker := range brokers {
		isChosen := slices.Contains(got, broker)
		if isChosen == slices.Contains(want, broker) || isSingle && !isChosen {
			continue
		}
		if isSingle && roles[broker] == "live" {
			return nil // being alive is not what makes it the wrong broker
		}
		if keepsLastMember && !isChosen {
			found = append(found, Misconception{Action: "emptied"})
			continue
		}
		m := Misconception{Action: "omitted", Role: roles[broker], IsController: broker == controller}
		if isChosen {
			m.Action = cmp.Or(map[string]string{"leader": "elected", "request": "sent"}[key.move.kind], "chose")
		}
		m.IsVague = slices.ContainsFunc(brokers, func(other string) bool {
			return roles[other] == m.Role && slices.Contains(want, other) == isChosen
		})
		if isSingle && len(want) > 0 && m.Role == "inSync" {
			if key.move.kind == "leader" && roles[want[0]] == "leader" && len(r.elections(key.move.subject)) == 0 {
				return []Misconception{{Action: "replaced"}}
			}
			m.Role = "otherInSync"
		}
		found = append(found, m)
	}
	if found == nil {
		return []Misconception{{Action: "order", IsVague: true}}
	}
	return found
}

// compareNumber returns nil unless the typed answer and the correct one are different numbers.
func (k *answerKey) compareNumber(answer string) []Misconception {
	got, gotErr := strconv.ParseFloat(k.normalize(answer), 64)
	want, wantErr := strconv.ParseFloat(k.normalize(k.want), 64)
	switch {
	case k.control != textControl || !k.isSingle() || gotErr != nil || wantErr != nil:
	case got > want:
		return []Misconception{{Action: "tooHigh", IsVague: true}}
	case got < want:
		return []Misconception{{Action: "tooLow", IsVague: true}}
	}
	return nil
}

// partitionZnode matches a partition's state znode, or its entry in the topic's znode.
var partitionZnode = regexp.MustCompile(`/brokers/topics/([\w.-]+)(?:/partitions/|\]\.data\.\w+[.[])(\d+)`)

// partitionsOf returns the partitions that a question names. One about a request that names none is about all.
func (r *run) partitionsOf(key *answerKey) (partitions []string, areNamed bool) {
	if key.move.detail != "" {
		return []string{key.move.detail}, true
	}
	expressions, isRequest := []string{key.expression}, key.move.kind == "request"
	if i := slices.IndexFunc(r.Questions, func(q Question) bool { return q.ID == key.id }); i >= 0 {
		for _, option := range r.Questions[i].options() {
			expressions = append(expressions, option.When, option.End)
		}
	}
	for _, text := range expressions {
		if expression, err := script.ParseExpr(text); err == nil { // it may be empty
			partitions = append(partitions, expression.Partitions()...)
		}
		for _, match := range partitionZnode.FindAllStringSubmatch(text, -1) {
			partitions = append(partitions, match[1]+"-"+match[2])
		}
		isRequest = isRequest || slices.ContainsFunc(moveAPIs, func(api string) bool {
			return strings.Contains(text, api)
		})
	}
	if areNamed = partitions != nil; !areNamed && isRequest {
		for _, event := range []int{r.from, r.to} {
			partitions = slices.AppendSeq(partitions, maps.Keys(view.StoredAssignments(r.query.State(event))))
		}
	}
	slices.Sort(partitions)
	return slices.Compact(partitions), areNamed
}

// brokerStatus is a broker's state at one moment.
type brokerStatus struct {
	isUp, isController bool
	epoch              string // of its registration, or ""
	isNew, isBounced   bool   // compared with the controller's cache
	// These hold if they do for any of the partitions in question.
	isReplica, isLeader, isInSync, isOutOfSync bool
}

func (r *run) brokerStatuses(event int, partitions []string) map[string]brokerStatus {
	statuses := map[string]brokerStatus{}
	doc := r.query.State(event)
	controller := view.NamedController(doc).String()
	assignments := view.StoredAssignments(doc)
	cached := state.Context(controller).LiveBrokerEpochs()
	for _, broker := range state.Brokers.Names(doc) {
		s := brokerStatus{isUp: view.IsUp(doc, broker), isController: broker == controller}
		s.epoch = string(state.Znode(zkdata.BrokerIDsPath + "/" + broker).Czxid().Get(doc))
		s.isNew = len(cached.Names(doc)) > 0 && !cached.Has(doc, broker)
		s.isBounced = cached.Has(doc, broker) && string(cached.At(broker).Get(doc)) != s.epoch
		isBroker := func(id kafka.BrokerID) bool { return id.String() == broker }
		for _, partition := range partitions {
			if !slices.ContainsFunc(assignments[partition].Replicas, isBroker) {
				continue
			}
			s.isReplica = true
			if stored, exists := view.StoredState(doc, partition); exists {
				isInSync := slices.ContainsFunc(stored.ISR, isBroker)
				s.isInSync, s.isOutOfSync = s.isInSync || isInSync, s.isOutOfSync || !isInSync
				s.isLeader = s.isLeader || isBroker(stored.Leader)
			}
		}
		statuses[broker] = s
	}
	return statuses
}

// roles returns each broker's role, and the controller, at the moment that the student sees. If a broker's
// role changes before the moment that the question is about, the change is its role.
func (r *run) roles(key *answerKey) (roles map[string]string, controller string) {
	asked := r.begin
	if len(r.Moves) > 0 {
		controller, asked = r.handover()
	}
	partitions, areNamed := r.partitionsOf(key)
	before := r.brokerStatuses(asked, partitions)
	roles = map[string]string{}
	for broker, later := range r.brokerStatuses(r.to, partitions) {
		now := before[broker]
		if now.isController && controller == "" {
			controller = broker
		}
		role := now.livenessRole(later)
		switch {
		case role != "":
		case now.isNew && !areNamed:
			role = "new"
		case len(partitions) > 0:
			role = now.replicaRole(later, len(partitions))
		case broker == controller && now.epoch == later.epoch: // after a restart, it is like any other
			role = ControllerRole
		default:
			role = "live"
		}
		roles[broker] = role
	}
	return roles, controller
}

// livenessRole returns "" for a broker that is simply alive at both moments.
func (s brokerStatus) livenessRole(later brokerStatus) string {
	switch {
	case !s.isUp && !later.isUp:
		return "dead"
	case !s.isUp:
		return "starts"
	case !later.isUp:
		return "goesDown"
	case s.epoch == "":
		return "unregistered"
	case later.epoch == "":
		return "unregisters"
	case s.isBounced:
		return "bounced"
	}
	return ""
}

func (s brokerStatus) replicaRole(later brokerStatus, partitions int) string {
	switch {
	case !s.isReplica && later.isReplica:
		return "added"
	case !s.isReplica:
		return "noReplica"
	case s.isInSync == s.isOutOfSync: // there is no ISR yet, or the partitions differ
		return "replica"
	case s.isOutOfSync:
		return "outOfSync"
	case s.isLeader && partitions == 1:
		return "leader"
	case later.isOutOfSync:
		return "leavesISR"
	}
	return "inSync"
}
