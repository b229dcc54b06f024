package render

// This file links the names of Kafka's classes and methods to their declarations on GitHub.

import (
	_ "embed"
	"strings"
	"sync"
)

const kafkaRepositoryURL = "https://github.com/apache/kafka/blob/2.8.2/"

// kafkaLines lists source files, each followed by indented lines of the form "NAME LINE".
//
//go:embed kafkalines.txt
var kafkaLines string

var kafkaURLs = sync.OnceValue(func() map[string]string {
	urls, file := map[string]string{}, ""
	for line := range strings.Lines(kafkaLines) {
		switch fields := strings.Fields(line); {
		case len(fields) == 0 || fields[0] == "#":
		case len(fields) == 1:
			file = fields[0]
		default:
			urls[fields[0]] = kafkaRepositoryURL + file + "#L" + fields[1]
		}
	}
	return urls
})

// KafkaURL returns the URL of the line that declares a name such as "KafkaController.elect" in
// Kafka 2.8.2. It returns "" for a name that kafkalines.txt does not list.
func KafkaURL(name string) string { return kafkaURLs()[name] }

// stepSourceURL is KafkaURL for the source of a lesson step. Other courses may cite any method of a
// listed class, so it falls back on the class.
func stepSourceURL(method string) string {
	if url := KafkaURL(method); url != "" {
		return url
	}
	class, _, _ := strings.Cut(method, ".")
	return KafkaURL(class)
}
