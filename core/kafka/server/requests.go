package server

import (
	"cmp"
	"strconv"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
)

// Dispatch of incoming requests to the broker, the controller and the admin manager.

// queuedRequest is a request that arrived before startup completed.
type queuedRequest struct {
	request request.Request
	reply   func(request.Response)
}

// Receive implements request.Handler. Requests are queued until startup completes and are dropped
// once shutdown has stopped request processing. They are still served during controlled shutdown.
func (s *Server) Receive(_ string, r request.Request, reply func(request.Response)) {
	switch {
	case s.processing:
		s.handle(r, reply)
	case !s.stopping && !s.exited:
		s.waiting = append(s.waiting, queuedRequest{r, reply})
	}
}

// startProcessingRequests handles the queued requests and accepts new ones. It mirrors
// SocketServer.startProcessingRequests.
func (s *Server) startProcessingRequests() {
	s.processing = true
	early := s.waiting
	s.waiting = nil
	for _, x := range early {
		s.handle(x.request, x.reply)
	}
}

// handle dispatches a request, starting a thread for handlers that can block. It mirrors
// KafkaApis.handle.
func (s *Server) handle(r request.Request, reply func(request.Response)) {
	if s.rejectUnauthorized(r, reply) {
		return
	}
	switch r := r.(type) {
	case request.UpdateMetadata:
		reply(s.broker.HandleUpdateMetadata(r))
	case request.LeaderAndIsr:
		s.goHandler(func() { reply(s.broker.HandleLeaderAndIsr(r)) })
	case request.StopReplica:
		s.goHandler(func() { reply(s.broker.HandleStopReplica(r)) })
	case request.Fetch:
		s.broker.HandleFetch(r, reply)
	case request.AlterIsr:
		s.alterIsr(r, reply)
	case request.ControlledShutdown:
		s.controller.ControlledShutdown(r, func(response request.ControlledShutdownResponse) { reply(response) })
	case request.CreateTopics:
		s.goHandler(func() { reply(s.admin.CreateTopics(s.controller.IsActive(), r)) })
	case request.DeleteTopics:
		s.goHandler(func() { reply(s.admin.DeleteTopics(s.controller.IsActive(), r)) })
	case request.ElectLeaders:
		s.electLeaders(r, reply)
	case request.AlterPartitionReassignments:
		s.alterReassignments(r, reply)
	case request.ListPartitionReassignments:
		s.listReassignments(r, reply)
	case request.UpdateFeatures:
		s.updateFeatures(r, reply)
	case request.Metadata:
		s.handleMetadata(r, reply)
	case request.DescribeCluster:
		reply(request.DescribeClusterResponse{MetadataResponse: s.metadata(request.Metadata{Listener: r.Listener})})
	case request.ListOffsets:
		reply(s.broker.HandleListOffsets(r))
	case request.DescribeLogDirs:
		reply(s.config.Disk.Describe(r, s.logDirPath))
	case request.DescribeCredentials:
		s.goHandler(func() { reply(s.admin.DescribeCredentials(r)) })
	case request.AlterCredentials:
		s.goHandler(func() { reply(s.admin.AlterCredentials(s.controller.IsActive(), r)) })
	case request.ReplaceConfigs:
		s.goHandler(func() { reply(s.admin.ReplaceConfigs(r)) })
	case request.IncrementalAlterConfigs:
		s.goHandler(func() { reply(s.admin.IncrementalAlterConfigs(r)) })
	case request.AlterClientQuotas:
		s.goHandler(func() { reply(s.admin.AlterClientQuotas(r)) })
	case request.DescribeConfigs:
		s.goHandler(func() { reply(s.admin.DescribeConfigs(r)) })
	case request.DescribeClientQuotas:
		s.goHandler(func() { reply(s.admin.DescribeClientQuotas(r)) })
	case request.Produce:
		s.produce(r, reply)
	case request.CreatePartitions:
		s.goHandler(func() { reply(s.admin.CreatePartitions(s.controller.IsActive(), r)) })
	}
}

// alterIsr forwards a request to the controller. It mirrors KafkaApis.handleAlterIsrRequest.
func (s *Server) alterIsr(r request.AlterIsr, reply func(request.Response)) {
	if !s.controller.IsActive() {
		reply(request.AlterIsrResponse{Error: kafka.NOT_CONTROLLER})
		return
	}
	s.controller.AlterIsr(r, func(response request.AlterIsrResponse) { reply(response) })
}

// logDirPath returns the configured path of a log directory, or makes one up. Nothing is stored
// there.
func (s *Server) logDirPath(index int) string {
	paths := csvItems(cmp.Or(s.config.Props["log.dirs"], s.config.Props["log.dir"]))
	if len(paths) == 0 {
		paths = []string{"/tmp/kafka-logs"}
	}
	if index >= len(paths) {
		return paths[0] + "-" + strconv.Itoa(index)
	}
	return paths[index]
}

// goHandler runs body on a new thread named api-N, using the lowest free N.
func (s *Server) goHandler(body func()) {
	n := 0
	for s.handlers["api-"+strconv.Itoa(n)] {
		n++
	}
	name := "api-" + strconv.Itoa(n)
	s.handlers[name] = true
	s.env.Go(name, func() {
		body()
		delete(s.handlers, name)
	})
}
