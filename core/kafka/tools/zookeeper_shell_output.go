package tools

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka/redact"
	"controllerscope/core/zk"
)

// This file formats znodes as the ZooKeeper shell does.

// FormatRead returns the lines that the ZooKeeper shell prints for a get, ls or stat request, without
// secrets. There are none for other requests.
func FormatRead(op zk.Op, result zk.Result) []string {
	switch {
	case op.Kind != zk.Get && op.Kind != zk.Children && op.Kind != zk.Exists:
		return nil
	case result.Err != zk.OK:
		return []string{shellMessage(result.Err, op.Path)}
	case op.Kind == zk.Get && result.Data == nil:
		return []string{"null"}
	case op.Kind == zk.Get:
		return strings.Split(strings.ToValidUTF8(string(redact.Znode(op.Path, result.Data)), "\ufffd"), "\n")
	case op.Kind == zk.Children:
		return []string{"[" + strings.Join(slices.Sorted(slices.Values(result.Children)), ", ") + "]"}
	}
	return formatStat(result.Stat)
}

var shellMessages = map[zk.Code]string{
	zk.NoNode:                  "Node does not exist: ",
	zk.NodeExists:              "Node already exists: ",
	zk.NotEmpty:                "Node not empty: ",
	zk.NoChildrenForEphemerals: "Ephemerals cannot have children: ",
	zk.BadVersion:              "version No is not valid : ",
	zk.BadArguments:            "Arguments are not valid : ",
	zk.NoAuth:                  "Authentication is not valid : ",
}

// shellMessage mirrors zkCli's CliWrapperException.getMessage.
func shellMessage(code zk.Code, path string) string {
	return cmp.Or(shellMessages[code], "KeeperErrorCode = "+code.Error()+" for ") + path
}

// formatStat mirrors zkCli's StatPrinter.print.
func formatStat(s zk.Stat) []string {
	return strings.Split(fmt.Sprintf("cZxid = %#x\nctime = %s\nmZxid = %#x\nmtime = %s\npZxid = %#x\n"+
		"cversion = %d\ndataVersion = %d\naclVersion = %d\nephemeralOwner = %#x\ndataLength = %d\nnumChildren = %d",
		s.Czxid, javaDate(s.Ctime), s.Mzxid, javaDate(s.Mtime), s.Pzxid,
		s.Cversion, s.Version, s.Aversion, uint64(s.EphemeralOwner), s.DataLength, s.NumChildren), "\n")
}

// javaDate formats a Unix time like Date.toString in UTC. Core may not import package time.
func javaDate(ms int64) string {
	const secondsPerDay, daysPer400Years = 86400, 146097
	seconds := max(ms, 0) / 1000
	day, clock := seconds/secondsPerDay, seconds%secondsPerDay
	weekday := "ThuFriSatSunMonTueWed"[day%7*3:][:3]
	year, month := 1970+day/daysPer400Years*400, 0
	for day %= daysPer400Years; day >= daysIn(month, year); {
		day -= daysIn(month, year)
		if month = (month + 1) % 12; month == 0 {
			year++
		}
	}
	return fmt.Sprintf("%s %s %02d %02d:%02d:%02d UTC %d", weekday,
		"JanFebMarAprMayJunJulAugSepOctNovDec"[month*3:][:3], day+1, clock/3600, clock/60%60, clock%60, year)
}

// daysIn returns the length of a month, where January is 0.
func daysIn(month int, year int64) int64 {
	if month == 1 && year%4 == 0 && (year%100 != 0 || year%400 == 0) {
		return 29
	}
	return [...]int64{31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31}[month]
}
