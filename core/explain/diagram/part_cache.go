package diagram

// This file draws the open controller's cache. The brokers or the topics in it are put beside those that the
// controller has just read. The conclusion comes from the trace event in which the controller draws it.

import (
	"cmp"
	"maps"
	"path"
	"slices"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
)

// comparedLists maps the entries of Show.Controller that are drawn as a table to the znode that lists them.
var comparedLists = map[string]string{
	"brokers": zkdata.BrokerIDsPath, "broker-epochs": zkdata.BrokerIDsPath, "topics": zkdata.TopicsPath,
}

// workInProgress lists the fields that the cache shows by default, while they are not empty.
var workInProgress = []string{"shutting-down", "deletions", "reassignments"}

// The numbers of columns that fit.
const (
	maxBrokerColumns = 10
	maxTopicColumns  = 4
)

// cacheEntries returns the field to draw as a table, if any, and the others. If the author has listed none,
// they are those that the controller works on in the scene.
func (s *scope) cacheEntries() (table string, others []string) {
	fields := keep(s.show.Controller, isCacheField)
	if len(fields) == 0 {
		fields = s.defaultCacheFields()
	}
	for _, field := range fields {
		if comparedLists[field] != "" && table == "" {
			table = field
		} else {
			others = append(others, field)
		}
	}
	return table, others
}

func (s *scope) defaultCacheFields() []string {
	defer s.cursor.Seek(s.cursor.Index())
	s.cursor.Seek(s.to)
	table := "brokers"
	for _, event := range s.currentWork() {
		switch e := event.Data.(type) {
		case events.TopicsChanged:
			table = "topics"
		case events.BrokersChanged:
			table = pick(len(e.Bounced) > 0, "broker-epochs", "brokers")
		}
	}
	return append([]string{table}, keep(workInProgress, func(field string) bool {
		return slices.ContainsFunc([]int{s.from, s.to}, func(event int) bool {
			s.cursor.Seek(event)
			return s.doc.Has(cacheFields[field](state.Context(s.host)).Path...)
		})
	})...)
}

func (s *scope) cacheChange(event *trace.Event) string {
	switch event.Data.(type) {
	case events.BrokersChanged:
		return pick(comparedLists[s.cacheTable] == zkdata.BrokerIDsPath, event.Name(), "")
	case events.TopicsChanged:
		return pick(s.cacheTable == "topics", event.Name(), "")
	}
	for _, name := range append([]string{s.cacheTable}, s.cacheItems...) {
		field := cacheFields[name]
		changesField := func(diff trace.Diff) bool {
			path := field(state.Context(s.host)).Path
			return len(diff.Path) >= len(path) && slices.Equal(diff.Path[:len(path)], path)
		}
		if field != nil && slices.ContainsFunc(event.Diff, changesField) {
			return event.Name()
		}
	}
	return ""
}

func (s *scope) fillCache(part *Part) {
	if s.cacheTable != "" {
		part.Table = s.comparisonWithRead(s.cacheTable)
		if !s.comparesRead {
			part.Table.Rows = part.Table.Rows[:2]
			for i, column := range part.Table.Columns {
				part.Table.Columns[i].Cells = column.Cells[:1]
			}
		}
	}
	for _, field := range s.cacheItems {
		part.Items = append(part.Items, s.cacheField(s.host, field)...)
	}
}

func (s *scope) cacheSummary() string {
	live := s.sortedNames(state.Context(s.host).LiveBrokerEpochs().Path)
	if len(live) > maxBrokers {
		return s.text.Format("part.cache.liveCount", "count", len(live))
	}
	return s.text.Format("part.cache.live", "list", s.list(live))
}

// cachedList returns the value to show for each broker or topic in the cache.
func (s *scope) cachedList(field string) map[string]string {
	values, cache := map[string]string{}, state.Context(s.host)
	for _, name := range s.doc.Names(cacheFields[field](cache).Path...) {
		values[name] = s.text.Format("part.cache.cached." + pick(field == "topics", "topic", "broker"))
		if field == "broker-epochs" {
			values[name] = plain(cache.LiveBrokerEpochs().At(name).Get(s.doc))
		}
	}
	return values
}

// justRead is like cachedList for the latest listing of the controller's current work. It also returns the event
// at which that arrived. The values are nil if there is none, and empty for epochs that have yet to arrive.
func (s *scope) justRead(field string) (values map[string]string, arrived int) {
	work := s.currentWork()
	for _, reply := range s.cacheReads[s.host] {
		switch isNew := len(work) > 0 && reply.sent >= work[0].Index; {
		case !isNew || reply.lost || reply.arrives > s.cursor.Index() || s.unarrived[reply]:
		case reply.operation == "children" && reply.znode == comparedLists[field]:
			values, arrived = map[string]string{}, reply.arrives
			children := reply.result.children
			for _, child := range pick(field == "topics", children, keep(children, isBrokerID)) {
				values[child] = pick(field == "broker-epochs", "", s.text.Format("part.cache.listed"))
			}
		case values == nil || field == "topics" || path.Dir(reply.znode) != zkdata.BrokerIDsPath:
		case reply.reaction > s.cursor.Index(): // the controller gets the results of a batch all at once
		case !reply.result.exists && reply.failure == "": // it has gone since the listing
			delete(values, path.Base(reply.znode))
		case field == "broker-epochs":
			values[path.Base(reply.znode)] = reply.result.czxid
		}
	}
	return values, arrived
}

// readsList reports whether the controller has read the list in the cache's table by the end of the scene.
func (s *scope) readsList() bool {
	defer s.cursor.Seek(s.cursor.Index())
	s.cursor.Seek(s.to)
	read, _ := s.justRead(s.cacheTable)
	return read != nil
}

// findings returns what the controller has concluded about brokers or topics since an event.
func (s *scope) findings(field string, since int) map[string]string {
	found := map[string]string{}
	add := func(finding string, brokers []kafka.BrokerID) {
		for _, broker := range brokers {
			found[broker.String()] = finding
		}
	}
	for _, event := range s.trace.Events[since : s.cursor.Index()+1] {
		if event.Process() != s.host {
			continue
		}
		if e, ok := event.Data.(events.BrokersChanged); ok && field != "topics" {
			add("joined", e.New)
			add("dead", e.Dead)
			add("bounced", e.Bounced)
		} else if e, ok := event.Data.(events.TopicsChanged); ok && field == "topics" {
			for _, topic := range e.New {
				found[topic] = "created"
			}
		}
	}
	return found
}

func (s *scope) comparisonWithRead(field string) *Table {
	now, cached := s.cursor.Index(), s.cachedList(field)
	read, arrived := s.justRead(field)
	// compared is the cache that the listing met, and opening the same or, if later, that at the start of the scene.
	compared, opening, found := cached, cached, map[string]string{}
	if read != nil {
		found = s.findings(field, arrived)
		s.cursor.Seek(arrived - 1)
		compared = s.cachedList(field)
		s.cursor.Seek(max(s.from, arrived-1))
		opening = s.cachedList(field)
		s.cursor.Seek(now)
	}
	label := func(row string) string { return s.text.Format("part.cache." + field + "." + row) }
	table := &Table{Title: label("title"), Rows: []string{"", label("cached"), label("read")}}
	absent := s.text.Format("part.cache.absent")
	names := slices.Concat(slices.Collect(maps.Keys(cached)), slices.Collect(maps.Keys(compared)),
		slices.Collect(maps.Keys(read)), pick(field == "topics", nil, keep(s.nodes, isBrokerID)))
	slices.SortFunc(names, compareNumbered)
	for _, name := range slices.Compact(names) {
		column := Column{Title: pick(field == "topics", name, s.title(processID(name))), Decisive: found[name] != ""}
		inCache := cmp.Or(cached[name], absent)
		if old := pick(opening[name] != cached[name], opening[name], compared[name]); old != cached[name] {
			inCache = changeText(cmp.Or(old, absent), cmp.Or(cached[name], s.text.Format("part.cache.removed")))
		}
		value, isListed := read[name]
		_, wasCached := compared[name]
		isSame := wasCached == isListed && (field != "broker-epochs" || value == compared[name])
		switch {
		case found[name] == "bounced" && cached[name] != compared[name]:
			column.Verdict = s.text.Format("part.cache.bounced." + pick(cached[name] == "", "failure", "startup"))
		case column.Decisive:
			column.Verdict = s.text.Format("part.cache." + found[name])
		case read != nil && isSame:
			column.Verdict = s.text.Format("part.cache.same")
		}
		if read != nil && !isListed {
			value = s.text.Format("part.cache.missing")
		}
		column.Cells = []Cell{{Text: inCache}, {Text: value}}
		table.Columns = append(table.Columns, column)
	}
	if len(table.Columns) == 0 {
		table.Columns = []Column{{Cells: []Cell{{Text: absent}, {Text: pick(read != nil, absent, "")}}}}
	}
	s.limitColumns(table, pick(field == "topics", maxTopicColumns, maxBrokerColumns))
	return table
}

// limitColumns drops columns from the right, the decisive ones last, and says how many.
func (s *scope) limitColumns(table *Table, limit int) {
	omitted := len(table.Columns) - limit
	if omitted <= 0 {
		return
	}
	room := limit - len(keep(table.Columns, func(c Column) bool { return c.Decisive }))
	table.Columns = keep(table.Columns, func(c Column) bool {
		if !c.Decisive {
			room--
		}
		return c.Decisive || room >= 0
	})[:limit]
	table.Note = s.format("more", "count", omitted)
}
