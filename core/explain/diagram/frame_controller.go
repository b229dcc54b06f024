package diagram

// This file draws a closed controller, and the cached values that Show.Controller selects.

import (
	"slices"
	"strings"

	"controllerscope/core/kafka/state"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// cacheFields maps entries of Show.Controller to the fields of ControllerContext.
var cacheFields = map[string]func(cache state.ControllerContextPath) state.Node{
	"brokers":       func(c state.ControllerContextPath) state.Node { return c.LiveBrokers().Node },
	"broker-epochs": func(c state.ControllerContextPath) state.Node { return c.LiveBrokerEpochs().Node },
	"topics":        func(c state.ControllerContextPath) state.Node { return c.AllTopics().Node },
	"assignments":   func(c state.ControllerContextPath) state.Node { return c.Assignments().Node },
	"leaders":       func(c state.ControllerContextPath) state.Node { return c.Leaderships().Node },
	"shutting-down": func(c state.ControllerContextPath) state.Node { return c.ShuttingDownBrokerIDs().Node },
	"deletions":     func(c state.ControllerContextPath) state.Node { return c.TopicsToBeDeleted().Node },
	"reassignments": func(c state.ControllerContextPath) state.Node { return c.PartitionsBeingReassigned().Node },
}

func (s *snapshot) showsController(broker string) bool {
	return !s.hides("controller") && view.ClaimsControl(s.doc, broker)
}

func isCacheField(entry string) bool {
	return cacheFields[entry] != nil || strings.HasPrefix(entry, "metric:")
}

// controller returns a broker's controller, unless it has none or that is open.
func (s *snapshot) controller(broker string) *Controller {
	controller := s.badge(broker)
	if controller == nil || s.isControllerOpen() {
		return pick(broker == s.openBroker, nil, controller)
	}
	for _, name := range keep(s.show.Controller, isCacheField) {
		controller.Fields = append(controller.Fields, s.cacheField(broker, name)...)
	}
	return controller
}

// badge returns a broker's controller without any cached values, or nil.
func (s *snapshot) badge(broker string) *Controller {
	if !s.showsController(broker) {
		return nil
	}
	controller := &Controller{ID: ControllerPrefix + broker, Title: s.format("controller")}
	switch role := view.RoleOf(s.doc, broker); {
	case role != view.Active:
		controller.Stale, controller.Status = true, s.format("status."+string(role))
	case view.IsControllerHeld(s.doc, broker):
		controller.Status = s.format("status.busy")
	}
	if slices.Contains(s.show.Controller, "epoch") {
		controller.Epoch = s.format("value.epoch", "value", state.Context(broker).Epoch().Get(s.doc))
	}
	return controller
}

func (s *snapshot) cacheField(broker, name string) []Item {
	item, cache := Item{ID: CachePrefix + broker + ":" + name, Label: s.format("cache." + name)}, state.Context(broker)
	if field := cacheFields[name]; field != nil {
		item.Path = field(cache).Path
		if name != "broker-epochs" {
			item.Sources = []state.Path{trace.NamesOf(field(cache))}
		}
	}
	var parts []valuePart
	switch metric, isMetric := strings.CutPrefix(name, "metric:"); {
	case isMetric:
		gauge := state.Metric(broker, metric)
		item.Label, item.Path, parts = metric, gauge.Path, []valuePart{{"plain", plain(gauge.Get(s.doc))}}
	case name == "broker-epochs":
		parts = s.cachedEpochs(broker)
	case name == "leaders", name == "assignments":
		if len(s.drawn) > 0 {
			return s.cachedPartitions(item, broker, name)
		}
		parts = literal(s.format("partitions", "count", s.doc.Count(item.Path...)))
	case slices.Contains(workInProgress, name):
		if name == "deletions" {
			item.Note = s.deletionsOnHold(broker)
			item.Sources = append(item.Sources, cache.TopicsIneligibleForDeletion().Path)
		}
		return []Item{s.markedIfStale(broker, s.withPendingWork(item))}
	default:
		parts = []valuePart{{"plain", s.listValue(s.sortedNames(item.Path))}}
	}
	return []Item{s.markedIfStale(broker, s.withValue(item, parts))}
}

// withPendingWork gives an item the names at its path. A change is put in words, because the arrow in
// "orders-0 → none" would read as where the partition is going.
func (s *snapshot) withPendingWork(item Item) Item {
	list := s.listValue(s.sortedNames(item.Path))
	item = s.withValue(item, literal(list))
	before := s.startValue(item.ID).parts
	if len(before) > 0 && before[0].value != list && before[0].value != s.list(nil) {
		item.Value = s.format("cache.was", "list", list, "before", before[0].value)
	}
	return item
}

// cachedEpochs returns parts such as "broker 2: 63 → 89".
func (s *snapshot) cachedEpochs(controller string) []valuePart {
	var parts []valuePart
	epochs := state.Context(controller).LiveBrokerEpochs()
	for _, broker := range s.sortedNames(epochs.Path) {
		epoch := plain(epochs.At(broker).Get(s.doc))
		entry := Item{ID: CachePrefix + controller + ":broker-epochs:" + broker}
		entry = s.withValue(entry, []valuePart{{"plain", epoch}})
		parts = append(parts, valuePart{value: s.format("cache.brokerEpoch", "name", broker, "value", entry.Value)})
	}
	return s.limitParts(parts, maxBrokers)
}

// cachedPartitions splits the field "leaders" or "assignments" into an item per drawn partition.
func (s *snapshot) cachedPartitions(field Item, controller, name string) []Item {
	var items []Item
	cache := state.Context(controller)
	for _, partition := range s.drawn {
		item := Item{
			ID: field.ID + ":" + partition, Label: s.format("cache.partition", "name", partition),
			Path: append(slices.Clone(field.Path), partition),
		}
		var parts []valuePart
		switch {
		case !s.doc.Has(item.Path...):
			item.Style, parts = "absent", noValue()
		case name == "leaders":
			cached := cache.Leadership(partition).Get(s.doc)
			parts = []valuePart{{"leader", s.brokerOrNone(cached.Leader)}, {"isr", s.brokerList(cached.ISR)}}
			leaf := cache.Leadership(partition).Node
			item.Sources = []state.Path{trace.Part(leaf, "leader"), trace.Part(leaf, "isr")}
		default:
			cached := cache.Assignment(partition).Get(s.doc)
			parts = s.assignmentSummary(cached.Replicas, cached.Adding, cached.Removing)
		}
		items = append(items, s.markedIfStale(controller, s.withValue(item, parts)))
	}
	return items
}

// deletionsOnHold names the topics whose deletion has to wait. While a deletion overlaps a reassignment, the
// reader expects one, so it also says if there is none.
func (s *snapshot) deletionsOnHold(broker string) string {
	cache := state.Context(broker)
	held := s.sortedNames(cache.TopicsIneligibleForDeletion().Path)
	overlaps := s.doc.Count(cache.TopicsToBeDeleted().Path...) > 0 &&
		s.doc.Count(cache.PartitionsBeingReassigned().Path...) > 0
	if len(held) == 0 && !overlaps {
		return ""
	}
	return s.format("cache.ineligible", "list", s.list(held))
}
