//go:build unix

package recorder

import (
	"cmp"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"log"
	"net"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// This file implements the proxy that decodes and records the requests between real Kafka brokers
// and their controller, with the responses.

// A kafkaProxy listens on a broker's advertised port and captures the control plane requests that
// pass through: LeaderAndIsr, UpdateMetadata, StopReplica, ControlledShutdown and AlterIsr.
type kafkaProxy struct {
	tcpProxy
	capture  *capture
	firewall *firewall
	broker   int
}

// A kafkaCall is a captured request that awaits its response.
type kafkaCall struct {
	request kmsg.Request
	fields  object
}

func (p *kafkaProxy) serve(client, server net.Conn) {
	var inFlight sync.Map   // correlation ID -> kafkaCall
	var sender atomic.Int32 // broker ID, or 0 for a client
	passFirewall := func() {
		if peer := int(sender.Load()); peer != 0 {
			p.firewall.pass(p.broker, peer)
		}
	}
	go forward(server, client, func(body []byte) bool {
		sender.Store(int32(sendingBroker(body)))
		passFirewall()
		if req, id := decodeControlRequest(body); req != nil {
			fields := p.describeRequest(req)
			inFlight.Store(id, kafkaCall{req, fields})
			p.capture.update(func() { p.capture.requests = append(p.capture.requests, fields) })
		}
		return true
	})
	forward(client, server, func(body []byte) bool {
		passFirewall()
		if len(body) >= 4 {
			if call, ok := inFlight.LoadAndDelete(binary.BigEndian.Uint32(body)); ok {
				p.capture.update(func() { p.addResponse(call.(kafkaCall), body) })
			}
		}
		return true
	})
}

// decodeControlRequest decodes a control plane request. It returns nil for any other request.
func decodeControlRequest(body []byte) (req kmsg.Request, correlationID uint32) {
	if len(body) < 10 {
		return nil, 0
	}
	key := kmsg.Key(binary.BigEndian.Uint16(body))
	version := int16(binary.BigEndian.Uint16(body[2:]))
	correlationID, body = binary.BigEndian.Uint32(body[4:]), body[8:]
	switch key {
	case kmsg.LeaderAndISR, kmsg.StopReplica, kmsg.UpdateMetadata, kmsg.ControlledShutdown, kmsg.AlterPartition:
	default:
		return nil, 0
	}
	// Skip the client ID, which only ControlledShutdown v0 lacks.
	if key != kmsg.ControlledShutdown || version > 0 {
		body = body[2+max(0, int16(binary.BigEndian.Uint16(body))):]
	}
	req = key.Request()
	req.SetVersion(version)
	if req.IsFlexible() {
		body = body[1:] // empty tagged fields
	}
	if err := req.ReadFrom(body); err != nil {
		log.Printf("decode %s v%d: %v", key.Name(), version, err)
		return nil, 0
	}
	return req, correlationID
}

// describeRequest converts a request to its recorded form, omitting fields that its version lacks.
func (p *kafkaProxy) describeRequest(req kmsg.Request) object {
	version, ports := req.GetVersion(), p.capture.ports
	m := object{"to": p.broker, "version": version, "response": "none"}
	switch q := req.(type) {
	case *kmsg.LeaderAndISRRequest:
		m["kind"], m["from"], m["epoch"] = "LeaderAndIsr", q.ControllerID, q.ControllerEpoch
		m["brokerEpoch"] = brokerEpoch(q.BrokerEpoch)
		if version >= 5 {
			m["type"] = q.Type
		}
		partitions := []any{}
		add := func(topic, id string, x kmsg.LeaderAndISRRequestTopicPartition) {
			o := object{
				"topic":           topic,
				"partition":       x.Partition,
				"controllerEpoch": x.ControllerEpoch,
				"leader":          x.Leader,
				"leaderEpoch":     x.LeaderEpoch,
				"isr":             x.ISR,
				"zkVersion":       x.ZKVersion,
				"replicas":        x.Replicas,
			}
			if version >= 3 {
				o["adding"], o["removing"] = x.AddingReplicas, x.RemovingReplicas
			}
			if version >= 1 {
				o["isNew"] = x.IsNew
			}
			if id != "" {
				o["topicId"] = topicUUID(id)
			}
			partitions = append(partitions, o)
		}
		for _, x := range q.PartitionStates {
			add(x.Topic, "", x)
		}
		for _, t := range q.TopicStates {
			id := ""
			if version >= 5 {
				id = base64.RawURLEncoding.EncodeToString(t.TopicID[:])
			}
			for _, x := range t.PartitionStates {
				add(t.Topic, id, x)
			}
		}
		m["partitions"] = partitions
		leaders := []any{}
		for _, l := range q.LiveLeaders {
			leaders = append(leaders, l.BrokerID)
		}
		m["liveLeaders"] = leaders
	case *kmsg.UpdateMetadataRequest:
		m["kind"], m["from"], m["epoch"] = "UpdateMetadata", q.ControllerID, q.ControllerEpoch
		m["brokerEpoch"] = brokerEpoch(q.BrokerEpoch)
		partitions := []any{}
		add := func(topic, id string, x kmsg.UpdateMetadataRequestTopicPartition) {
			o := object{
				"topic":           topic,
				"partition":       x.Partition,
				"controllerEpoch": x.ControllerEpoch,
				"leader":          x.Leader,
				"leaderEpoch":     x.LeaderEpoch,
				"isr":             x.ISR,
				"zkVersion":       x.ZKVersion,
				"replicas":        x.Replicas,
			}
			if version >= 4 {
				o["offline"] = x.OfflineReplicas
			}
			if id != "" {
				o["topicId"] = topicUUID(id)
			}
			partitions = append(partitions, o)
		}
		for _, x := range q.PartitionStates {
			add(x.Topic, "", x)
		}
		for _, t := range q.TopicStates {
			id := ""
			if version >= 7 {
				id = base64.RawURLEncoding.EncodeToString(t.TopicID[:])
			}
			for _, x := range t.PartitionStates {
				add(t.Topic, id, x)
			}
		}
		m["partitions"] = partitions
		// The wire order of live brokers differs from run to run.
		slices.SortFunc(q.LiveBrokers, func(a, b kmsg.UpdateMetadataRequestLiveBroker) int {
			return cmp.Compare(a.ID, b.ID)
		})
		brokers := []any{}
		for _, l := range q.LiveBrokers {
			o := object{"id": l.ID}
			if l.Rack != nil {
				o["rack"] = *l.Rack
			}
			if len(l.Endpoints) != 1 || l.Endpoints[0].ListenerName != "PLAINTEXT" ||
				l.Endpoints[0].Port != int32(ports.advertised(int(l.ID))) {
				var endpoints []any
				for _, e := range l.Endpoints {
					endpoints = append(endpoints,
						ports.abbreviate(fmt.Sprintf("%s://%s:%d", e.ListenerName, e.Host, e.Port)))
				}
				o["endpoints"] = endpoints
			}
			brokers = append(brokers, o)
		}
		m["liveBrokers"] = brokers
	case *kmsg.StopReplicaRequest:
		m["kind"], m["from"], m["epoch"] = "StopReplica", q.ControllerID, q.ControllerEpoch
		m["brokerEpoch"] = brokerEpoch(q.BrokerEpoch)
		partitions := []any{}
		for _, t := range q.Topics {
			if version == 0 {
				partitions = append(partitions, object{"topic": t.Topic, "partition": t.Partition,
					"delete": q.DeletePartitions})
			}
			for _, x := range t.Partitions {
				partitions = append(partitions, object{"topic": t.Topic, "partition": x, "delete": q.DeletePartitions})
			}
			for _, x := range t.PartitionStates {
				partitions = append(partitions, object{
					"topic":       t.Topic,
					"partition":   x.Partition,
					"leaderEpoch": x.LeaderEpoch,
					"delete":      x.Delete,
				})
			}
		}
		m["partitions"] = partitions
	case *kmsg.ControlledShutdownRequest:
		m["kind"], m["from"] = "ControlledShutdown", q.BrokerID
		m["brokerEpoch"] = brokerEpoch(q.BrokerEpoch)
	case *kmsg.AlterPartitionRequest:
		m["kind"], m["from"] = "AlterIsr", q.BrokerID
		m["brokerEpoch"] = brokerEpoch(q.BrokerEpoch)
		partitions := []any{}
		for _, t := range q.Topics {
			for _, x := range t.Partitions {
				partitions = append(partitions, object{
					"topic":       t.Topic,
					"partition":   x.Partition,
					"leaderEpoch": x.LeaderEpoch,
					"newIsr":      x.NewISR,
					"zkVersion":   x.PartitionEpoch,
				})
			}
		}
		m["partitions"] = partitions
	}
	return m
}

// addResponse adds the response to a captured request. The caller must hold capture.mu.
func (p *kafkaProxy) addResponse(call kafkaCall, body []byte) {
	resp, err := decodeKafkaResponse(call.request, body)
	if err != nil {
		log.Printf("decode response to %T: %v", call.request, err)
		return
	}
	var topLevel int16
	var partitions []any
	addError := func(topic string, partition int32, code int16) {
		if code != 0 {
			partitions = append(partitions, object{"topic": topic, "partition": partition,
				"error": kafkaErrorName(code)})
		}
	}
	switch r := resp.(type) {
	case *kmsg.LeaderAndISRResponse:
		topLevel = r.ErrorCode
		for _, x := range r.Partitions {
			addError(x.Topic, x.Partition, x.ErrorCode)
		}
		for _, t := range r.Topics {
			id := base64.RawURLEncoding.EncodeToString(t.TopicID[:])
			for _, x := range t.Partitions {
				addError(p.capture.topicName(id), x.Partition, x.ErrorCode)
			}
		}
	case *kmsg.StopReplicaResponse:
		topLevel = r.ErrorCode
		for _, x := range r.Partitions {
			addError(x.Topic, x.Partition, x.ErrorCode)
		}
	case *kmsg.UpdateMetadataResponse:
		topLevel = r.ErrorCode
	case *kmsg.ControlledShutdownResponse:
		topLevel = r.ErrorCode
		remaining := []any{}
		for _, x := range r.PartitionsRemaining {
			remaining = append(remaining, object{"topic": x.Topic, "partition": x.Partition})
		}
		call.fields["remaining"] = remaining
	case *kmsg.AlterPartitionResponse:
		topLevel = r.ErrorCode
		for _, t := range r.Topics {
			for _, x := range t.Partitions {
				o := object{"topic": t.Topic, "partition": x.Partition}
				if x.ErrorCode != 0 {
					o["error"] = kafkaErrorName(x.ErrorCode)
				} else {
					o["leader"] = x.LeaderID
					o["leaderEpoch"] = x.LeaderEpoch
					o["isr"] = x.ISR
					o["zkVersion"] = x.PartitionEpoch
				}
				partitions = append(partitions, o)
			}
		}
	}
	call.fields["response"] = kafkaErrorName(topLevel)
	if partitions != nil {
		call.fields["partitionResponses"] = partitions
	}
}
