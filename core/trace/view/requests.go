package view

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/env"
)

// This file derives the summaries of requests between controllers and brokers.

// requestCodes abbreviates the requests that the view shows. Others, such as Fetch, are omitted.
var requestCodes = map[string]string{
	"LeaderAndIsr":       "LI",
	"UpdateMetadata":     "UM",
	"StopReplica":        "SR",
	"AlterIsr":           "AI",
	"ControlledShutdown": "CS",
}

func (p *Projector) updateRequest(channel, id string) {
	field := func(name string) any { return p.doc.Get("lane", channel, id, name) }
	kind := asString(field("kind"))
	if requestCodes[kind] == "" {
		p.unset("lane", channel, id)
		return
	}
	summary := RequestSummary{
		Code:        requestCodes[kind],
		State:       asString(field("state")),
		BrokerEpoch: asString(field("brokerEpoch")),
	}
	if epoch, ok := field("controllerEpoch").(int64); ok {
		summary.ControllerEpoch = &epoch
	}
	if kind == "StopReplica" && deletesReplica(asRecord(field("body"))) {
		summary.Code += "✕"
	}
	p.set(encodeRequest(summary), "lane", channel, id)
}

// deletesReplica reports whether the body of a StopReplica request deletes any replica.
func deletesReplica(body env.Record) bool {
	partitions, _ := body.Get("partitions").([]any)
	return slices.ContainsFunc(partitions, func(partition any) bool {
		return asRecord(partition).Get("delete") == true
	})
}

func (p *Projector) updateBatch(channel, ownerAndKind string) {
	from, to, _ := strings.Cut(channel, ">")
	owner, kind, _ := strings.Cut(ownerAndKind, ".")
	p.setIf(p.doc.Has("batch", from, owner, kind, to), requestCodes[kind], "tray", channel, ownerAndKind)
}
