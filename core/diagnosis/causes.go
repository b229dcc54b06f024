package diagnosis

// This file lists the kinds of symptom and their possible root causes. Each name is also a key in
// the diagnosis catalogs of package locale.

// kind classifies a symptom. A lower kind is worse.
type kind int

const (
	noController kind = iota
	offline
	belowMinISR
	underReplicated
	stuckDeletion
	stuckReassignment
	invalidISR
	unusableZnode
	maybeBelowMinISR
	maybeUnderReplicated
	maybeInvalidISR
	disputed
	undecidedZnode
	reassigning
	notPreferred
	copyDiffers
	unusualZnode
)

func (k kind) String() string {
	return [...]string{
		"noController", "offline", "belowMinISR", "underReplicated", "stuckDeletion", "stuckReassignment",
		"invalidISR", "unusableZnode", "maybeBelowMinISR", "maybeUnderReplicated", "maybeInvalidISR", "disputed",
		"undecidedZnode", "reassigning", "notPreferred", "copyDiffers", "unusualZnode",
	}[k]
}

func (k kind) severity() Severity {
	switch {
	case k <= belowMinISR:
		return Critical
	case k <= unusableZnode:
		return Warning
	case k <= undecidedZnode:
		return Undecided
	}
	return Info
}

// cause is a kind of root cause.
type cause struct {
	name   string
	lesson string // empty for a KRaft migration or an incomplete description, which no lesson covers
	kind   kind   // of the symptom that a flagged znode gets
}

// Causes that show in the state of partitions.
var (
	brokerDown            = &cause{name: "brokerDown", lesson: "08-states"}
	noBrokers             = &cause{name: "noBrokers", lesson: "02-startup"}
	controllerStalled     = &cause{name: "controllerStalled", lesson: "05-failover"}
	notElected            = &cause{name: "notElected", lesson: "11-leader-election"}
	noEligibleLeader      = &cause{name: "noEligibleLeader", lesson: "11-leader-election"}
	assignmentEdited      = &cause{name: "assignmentEdited", lesson: "14-reassignment"}
	leaderNotInISR        = &cause{name: "leaderNotInISR", lesson: "11-leader-election"}
	nonReplicaInISR       = &cause{name: "nonReplicaInISR", lesson: "14-reassignment"}
	followerLags          = &cause{name: "followerLags", lesson: "09-broker-joins"}
	mayBeObservers        = &cause{name: "mayBeObservers", lesson: "09-broker-joins"}
	minISRNeedsObservers  = &cause{name: "minISRNeedsObservers", lesson: "15-config"}
	minISRTooHigh         = &cause{name: "minISRTooHigh", lesson: "15-config"}
	minISRMayBeCapped     = &cause{name: "minISRMayBeCapped", lesson: "15-config"}
	awaitingAddedReplicas = &cause{name: "awaitingAddedReplicas", lesson: "14-reassignment"}
	deletionDisabled      = &cause{name: "deletionDisabled", lesson: "13-deletion"}
	deletionBlocked       = &cause{name: "deletionBlocked", lesson: "13-deletion"}
	deletionPending       = &cause{name: "deletionPending", lesson: "13-deletion"}
	planPending           = &cause{name: "planPending", lesson: "14-reassignment"}
	reassignment          = &cause{name: "reassignment", lesson: "14-reassignment"}
	leaderImbalance       = &cause{name: "leaderImbalance", lesson: "11-leader-election"}
)

// Causes that show in a single znode.
var (
	controllerMissing      = &cause{"controllerMissing", "03-election", noController}
	controllerMalformed    = &cause{"controllerMalformed", "03-election", noController}
	controllerPersistent   = &cause{"controllerPersistent", "03-election", noController}
	controllerUnregistered = &cause{"controllerUnregistered", "03-election", noController}
	badEpoch               = &cause{"badEpoch", "04-epochs", unusableZnode}
	staleEpoch             = &cause{"staleEpoch", "04-epochs", unusableZnode}
	badBrokerName          = &cause{"badBrokerName", "02-startup", unusableZnode}
	badBroker              = &cause{"badBroker", "02-startup", unusableZnode}
	persistentBroker       = &cause{"persistentBroker", "01-znodes", unusableZnode}
	nonroutableAddress     = &cause{"nonroutableAddress", "02-startup", unusableZnode}
	badStartupZnode        = &cause{"badStartupZnode", "02-startup", unusableZnode}
	badTopic               = &cause{"badTopic", "07-topic", unusableZnode}
	duplicateTopicID       = &cause{"duplicateTopicID", "07-topic", unusableZnode}
	badState               = &cause{"badState", "07-topic", unusableZnode}
	badConfig              = &cause{"badConfig", "15-config", unusableZnode}
	badConfigName          = &cause{"badConfigName", "15-config", unusableZnode}
	badConfigValue         = &cause{"badConfigValue", "15-config", unusableZnode}
	badNotification        = &cause{"badNotification", "16-purge", unusableZnode}
	badPlan                = &cause{"badPlan", "14-reassignment", unusableZnode}
	staleDeletion          = &cause{"staleDeletion", "13-deletion", unusableZnode}
	staleElection          = &cause{"staleElection", "11-leader-election", unusableZnode}
	notificationBacklog    = &cause{"notificationBacklog", "05-failover", unusableZnode}
	hiddenZnode            = &cause{"hiddenZnode", "01-znodes", undecidedZnode}
	missingConfig          = &cause{"missingConfig", "15-config", unusualZnode}
	missingTopicID         = &cause{"missingTopicID", "07-topic", unusableZnode}
	badMigration           = &cause{"badMigration", "", undecidedZnode}
	staleMigration         = &cause{"staleMigration", "", unusableZnode}
)

// Causes that show in a comparison with the brokers' view; see brokerview.go.
var (
	topicRemoved   = &cause{"topicRemoved", "13-deletion", unusableZnode}
	describeFailed = &cause{"describeFailed", "", undecidedZnode}
	viewsDiffer    = &cause{"viewsDiffer", "08-states", disputed}
	topicIDDiffers = &cause{"topicIDDiffers", "07-topic", undecidedZnode}
	minISRDiffers  = &cause{"minISRDiffers", "15-config", undecidedZnode}
	notDumped      = &cause{"notDumped", "07-topic", undecidedZnode}
	notDescribed   = &cause{"notDescribed", "", unusualZnode}
)

// Causes under a KRaft controller; see kraft.go.
var (
	reportedByBrokers    = &cause{name: "reportedByBrokers", lesson: "08-states"}
	kraftUnobserved      = &cause{"kraftUnobserved", "", undecidedZnode}
	kraftUnreachable     = &cause{"kraftUnreachable", "03-election", undecidedZnode}
	kraftPartlyDescribed = &cause{"kraftPartlyDescribed", "", undecidedZnode}
	kraftOtherTopic      = &cause{"kraftOtherTopic", "07-topic", undecidedZnode}
	copyLooksWorse       = &cause{"copyLooksWorse", "", disputed}
	copyIsBehind         = &cause{"copyIsBehind", "", copyDiffers}
)

// failoverBlockers are the causes that a running controller survives, but a new one may not.
var failoverBlockers = []*cause{badEpoch, badBrokerName, badBroker, badTopic, duplicateTopicID, badState, badPlan}

// undoneWork are the causes that consist of work that a responsive controller finishes within seconds. A controller
// can hang and keep its session, so these are the only signs of that: a partition that awaits an election, an
// unregistered broker in the ISR of one that has a leader, a request that has not been acted on, and a backlog of ISR
// change notifications.
var undoneWork = []*cause{
	controllerStalled, deletionPending, planPending, staleDeletion, staleElection, notificationBacklog,
}
