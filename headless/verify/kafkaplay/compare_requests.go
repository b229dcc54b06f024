package kafkaplay

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// This file compares the requests between the controller and the brokers in a recording of real
// Kafka with those in the simulation.

// requests compares the control requests and their responses, channel by channel.
//
// Requests to an unreachable broker are compared loosely, because timing decides whether they are
// dropped, sent or retried. Before inter-broker protocol 2.2, requests carry no broker epoch
// (KIP-380), so this applies to all requests to a broker whose epoch ended in the step.
func (c *comparison) requests() {
	want, got := c.requestsByChannel()
	unreachable := func(r *sentRequest) bool {
		if c.observer.normalizer.neverStarted(r.to) {
			return true // The recorder only sees traffic to brokers that it started.
		}
		return c.endedEpochs[r.epoch] || r.epoch == "-1" && c.epochEnded(r.to) || c.crashed[brokerID(r.to)]
	}
	for _, channel := range sortedKeyUnion(want, got) {
		c.unreachableChannel(channel, filter(want[channel], unreachable), filter(got[channel], unreachable))
		c.channel(channel, filter(want[channel], not(unreachable)), filter(got[channel], not(unreachable)))
	}
	c.toControllers()
}

// epochEnded reports whether any epoch of the broker ended in this step.
func (c *comparison) epochEnded(id string) bool {
	for epoch := range c.endedEpochs {
		if strings.HasPrefix(epoch, "E"+id+".") {
			return true
		}
	}
	return false
}

func not(pass func(*sentRequest) bool) func(*sentRequest) bool {
	return func(r *sentRequest) bool { return !pass(r) }
}

func filter(list []*sentRequest, pass func(*sentRequest) bool) (out []*sentRequest) {
	for _, r := range list {
		if pass(r) {
			out = append(out, r)
		}
	}
	return out
}

// unreachableChannel compares the requests to an unreachable broker. Ignoring retries, one side
// must be a subsequence of the other.
func (c *comparison) unreachableChannel(channel string, want, got []*sentRequest) {
	w, g := withoutRetries(want), withoutRetries(got)
	if !isSubsequence(w, g) && !isSubsequence(g, w) {
		c.fail("requests "+channel+" (ended)", strings.Join(w, " "), strings.Join(g, " "))
		return
	}
	c.skip(SkipDyingRequest, max(len(w)-len(g), len(g)-len(w)))
	c.skip(SkipDyingResponse, len(filter(want, func(r *sentRequest) bool {
		return r.response["response"] != noResponse
	})))
}

// withoutRetries returns the text of each request, dropping consecutive duplicates.
func withoutRetries(list []*sentRequest) (out []string) {
	for _, r := range list {
		if t := r.text(); len(out) == 0 || out[len(out)-1] != t {
			out = append(out, t)
		}
	}
	return out
}

// isSubsequence reports whether a is a subsequence of b.
func isSubsequence(a, b []string) bool {
	for _, t := range b {
		if len(a) > 0 && a[0] == t {
			a = a[1:]
		}
	}
	return len(a) == 0
}

// requestsByChannel returns the recorded and the simulated control requests.
func (c *comparison) requestsByChannel() (want, got map[string][]*sentRequest) {
	want, got = map[string][]*sentRequest{}, map[string][]*sentRequest{}
	for _, o := range c.step.Requests {
		r := recordedRequest(o)
		want[r.channel()] = append(want[r.channel()], r)
	}
	for _, r := range c.observer.requests {
		got[r.channel()] = append(got[r.channel()], r)
	}
	return want, got
}

// toControllers compares the AlterIsr and ControlledShutdown requests.
func (c *comparison) toControllers() {
	var all []*sentRequest
	for i, o := range c.step.ToController {
		r := recordedRequest(o)
		r.scripted = c.scheduler.scripted[i]
		all = append(all, r)
	}
	want, got := c.withoutRejected(all), c.withoutRejected(c.observer.toController)
	for _, channel := range sortedKeyUnion(want, got) {
		c.channel(channel, want[channel], got[channel])
	}
}

// withoutRejected groups requests by channel. It drops those rejected with NOT_CONTROLLER, and
// those rejected with STALE_BROKER_EPOCH and retried successfully, because their number depends on
// timing.
func (c *comparison) withoutRejected(all []*sentRequest) map[string][]*sentRequest {
	out := map[string][]*sentRequest{}
	for i, r := range all {
		switch r.response["response"] {
		case kafka.NOT_CONTROLLER.Error():
			c.skip(SkipRetry, 1)
			continue
		case kafka.STALE_BROKER_EPOCH.Error():
			if !r.scripted && slices.ContainsFunc(all[i+1:], r.retriedBy) {
				c.skip(SkipRetry, 1)
				continue
			}
		}
		channel := "controller " + r.channel()
		out[channel] = append(out[channel], r)
	}
	return out
}

// retriedBy reports whether later is a successful AlterIsr from the same broker that includes all
// of r's changes.
func (r *sentRequest) retriedBy(later *sentRequest) bool {
	again := sortedTexts(later.fields["partitions"])
	return r.from == later.from && r.fields["kind"] == (request.AlterIsr{}).Kind() &&
		later.response["response"] == kafka.NONE.Error() &&
		!slices.ContainsFunc(sortedTexts(r.fields["partitions"]), func(p string) bool {
			return !slices.Contains(again, p)
		})
}

func (c *comparison) channel(channel string, want, got []*sentRequest) {
	for i := range max(len(want), len(got)) {
		path := fmt.Sprintf("requests %s #%d", channel, i+1)
		switch {
		case i >= len(got):
			c.fail(path, want[i].text(), "no request")
		case i >= len(want):
			c.fail(path, "no request", got[i].text())
		case want[i].text() != got[i].text():
			c.fail(path, want[i].text(), got[i].text())
			return // Later requests are probably misaligned.
		default:
			c.response(path, want[i], got[i])
		}
	}
}

// response compares two responses, unless the step ended before one of them arrived.
func (c *comparison) response(path string, want, got *sentRequest) {
	if want.response["response"] == noResponse {
		c.skip(SkipKafkaResponse, 1)
		return
	}
	if got.response["response"] == noResponse {
		c.skip(SkipModelResponse, 1)
		return
	}
	if w, g := canonical(want.response["response"]), canonical(got.response["response"]); w != g {
		c.fail(path+" response", w, g)
	}
	for _, part := range responseLists {
		if w, g := sortedTexts(want.response[part]), sortedTexts(got.response[part]); !slices.Equal(w, g) {
			c.fail(path+" "+part, canonical(w), canonical(g))
		}
	}
}

// responseLists are the fields of a response that are compared as sets.
var responseLists = []string{"partitionResponses", "remaining"}

// sameResponse reports whether two requests got equal responses.
func (r *sentRequest) sameResponse(s *sentRequest) bool {
	return canonical(r.response["response"]) == canonical(s.response["response"]) &&
		!slices.ContainsFunc(responseLists, func(part string) bool {
			return !slices.Equal(sortedTexts(r.response[part]), sortedTexts(s.response[part]))
		})
}

func (r *sentRequest) channel() string { return r.from + "→" + r.to }

// text returns the request in a canonical form for comparison. Live brokers and leaders are sorted,
// because Kafka's order varies between runs, and so are the partitions of AlterIsr, which is an
// input. In all other requests the order of partitions is significant.
func (r *sentRequest) text() string {
	o := object{}
	for k, v := range r.fields {
		switch k {
		case "liveBrokers", "liveLeaders":
			o[k] = sortedTexts(v)
		case "partitions":
			if r.fields["kind"] == "AlterIsr" {
				v = sortedTexts(v)
			}
			o[k] = v
		default:
			o[k] = v
		}
	}
	return canonical(o)
}

func sortedTexts(v any) []string {
	list, _ := v.([]any)
	out := []string{}
	for _, x := range list {
		out = append(out, canonical(x))
	}
	slices.Sort(out)
	return out
}

// topicIDsSince is the first version of each request that has topic IDs (KIP-516).
var topicIDsSince = map[string]int{"LeaderAndIsr": 5, "UpdateMetadata": 7}

// recordedRequest converts a recorded request. Simulated requests always have every field, so the
// fields that an older version lacks get their defaults.
func recordedRequest(o object) *sentRequest {
	r := &sentRequest{
		from:     stringOf(o["from"]),
		to:       stringOf(o["to"]),
		epoch:    stringOf(o["brokerEpoch"]),
		fields:   object{},
		response: object{},
	}
	for k, v := range o {
		switch k {
		case "from", "to", "version":
		case "response", "partitionResponses", "remaining":
			r.response[k] = v
		default:
			r.fields[k] = v
		}
	}
	if o.number("brokerEpoch") > 0 {
		r.epoch, r.fields["brokerEpoch"] = unnamedEpoch, unnamedEpoch
	}
	if v := o.number("version"); v >= 0 && v < topicIDsSince[o.text("kind")] {
		addZeroTopicIDs(r.fields)
	}
	if v := o.number("version"); v >= 0 {
		addDefaultFields(r.fields, v)
	}
	return r
}

// fieldsSince lists per-partition fields with the request version that added them and their
// default.
var fieldsSince = map[string][]struct {
	version int
	field   string
	absent  any
}{
	"LeaderAndIsr":   {{1, "isNew", false}, {3, "adding", []any{}}, {3, "removing", []any{}}},
	"UpdateMetadata": {{4, "offline", []any{}}},
	"StopReplica":    {{3, "leaderEpoch", int32(kafka.NoEpoch)}},
}

// addDefaultFields fills in the per-partition fields that the given version lacks.
func addDefaultFields(fields object, version int) {
	kind, _ := fields["kind"].(string)
	list, _ := fields["partitions"].([]any)
	partitions := make([]any, len(list))
	for i, x := range list {
		p, _ := x.(map[string]any)
		p = maps.Clone(p)
		for _, f := range fieldsSince[kind] {
			if _, ok := p[f.field]; version < f.version && !ok {
				p[f.field] = f.absent
			}
		}
		partitions[i] = p
	}
	if list != nil {
		fields["partitions"] = partitions
	}
}

func addZeroTopicIDs(fields object) {
	if fields["kind"] == "LeaderAndIsr" {
		fields["type"] = 0
	}
	list, _ := fields["partitions"].([]any)
	partitions := make([]any, len(list))
	for i, x := range list {
		p, _ := x.(map[string]any)
		p = maps.Clone(p)
		p["topicId"] = "id:none"
		partitions[i] = p
	}
	fields["partitions"] = partitions
}
