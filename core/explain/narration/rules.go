package narration

// This file lists the events that deserve a step. Any other event is absorbed by a neighboring step.

// routine covers a stretch of events that no rule applies to.
var routine = rule{key: "routine"}

var (
	processStops  = messages("world.process-ended", "zk.session.cut", "zk.session.silent")
	liveSetUpdate = messages("brokers.addLive", "brokers.removeLive")
	goesOnline    = messages("psm.move")

	succeeded = is("code", "OK")
	newLeader = changes("broker", "*", "replica", "*", "leader")
	newRole   = changes("broker", "*", "replica", "*", "role")
)

// commandRules covers the script commands. Each of these events starts an episode.
var commandRules = []rule{
	{on: "admin.broker.start", when: failureUnnoticed, key: "start.bounce", about: "broker",
		through: messages("zk.session.open"), show: showSession},
	{on: "admin.broker.start", key: "start", about: "broker", through: messages("zk.session.open"), show: showSession},
	{on: "admin.broker.stop", key: "stop", about: "broker", through: messages("server.state"), show: showSession},
	{on: "admin.broker.kill", key: "kill", about: "broker", through: processStops, show: showSession},
	{on: "admin.broker.crash", when: targetsController, key: "crash.controller", about: "broker",
		through: processStops, show: showSession},
	{on: "admin.broker.crash", key: "crash", about: "broker", through: processStops, show: showSession},
	{on: "admin.broker.pause", when: targetsController, key: "pause.controller", about: "broker",
		through: processStops, show: showSession},
	{on: "admin.broker.pause", key: "pause", about: "broker", through: processStops, show: showSession},
	{on: "admin.broker.resume", when: targetsCurrentController, key: "resume.controller", about: "broker",
		through: messages("zk.session.heard"), show: showSession},
	{on: "admin.broker.resume", key: "resume", about: "broker", through: messages("zk.session.heard"),
		show: showSession},
	{on: "admin.broker.config", key: "properties"},
	{on: "admin.alterisr", key: "proposeIsr"},
	{on: "admin.announce-isrs", key: "propagateIsr"},

	{on: "admin.session.expire", key: "expire", about: "broker", show: showSession},
	{on: "admin.session.cut", key: "disconnect", about: "broker", through: processStops, show: showSession},
	{on: "admin.session.heal", key: "reconnect", about: "broker", through: messages("zk.session.heal"),
		show: showSession},
	{on: "admin.zk", key: "zk", through: scriptRequestServed, show: showZnode},
	{on: "admin.zk.lag", key: "server.lag"},
	{on: "admin.zk.catch-up", key: "server.catchUp"},
	{on: "admin.zk.move", key: "server.move"},
	{on: "admin.quorum.lost", key: "quorum.lost"},
	{on: "admin.quorum.back", key: "quorum.back"},
	{on: "admin.lose-reply", key: "loseResponse"},
	{on: "admin.client", key: "client", variant: "op", through: scriptRequestServed, show: showClient},

	{on: "admin.ask", when: is("kind", "Produce"), key: "produce", through: adminRequestArrives, show: showOffsets},
	{on: "admin.ask", key: "request", variant: "kind", through: adminRequestArrives,
		show: showMessages(eventAPI + " request")},
	{on: "admin.tool", key: "tool"},
	{on: "admin.produce", key: "produce", show: showOffsets},
	{on: "admin.lag", key: "lag", about: "partition", show: showOffsets},
	{on: "admin.catch-up", key: "catchUp", about: "partition", show: showOffsets},
	{on: "admin.catch-up.all", key: "catchUpAll", about: "broker"},
	{on: "admin.logdir.block", key: "logDir.block"},
	{on: "admin.logdir.unblock", key: "logDir.unblock"},
	{on: "admin.logdir.fail", key: "logDir.fail"},

	{on: "admin.hold", when: holdsController, key: "hold.controller"},
	{on: "admin.hold", key: "hold"},
	{on: "admin.release", key: "release"},
	{on: "admin.drop", key: "drop", through: messages("net.drop")},
	{on: "admin.delay", key: "delay"},
	{on: "admin.duplicate", key: "duplicate"},
	{on: "admin.clock", key: "clock", show: showQuiet},
	{on: "admin.skew", key: "skew"},
	{on: "admin.guard", key: "guard", variant: "on"},
	{on: "admin.fix", key: "fix", variant: "on"},
}

// sessionRules covers the life cycle of brokers and standalone clients.
var sessionRules = []rule{
	{on: "server.registered", when: not(isLive), key: "registered", about: "process", show: showRegistration},
	{on: "server.exit", when: has("why"), key: "exit", about: "process", through: processStops, show: showSession},
	{on: "shutdown.begin", key: "shutdown.begin", show: showShutdown},
	{on: "server.shutdown.controlled", key: "shutdown.result", variant: "outcome", show: showShutdown},
	{on: "zk.session.close", when: all(byBroker, changes("zk")), key: "session.closed", about: "process",
		show: showSession},
	{on: "zk.session.expire", when: all(byBroker, changes("zk", "/controller")), key: "session.expired.controller",
		about: "process", show: showSession},
	{on: "zk.session.expire", when: byBroker, key: "session.expired", about: "process", show: showSession},
	{on: "zk.session.expire", when: byClient, key: "client.expired", show: showClient},
	{on: "zk.session.close", when: all(byClient, changes("zk")), key: "client.closed", show: showClient},
	{on: "zk.session.learn", when: byBroker, key: "session.learned", about: "process", show: showSession},
	{on: "zk.session.learn", when: byClient, key: "client.learned", show: showClient},
	{on: "zk.container.removed", key: "container", show: showZnode},
	{on: "world.reply-lost", key: "responseLost", show: showWrite},

	{on: "client.told", key: "client.notified", show: showClient},
	{on: "client.learns", key: "client.result", show: showClient},
	{on: "client.exists", key: "client.present", show: showClient},
	{on: "client.absent", key: "client.absent", show: showClient},
	{on: "client.failed", key: "client.failed", show: showClient},
	{on: "zk.watch.lost", when: byClient, key: "client.missed", show: showClient},
	{on: "zk.create", when: all(not(succeeded), byHand), key: "zk.rejected", show: showZnode},
	{on: "zk.set", when: all(not(succeeded), byHand), key: "zk.rejected", show: showZnode},
	{on: "zk.delete", when: all(not(succeeded), byHand), key: "zk.rejected", show: showZnode},
	{on: "zk.get", when: all(not(succeeded), byHand, not(byClient)), key: "zk.rejected", show: showZnode},
}

// controllerRules covers controller election, fencing and cluster membership.
var controllerRules = []rule{
	{on: "event.take", when: all(is("event", "Reelect"), not(controllerExists)), key: "vacancy", about: "process",
		show: showVacancy},
	{on: "event.take", when: all(is("event", "Reelect"), not(byController), not(byStandby)), key: "vacancy.filled",
		about: "process", show: showVacancy},
	{on: "elect.won", key: "elected", through: messages("elect.lost"), show: showControllerElection},
	{on: "elect.failed", key: "failover.failed", show: showControllerEpoch},
	{on: "failover.context", key: "failover", about: "brokers", show: showFailover},
	{on: "resign.begin", when: all(not(is("epoch", "0")), hasSuccessor), key: "resign.replaced",
		through: messages("resign.done"), show: showQuiet},
	{on: "resign.begin", when: not(is("epoch", "0")), key: "resign", through: messages("resign.done"), show: showQuiet},
	{on: "controller.moved", key: "fenced.zookeeper", show: showControllerEpoch},
	{on: "controller.failed", key: "event.failed"},
	{on: "controller.illegalState", key: "illegalState"},
	{on: "broker.fenced.controllerEpoch", key: "fenced.controller", about: "process", show: showMessages(eventAPI)},
	{on: "broker.fenced.brokerEpoch", key: "fenced.broker", show: showMessages(eventAPI)},

	{on: "brokers.changed", when: hasOnly("new"), key: "brokers.new", about: "new", through: liveSetUpdate,
		show: showBrokerChange},
	{on: "brokers.changed", when: hasOnly("dead"), key: "brokers.dead", about: "dead", through: liveSetUpdate,
		show: showBrokerChange},
	{on: "brokers.changed", when: hasOnly("bounced"), key: "brokers.bounced", about: "bounced", show: showBounce},
	{on: "brokers.changed", when: has("new"), key: "brokers.mixed", show: showBrokerChange},
	{on: "brokers.changed", when: has("dead"), key: "brokers.mixed", show: showBrokerChange},
	{on: "brokers.modified", key: "brokers.modified", about: "broker", show: showRegistration},
	{on: "broker.offline", key: "logDir.offline", show: showQuiet},
	{on: "logDir.failed", when: has("brokers"), key: "logDir.noticed", about: "brokers",
		show: showWatch("/log_dir_event_notification", "brokers")},
}

// partitionRules covers leaders, ISRs and replication.
var partitionRules = []rule{
	{on: "psm.move", when: all(is("to", "OfflinePartition"), not(is("from", "OfflinePartition")), not(beingDeleted)),
		key: "offline", show: showPartitionStates},
	{on: "psm.first", key: "leader.first", awaits: "psm.stored", through: goesOnline,
		show: showStateWrite},
	{on: "election.chosen", key: "leader", variant: "strategy", awaits: "psm.stored", through: goesOnline,
		show: showLeaderElection},
	{on: "election.unclean", key: "leader.unclean", awaits: "psm.stored", through: goesOnline,
		show: showLeaderElection},
	{on: "psm.noLiveReplica", key: "leader.noReplica", show: showPartitionStates},
	{on: "psm.failed", when: lacksCandidate, key: "leader.none", variant: "from", show: showLeaderElection},
	{on: "psm.failed", key: "leader.failed", show: showStateWrite},
	{on: "preferred.elect", when: all(is("trigger", "AutoTriggered"), has("partitions")), key: "rebalance",
		about: "partitions", show: showQuiet},
	{on: "rsm.shrinkIsr", when: all(not(beingDeleted), keepsISR), key: "isr.last", awaits: "rsm.stored",
		show: showStateWrite},
	{on: "rsm.shrinkIsr", when: beingReassigned, key: "isr.retire", awaits: "rsm.stored", show: showStateWrite},
	{on: "rsm.shrinkIsr", when: not(beingDeleted), key: "isr.remove", awaits: "rsm.stored", show: showStateWrite},

	{on: "broker.leader", when: newRole, key: "roles", show: showRoles},
	{on: "broker.follower", when: newRole, key: "roles", show: showRoles},
	{on: "broker.follower", when: newLeader, key: "roles", show: showRoles},
	{on: "broker.leader", when: changes("broker", "*", "replica", "*", "isr"), key: "isr.received", show: showRoles},
	{on: "broker.deleted", key: "replica.deleted", show: showMessages("StopReplica request")},
	{on: "broker.append", key: "appended", show: showOffsets},
	{on: "broker.hw", key: "committed", show: showOffsets},
	{on: "broker.truncated", when: losesRecords, key: "truncated", show: showOffsets},

	{on: "broker.isr.expand", when: proposesLeavingBroker, key: "isr.readmit",
		through: proposalArrives, show: showProposal},
	{on: "broker.isr.expand", key: "isr.expand", through: proposalArrives, show: showProposal},
	{on: "broker.isr.shrink", key: "isr.shrink", through: proposalArrives, show: showProposal},
	{on: "broker.isr.updated", when: endsWithStoppedBroker, key: "isr.stale", show: showISRUpdate},
	{on: "broker.isr.updated", key: "isr.updated", show: showISRUpdate},
	{on: "broker.isr.giveUp", key: "isr.rejected", show: showPartition("AlterIsr")},
	{on: "isrChange.take", when: has("partitions"), key: "isr.noticed", about: "partitions",
		show: showWatch("/isr_change_notification", "leaders")},
}

// adminRules covers topics, reassignments, configs and what the operator gets back.
var adminRules = []rule{
	{on: "zk.create", when: writesChildOf("/brokers/topics"), key: "topic.stored", show: showWrite},
	{on: "zk.set", when: writesChildOf("/brokers/topics"), key: "topic.stored", show: showWrite},
	{on: "topics.changed", when: has("new"), key: "topic.new", about: "new", through: messages("topics.assigned"),
		show: showWatch("/brokers/topics", "topics")},
	{on: "topics.modified", when: all(has("added"), is("queuedForDeletion", "false")), key: "topic.grown",
		about: "added", through: messages("topics.assigned"), show: showWatch(eventZnode, "assignments")},

	{on: "zk.create", when: writesChildOf("/admin/delete_topics"), key: "deletion.marked", show: showWrite},
	{on: "deletion.queue", when: has("topics"), key: "deletion.queued", about: "topics",
		show: showWatch("/admin/delete_topics", "deletions")},
	{on: "deletion.hold", when: all(has("topics"), changes("ctx")), key: "deletion.blocked", variant: "reason",
		about: "topics", show: showDeletion},
	{on: "deletion.resume", when: all(has("topics"), changes("ctx")), key: "deletion.resumed", about: "topics",
		show: showDeletion},
	{on: "deletion.done", key: "deletion.done", about: "topic", show: showDeletion},

	{on: "reassign.accept", when: cancelsReassignment, key: "reassign.cancel", through: messages("reassign.begin"),
		show: showReassignment},
	{on: "reassign.accept", key: "reassign.begin", through: messages("reassign.begin"), show: showReassignment},
	{on: "reassign.done", key: "reassign.done", show: showReassignment},
	{on: "reassign.failed", key: "reassign.failed", show: showReassignment},
	{on: "zkclient.reassignment.malformed", key: "malformed", show: showZnode},

	{on: "zk.create", when: writesChildOf("/config/changes"), key: "config.stored", show: showNotifications},
	{on: "dynconfig.apply", when: onThread("config"), key: "config.applied", about: "process",
		through: messages("server.config.layers", "dynconfig.notice.done"), show: showConfig},
	{on: "server.config.dropped", key: "config.invalid", about: "process"},
	{on: "dynconfig.notice.failed", key: "config.skipped", about: "process", show: showNotifications},
	{on: "dynconfig.notice.purge", key: "config.purged", through: messages("dynconfig.pass.done"),
		show: showNotifications},

	{on: "admin.answer", when: not(is("result", "NONE")), key: "rejected", variant: "result"},
	{on: "admin.refused", key: "rejected.reason"},
	{on: "admin.tool.line", when: has("line"), key: "tool.output", examples: maxOutputLines},
	{on: "admin.tool.end", when: is("ok", "false"), key: "tool.failed"},
}
