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
	"sync"
)

// The releases of Kafka that can be installed.
const (
	Modeled = "2.8.2" // the one that Controllerscope reimplements
	Latest  = "3.9.1" // from the last line that supports ZooKeeper
)

// ClassArchive names the JVM class data sharing archive that the recorder adds to an installation.
// Java starts faster with it, and ignores the option if the file is missing.
const ClassArchive = "classes.jsa"

// completeMarker names the file that is written last.
const completeMarker = "complete"

// An Installation is a directory in the user's cache that holds the Kafka and ZooKeeper jars, the
// files of the java directory, and, for the Modeled release, the recorder's compiled Java classes.
type Installation string

//go:embed java
var javaFiles embed.FS

// installing keeps parallel tests from removing each other's unfinished installation.
var installing sync.Mutex

// Path returns the path of a file in the installation.
func (in Installation) Path(name string) string { return filepath.Join(string(in), name) }

// Has reports whether the installation contains a file.
func (in Installation) Has(name string) bool {
	_, err := os.Stat(in.Path(name))
	return err == nil
}

// Classpath returns the Java class path of Kafka's broker and tools.
func (in Installation) Classpath() string { return in.Path("libs/*") + ":" + in.Path("recorder.jar") }

// Install downloads a release of Kafka with Maven and compiles the Java files, unless that has been
// done before. The directory is named after a hash of the embedded files, so editing them results
// in a new installation.
func Install(release string) (Installation, error) {
	installing.Lock()
	defer installing.Unlock()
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
	dir := filepath.Join(cache, "controllerscope", fmt.Sprintf("kafka-%s-%.4x", release, hash.Sum(nil)))
	in := Installation(dir)
	if in.Has(completeMarker) {
		return in, nil
	}

	log.Printf("downloading Kafka %s to %s", release, dir)
	if err := os.RemoveAll(dir); err != nil {
		return "", err
	}
	if err := os.CopyFS(dir, javaFiles); err != nil {
		return "", err
	}
	commands := [][]string{{"mvn", "-q", "-B", "-f", "java/pom.xml", "-Dkafka.version=" + release,
		"dependency:copy-dependencies", "-DoutputDirectory=" + in.Path("libs")}}
	if release == Modeled { // the Java files use its internal classes
		commands = append(commands,
			[]string{"javac", "-cp", "libs/*", "-d", "classes", "java/Clients.java", "java/ControllerGauges.java"},
			[]string{"jar", "cf", "recorder.jar", "-C", "classes", "."})
	}
	for _, args := range commands {
		cmd := exec.Command(args[0], args[1:]...)
		cmd.Dir, cmd.Stdout, cmd.Stderr = dir, os.Stderr, os.Stderr
		if err := cmd.Run(); err != nil {
			return "", fmt.Errorf("run %s: %w (real Kafka needs Maven and a JDK)", args[0], err)
		}
	}
	return in, os.WriteFile(in.Path(completeMarker), nil, 0o644)
}
