//go:build unix

package recorder

import (
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// This file implements the scenario commands, such as "topic create" and "reassign", that send
// requests to the real Kafka cluster being recorded.

func (c *cluster) createTopic(args []string) error {
	req := kmsg.NewPtrCreateTopicsRequest()
	req.TimeoutMillis = requestTimeoutMS
	t := kmsg.NewCreateTopicsRequestTopic()
	t.Topic, t.NumPartitions, t.ReplicationFactor = args[0], -1, -1
	var specs []string
	i := 1
	for ; i < len(args) && args[i] != "config"; i++ {
		specs = append(specs, args[i])
	}
	assignment, err := c.parseAssignment(specs)
	if err != nil {
		return err
	}
	for p, replicas := range assignment {
		t.ReplicaAssignment = append(t.ReplicaAssignment,
			kmsg.CreateTopicsRequestTopicReplicaAssignment{Partition: int32(p), Replicas: replicas})
	}
	for i++; i < len(args); i++ {
		k, v, _ := strings.Cut(args[i], "=")
		t.Configs = append(t.Configs, kmsg.CreateTopicsRequestTopicConfig{Name: k, Value: &v})
	}
	req.Topics = append(req.Topics, t)
	return c.sendToController(req, 4, func(r kmsg.Response) int16 {
		return r.(*kmsg.CreateTopicsResponse).Topics[0].ErrorCode
	})
}

// deleteTopics does not wait for the deletion, which may be blocked by a dead replica. It uses a
// timeout of 1 ms and treats REQUEST_TIMED_OUT as success.
func (c *cluster) deleteTopics(args []string) error {
	req := kmsg.NewPtrDeleteTopicsRequest()
	req.TimeoutMillis = 1
	req.TopicNames = args
	return c.sendToController(req, 3, func(r kmsg.Response) int16 {
		for _, t := range r.(*kmsg.DeleteTopicsResponse).Topics {
			if t.ErrorCode != 0 && t.ErrorCode != kerr.RequestTimedOut.Code {
				return t.ErrorCode
			}
		}
		return 0
	})
}

func (c *cluster) addPartitions(args []string) error {
	data, _, err := c.operator.Get("/brokers/topics/" + args[0])
	if err != nil {
		return err
	}
	var existing struct{ Partitions map[string]any }
	_ = json.Unmarshal(data, &existing) // If the znode is corrupt, record how Kafka reacts.
	assignment, err := c.parseAssignment(args[1:])
	if err != nil {
		return err
	}
	req := kmsg.NewPtrCreatePartitionsRequest()
	req.TimeoutMillis = requestTimeoutMS
	t := kmsg.NewCreatePartitionsRequestTopic()
	t.Topic, t.Count = args[0], int32(len(existing.Partitions)+len(assignment))
	for _, replicas := range assignment {
		t.Assignment = append(t.Assignment, kmsg.CreatePartitionsRequestTopicAssignment{Replicas: replicas})
	}
	req.Topics = append(req.Topics, t)
	return c.sendToController(req, 1, func(r kmsg.Response) int16 {
		return r.(*kmsg.CreatePartitionsResponse).Topics[0].ErrorCode
	})
}

func (c *cluster) reassign(cancel bool, args []string) error {
	req := kmsg.NewPtrAlterPartitionAssignmentsRequest()
	req.TimeoutMillis = requestTimeoutMS
	for i := 0; i < len(args); i++ {
		topic, partition := splitPartition(args[i])
		p := kmsg.NewAlterPartitionAssignmentsRequestTopicPartition()
		p.Partition = int32(partition)
		if !cancel {
			i++
			if i >= len(args) {
				return errors.New("reassign: want T-P [ids]")
			}
			replicas, err := parseReplicas(args[i])
			if err != nil {
				return err
			}
			p.Replicas = replicas
		}
		n := len(req.Topics)
		if n == 0 || req.Topics[n-1].Topic != topic {
			req.Topics = append(req.Topics, kmsg.AlterPartitionAssignmentsRequestTopic{Topic: topic})
			n++
		}
		req.Topics[n-1].Partitions = append(req.Topics[n-1].Partitions, p)
	}
	return c.sendToController(req, 0, func(r kmsg.Response) int16 {
		x := r.(*kmsg.AlterPartitionAssignmentsResponse)
		if x.ErrorCode != 0 {
			return x.ErrorCode
		}
		for _, t := range x.Topics {
			for _, p := range t.Partitions {
				if p.ErrorCode != 0 {
					return p.ErrorCode
				}
			}
		}
		return 0
	})
}

func (c *cluster) electLeaders(unclean bool, args []string) error {
	req := kmsg.NewPtrElectLeadersRequest()
	req.TimeoutMillis = requestTimeoutMS
	if unclean {
		req.ElectionType = 1
	}
	if len(args) == 1 && args[0] == "*" {
		req.Topics = nil
	} else {
		for _, arg := range args {
			topic, partition := splitPartition(arg)
			t := kmsg.NewElectLeadersRequestTopic()
			t.Topic = topic
			t.Partitions = []int32{int32(partition)}
			req.Topics = append(req.Topics, t)
		}
	}
	return c.sendToController(req, 1, func(r kmsg.Response) int16 {
		x := r.(*kmsg.ElectLeadersResponse)
		if x.ErrorCode != 0 {
			return x.ErrorCode
		}
		for _, t := range x.Topics {
			for _, p := range t.Partitions {
				if p.ErrorCode != 0 {
					return p.ErrorCode
				}
			}
		}
		return 0
	})
}

// alterISR sends an AlterIsr request on behalf of a broker, through the proxy so that it is
// recorded. The arguments are TO FROM T-P LEADER-EPOCH ZK-VERSION ISR [BROKER-EPOCH].
func (c *cluster) alterISR(args []string) error {
	to, from := atoi(args[0]), atoi(args[1])
	topic, partition := splitPartition(args[2])
	isr, err := parseReplicas(args[5])
	if err != nil {
		return err
	}
	req := kmsg.NewPtrAlterPartitionRequest()
	req.BrokerID, req.BrokerEpoch = int32(from), c.capture.lookUpEpoch(from, args[6:])
	t := kmsg.NewAlterPartitionRequestTopic()
	t.Topic = topic
	x := kmsg.NewAlterPartitionRequestTopicPartition()
	x.Partition, x.NewISR = int32(partition), isr
	x.LeaderEpoch, x.PartitionEpoch = int32(atoi(args[3])), int32(atoi(args[4]))
	t.Partitions = append(t.Partitions, x)
	req.Topics = append(req.Topics, t)
	return send(c.Ports.advertised(to), req, 0, func(resp kmsg.Response) int16 {
		r := resp.(*kmsg.AlterPartitionResponse)
		if r.ErrorCode != 0 {
			return r.ErrorCode
		}
		return r.Topics[0].Partitions[0].ErrorCode
	})
}

// requestShutdown sends a ControlledShutdown request on behalf of a broker, which keeps running.
func (c *cluster) requestShutdown(args []string) error {
	b, err := c.broker(args[0])
	if err != nil {
		return err
	}
	req := kmsg.NewPtrControlledShutdownRequest()
	req.BrokerID, req.BrokerEpoch = int32(b.ID), c.capture.lookUpEpoch(b.ID, args[1:])
	controller, _ := c.controller()
	return send(c.Ports.advertised(controller), req, 3, func(r kmsg.Response) int16 {
		return r.(*kmsg.ControlledShutdownResponse).ErrorCode
	})
}

// produce sends records to the leader named in ZooKeeper. It retries briefly, because that broker
// may not have received its LeaderAndIsr request yet.
func (c *cluster) produce(args []string) error {
	topic, partition := splitPartition(args[0])
	n := 1
	if len(args) > 1 {
		n = atoi(args[1])
	}
	for start := time.Now(); ; time.Sleep(retryInterval) {
		state, _, err := c.operator.Get(fmt.Sprintf("/brokers/topics/%s/partitions/%d/state", topic, partition))
		if err != nil {
			return errors.New("no state")
		}
		leader := scanField(state, "leader")
		if leader < 0 {
			return errors.New("no leader")
		}
		req := kmsg.NewPtrProduceRequest()
		req.Acks, req.TimeoutMillis = 1, 5000
		rt := kmsg.NewProduceRequestTopic()
		rt.Topic = topic
		rp := kmsg.NewProduceRequestTopicPartition()
		rp.Partition, rp.Records = int32(partition), recordBatch(n)
		rt.Partitions = append(rt.Partitions, rp)
		req.Topics = append(req.Topics, rt)
		err = send(c.Ports.listener(leader), req, 7, func(r kmsg.Response) int16 {
			return r.(*kmsg.ProduceResponse).Topics[0].Partitions[0].ErrorCode
		})
		retriable := err == kafkaError(kerr.UnknownTopicOrPartition.Code) ||
			err == kafkaError(kerr.NotLeaderForPartition.Code)
		if !retriable || time.Since(start) >= 3*time.Second {
			return err
		}
	}
}

// alterConfig sets or removes dynamic configs of the entity args[0], such as "topics/orders".
func (c *cluster) alterConfig(remove bool, args []string) error {
	entityType, name, _ := strings.Cut(args[0], "/")
	switch entityType {
	case "topics", "brokers":
		req := kmsg.NewPtrIncrementalAlterConfigsRequest()
		r := kmsg.NewIncrementalAlterConfigsRequestResource()
		r.ResourceType, r.ResourceName = kmsg.ConfigResourceTypeTopic, name
		to := 0
		if entityType == "brokers" {
			r.ResourceType = kmsg.ConfigResourceTypeBroker
			if name == "<default>" {
				r.ResourceName = ""
			} else {
				to, _ = strconv.Atoi(name)
			}
		}
		for _, arg := range args[1:] {
			k, v, _ := strings.Cut(arg, "=")
			x := kmsg.NewIncrementalAlterConfigsRequestResourceConfig()
			x.Name = k
			if remove {
				x.Op = kmsg.IncrementalAlterConfigOpDelete
			} else {
				v = c.Ports.expand(v)
				x.Value = &v
			}
			r.Configs = append(r.Configs, x)
		}
		req.Resources = append(req.Resources, r)
		code := func(r kmsg.Response) int16 {
			return r.(*kmsg.IncrementalAlterConfigsResponse).Resources[0].ErrorCode
		}
		if to > 0 {
			return send(c.Ports.listener(to), req, 0, code)
		}
		return c.sendToController(req, 0, code)
	case "users", "clients", "ips":
		req := kmsg.NewPtrAlterClientQuotasRequest()
		e := kmsg.NewAlterClientQuotasRequestEntry()
		segments := strings.Split(args[0], "/")
		kind := map[string]string{"users": "user", "clients": "client-id", "ips": "ip"}
		for i := 0; i+1 < len(segments); i += 2 {
			n := kmsg.NewAlterClientQuotasRequestEntryEntity()
			n.Type = kind[segments[i]]
			if segments[i+1] != "<default>" {
				s := segments[i+1]
				n.Name = &s
			}
			e.Entity = append(e.Entity, n)
		}
		for _, arg := range args[1:] {
			k, v, _ := strings.Cut(arg, "=")
			o := kmsg.NewAlterClientQuotasRequestEntryOp()
			o.Key, o.Remove = k, remove
			o.Value, _ = strconv.ParseFloat(v, 64)
			e.Ops = append(e.Ops, o)
		}
		req.Entries = append(req.Entries, e)
		return c.sendToController(req, 0, func(r kmsg.Response) int16 {
			return r.(*kmsg.AlterClientQuotasResponse).Entries[0].ErrorCode
		})
	}
	return fmt.Errorf("config: unknown entity type %q", entityType)
}
