//go:build unix

package recorder

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"net"
	"strings"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// This file is a minimal Kafka client. It fetches no metadata, so a scenario controls exactly which
// broker receives a request, and errors are recorded instead of being hidden by retries.

const (
	requestTimeoutMS  = 8000 // timeout field of admin requests
	clientTimeout     = 10 * time.Second
	controllerTimeout = 5 * time.Second
	retryInterval     = 100 * time.Millisecond
)

// A kafkaError is a nonzero error code of the Kafka protocol.
type kafkaError int16

func (e kafkaError) Error() string { return kafkaErrorName(int16(e)) }

func kafkaErrorName(c int16) string {
	if c == 0 {
		return "NONE"
	}
	if e := kerr.TypedErrorForCode(c); e != nil {
		return e.Message
	}
	return fmt.Sprint(c)
}

// sendToController sends a request to the broker named in /controller. It retries while there is
// none or the broker responds with NOT_CONTROLLER.
func (c *cluster) sendToController(req kmsg.Request, version int16, errorCode func(kmsg.Response) int16) error {
	for start := time.Now(); ; time.Sleep(retryInterval) {
		err := errors.New("no controller")
		if id, _ := c.controller(); id >= 0 {
			err = send(c.Ports.listener(id), req, version, errorCode)
			if err != kafkaError(kerr.NotController.Code) {
				return err
			}
		}
		if time.Since(start) > controllerTimeout {
			return err
		}
	}
}

// send sends a request on a new connection and returns the error that errorCode finds in the
// response.
func send(port int, req kmsg.Request, version int16, errorCode func(kmsg.Response) int16) error {
	conn, err := net.DialTimeout("tcp", localAddress(port), 2*time.Second)
	if err != nil {
		return clientError(err)
	}
	defer conn.Close()
	conn.SetDeadline(time.Now().Add(clientTimeout))
	req.SetVersion(version)
	formatter := kmsg.NewRequestFormatter(kmsg.FormatterClientID("operator"))
	body, err := exchange(conn, formatter.AppendRequest(nil, req, 1))
	if err != nil {
		return clientError(err)
	}
	resp, err := decodeKafkaResponse(req, body)
	if err != nil {
		return clientError(err)
	}
	if code := errorCode(resp); code != 0 {
		return kafkaError(code)
	}
	return nil
}

// decodeKafkaResponse decodes the response to req. body includes the response header.
func decodeKafkaResponse(req kmsg.Request, body []byte) (kmsg.Response, error) {
	resp := req.ResponseKind()
	resp.SetVersion(req.GetVersion())
	headerSize := 4 // correlation ID
	if resp.IsFlexible() {
		headerSize++ // empty tagged fields
	}
	if len(body) < headerSize {
		return nil, io.ErrUnexpectedEOF
	}
	return resp, resp.ReadFrom(body[headerSize:])
}

// clientError reduces a network error to text without port numbers. Recordings store this text.
func clientError(err error) error {
	var ne net.Error
	if errors.As(err, &ne) && ne.Timeout() {
		return errors.New("no answer in 10 s")
	}
	return fmt.Errorf("client: %v", strings.SplitN(err.Error(), ":", 2)[0])
}

// recordBatch builds a v2 batch of n small records.
func recordBatch(n int) []byte {
	now := time.Now().UnixMilli()
	var records []byte
	for i := range n {
		var body []byte
		body = append(body, 0)                     // attributes
		body = binary.AppendVarint(body, 0)        // timestamp delta
		body = binary.AppendVarint(body, int64(i)) // offset delta
		body = binary.AppendVarint(body, -1)       // no key
		v := []byte(fmt.Sprintf("value-%d", i))
		body = binary.AppendVarint(body, int64(len(v)))
		body = append(body, v...)
		body = binary.AppendVarint(body, 0) // headers
		records = binary.AppendVarint(records, int64(len(body)))
		records = append(records, body...)
	}
	var checksummed []byte
	checksummed = binary.BigEndian.AppendUint16(checksummed, 0)           // attributes
	checksummed = binary.BigEndian.AppendUint32(checksummed, uint32(n-1)) // last offset delta
	checksummed = binary.BigEndian.AppendUint64(checksummed, uint64(now)) // first timestamp
	checksummed = binary.BigEndian.AppendUint64(checksummed, uint64(now)) // max timestamp
	checksummed = binary.BigEndian.AppendUint64(checksummed, ^uint64(0))  // producer id -1
	checksummed = binary.BigEndian.AppendUint16(checksummed, ^uint16(0))  // producer epoch -1
	checksummed = binary.BigEndian.AppendUint32(checksummed, ^uint32(0))  // base sequence -1
	checksummed = binary.BigEndian.AppendUint32(checksummed, uint32(n))   // records
	checksummed = append(checksummed, records...)
	var b []byte
	b = binary.BigEndian.AppendUint64(b, 0) // base offset
	b = binary.BigEndian.AppendUint32(b, uint32(4+1+4+len(checksummed)))
	b = binary.BigEndian.AppendUint32(b, 0) // partition leader epoch
	b = append(b, 2)                        // magic
	b = binary.BigEndian.AppendUint32(b, crc32.Checksum(checksummed, crc32.MakeTable(crc32.Castagnoli)))
	return append(b, checksummed...)
}
