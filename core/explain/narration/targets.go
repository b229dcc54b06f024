package narration

// This file puts the scheduler's names for threads, connections and pending actions into words.

import (
	"regexp"
	"strings"
)

// targetPatterns maps names to catalog keys. The submatches are a process and, for a connection
// between two processes, its peer.
var targetPatterns = []struct {
	key     string
	pattern *regexp.Regexp
}{
	{"controller", regexp.MustCompile(`^(\d+)\.controller\b`)},
	{"config", regexp.MustCompile(`^(\d+)\.config\b`)},
	{"startup", regexp.MustCompile(`^(\d+)\.startup\b`)},
	{"timer", regexp.MustCompile(`^timer\.(\d+)\.`)},
	{"expiry", regexp.MustCompile(`^expiry\.(\w+)`)},
	{"toZooKeeper", regexp.MustCompile(`^zk\.(\w+)`)},
	{"fromZooKeeper", regexp.MustCompile(`^client\.(\w+)`)},
	{"response", regexp.MustCompile(`^response\.([^>]+)>(\w+)`)},
	{"request", regexp.MustCompile(`^net\.([^>]+)>(\w+).*#`)},
	{"fetch", regexp.MustCompile(`^net\.([^>]+)>(\w+)\.fetch`)},
	{"alterIsr", regexp.MustCompile(`^net\.([^>]+)>(\w+)\.alterisr`)},
	{"shutdown", regexp.MustCompile(`^net\.([^>]+)>(\w+)\.shutdown`)},
	{"requests", regexp.MustCompile(`^net\.([^>]+)>(\w+)\.`)},
	{"control", regexp.MustCompile(`^net\.([^>]+)>(\w+)`)},
}

// brokerConnection matches the name of a connection between brokers, but not of a request on it.
var brokerConnection = regexp.MustCompile(`^net\.\d+>[^#]*$`)

// target describes what a command such as hold or delay acts on. For example, "net.0>2#3" is a
// request from broker 0 to broker 2, and "net.0>2" is the connection of broker 0's controller to it.
func (p phrases) target(name string) string {
	for _, t := range targetPatterns {
		if match := t.pattern.FindStringSubmatch(name); match != nil {
			messages := p.format("target.messages")
			if strings.Contains(name, "#") {
				messages = p.format("target.message")
			}
			return p.format("target."+t.key, "messages", messages,
				"owner", p.processName(match[1]), "peer", p.processName(match[len(match)-1]))
		}
	}
	return "`" + clip(name) + "`"
}

func (p phrases) processName(name string) string {
	switch {
	case name == "admin":
		return p.format("target.operator")
	case strings.HasPrefix(name, "producer-"):
		return p.format("target.producer", "name", clip(strings.TrimPrefix(name, "producer-")))
	case strings.Trim(name, "0123456789") == "":
		return p.format("target.broker", "name", clip(name))
	}
	return p.format("target.client", "name", clip(name))
}
