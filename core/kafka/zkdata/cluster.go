package zkdata

import (
	"fmt"
	"strconv"

	"controllerscope/core/kafka"
)

// This file encodes and decodes the cluster-wide znodes: /controller, /controller_epoch,
// /cluster/id and /latest_producer_id_block.

// EncodeController encodes /controller. timestampMS is Unix time in milliseconds. It mirrors
// ControllerZNode.encode.
func EncodeController(id kafka.BrokerID, timestampMS int64) []byte {
	return fmt.Appendf(nil, `{"version":1,"brokerid":%d,"timestamp":"%d"}`, id, timestampMS)
}

// DecodeController returns the broker ID in /controller. Invalid JSON counts as no controller and
// sets ok to false, but valid JSON without a broker ID is an error. It mirrors
// ControllerZNode.decode.
func DecodeController(data []byte) (id kafka.BrokerID, ok bool, err error) {
	o, ok, err := parseObject(data)
	if err != nil || !ok {
		return kafka.NoBroker, false, withPath(ControllerPath, err)
	}
	n, err := o.int32("brokerid")
	if err != nil {
		return kafka.NoBroker, false, withPath(ControllerPath, err)
	}
	return kafka.BrokerID(n), true, nil
}

// EncodeControllerEpoch encodes /controller_epoch. It mirrors ControllerEpochZNode.encode.
func EncodeControllerEpoch(epoch int32) []byte { return strconv.AppendInt(nil, int64(epoch), 10) }

// DecodeControllerEpoch decodes /controller_epoch, which must be a decimal integer. It mirrors
// ControllerEpochZNode.decode.
func DecodeControllerEpoch(data []byte) (int32, error) {
	n, err := strconv.ParseInt(string(data), 10, 32)
	if err != nil {
		return 0, fmt.Errorf("%s: %q is not a controller epoch", ControllerEpochPath, data)
	}
	return int32(n), nil
}

// EncodeClusterID encodes /cluster/id. It mirrors ClusterIdZNode.toJson.
func EncodeClusterID(id string) []byte {
	return fmt.Appendf(nil, `{"version":"1","id":%s}`, Quote(id))
}

// DecodeClusterID decodes /cluster/id. Invalid JSON is an error. It mirrors
// ClusterIdZNode.fromJson.
func DecodeClusterID(data []byte) (string, error) {
	o, err := requireObject(data)
	if err != nil {
		return "", withPath(ClusterIDPath, err)
	}
	id, err := o.string("id")
	return id, withPath(ClusterIDPath, err)
}

// ProducerIDBlock is an inclusive range of producer IDs reserved by a broker. It mirrors
// ProducerIdBlock.
type ProducerIDBlock struct {
	Broker     kafka.BrokerID
	Start, End int64
}

// EncodeProducerIDBlock encodes /latest_producer_id_block. It mirrors
// ProducerIdManager.generateProducerIdBlockJson.
func EncodeProducerIDBlock(block ProducerIDBlock) []byte {
	return fmt.Appendf(nil, `{"version":1,"broker":%d,"block_start":"%d","block_end":"%d"}`,
		block.Broker, block.Start, block.End)
}

// DecodeProducerIDBlock decodes /latest_producer_id_block. It mirrors
// ProducerIdManager.parseProducerIdBlockData.
func DecodeProducerIDBlock(data []byte) (ProducerIDBlock, error) {
	fail := func(err error) (ProducerIDBlock, error) { return ProducerIDBlock{}, withPath(ProducerIDBlockPath, err) }
	o, err := requireObject(data)
	if err != nil {
		return fail(err)
	}
	broker, err := o.int32("broker")
	if err != nil {
		return fail(err)
	}
	start, err := o.quotedInt64("block_start")
	if err != nil {
		return fail(err)
	}
	end, err := o.quotedInt64("block_end")
	if err != nil {
		return fail(err)
	}
	return ProducerIDBlock{kafka.BrokerID(broker), start, end}, nil
}

// quotedInt64 returns an integer field that is encoded as a string.
func (o object) quotedInt64(key string) (int64, error) {
	s, err := o.string(key)
	if err != nil {
		return 0, err
	}
	n, err := strconv.ParseInt(s, 10, 64)
	if err != nil {
		return 0, fmt.Errorf("field %q: %q is not an integer", key, s)
	}
	return n, nil
}

// withPath prefixes err with a znode path. It returns nil if err is nil.
func withPath(path string, err error) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", path, err)
}
