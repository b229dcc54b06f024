//go:build unix

package main

import (
	"context"
	"crypto/sha256"
	"embed"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
)

// This file downloads Kafka and ZooKeeper into the user's cache and prepares them for the recorder.

// An installation is a directory in the user's cache that holds the Kafka and ZooKeeper jars, the
// compiled metrics reporter, and the data and logs of the most recent cluster of each port slot.
type installation string

//go:embed java
var javaFiles embed.FS

func (in installation) path(name string) string { return filepath.Join(string(in), name) }

func (in installation) has(name string) bool {
	_, err := os.Stat(in.path(name))
	return err == nil
}

func (in installation) classpath() string { return in.path("libs/*") + ":" + in.path("gauges.jar") }

// installKafka downloads Kafka with Maven and compiles the metrics reporter, unless that has been
// done before. The directory is named after a hash of the embedded files, so editing them results
// in a new installation.
func installKafka() (installation, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	hash := sha256.New()
	for _, name := range []string{"pom.xml", "ControllerGauges.java", "log4j.properties"} {
		data, err := javaFiles.ReadFile("java/" + name)
		if err != nil {
			return "", err
		}
		hash.Write(data)
	}
	dir := filepath.Join(cache, "controllerscope", fmt.Sprintf("kafka-%.4x", hash.Sum(nil)))
	in := installation(dir)
	if in.has("gauges.jar") {
		return in, nil
	}

	log.Printf("downloading Kafka 2.8.2 to %s", dir)
	if err := os.RemoveAll(dir); err != nil {
		return "", err
	}
	if err := os.CopyFS(dir, javaFiles); err != nil {
		return "", err
	}
	for _, args := range [][]string{
		{"mvn", "-q", "-B", "-f", "java/pom.xml",
			"dependency:copy-dependencies", "-DoutputDirectory=" + in.path("libs")},
		{"javac", "-cp", "libs/*", "-d", "classes", "java/ControllerGauges.java"},
		{"jar", "cf", "gauges.jar", "-C", "classes", "."},
	} {
		cmd := exec.Command(args[0], args[1:]...)
		cmd.Dir, cmd.Stdout, cmd.Stderr = dir, os.Stderr, os.Stderr
		if err := cmd.Run(); err != nil {
			return "", fmt.Errorf("run %s: %w (the recorder needs Maven and a JDK)", args[0], err)
		}
	}
	return in, nil
}

const classArchive = "classes.jsa"

// createClassArchive runs one broker briefly to create a JVM class data sharing archive, which
// makes later brokers start about three times as fast. It requires Java 13 or later.
func (in installation) createClassArchive(ctx context.Context, ports portSlot) error {
	if in.has(classArchive) {
		return nil
	}
	c, err := startCluster(ctx, in, options{ports: ports}, &scenario{Brokers: []brokerSpec{{ID: 1}}})
	if err != nil {
		return err
	}
	defer c.close()
	temporary := filepath.Join(c.dir, classArchive)
	c.archiveFlag = "-XX:ArchiveClassesAtExit=" + temporary
	for _, line := range []string{"start 1", "topic create warmup [1]", "wait 2s", "broker stop 1"} {
		if err := c.run(line); err != nil {
			return fmt.Errorf("%s: %w", line, err)
		}
	}
	return os.Rename(temporary, in.path(classArchive))
}

// findFaketime returns the library that Debian's libfaketime package installs, or "".
func findFaketime() string {
	if found, _ := filepath.Glob("/usr/lib/*/faketime/libfaketime.so.1"); len(found) > 0 {
		return found[0]
	}
	return ""
}
