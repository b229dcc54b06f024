package kafkawire

// This file lists the supported APIs and advertises them in response to ApiVersions.

import (
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"controllerscope/core/kafka"
)

// api describes the requests that the server accepts for one API. The client sends maxVersion.
type api struct {
	minVersion, maxVersion int16
	limits                 limits
}

// apis has Kafka 2.8.2's version ranges for the APIs that clients use. Brokers do not negotiate the
// others, which have only the version of inter.broker.protocol.version 2.8-IV1.
var apis = map[kmsg.Key]api{
	kmsg.LeaderAndISR:       {5, 5, control},
	kmsg.StopReplica:        {3, 3, control},
	kmsg.UpdateMetadata:     {7, 7, control},
	kmsg.ControlledShutdown: {3, 3, small},
	kmsg.AlterPartition:     {0, 0, control},

	kmsg.Produce:                      {0, 9, large},
	kmsg.Fetch:                        {0, 12, large},
	kmsg.ListOffsets:                  {0, 6, medium},
	kmsg.Metadata:                     {0, 11, medium},
	kmsg.FindCoordinator:              {0, 3, small},
	kmsg.ListGroups:                   {0, 4, small},
	kmsg.ApiVersions:                  {0, apiVersionsMaxVersion, small},
	kmsg.CreateTopics:                 {0, 7, medium},
	kmsg.DeleteTopics:                 {0, 6, medium},
	kmsg.InitProducerID:               {0, 4, small},
	kmsg.DescribeConfigs:              {0, 4, medium},
	kmsg.AlterConfigs:                 {0, 2, medium},
	kmsg.DescribeLogDirs:              {0, 2, medium},
	kmsg.CreatePartitions:             {0, 3, medium},
	kmsg.ElectLeaders:                 {0, 2, medium},
	kmsg.IncrementalAlterConfigs:      {0, 1, medium},
	kmsg.AlterPartitionAssignments:    {0, 0, medium},
	kmsg.ListPartitionReassignments:   {0, 0, medium},
	kmsg.DescribeClientQuotas:         {0, 1, small},
	kmsg.AlterClientQuotas:            {0, 1, medium},
	kmsg.DescribeUserSCRAMCredentials: {0, 0, medium},
	kmsg.AlterUserSCRAMCredentials:    {0, 0, medium},
	kmsg.DescribeCluster:              {0, 0, small},

	kmsg.DescribeACLs: {0, 2, small},
	kmsg.CreateACLs:   {0, 2, medium},
	kmsg.DeleteACLs:   {0, 2, medium},
}

// lacks reports whether an entry of apis needs a Relay that the server doesn't have.
func (s *Server) lacks(key kmsg.Key) bool {
	return s.Relay == nil && (key == kmsg.DescribeACLs || key == kmsg.CreateACLs || key == kmsg.DeleteACLs)
}

func maxVersion(key int16) int16 { return apis[kmsg.Key(key)].maxVersion }

func isSupported(key, version int16) bool {
	a, found := apis[kmsg.Key(key)]
	return found && a.minVersion <= version && version <= a.maxVersion
}

// apiVersionsResponse lists the supported APIs. If the request's version is too new, it reports an
// error in version 0, which every client can parse, along with the versions to try instead.
func (s *Server) apiVersionsResponse(version int16) *kmsg.ApiVersionsResponse {
	msg := kmsg.NewPtrApiVersionsResponse()
	keys := slices.DeleteFunc(slices.Sorted(maps.Keys(apis)), s.lacks)
	msg.Version = version
	if !isSupported(apiVersionsKey, version) {
		msg.Version, msg.ErrorCode, keys = 0, int16(kafka.UNSUPPORTED_VERSION), []kmsg.Key{kmsg.ApiVersions}
	}
	for _, key := range keys {
		msg.ApiKeys = append(msg.ApiKeys, kmsg.ApiVersionsResponseApiKey{
			ApiKey: int16(key), MinVersion: apis[key].minVersion, MaxVersion: apis[key].maxVersion})
	}
	return msg
}
