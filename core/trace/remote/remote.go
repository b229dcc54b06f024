// Package remote tells what the trace of a real-time cluster knows about the world outside its own
// process. A simulation records everything, but a real-time trace knows other brokers and clients
// only through ZooKeeper's responses and the controller's requests.
package remote

import (
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// UnknownZxid is the czxid and mzxid of a znode that is known to exist but has not been read.
const UnknownZxid = "unknown"

// Client stands for every Kafka client in another process, in the name of a channel.
const Client = "client"

// Messages declares the trace events that are deduced rather than witnessed.
var Messages = []env.Message{
	{Key: "outside.create", Src: "livetrace.(*Assembler).recordOutside", Args: []string{"path"}},
	{Key: "outside.set", Src: "livetrace.(*Assembler).recordOutside", Args: []string{"path"}},
	{Key: "outside.delete", Src: "livetrace.(*Assembler).recordOutside", Args: []string{"path"}},
	{Key: "outside.claim", Src: "livetrace.(*Assembler).recordOutside", Args: []string{"path", "broker"}},
	{Key: "outside.gone", Src: "livetrace.(*Assembler).recordOutside", Args: []string{"path", "broker"}},
	{Key: "outside.listed", Src: "livetrace.(*Assembler).learnBrokers", Args: []string{"path", "broker"}},
	{Key: "outside.state", Src: "livetrace.(*Assembler).learnPartition", Args: []string{"leader", "isr"}},
	{Key: "outside.dropped", Src: "livetrace.(*Assembler).learnPartition", Args: []string{"topic"}},
}

// IsLive reports whether doc describes a real-time cluster.
func IsLive(doc *trace.Document) bool { return doc.Has("live") }

// IsBroker reports whether a broker runs, or last ran, in another process.
func IsBroker(doc *trace.Document, broker string) bool { return doc.Has("remote", broker) }

// IsRegistered reports whether a broker was last known to be registered in ZooKeeper.
func IsRegistered(doc *trace.Document, broker string) bool {
	return doc.Has("zk", zkdata.BrokerIDsPath+"/"+broker)
}

// Controller returns the broker in another process that holds /controller, or "".
func Controller(doc *trace.Document) string {
	data, _ := doc.Get("zk", zkdata.ControllerPath, "data").(string)
	id, ok, _ := zkdata.DecodeController([]byte(data))
	if ok && IsBroker(doc, id.String()) && doc.Has("zk", zkdata.ControllerPath, "owner") {
		return id.String()
	}
	return ""
}

// Witnesses returns the brokers in this process that are running and in contact with ZooKeeper.
func Witnesses(doc *trace.Document) []string {
	var brokers []string
	for _, session := range doc.Names("session") {
		broker, _ := doc.Get("session", session, "client").(string)
		if doc.Get("broker", broker, "up") == true && doc.Get("session", session, "state") == "connected" &&
			!doc.Has("session", session, "expires") {
			brokers = append(brokers, broker)
		}
	}
	slices.Sort(brokers)
	return brokers
}

// Informant returns a witness that the controller keeps up to date, or "".
func Informant(doc *trace.Document) string {
	for _, broker := range Witnesses(doc) {
		if doc.Get("ctl", broker, "isActive") == true ||
			IsRegistered(doc, broker) && doc.Has("broker", broker, "meta", "brokers") {
			return broker
		}
	}
	return ""
}

// IsOutdated reports whether brokers and partitions may have changed without the trace showing it.
func IsOutdated(doc *trace.Document) bool { return doc.Has("remote") && Informant(doc) == "" }
