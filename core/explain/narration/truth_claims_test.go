package narration

// This file lists the claims that TestNarrationIsTrue checks, and reads the evidence for them.

import (
	"cmp"
	"encoding/json"
	"maps"
	"path"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/broker"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/scenario"
	"controllerscope/core/scenario/fuzz"
	"controllerscope/core/sim"
	"controllerscope/core/trace/view"
	"controllerscope/core/zk"
	"controllerscope/core/zk/zkmem"
)

const anyOutcome = `^(Outcome|Still in progress)$`

var claims = []*claim{
	// Controllers
	{"", `^Broker (\d+) is now the controller \(epoch (\d+)\)`, func(w *world, m []string) bool {
		return w.elected() == id(m[1]) && w.claimsControl(id(m[1])) && w.znode("/controller_epoch") == m[2]
	}},
	{"", `raises the controller epoch to (\d+)`, func(w *world, m []string) bool {
		return w.any(func(b kafka.BrokerID) bool {
			return w.says("Broker "+b.String()+" becomes") && w.claimsControl(b) &&
				strconv.Itoa(int(w.server(b).Controller().Epoch())) == m[1]
		})
	}},
	{"", `^Broker (\d+) is still the controller, epoch (\d+)`, func(w *world, m []string) bool {
		return w.isInCharge(id(m[1])) && w.znode("/controller_epoch") == m[2]
	}},
	{"", `^There (is|has been) no working controller`, func(w *world, _ []string) bool {
		b, s := w.elected(), w.run.Simulation()
		// The brokers' objects do not show these faults, so the problem has to name one.
		hidden := compile(`held back|delayed|cut off from ZooKeeper|quorum|is outdated|Every new controller resigns`)
		return !w.isInCharge(b) || w.isPaused(b) || s.Isolated(b) || hidden.MatchString(w.whyOf("working controller"))
	}},
	{"", `^Broker (\d+) is a zombie controller`, func(w *world, m []string) bool { return w.isZombie(id(m[1])) }},
	{anyOutcome, anyOutcome, func(w *world, _ []string) bool { // and no such broker goes unmentioned
		return !w.any(func(b kafka.BrokerID) bool {
			return w.isZombie(b) && !w.says("Broker "+b.String()+" is a zombie controller")
		})
	}},
	{"", `^The controller [a-z]+s `, func(w *world, _ []string) bool { return len(w.brokers(w.claimsControl)) <= 1 }},
	{"", `he old controller \(broker (\d+)\)`, func(w *world, m []string) bool { return !w.isInCharge(id(m[1])) }},
	{"", `he new controller \(broker (\d+)\)`, func(w *world, m []string) bool {
		return w.isInCharge(id(m[1])) || len(w.brokers(w.claimsControl)) > 1
	}},
	{"", `^The controller, broker (\d+), `, func(w *world, m []string) bool { return w.elected() == id(m[1]) }},
	{"", `^Brokers? LIST (is|are) too late for the election`, func(w *world, m []string) bool {
		s := w.server(id(m[1]))
		return s != nil && s.Controller().ActiveControllerID() == w.elected() && w.elected() != kafka.NoBroker
	}},

	// Brokers
	{anyOutcome, `^Brokers? LIST (is|are) down`, func(w *world, m []string) bool { return w.isDown(id(m[1])) }},
	{anyOutcome, `^Brokers? LIST (is|are) now running`, func(w *world, m []string) bool {
		return !w.isDown(id(m[1]))
	}},
	{anyOutcome, `^Brokers? LIST (is|are) paused`, func(w *world, m []string) bool { return w.isPaused(id(m[1])) }},
	{"", `^Brokers? LIST (is|are) not registered`, func(w *world, m []string) bool {
		return !w.isRegistered(id(m[1]))
	}},
	{"", `^Brokers? LIST bounced`, func(w *world, m []string) bool {
		_, err := w.run.Simulation().NthRegistration(id(m[1]), 2)
		return err == nil
	}},
	{"", `previous process has not expired and still owns ./brokers/ids/(\d+)`, func(w *world, m []string) bool {
		return w.isRegistered(id(m[1])) && !w.isReady(id(m[1]))
	}},
	{"", `^Broker (\d+) requests a controlled shutdown`, func(w *world, m []string) bool {
		return w.isShuttingDown(id(m[1]))
	}},
	{"", `^Broker (\d+) is cleared to shut down$`, func(w *world, m []string) bool {
		return w.server(id(m[1])) != nil &&
			!slices.ContainsFunc(w.server(id(m[1])).Broker().HostedPartitions(), func(tp kafka.TopicPartition) bool {
				p := w.partition(tp.String())
				return w.leads(id(m[1]), tp.String()) && len(p.replicas) == 1 && p.Leader == id(m[1])
			})
	}},
	{"", `^Broker (\d+) is cleared to shut down, but still leads LIST`, func(w *world, m []string) bool {
		return w.leads(id(m[1]), m[2]) && len(w.partition(m[2]).replicas) == 1
	}},

	// Leaders and ISRs
	{"", `^(\S+) (?:gets|goes to|goes from broker \S+ to) broker (\d+)`, storesLeader},
	{"", `^The ISR of (\S+) shrinks from \[(.*)\] to \[(.*)\]`, func(w *world, m []string) bool {
		return len(ids(m[3])) < len(ids(m[2])) && (w.isUndecided() || slices.Equal(w.partition(m[1]).ISR, ids(m[3])))
	}},
	{"", `records that LIST ha(s|ve) no leader`, func(w *world, m []string) bool {
		return w.isUndecided() || w.partition(m[1]).Leader == kafka.NoLeader && len(w.partition(m[1]).ISR) == 1
	}},
	{"", `^Broker (\d+) (?:still )?leads (\S+?),? (?:now )?with ISR \[(.*)\]`, func(w *world, m []string) bool {
		return w.leads(id(m[1]), m[2]) && slices.Equal(w.replica(id(m[1]), m[2]).ISR, ids(m[3]))
	}},
	{"", `^Broker (\d+) follows broker (\d+) for (\S+)\.`, func(w *world, m []string) bool {
		return w.replica(id(m[1]), m[3]).Role == state.RoleFollower && w.replica(id(m[1]), m[3]).Leader == id(m[2])
	}},
	{"", `^Broker (\d+) now has ISR \[(.*)\] for (\S+)\.`, func(w *world, m []string) bool {
		return slices.Equal(w.replica(id(m[1]), m[3]).ISR, ids(m[2]))
	}},
	{"", `removed the leaders? of LIST and holds no election`, func(w *world, m []string) bool {
		p := w.partition(m[1])
		topic, _ := kafka.SplitPartition(m[1])
		return p.Leader == kafka.NoLeader && !w.exists("/admin/delete_topics/"+topic) &&
			slices.ContainsFunc(p.ISR, func(b kafka.BrokerID) bool { return w.isListed(w.elected(), b) })
	}},
	{"", `sees no replica of LIST online`, func(w *world, m []string) bool {
		return w.says("has asked to shut down") || w.any(func(controller kafka.BrokerID) bool {
			return w.claimsControl(controller) && !slices.ContainsFunc(w.partition(m[1]).replicas,
				func(b kafka.BrokerID) bool {
					return w.isListed(controller, b) && w.isInService(b, m[1]) && w.isReady(b)
				})
		})
	}},
	{anyOutcome, `^LIST ha(s|ve)( had)? no working leader`, func(w *world, m []string) bool {
		blamesReplicas := slices.ContainsFunc(w.step.Problems, func(p Problem) bool {
			return strings.HasPrefix(p.Title, m[0]) && strings.Contains(p.Text, "No replica was left to elect")
		})
		return !blamesReplicas || !slices.ContainsFunc(w.partition(m[1]).replicas, func(b kafka.BrokerID) bool {
			isLeaving := w.isShuttingDown(b) || strings.Contains(w.inputs.Script, "request shutdown "+b.String())
			return w.isInService(b, m[1]) && w.isReady(b) && !isLeaving
		})
	}},
	{"", `sees replicas of LIST online, but none that is in sync`, func(w *world, m []string) bool {
		p := w.partition(m[1])
		return w.any(func(controller kafka.BrokerID) bool {
			return slices.ContainsFunc(kafka.Without(p.replicas, p.ISR),
				func(b kafka.BrokerID) bool { return w.isListed(controller, b) })
		})
	}},
	{"", `of LIST online.* [Uu]nclean leader election is (on|off)`, func(w *world, m []string) bool {
		topic, _ := kafka.SplitPartition(m[1])
		const key = "unclean.leader.election.enable"
		return w.any(func(b kafka.BrokerID) bool {
			dynamic := cmp.Or(w.config("topics/" + topic)[key], w.config("brokers/<default>")[key])
			return w.claimsControl(b) && (cmp.Or(dynamic, w.server(b).Levels().Static[key]) == "true") == (m[2] == "on")
		})
	}},
	{anyOutcome, `^Broker (\d+) now leads LIST`, func(w *world, m []string) bool {
		return w.partition(m[2]).Leader == id(m[1])
	}},
	{"", `^LIST (?:is|are) under-replicated without brokers? (.*)`, func(w *world, m []string) bool {
		return len(kafka.Without(ids(m[2]), w.partition(m[1]).outOfSync())) == 0
	}},
	{"", `^LIST ha(s|ve) (had )?no working leader( for .*)?$`, func(w *world, m []string) bool {
		return !w.hasWorkingLeader(m[1])
	}},
	{"", `^LIST ha(s|ve) (had )?a stalled follower`, func(w *world, m []string) bool { return !w.hasBacklog(m[1]) }},
	{"", `^LIST ha(s|ve) been unable to commit`, func(w *world, m []string) bool { return w.hasBacklog(m[1]) }},
	{"", noCommitsTitle, func(w *world, m []string) bool { // TestClaimsAboutWritesAreTrue probes one that runs
		return !w.hasWorkingLeader(m[1]) || w.says("A leader keeps waiting for such a follower")
	}},
	{"", `[Nn]o client (?:can|has been able to) find a working leader for LIST`, func(w *world, m []string) bool {
		return !w.any(func(b kafka.BrokerID) bool { return w.responds(b) && !w.misdirects(b, m[1]) })
	}},
	{"", partialOutageTitle, func(w *world, m []string) bool {
		if w.hasWorkingLeader(m[1]) {
			return w.any(func(b kafka.BrokerID) bool { return w.misdirects(b, m[1]) })
		}
		return w.any(func(b kafka.BrokerID) bool { return w.isStaleLeader(b, m[1]) })
	}},
	{"", `^Brokers? (.*) (?:is a stale leader|are stale leaders) of LIST`, func(w *world, m []string) bool {
		return !slices.ContainsFunc(ids(m[1]), func(b kafka.BrokerID) bool { return !w.isStaleLeader(b, m[2]) })
	}},
	{"", `^Outcome$`, func(w *world, _ []string) bool { // and no trouble with a partition goes unmentioned
		return !slices.ContainsFunc(w.partitions(), func(name string) bool {
			isStale := w.any(func(b kafka.BrokerID) bool { return w.isStaleLeader(b, name) })
			if w.cache().TopicsToBeDeleted().Has(w.run.Doc(), kafka.TopicOf(name)) { // even without its marker
				return false
			}
			// A stale leader may do the work, and writes that fail imply that replicas are missing.
			return !w.isBeingDeleted(name) && (isStale && !w.lists(`stale leaders? of LIST$`, name) ||
				!isStale && !w.hasWorkingLeader(name) && !w.lists(`^LIST ha\w+ (had )?no working leader`, name) ||
				len(w.partition(name).outOfSync()) > 0 &&
					!w.lists(`^LIST ((is|are) under-replicated|rejects? writes|ha\w+ (had )?no working leader)`,
						name) &&
					!w.lists(`find a working leader for LIST`, name) && !w.lists(noCommitsTitle, name))
		})
	}},

	{"", `^Broker (\d+) has been replaced, but still acts as the leader of (\S+)`, func(w *world, m []string) bool {
		return w.leads(id(m[1]), m[2]) && w.partition(m[2]).Leader != id(m[1])
	}},
	{"", `has picked a broker whose log is empty`, func(w *world, _ []string) bool {
		return w.isUndecided() || slices.ContainsFunc(w.partitions(), func(name string) bool {
			tp, _ := kafka.ParseTopicPartition(name)
			// It may still get a fetch response before ZooKeeper names it.
			return w.any(func(b kafka.BrokerID) bool {
				log := w.run.Simulation().Log(b, tp)
				isPicked := b == w.partition(name).Leader || w.says(name+" goes to broker "+b.String())
				return isPicked && (log == nil || log.EndOffset == 0)
			})
		})
	}},

	// Deletions and reassignments
	{"", `^Broker (\d+) (deletes its|creates an empty) log of (\S+?)[. ]`, func(w *world, m []string) bool {
		tp, _ := kafka.ParseTopicPartition(m[3])
		log := w.run.Simulation().Log(id(m[1]), tp)
		return m[2] == "deletes its" && log == nil || m[2] != "deletes its" && log != nil && log.EndOffset == 0
	}},
	{"StopReplica", ` for LIST (?:is|are) not newer .* broker (\d+)`, func(w *world, m []string) bool {
		tp, _ := kafka.ParseTopicPartition(m[1])
		role := w.replica(id(m[2]), m[1]).Role
		return w.run.Simulation().Log(id(m[2]), tp) != nil && role != "" && role != state.RoleOffline
	}},
	{"StopReplica", `^Broker (\d+) has no usable logs? for LIST, so it`, func(w *world, m []string) bool {
		return w.replica(id(m[1]), m[2]).Role == state.RoleOffline
	}},
	{"", `^The deletion of topics? LIST is complete`, func(w *world, m []string) bool {
		return !w.exists("/admin/delete_topics/" + m[1])
	}},
	{"", `^The deletion of topics? LIST is blocked`, func(w *world, m []string) bool {
		return w.exists("/admin/delete_topics/"+m[1]) || w.cache().TopicsToBeDeleted().Has(w.run.Doc(), m[1])
	}},
	{"", "has `delete.topic.enable=false`, like brokers? LIST", func(w *world, m []string) bool {
		return w.server(id(m[1])) != nil && w.server(id(m[1])).Levels().Static["delete.topic.enable"] == "false"
	}},
	{"", `^The next controller will delete topics? LIST(?:$|, unless)`, func(w *world, m []string) bool {
		return w.exists("/admin/delete_topics/"+m[1]) && !w.cache().TopicsToBeDeleted().Has(w.run.Doc(), m[1])
	}},
	{"", `discards the request to delete LIST`, func(w *world, m []string) bool {
		return !w.exists("/admin/delete_topics/"+m[1]) && (w.says("no such topic") || w.exists("/brokers/topics/"+m[1]))
	}},
	{"", "^Broker (\\d+) has `delete.topic.enable=false`", func(w *world, m []string) bool {
		return w.server(id(m[1])) != nil && w.server(id(m[1])).Levels().Static["delete.topic.enable"] == "false"
	}},
	{"", `^The reassignment of LIST is blocked`, func(w *world, m []string) bool {
		return w.cache().PartitionsBeingReassigned().Has(w.run.Doc(), m[1]) || w.partition(m[1]).isMoving() ||
			w.exists("/admin/reassign_partitions")
	}},
	{"", `^The shutdown of broker (\d+) is blocked`, func(w *world, m []string) bool {
		return w.isShuttingDown(id(m[1]))
	}},
	{"", `^Outcome$`, func(w *world, _ []string) bool { // and no unfinished work goes unmentioned
		return !slices.ContainsFunc(w.partitions(), func(name string) bool {
			topic, _ := kafka.SplitPartition(name)
			if w.isBeingDeleted(name) {
				return w.mayDelete() && !w.lists(`^The deletion of topics? LIST is blocked`, topic) &&
					!w.lists(`^The next controller will delete topics? LIST`, topic)
			}
			// The simulation can be idle while a follower waits to retry a leader that has just taken over.
			return w.partition(name).isMoving() && !w.isPending("fetch-backoff") &&
				!w.lists(`^The reassignment of LIST is blocked`, name) &&
				!w.lists(`^The next controller will reassign LIST`, name)
		})
	}},
	{"ends the reassignment", `^(\S+) is now assigned to \[(.*)\]`, func(w *world, m []string) bool {
		p := w.partition(m[1])
		return slices.Equal(p.replicas, ids(m[2])) &&
			w.says("All target replicas are in sync") == (len(kafka.Without(p.replicas, p.ISR)) == 0)
	}},

	{"resumes the reassignment", `^(\S+) is still assigned to \[(.*)\]`, func(w *world, m []string) bool {
		return w.partition(m[1]).isMoving() && slices.Equal(w.partition(m[1]).replicas, ids(m[2]))
	}},

	// ZooKeeper
	{"", "^No broker or client is notified of the change to `(.*)`", func(w *world, m []string) bool {
		return w.store.unwatched[m[1]]
	}},
	{"", `drops topics? LIST from its cache`, func(w *world, m []string) bool {
		return !w.exists("/brokers/topics/" + m[1])
	}},
	{"", `does not cancel the move of LIST, because`, func(w *world, m []string) bool {
		p := w.partition(m[1])
		return !w.exists("/admin/reassign_partitions") && len(p.adding)+len(p.removing) > 0
	}},

	// Configs
	{"^A batch of leader elections fails$|skips? a notification$",
		"`config of (\\S+): Invalid value (\\S+) for configuration (\\S+):",
		func(w *world, m []string) bool { return w.config(m[1])[m[3]] == m[2] }},
	{"", "^Brokers? LIST ha(?:s|ve) not applied the config of `(.*)`", func(w *world, m []string) bool {
		return w.hasOldConfig(id(m[1]), m[2])
	}},
	{"", `^Outcome$`, func(w *world, _ []string) bool { // and no old config goes unmentioned
		return !w.any(func(b kafka.BrokerID) bool {
			return slices.ContainsFunc(w.configEntities(), func(entity string) bool {
				return w.hasOldConfig(b, entity) &&
					!w.lists("^Brokers? LIST ha(s|ve) not applied the config of `"+entity+"`", b.String())
			})
		})
	}},

	// The run as a whole
	{"", `^Every partition has a leader and a full ISR`, func(w *world, _ []string) bool {
		return len(w.partitions()) > 0 &&
			!slices.ContainsFunc(w.step.Problems, func(p Problem) bool { return p.Severity == "warning" }) &&
			!slices.ContainsFunc(w.partitions(), func(name string) bool {
				return !w.hasWorkingLeader(name) || len(w.partition(name).outOfSync()) > 0 || w.isBeingDeleted(name)
			})
	}},
	{"", `^Outcome$`, func(w *world, _ []string) bool {
		// The test cannot look between the commands that make up a bounce, during which a broker is paused.
		return !w.run.Simulation().Busy() || w.retriesInVain() ||
			w.says(" paused") && strings.Contains(w.inputs.Script, "broker bounce")
	}},
	{anyOutcome, anyOutcome, func(w *world, _ []string) bool { // and a known bug is blamed only if it has struck
		return !w.says("in the bug gallery") || !slices.ContainsFunc(env.GalleryFixes(), func(fix string) bool {
			return w.says("“"+load(w.t, "en").Format("narration.bug."+fix+".entry")+"”") && !w.isChangedBy(fix)
		})
	}},
}

func storesLeader(w *world, m []string) bool {
	return w.isUndecided() || w.partition(m[1]).Leader == id(m[2])
}

func id(name string) kafka.BrokerID {
	number, _ := strconv.Atoi(name)
	return kafka.BrokerID(number)
}

func ids(list string) (brokers []kafka.BrokerID) {
	for _, name := range items(list) {
		brokers = append(brokers, id(name))
	}
	return brokers
}

// world is a run in progress. Its methods never read the state document.
type world struct {
	t         *testing.T
	inputs    scenario.Inputs
	run       *scenario.Run
	store     *watchedStore
	changedBy map[string]bool // by fix
	step      Step            // the one whose claim is being checked
}

// watchedStore is an emulator that remembers, by path, whether the latest write succeeded and fired no watch.
type watchedStore struct {
	*zkmem.Store
	unwatched map[string]bool
}

func (s *watchedStore) Apply(now int64, id zk.SessionID, op zk.Op) (zk.Result, zk.Effects, error) {
	result, effects, err := s.Store.Apply(now, id, op)
	if op.Kind.IsWrite() {
		s.unwatched[op.Path] = result.Err == zk.OK && len(effects.Fired) == 0
	}
	return result, effects, err
}

func (w *world) says(phrase string) bool { return strings.Contains(plainText(w.step), phrase) }

// lists reports whether a statement matches a pattern whose LIST has a name, or may have left it out.
func (w *world) lists(pattern, name string) bool {
	return slices.ContainsFunc(statements(w.step), func(statement string) bool {
		match := compile(pattern).FindStringSubmatch(statement)
		if match == nil {
			return false
		}
		names := match[compile(pattern).SubexpIndex("list")]
		return slices.Contains(items(names), name) || strings.HasSuffix(names, " more")
	})
}

// whyOf returns the chains of the problems whose titles have a phrase.
func (w *world) whyOf(phrase string) string {
	others := func(p Problem) bool { return !strings.Contains(p.Title, phrase) }
	return strings.Join(chains(slices.DeleteFunc(slices.Clone(w.step.Problems), others)...), " ")
}

// isUndecided reports whether the step leaves open if ZooKeeper has accepted the controller's write.
func (w *world) isUndecided() bool { return w.says("only if ZooKeeper accepts") }

func (w *world) brokers(keep func(kafka.BrokerID) bool) []kafka.BrokerID {
	return slices.DeleteFunc(w.run.Simulation().Brokers(), func(b kafka.BrokerID) bool { return !keep(b) })
}

func (w *world) any(test func(kafka.BrokerID) bool) bool { return len(w.brokers(test)) > 0 }

func (w *world) server(b kafka.BrokerID) *server.Server { return w.run.Simulation().Server(b) }

func (w *world) isDown(b kafka.BrokerID) bool {
	if w.server(b) == nil {
		return true
	}
	exited, _ := w.server(b).Exited()
	return exited
}

func (w *world) isPaused(b kafka.BrokerID) bool { return w.run.Simulation().CanResume(b) == nil }

func (w *world) responds(b kafka.BrokerID) bool {
	return !w.isDown(b) && !w.isPaused(b) && w.server(b).State() != server.ShuttingDown
}

func (w *world) isReady(b kafka.BrokerID) bool { return w.run.Simulation().Started(b) }

func (w *world) isShuttingDown(b kafka.BrokerID) bool {
	s := w.server(b)
	return s != nil && (s.State() == server.PendingControlledShutdown || s.State() == server.ShuttingDown)
}

func (w *world) claimsControl(b kafka.BrokerID) bool {
	s := w.server(b)
	// KafkaController.shutdown resigns, but leaves isActive true.
	return s != nil && s.Controller().IsActive() && (s.State() != server.ShuttingDown || s.Controller().Epoch() > 0)
}

func (w *world) isPending(timer string) bool {
	return slices.ContainsFunc(w.run.Simulation().PendingActions(), func(action *sim.Action) bool {
		return strings.Contains(action.ID(), timer)
	})
}

func (w *world) isZombie(b kafka.BrokerID) bool { return w.claimsControl(b) && w.elected() != b }

func (w *world) isInCharge(b kafka.BrokerID) bool {
	return w.claimsControl(b) && w.elected() == b &&
		strconv.Itoa(int(w.server(b).Controller().Epoch())) == w.znode("/controller_epoch")
}

// isListed reports whether a controller has a broker in its cache.
func (w *world) isListed(controller, b kafka.BrokerID) bool {
	return w.claimsControl(controller) && slices.ContainsFunc(
		w.server(controller).Controller().Metadata().AliveBrokers(),
		func(alive kafka.Broker) bool { return alive.ID == b })
}

func (w *world) replica(b kafka.BrokerID, partition string) (replica broker.ReplicaState) {
	if tp, err := kafka.ParseTopicPartition(partition); err == nil && w.server(b) != nil {
		replica, _ = w.server(b).Broker().Hosted(tp)
	}
	return replica
}

func (w *world) leads(b kafka.BrokerID, partition string) bool {
	return w.replica(b, partition).Role == state.RoleLeader
}

func (w *world) isStaleLeader(b kafka.BrokerID, partition string) bool {
	return w.leads(b, partition) && w.responds(b) && w.partition(partition).Leader != b
}

// hasWorkingLeader reports whether the leader in ZooKeeper is running and knows that it leads.
func (w *world) hasWorkingLeader(partition string) bool {
	b := w.partition(partition).Leader
	return w.leads(b, partition) && w.responds(b)
}

// misdirects reports whether a broker answers clients, and does not send them to the leader in ZooKeeper.
func (w *world) misdirects(b kafka.BrokerID, partition string) bool {
	if !w.responds(b) {
		return false
	}
	tp, _ := kafka.ParseTopicPartition(partition)
	cached, isCached := w.server(b).Broker().CachedPartition(tp)
	leader := w.partition(partition).Leader
	return !isCached || cached.Leader != leader || !slices.ContainsFunc(
		w.server(b).Broker().AliveBrokers(), func(alive kafka.Broker) bool { return alive.ID == leader })
}

// hasBacklog reports whether the leader in ZooKeeper has records that it has not committed.
func (w *world) hasBacklog(partition string) bool {
	leader := w.replica(w.partition(partition).Leader, partition)
	return leader.EndOffset > leader.HW
}

func (w *world) cache() state.ControllerContextPath {
	return state.Context(view.PrimaryController(w.run.Doc()))
}

func (w *world) isBeingDeleted(partition string) bool {
	topic, _ := kafka.SplitPartition(partition)
	return w.exists("/admin/delete_topics/" + topic)
}

// mayDelete reports whether the script has left deletion enabled on any broker.
func (w *world) mayDelete() bool {
	script := w.inputs.Script
	return !regexp.MustCompile(`(?m)^cluster .*delete.topic.enable=false`).MatchString(script) &&
		w.any(func(b kafka.BrokerID) bool {
			return !strings.Contains(script, "broker config "+b.String()+" delete.topic.enable=false")
		})
}

func (w *world) configEntities() (entities []string) {
	for _, znode := range w.children("/config/*/*") {
		entities = append(entities, strings.TrimPrefix(znode, "/config/"))
	}
	return entities
}

func (w *world) isInService(b kafka.BrokerID, partition string) bool {
	return !w.isDown(b) && !w.isPaused(b) && w.isRegistered(b) && w.replica(b, partition).Role != state.RoleOffline
}

func (w *world) hasOldConfig(b kafka.BrokerID, entity string) bool {
	entityType, name, _ := strings.Cut(entity, "/")
	isConfig := slices.Contains(list{"topics", "clients", "users", "brokers", "ips"}, entityType)
	if !w.isReady(b) || !isConfig || entityType == "topics" && !w.server(b).Config().HasLog(name) {
		return false
	}
	if entityType == "brokers" && name != "<default>" && name != b.String() { // that is another broker's
		return false
	}
	return !maps.Equal(w.server(b).Config().Config(entityType, name), w.config(entity))
}

// isChangedBy reports whether the run takes another course with a fix, which shows that it hit the bug.
func (w *world) isChangedBy(fix string) bool {
	course := func(inputs scenario.Inputs) (names []string) {
		run := start(w.t, inputs, nil).run
		_ = run.Finish() // a command may have become impossible
		for _, event := range slices.DeleteFunc(slices.Clone(run.Trace().Events), is[events.SetFix]) {
			names = append(names, event.Name()+event.Entity)
		}
		return names
	}
	if _, known := w.changedBy[fix]; !known {
		fixed := w.inputs
		fixed.Script = fuzz.WithSwitches(fixed.Script, "fix."+fix+" on")
		w.changedBy[fix] = !slices.Equal(course(w.inputs), course(fixed))
	}
	return w.changedBy[fix]
}

// retriesInVain reports whether the only work left is to retry requests, and no partition changes if they play out.
func (w *world) retriesInVain() bool {
	if !w.run.Simulation().Quiet() || w.run.EventCount() <= w.step.To {
		return false
	}
	later := start(w.t, w.inputs, nil)
	for more := true; more && later.run.EventCount() < w.run.EventCount(); {
		more, _ = later.run.Advance()
	}
	isChanged := func(name string) bool { return !reflect.DeepEqual(w.partition(name), later.partition(name)) }
	return later.run.Simulation().RunToIdle(30_000, nil) == nil && !slices.ContainsFunc(w.partitions(), isChanged)
}

func (w *world) exists(znode string) bool {
	_, _, found := w.store.Node(znode)
	return found
}

func (w *world) znode(path string) string {
	data, _, _ := w.store.Node(path)
	return string(data)
}

// decode leaves value as it is if the znode is missing.
func (w *world) decode(path string, value any) { _ = json.Unmarshal([]byte(w.znode(path)), value) }

func (w *world) children(pattern string) (znodes []string) {
	w.store.Walk(func(znode string, _ []byte, _ zk.Stat) {
		if matches(znode, pattern) {
			znodes = append(znodes, znode)
		}
	})
	return znodes
}

func (w *world) isRegistered(b kafka.BrokerID) bool { return w.exists("/brokers/ids/" + b.String()) }

func (w *world) elected() kafka.BrokerID {
	data := struct{ BrokerID kafka.BrokerID }{kafka.NoBroker}
	w.decode("/controller", &data)
	return data.BrokerID
}

func (w *world) config(entity string) map[string]string {
	var data struct{ Config map[string]string }
	w.decode("/config/"+entity, &data)
	return data.Config
}

type storedPartition struct {
	Leader                     kafka.BrokerID
	ISR                        []kafka.BrokerID
	replicas, adding, removing []kafka.BrokerID
	isStored                   bool // whether it has a state znode that can be read
}

func (p storedPartition) isMoving() bool { return len(p.adding)+len(p.removing) > 0 }

// outOfSync leaves out the replicas that a reassignment is still adding.
func (p storedPartition) outOfSync() []kafka.BrokerID {
	if !p.isStored {
		return nil
	}
	return kafka.Without(kafka.Without(p.replicas, p.adding), p.ISR)
}

func (w *world) partition(name string) storedPartition {
	topic, number := kafka.SplitPartition(name)
	var data struct {
		Partitions map[string][]kafka.BrokerID
		Adding     map[string][]kafka.BrokerID `json:"adding_replicas"`
		Removing   map[string][]kafka.BrokerID `json:"removing_replicas"`
	}
	w.decode("/brokers/topics/"+topic, &data)
	znode := "/brokers/topics/" + topic + "/partitions/" + number + "/state"
	p := storedPartition{
		Leader: kafka.NoLeader, isStored: json.Valid([]byte(w.znode(znode))),
		replicas: data.Partitions[number], adding: data.Adding[number], removing: data.Removing[number],
	}
	w.decode(znode, &p)
	return p
}

func (w *world) partitions() (names []string) {
	for _, znode := range w.children("/brokers/topics/*") {
		var data struct{ Partitions map[string]any }
		w.decode(znode, &data)
		for number := range data.Partitions {
			names = append(names, path.Base(znode)+"-"+number)
		}
	}
	return names
}

const noCommitsTitle = `[Nn]o leader (?:can|has been able to) commit records to LIST`

const partialOutageTitle = `^(?:Only|For .*, only) some clients (?:can|have been able to) ` +
	`find a working leader for LIST`
