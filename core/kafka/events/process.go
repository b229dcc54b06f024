package events

import (
	"controllerscope/core/kafka"
	"controllerscope/core/kafka/request"
	"controllerscope/core/kafka/state"
)

// This file declares the events of the network, timers and processes. The thread of a request's
// events is its channel, such as "0>2", and the entity is its API and ID, such as "LeaderAndIsr r7".

// RequestSent reports that a request other than a controller's has left its sender.
//
// Kafka: NetworkClient.send
type RequestSent struct {
	event
	Request
}

// ControlRequestSent reports that a LeaderAndIsr, UpdateMetadata or StopReplica request has left the
// controller.
//
// Kafka: RequestSendThread.doWork
type ControlRequestSent struct {
	event
	ControlRequest
}

// RequestDelivered reports that a request other than a controller's has reached a broker.
//
// Kafka: KafkaApis.handle
type RequestDelivered struct {
	event
	Request
}

// ControlRequestDelivered reports that a LeaderAndIsr, UpdateMetadata or StopReplica request has
// reached a broker.
//
// Kafka: KafkaApis.handle
type ControlRequestDelivered struct {
	event
	ControlRequest
}

// ConnectionRefused reports that a request failed because its recipient is not running.
//
// Kafka: RequestSendThread.doWork
type ConnectionRefused struct {
	event
	Request
}

// RequestLost reports that a request was lost in transit and its connection closed.
type RequestLost struct {
	event
	Request
}

// RequestCompleted reports that the sender of a request has received a response or a connection error.
//
// Kafka: RequestSendThread.doWork
type RequestCompleted struct {
	event
	API              string `key:"api"`
	From             kafka.BrokerID
	Error            string `key:"result"` // the response's top-level error code, or why the connection failed
	ConnectionFailed bool   `json:",omitempty"`
}

// TimerSet reports that a process has scheduled a task.
//
// Kafka: KafkaScheduler.schedule
type TimerSet struct {
	event
	Timer
}

// TimerFired reports that a process is running a scheduled task.
//
// Kafka: KafkaScheduler.schedule
type TimerFired struct {
	event
	Timer
}

// TimerCanceled reports that a process has canceled a scheduled task.
//
// Kafka: KafkaScheduler.shutdown
type TimerCanceled struct {
	event
	Timer
}

// ProcessExited reports that a broker's process has ended and its memory is gone.
type ProcessExited struct {
	event
	Broker kafka.BrokerID
}

// ClockAdvanced reports that the time that [AdvanceClock] asked for has passed.
type ClockAdvanced struct {
	event
	MS int64
}

// AdminResponseReceived reports that an admin client has the result of a request.
//
// Kafka: KafkaAdminClient
type AdminResponseReceived struct {
	event
	Resource string
	Error    string `key:"result"` // "NONE", the first error code, or why there was no response
	// Partitions holds the result for each partition, if the response has those and any is an error.
	Partitions map[string]kafka.Error `json:",omitempty"`
}

// AdminErrorExplained reports that the response to an admin client has an error message.
//
// Kafka: ApiError.message
type AdminErrorExplained struct {
	event
	Message string
}

// ToolPrinted reports that one of Kafka's command-line tools has printed a line.
//
// Kafka: ReassignPartitionsCommand
type ToolPrinted struct {
	event
	Tool string
	Line string
}

// ToolExited reports that one of Kafka's command-line tools has exited.
//
// Kafka: ReassignPartitionsCommand.main
type ToolExited struct {
	event
	Tool string
	OK   bool
}

// ConformanceLine reports that one side of a mismatch with real Kafka has an entry. It occurs only in
// the traces that "verify replay" exports.
type ConformanceLine struct {
	event
	Text string
}

// Request identifies a Kafka request.
type Request struct {
	API string `key:"api"` // such as "LeaderAndIsr"
	To  kafka.BrokerID
}

// ControlRequest is a [Request] with the epochs by which a broker can reject it.
type ControlRequest struct {
	Request
	ControllerEpoch int32
	BrokerEpoch     string
}

// NewRequestSent returns a [ControlRequestSent] or [RequestSent], whichever fits r.
func NewRequestSent(r request.Request, to kafka.BrokerID) Event {
	if control, ok := r.(request.ControlRequest); ok {
		return ControlRequestSent{ControlRequest: describeControl(control, to)}
	}
	return RequestSent{Request: Request{r.Kind(), to}}
}

// NewRequestDelivered returns a [ControlRequestDelivered] or [RequestDelivered], whichever fits r.
func NewRequestDelivered(r request.Request, to kafka.BrokerID) Event {
	if control, ok := r.(request.ControlRequest); ok {
		return ControlRequestDelivered{ControlRequest: describeControl(control, to)}
	}
	return RequestDelivered{Request: Request{r.Kind(), to}}
}

func describeControl(r request.ControlRequest, to kafka.BrokerID) ControlRequest {
	header := r.Header()
	return ControlRequest{Request{r.Kind(), to}, header.ControllerEpoch, state.TagZxid(header.BrokerEpoch)}
}

// NewRequestCompleted returns the event for a response or, if err is not nil, a connection error.
func NewRequestCompleted(api string, from kafka.BrokerID, response request.Response, err error) Event {
	if err != nil {
		return RequestCompleted{API: api, From: from, Error: err.Error(), ConnectionFailed: true}
	}
	return RequestCompleted{API: api, From: from, Error: response.TopLevelError().Error()}
}

// Timer identifies a scheduled task.
type Timer struct {
	Process string
	Name    string
	DueMS   int64 // in the time of the trace
}
