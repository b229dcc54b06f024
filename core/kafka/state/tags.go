package state

import (
	"strconv"
	"strings"
)

// This file formats identifiers and timestamps as strings with a type prefix. These values differ
// between runs and can exceed JavaScript's integer range. The prefix lets trace.Normalize find them
// wherever they occur, so that two runs can be compared.

// TagZxid formats a ZooKeeper transaction ID or a broker epoch, as in "zxid:0x7a". Negative values,
// such as the unknown broker epoch, are formatted as plain decimals.
func TagZxid(z int64) string {
	if z < 0 {
		return strconv.FormatInt(z, 10)
	}
	return "zxid:0x" + strconv.FormatInt(z, 16)
}

// DecimalZxid converts the result of TagZxid to decimal, which is how Kafka logs broker epochs. It
// returns any other text unchanged.
func DecimalZxid(text string) string {
	if digits, ok := strings.CutPrefix(text, "zxid:0x"); ok {
		if zxid, err := strconv.ParseInt(digits, 16, 64); err == nil {
			return strconv.FormatInt(zxid, 10)
		}
	}
	return text
}

// TagSession formats a session ID, as in "session:0x100000000000003". It returns "" for 0.
func TagSession(id int64) string {
	if id == 0 {
		return ""
	}
	return "session:0x" + strconv.FormatUint(uint64(id), 16)
}

// TagTime formats a Unix time in milliseconds, as in "time:1669713420123".
func TagTime(ms int64) string { return "time:" + strconv.FormatInt(ms, 10) }

// TagCorrelation formats the ID that matches a response to its request, as in "corr:7".
func TagCorrelation(n int64) string { return "corr:" + strconv.FormatInt(n, 10) }

// ParseTime is the inverse of TagTime.
func ParseTime(text string) (ms int64, ok bool) {
	ms, err := strconv.ParseInt(strings.TrimPrefix(text, "time:"), 10, 64)
	return ms, err == nil
}
