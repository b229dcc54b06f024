// This file lists the names that an expression can use, beyond what the types of the state document
// and of the events declare.

package script

import (
	"path"
	"regexp"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/controller"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/server"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/locale"
	"controllerscope/core/sim"
	"controllerscope/core/zk"
)

var (
	anyType    = &state.Type{Kind: state.AnyKind}
	boolType   = state.TypeOf(false)
	intType    = state.TypeOf(0)
	stringType = state.TypeOf("")

	// documentType describes the state document together with the derived root "writes".
	documentType = &state.Type{Kind: state.StructKind, Members: slices.Concat(state.Schema.Members, []state.Member{
		{Name: writesRoot, Type: &state.Type{Kind: state.MapKind, Key: "partition", Elem: writesElemType}},
	})}

	// eventType describes the root "event". See eventField for the values.
	eventType = &state.Type{Kind: state.StructKind, Members: []state.Member{
		{Name: "name", Type: eventNameType},
		{Name: "args", Type: &state.Type{Kind: state.MapKind, Elem: anyType}}, // see checker.argument
		{Name: "entity", Type: stringType},
		{Name: "thread", Type: &state.Type{Kind: state.StringKind, Key: "thread"}},
		{Name: "timeMs", Type: intType},
		{Name: "index", Type: intType},
		{Name: "id", Type: stringType},
		{Name: "ids", Type: state.TypeOf(env.IDs{})},
		{Name: "causes", Type: state.TypeOf([]int{})},
		{Name: "violations", Type: &state.Type{Kind: state.ListKind, Elem: violationType}},
	}}
	eventNameType = &state.Type{Kind: state.StringKind, Values: events.Names()}
	violationType = &state.Type{Kind: state.StringKind, Values: sim.ViolationNames()}

	controllerEventType = &state.Type{Kind: state.StringKind, Key: "controllerEvent"}

	// storedConfigType describes the field "config" of a config znode.
	storedConfigType = &state.Type{Kind: state.MapKind, Key: "config", Elem: stringType}
)

// roots holds the words that a path can start with, apart from event, before and after.
var roots = memberNames(documentType)

// firstWords holds all the words that a path can start with.
var firstWords = slices.Concat(roots, []string{"event", "before", "after"})

// keySets holds the kinds of map keys and strings (see state.Type.Key) that have a fixed set of values.
var keySets = map[string]struct {
	noun  *locale.Message
	names []string
}{
	"guard":      {locale.NewMessage("expr.nounGuard"), env.Guards()},
	"fix":        {locale.NewMessage("expr.nounFix"), env.Fixes()},
	"metric":     {locale.NewMessage("expr.nounMetric"), controller.MetricNames()},
	"entityType": {locale.NewMessage("expr.nounEntityType"), zkdata.ConfigTypes()},
	"watchKind":  {locale.NewMessage("expr.nounWatchKind"), state.Names(zk.DataWatch, zk.ChildWatch)},
	"batchOwner": {locale.NewMessage("expr.nounBatchOwner"), state.OwnedByController.Values()},
	"controlAPI": {locale.NewMessage("expr.nounRequest"), []string{
		request.LeaderAndIsrAPI, request.StopReplicaAPI, request.UpdateMetadataAPI,
	}},

	"api":             {locale.NewMessage("expr.nounRequest"), request.APIs()},
	"controllerEvent": {locale.NewMessage("expr.nounControllerEvent"), controller.EventNames()},
	"brokerState":     {locale.NewMessage("expr.nounBrokerState"), server.StateNames()},
	"election":        {locale.NewMessage("expr.nounElectionType"), []string{"PREFERRED", "UNCLEAN"}},
	"isrDecision": {locale.NewMessage("expr.nounDecision"),
		append(state.Names(kafka.Errors()...), "write", "unchanged")},
	"permission": {locale.NewMessage("expr.nounValue"), []string{"request", "topic", "broker"}},
	"configSource": {locale.NewMessage("expr.nounConfigSource"), []string{
		"DYNAMIC_BROKER_CONFIG", "DYNAMIC_DEFAULT_BROKER_CONFIG", "STATIC_BROKER_CONFIG", "DEFAULT_CONFIG",
	}},
}

// keyFormats holds the kinds of map keys that have a fixed form.
var keyFormats = map[string]struct {
	want    *locale.Message
	pattern *regexp.Regexp
}{
	"broker":    {locale.NewMessage("script.wantBroker"), regexp.MustCompile(`^-?\d+$`)},
	"server":    {locale.NewMessage("script.wantServer"), regexp.MustCompile(`^\d+$`)},
	"partition": {locale.NewMessage("script.wantPartition"), regexp.MustCompile(`^.+-\d+$`)},
	"replica":   {locale.NewMessage("script.wantReplica"), regexp.MustCompile(`^.+-\d+@\d+$`)},
	"znode":     {locale.NewMessage("script.wantZnode"), regexp.MustCompile(`^(/|(/[^/]+)+)$`)},
	"handler":   {locale.NewMessage("script.wantHandler"), regexp.MustCompile(`^(data|child):/`)},
	"channel":   {locale.NewMessage("script.wantChannel"), regexp.MustCompile(`.>.`)},
}

// configNames holds the topic configs, broker configs, quotas and credentials of Kafka 2.8.2.
var configNames = func() (names []string) {
	for _, entry := range dynconfig.DescribeTopic(nil, dynconfig.Levels{}) {
		names = append(names, entry.Key)
	}
	return slices.Concat(names, server.PropertyNames(""), dynconfig.QuotaNames(),
		[]string{"SCRAM-SHA-256", "SCRAM-SHA-512"})
}()

// kafkaZnodes holds the JSON fields of Kafka's znodes, up to Kafka 3.9. The first match wins.
var kafkaZnodes = []struct {
	pattern string
	fields  []string // besides version
}{
	{zkdata.ControllerPath, []string{"brokerid", "timestamp", "kraftControllerEpoch"}},
	{zkdata.BrokerIDsPath + "/*", []string{
		"endpoints", "features", "host", "jmx_port", "listener_security_protocol_map", "port", "rack", "timestamp",
	}},
	{zkdata.TopicPath("*"), []string{"partitions", "topic_id", "adding_replicas", "removing_replicas"}},
	{zkdata.TopicPartitionsPath("*") + "/*/state", []string{
		"leader", "leader_epoch", "isr", "controller_epoch", "leader_recovery_state",
	}},
	{zkdata.ConfigChangesPath + "/*", []string{"entity_path", "entity_type", "entity_name"}},
	{zkdata.ConfigEntityPath("*", "*"), []string{"config"}},
	{zkdata.ConfigEntityPath(zkdata.ConfigTypeUsers, "*/clients/*"), []string{"config"}},
	{zkdata.ReassignPartitionsPath, []string{"partitions"}},
	{zkdata.PreferredReplicaElectionPath, []string{"partitions"}},
	{zkdata.IsrChangeNotificationPath + "/*", []string{"partitions"}},
}

// znodeDataType describes the JSON in a znode. It is free-form if the znode is not Kafka's.
func znodeDataType(znode string) *state.Type {
	for _, known := range kafkaZnodes {
		if matches, _ := path.Match(known.pattern, znode); !matches {
			continue
		}
		t := &state.Type{Kind: state.StructKind}
		for _, name := range append(slices.Clip(known.fields), "version") {
			member := state.Member{Name: name, Type: anyType}
			if name == "config" {
				member.Type = storedConfigType
			}
			t.Members = append(t.Members, member)
		}
		return t
	}
	return anyType
}
