package diagram

// This file draws the config notifications in the time view. Each is a card, which drifts to the left as it ages.
// Each broker has a bookmark at the last one that it has read, and a window of the ages that it would not purge.

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/state"
	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/trace"
	"controllerscope/core/trace/view"
)

// maxCards is the number of cards that fit side by side on a phone.
const maxCards = 6

// notification is a child of /config/changes.
type notification struct {
	path, entity     string
	number           int64
	ctimeMS          int64    // by ZooKeeper's clock
	created, deleted int      // event indexes
	readers          []string // the clients that read it in the trace
}

func (n *notification) cardID() string { return ZnodePrefix + n.path }

var (
	anyCtime = state.Znode(state.Any).Ctime()
	anyMtime = state.Znode(state.Any).Mtime()
)

func isNotification(znode string) bool {
	return strings.HasPrefix(znode, zkdata.ConfigChangesPath+"/config_change_")
}

// addNotification indexes the creation or the deletion of a notification.
func (x *indexer) addNotification(event *trace.Event, znode string, ctime any) {
	if ctime == nil {
		if n := x.notificationsByPath[znode]; n != nil {
			n.deleted = event.Index
		}
		return
	}
	n := &notification{path: znode, created: event.Index, deleted: never}
	n.number, _ = strconv.ParseInt(sequenceNumber(znode)[1:], 10, 64)
	n.ctimeMS, _ = state.ParseTime(anyCtime.Decode(ctime))
	entity := dynconfig.NotifiedEntity([]byte(state.Znode(znode).Data().Get(x.doc)))
	n.entity = cmp.Or(strings.TrimPrefix(entity, "topics/"), "?")
	x.notifications, x.notificationsByPath[znode] = append(x.notifications, n), n
}

// createdMS returns the virtual time at which a notification was created.
func (s *snapshot) createdMS(n *notification) int64 {
	if s.wallClockMS != 0 {
		return n.ctimeMS - s.wallClockMS
	}
	// Without a write in the trace, ZooKeeper's clock is known only from when the first broker started.
	started, _ := state.ParseTime(state.Znode(zkdata.ConfigChangesPath).Ctime().Get(s.doc))
	return n.ctimeMS - started
}

func changesCard(event *trace.Event) bool {
	return slices.ContainsFunc(event.Diff, func(diff trace.Diff) bool {
		return anyCtime.Matches(diff.Path) && isNotification(anyCtime.Keys(diff.Path)[0])
	})
}

// readPosition returns a broker's lastExecutedChange. It reports false for one that is not listening.
func (s *snapshot) readPosition(broker string) (number int64, ok bool) {
	return state.NotificationListener(broker, zkdata.ConfigChangesPath).LastExecutedChange().Lookup(s.doc)
}

// isUnreadByAny reports whether a broker that is listening has yet to read a notification.
func (s *snapshot) isUnreadByAny(n *notification) bool {
	return slices.ContainsFunc(s.nodes, func(broker string) bool {
		position, ok := s.readPosition(broker)
		return ok && position < n.number
	})
}

// visibleNotifications returns those that exist, and the deleted ones that are still on the axis, oldest first.
func (p *timePlan) visibleNotifications(s *snapshot) []*notification {
	return keep(s.notifications, func(n *notification) bool {
		return n.created <= s.event && (n.deleted > p.from || s.createdMS(n) >= s.nowMS+p.axis.fromMS)
	})
}

func (p *timePlan) cardsLane() *laneSource {
	lane := Lane{ID: ZnodePrefix + zkdata.ConfigChangesPath, Kind: CardsLane, Label: zkdata.ConfigChangesPath}
	return &laneSource{Lane: lane, finish: func(s *snapshot, lane *Lane) {
		lane.ExpiryMS = s.nowMS - dynconfig.ExpirationMS
		for _, group := range s.groupNotifications(p.visibleNotifications(s)) {
			newest := group[len(group)-1]
			card := Mark{
				ID: newest.cardID(), AtMS: s.createdMS(newest), Title: sequenceNumber(newest.path),
				Subtitles: []string{newest.entity}, Style: pick(newest.created > s.from, "changed", "plain"),
			}
			minutes := (s.nowMS - card.AtMS + minuteMS/2) / minuteMS
			card.Texts = s.texts(pick(minutes == 0, "card.new", "card.age"), "value", minutes)
			if newest.deleted <= s.event {
				// With its topic's name, it would seem to say that the topic is deleted.
				card.Subtitles, card.Texts, card.Style = nil, s.texts("card.deleted"), "absent"
			}
			if len(group) > 1 {
				card.Subtitles = s.texts("card.more", "count", len(group)-1)
			}
			lane.Marks = append(lane.Marks, card)
		}
	}}
}

// groupNotifications merges the oldest notifications with their like until the rest fit. Those that a broker
// has yet to read keep their own cards, unless they alone are too many.
func (s *snapshot) groupNotifications(all []*notification) (groups [][]*notification) {
	type fate struct{ isDeleted, isExpired, isUnread bool }
	var previous fate
	for i, n := range all {
		current := fate{n.deleted <= s.event, s.nowMS-s.createdMS(n) > dynconfig.ExpirationMS, s.isUnreadByAny(n)}
		remaining := len(all) - i
		if i > 0 && current == previous && remaining+pick(current.isUnread, 0, len(groups)) > maxCards {
			groups[len(groups)-1] = append(groups[len(groups)-1], n)
		} else {
			groups = append(groups, []*notification{n})
		}
		previous = current
	}
	return groups
}

// addStoredConfigs gives ZooKeeper's row its own copies of the configs that the brokers' rows show.
func addStoredConfigs(s *snapshot, row *Row) {
	for _, field := range s.show.Brokers {
		if entityType, entity, key, ok := parseConfigField(field); ok && entity != "" {
			znode := zkdata.ConfigEntityPath(entityType, entity)
			config, _ := zkdata.DecodeConfig(znode, []byte(readZnode(s.doc, znode).data))
			value := pick(config[key] == "", s.format("default"), configValue(s.text, key, config[key]))
			item := Item{ID: ZnodePrefix + znode, Label: entity + " " + key, Path: state.Znode(znode).Path}
			row.Facts = append(row.Facts, s.withValue(item, []valuePart{{"plain", value}}))
		}
	}
}

// stallLane follows whether a broker is unable to process notifications.
func stallLane(broker string) *laneSource {
	return &laneSource{sample: func(s *snapshot) laneValue {
		isStalled := view.IsPaused(s.doc, broker) || view.IsBlocked(s.doc, state.ThreadRoute(broker, "config"))
		return pick(isStalled, laneValue{key: "stalled"}, laneValue{})
	}}
}

func (p *timePlan) bookmarkLane(broker string, stalls *laneSource) *laneSource {
	reads := &laneSource{Lane: Lane{ID: BookmarkPrefix + broker, Kind: BookmarkLane}}
	reads.sample = func(s *snapshot) laneValue {
		position, ok := s.readPosition(broker)
		return pick(ok && position >= 0, laneValue{key: "bookmark", arg: "#" + plain(position)}, laneValue{})
	}
	reads.finish = func(s *snapshot, lane *Lane) {
		position, ok := s.readPosition(broker)
		if !ok {
			return
		}
		bookmark := Mark{AtMS: s.nowMS + p.axis.fromMS, Style: "plain"}
		bookmark.Texts = s.texts(pick(position < 0, "bookmark.none", "bookmark"), "value", "#"+plain(position))
		var missed *Mark
		for _, n := range p.visibleNotifications(s) {
			switch isDeleted := n.deleted <= s.event; {
			case n.number == position:
				bookmark.AtMS = s.createdMS(n)
				if read := reads.at(s.event); read.event > p.from && read.fromMS-bookmark.AtMS >= secondMS {
					late := s.texts("bookmark.late", "value", read.arg, "time", s.roughly(read.fromMS-bookmark.AtMS))
					bookmark.Texts = append(late, bookmark.Texts...)
				}
			case missed != nil, !s.isDue(n, broker, position):
			case isDeleted:
				key := pick(stalls.at(n.deleted).key != "", "bookmark.missedInStall", "bookmark.missed")
				texts := s.texts(key, "value", sequenceNumber(n.path))
				missed = &Mark{AtMS: s.createdMS(n), Texts: texts, Style: "problem"}
			case n.number > position && stalls.at(s.event).key != "": // else it is only milliseconds behind
				texts := s.texts("bookmark.unread", "value", sequenceNumber(n.path))
				missed = &Mark{AtMS: s.createdMS(n), Texts: texts, Style: "absent"}
			}
		}
		lane.Marks = []Mark{bookmark}
		if missed != nil {
			lane.Marks = append(lane.Marks, *missed)
		}
	}
	return reads
}

// isDue reports whether a broker with a read position should have read a notification, but has not. A broker loads
// every config when it starts, so it needs none from before that.
func (s *snapshot) isDue(n *notification, broker string, position int64) bool {
	if n.created < 0 && n.number < position { // it may have been read before the trace began
		return false
	}
	hasRestarted := len(s.lifecycle[broker].between(n.created, s.event)) > 0
	return !hasRestarted && (n.deleted > s.event || !slices.Contains(n.readers, broker))
}

// windowLane shows the test in ZkNodeChangeNotificationListener.purgeObsoleteNotifications: the broker's own
// time less a notification's creation time, against 15 minutes.
func (p *timePlan) windowLane(broker string) *laneSource {
	lane := &laneSource{Lane: Lane{ID: WindowPrefix + broker, Kind: WindowLane}}
	lane.sample = func(s *snapshot) laneValue {
		skewMS := state.ClockSkew(broker).Get(s.doc)
		key := pick(skewMS > 0, "clock.fast", pick(skewMS < 0, "clock.slow", "clock.right"))
		return laneValue{key: key, arg: s.text.Duration(max(skewMS, -skewMS))}
	}
	sample := lane.sample
	lane.finish = func(s *snapshot, lane *Lane) {
		if _, ok := s.readPosition(broker); !ok {
			return
		}
		skewMS := state.ClockSkew(broker).Get(s.doc)
		clockMS := s.nowMS + skewMS
		limitMS := clockMS - dynconfig.ExpirationMS
		expired := Bar{FromMS: s.nowMS + p.axis.fromMS, ToMS: limitMS, Style: pick(skewMS > 0, "problem", "gap")}
		expired.Texts = s.texts(pick(s.hasTriedInVain(broker), "window.tried", "window.expired"))
		lane.Bars = []Bar{expired, {FromMS: limitMS, ToMS: clockMS, Texts: s.texts("window.kept"), Style: "follower"}}
		clock := Mark{ID: ClockPrefix + broker, AtMS: clockMS, Style: "plain"}
		value := sample(s)
		if skewMS != 0 {
			clock.Texts, clock.Style = s.texts(value.key, "value", value.arg), "problem"
		}
		lane.Marks = []Mark{clock}
	}
	return lane
}

// hasTriedInVain reports whether a broker has tried to purge in the scene so far, but another was always faster.
func (s *snapshot) hasTriedInVain(broker string) bool {
	attempts := keep(s.purges[broker], func(t *transfer) bool { return s.from < t.arrives && t.arrives <= s.event })
	return len(attempts) > 0 && !slices.ContainsFunc(attempts, func(t *transfer) bool { return t.failure == "" })
}
