package main

import (
	"fmt"
	"maps"
	"slices"

	"controllerscope/core/scenario/script"
	"controllerscope/core/trace"
)

// This file prepares the data of the home page, mainly the frames of its animation.

// The home page animates a fast broker restart twice, with and without the broker epoch check
// (KIP-380). Each frame compares a partition's leader according to ZooKeeper and the controller
// cache with that broker's actual role. The frames come from two runs of a lesson.
const (
	animationLesson    = "10-bounce"
	animationPartition = "orders-1"
	runWithCheck       = "main"
	runWithoutCheck    = "museum"
	leaderInZooKeeper  = "zk[/brokers/topics/orders/partitions/1/state].data.leader"
	leaderInController = "ctx[0].partitionLeadershipInfo[orders-1].leader"
)

type homeData struct {
	Frames                 []animationFrame
	LastFrame              animationFrame // shown without JavaScript
	Partition              string
	BounceHref             string // the lesson step that explains the animation
	FirstLesson            lessonSummary
	MinMinutes, MaxMinutes int
	Lessons                map[string]resumeEntry // by lesson ID
}

// resumeEntry labels the link that resumes the most recently opened lesson.
type resumeEntry struct {
	Title string `json:"title"`
	Steps int    `json:"steps"`
}

// animationFrame is the state of both runs at one virtual time.
type animationFrame struct {
	TimeMS  int64      `json:"ms"`
	With    leadership `json:"with"`
	Without leadership `json:"without"`
}

// leadership is each component's view of who leads animationPartition.
type leadership struct {
	ZooKeeper  string `json:"zk"`
	Controller string `json:"ctl"`
	Broker     string `json:"broker"` // the leader according to the controller
	Role       string `json:"role"`   // Broker's role: "leader", "follower", "nothing" or "down"
}

func (b *builder) home(lang string) (homeData, error) {
	bounce, err := b.findStep(animationLesson + "#bounced")
	if err != nil {
		return homeData{}, err
	}
	frames, err := animationFrames(bounce.lesson)
	if err != nil {
		return homeData{}, err
	}
	data := homeData{
		Frames:      frames,
		LastFrame:   frames[len(frames)-1],
		Partition:   animationPartition,
		BounceHref:  bounce.href(),
		FirstLesson: b.summarize(b.lessons[0], lang),
		MinMinutes:  b.lessons[0].Minutes,
		Lessons:     map[string]resumeEntry{},
	}
	for _, l := range b.lessons {
		data.MinMinutes = min(data.MinMinutes, l.Minutes)
		data.MaxMinutes = max(data.MaxMinutes, l.Minutes)
		title := fmt.Sprintf("%d · %s", l.number, l.Texts[lang].Title)
		data.Lessons[l.ID] = resumeEntry{Title: title, Steps: len(l.steps)}
	}
	return data, nil
}

// animationFrames merges the two runs by virtual time, with a frame for every change in either.
func animationFrames(l *tracedLesson) ([]animationFrame, error) {
	with, err := leadershipChanges(l.traces[runWithCheck])
	if err != nil {
		return nil, err
	}
	without, err := leadershipChanges(l.traces[runWithoutCheck])
	if err != nil {
		return nil, err
	}
	times := slices.AppendSeq(slices.Collect(maps.Keys(with)), maps.Keys(without))
	slices.Sort(times)
	var frames []animationFrame
	var frame animationFrame
	for _, ms := range slices.Compact(times) {
		frame.TimeMS = ms
		for i := range max(len(with[ms]), len(without[ms])) {
			if i < len(with[ms]) {
				frame.With = with[ms][i]
			}
			if i < len(without[ms]) {
				frame.Without = without[ms][i]
			}
			frames = append(frames, frame)
		}
	}
	if len(frames) < 3 {
		return nil, fmt.Errorf("lesson %s yields only %d animation frames", l.ID, len(frames))
	}
	return frames, nil
}

// leadershipChanges returns the successive states in a trace, grouped by virtual time.
func leadershipChanges(t *trace.Trace) (map[int64][]leadership, error) {
	inZooKeeper, err := script.ParseExpr(leaderInZooKeeper)
	if err != nil {
		return nil, err
	}
	inController, err := script.ParseExpr(leaderInController)
	if err != nil {
		return nil, err
	}
	changes := map[int64][]leadership{}
	cursor := trace.NewCursor(t)
	var previous leadership
	for i, event := range t.Events {
		cursor.Seek(i)
		leader := formatValue(eval(inController, cursor))
		current := leadership{
			ZooKeeper:  formatValue(eval(inZooKeeper, cursor)),
			Controller: leader,
			Broker:     leader,
			Role:       brokerRole(cursor, leader),
		}
		if current != previous {
			changes[event.TimeMS] = append(changes[event.TimeMS], current)
			previous = current
		}
	}
	return changes, nil
}

func brokerRole(cursor *trace.Cursor, broker string) string {
	if cursor.Doc().Get("broker", broker, "up") != true {
		return "down"
	}
	if role := cursor.Doc().Get("broker", broker, "replica", animationPartition, "role"); role != nil {
		return formatValue(role)
	}
	return "nothing"
}
