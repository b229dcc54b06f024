package kafkatest

// This file downloads Kafka into the user's cache.

import (
	"crypto/sha256"
	"embed"
	"fmt"
	"log"
	"os"
	"os/exec"
	"path/filepath"
)

// ClassArchive names the JVM class data sharing archive that the recorder adds to an installation.
// Java starts faster with it, and ignores the option if the file is missing.
const ClassArchive = "classes.jsa"

// An Installation is a directory in the user's cache that holds the Kafka and ZooKeeper jars, the
// files of the java directory, and the recorder's compiled Java classes.
type Installation string

//go:embed java
var javaFiles embed.FS

// Path returns the path of a file in the installation.
func (in Installation) Path(name string) string { return filepath.Join(string(in), name) }

// Has reports whether the installation contains a file.
func (in Installation) Has(name string) bool {
	_, err := os.Stat(in.Path(name))
	return err == nil
}

// Classpath returns the Java class path of Kafka's broker and tools.
func (in Installation) Classpath() string { return in.Path("libs/*") + ":" + in.Path("recorder.jar") }

// Install downloads Kafka with Maven and compiles the Java files, unless that has been
// done before. The directory is named after a hash of the embedded files, so editing them results
// in a new installation.
func Install() (Installation, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	hash := sha256.New()
	for _, name := range []string{"pom.xml", "Clients.java", "ControllerGauges.java", "log4j.properties"} {
		data, err := javaFiles.ReadFile("java/" + name)
		if err != nil {
			return "", err
		}
		hash.Write(data)
	}
	dir := filepath.Join(cache, "controllerscope", fmt.Sprintf("kafka-%.4x", hash.Sum(nil)))
	in := Installation(dir)
	if in.Has("recorder.jar") {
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
			"dependency:copy-dependencies", "-DoutputDirectory=" + in.Path("libs")},
		{"javac", "-cp", "libs/*", "-d", "classes", "java/Clients.java", "java/ControllerGauges.java"},
		{"jar", "cf", "recorder.jar", "-C", "classes", "."},
	} {
		cmd := exec.Command(args[0], args[1:]...)
		cmd.Dir, cmd.Stdout, cmd.Stderr = dir, os.Stderr, os.Stderr
		if err := cmd.Run(); err != nil {
			return "", fmt.Errorf("run %s: %w (real Kafka needs Maven and a JDK)", args[0], err)
		}
	}
	return in, nil
}
