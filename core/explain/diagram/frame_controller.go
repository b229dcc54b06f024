package diagram

// This file draws a controller and the parts of its cache that Show.Controller selects. A cached
// value is never marked as stale: noticing that is often the reader's task.

import (
	"cmp"
	"slices"
	"strings"

	"controllerscope/core/kafka/zkdata"
)

// cacheFields maps entries of Show.Controller to the fields of ControllerContext.
var cacheFields = map[string]string{
	"brokers":       "liveBrokers",
	"broker-epochs": "liveBrokerEpochs",
	"topics":        "allTopics",
	"assignments":   "partitionAssignments",
	"leaders":       "partitionLeadershipInfo",
	"shutting-down": "shuttingDownBrokerIds",
	"deletions":     "topicsToBeDeleted",
	"reassignments": "partitionsBeingReassigned",
}

func (s *scope) showsController(broker string) bool {
	return !s.hides("controller") && s.doc.Get("ctl", broker, "isActive") == true
}

func (s *scope) controller(broker string) *Controller {
	if !s.showsController(broker) {
		return nil
	}
	controller := &Controller{ID: "controller:" + broker, Title: s.format("controller")}
	elected, ok, _ := zkdata.DecodeController([]byte(s.readZnode(zkdata.ControllerPath).data))
	controller.Stale = !ok || elected.String() != broker
	switch {
	case controller.Stale && ok:
		controller.Status = s.format("status.replaced")
	case controller.Stale:
		controller.Status = s.format("status.stale")
	case s.doc.Has("hold", broker+".controller"):
		controller.Status = s.format("status.busy")
	}
	if slices.Contains(s.show.Controller, "epoch") {
		controller.Epoch = s.format("value.epoch", "value", as[int64](s.doc.Get("ctx", broker, "epoch")))
	}
	for _, name := range s.show.Controller {
		controller.Fields = append(controller.Fields, s.cacheField(broker, name)...)
	}
	return controller
}

func (s *scope) cacheField(broker, name string) []Item {
	item := Item{
		ID: "cache:" + broker + ":" + name, Label: s.format("cache." + name),
		Path: []string{"ctx", broker, cacheFields[name]},
	}
	var parts []valuePart
	switch metric, isMetric := strings.CutPrefix(name, "metric:"); {
	case isMetric:
		item.Label, item.Path = metric, []string{"metric", broker, metric}
		parts = []valuePart{{"plain", plain(as[int64](s.doc.Get(item.Path...)))}}
	case name == "event":
		// The name is unknown if the controller took the event before the trace began.
		event := s.taken[broker+".controller"].latest(s.cursor.Index()).Entity
		item.Path, parts = []string{"ctl", broker, "event"}, literal(cmp.Or(event, s.format("status.busy")))
		if !s.doc.Has(item.Path...) {
			item.Style, parts = "absent", literal(s.format("cache.idle"))
		}
	case name == "channels":
		item.Path = []string{"channel", broker}
		parts = []valuePart{{"plain", s.list(s.sortedNames(item.Path...))}}
	case name == "broker-epochs":
		parts = s.cachedEpochs(broker)
	case name == "leaders", name == "assignments":
		if len(s.drawn) > 0 {
			return s.cachedPartitions(item, name)
		}
		parts = literal(s.format("partitions", "count", s.doc.Count(item.Path...)))
	case cacheFields[name] != "":
		parts = []valuePart{{"plain", s.list(s.sortedNames(item.Path...))}}
	default:
		return nil
	}
	if blocked := s.sortedNames("ctx", broker, "topicsIneligibleForDeletion"); name == "deletions" && len(blocked) > 0 {
		item.Note = s.format("cache.ineligible", "list", s.list(blocked))
	}
	return []Item{s.withValue(item, parts)}
}

// cachedEpochs returns parts such as "broker 2: 63 → 89".
func (s *scope) cachedEpochs(controller string) []valuePart {
	var parts []valuePart
	for _, broker := range s.sortedNames("ctx", controller, "liveBrokerEpochs") {
		epoch := plain(s.doc.Get("ctx", controller, "liveBrokerEpochs", broker))
		entry := Item{ID: "cache:" + controller + ":broker-epochs:" + broker}
		entry = s.withValue(entry, []valuePart{{"plain", epoch}})
		parts = append(parts, valuePart{value: s.format("cache.brokerEpoch", "name", broker, "value", entry.Value)})
	}
	return s.limitParts(parts, maxBrokers)
}

// cachedPartitions splits the field "leaders" or "assignments" into an item per drawn partition.
func (s *scope) cachedPartitions(field Item, name string) []Item {
	var items []Item
	for _, partition := range s.drawn {
		item := Item{
			ID: field.ID + ":" + partition, Label: s.format("cache.partition", "name", partition),
			Path: append(slices.Clone(field.Path), partition),
		}
		entry := s.doc.Get(item.Path...)
		brokers := func(name string) []string { return plainAll(as[[]any](entryField(entry, name))) }
		var parts []valuePart
		switch {
		case entry == nil:
			item.Style, parts = "absent", literal(s.text.Format("value.none"))
		case name == "leaders":
			leader := s.brokerOrNone(entryField(entry, "leader"))
			parts = []valuePart{{"leader", leader}, {"isr", s.list(brokers("isr"))}}
		default:
			parts = s.assignmentSummary(brokers("replicas"), brokers("adding"), brokers("removing"))
		}
		items = append(items, s.withValue(item, parts))
	}
	return items
}
