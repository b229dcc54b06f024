//go:build unix

package recorder

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"controllerscope/headless/testkit/kafkatest"
)

// This file prepares what the recorder needs besides Kafka: a class archive and libfaketime.

// createClassArchive runs one broker briefly to create a JVM class data sharing archive, which
// makes later brokers start about three times as fast. It requires Java 13 or later.
func createClassArchive(ctx context.Context, in kafkatest.Installation, ports PortSlot) error {
	if in.Has(kafkatest.ClassArchive) {
		return nil
	}
	c, err := startCluster(ctx, in, Options{Ports: ports}, &scenario{Brokers: []brokerSpec{{ID: 1}}})
	if err != nil {
		return err
	}
	defer c.close()
	temporary := filepath.Join(c.dir, kafkatest.ClassArchive)
	c.archiveFlag = "-XX:ArchiveClassesAtExit=" + temporary
	for _, line := range []string{"start 1", "topic create warmup [1]", "wait 2s", "broker stop 1"} {
		if err := c.run(line); err != nil {
			return fmt.Errorf("%s: %w", line, err)
		}
	}
	return os.Rename(temporary, in.Path(kafkatest.ClassArchive))
}

// FindFaketime returns the library that Debian's libfaketime package installs, or "".
func FindFaketime() string {
	if found, _ := filepath.Glob("/usr/lib/*/faketime/libfaketime.so.1"); len(found) > 0 {
		return found[0]
	}
	return ""
}
