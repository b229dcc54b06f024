package zklocal

import (
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"strings"
	"time"
)

// This file finds ZooKeeper's jars: in an installed copy, or in a cache of verified downloads.

// ErrNoJava indicates that Java is not installed.
var ErrNoJava = errors.New(`ZooKeeper needs Java 8 or later, but "java -version" fails: install it with ` +
	`"sudo apt-get install default-jre-headless" or "brew install --cask temurin", or from https://adoptium.net`)

// Find returns the Java class path of the ZooKeeper in $ZOOKEEPER_HOME or, if that is not set, of
// the one that Download provides. Without Java, it returns ErrNoJava and downloads nothing.
func Find(ctx context.Context, progress io.Writer) (string, error) {
	// macOS has a java command even without Java, so finding it is not enough.
	if err := exec.Command("java", "-version").Run(); err != nil {
		return "", ErrNoJava
	}
	home := os.Getenv("ZOOKEEPER_HOME")
	if home == "" {
		return Download(ctx, progress)
	}
	home, err := filepath.Abs(home) // the servers run in directories of their own
	if err != nil {
		return "", err
	}
	lib := filepath.Join(home, "lib")
	if found, _ := fs.Glob(os.DirFS(lib), "zookeeper-*.jar"); len(found) == 0 {
		// Debian's /usr/share/zookeeper has only scripts. The jar is elsewhere, and names its own dependencies.
		packaged := filepath.Join(home, "..", "java", "zookeeper.jar")
		if _, err := os.Stat(packaged); err == nil {
			return packaged, nil
		}
		return "", fmt.Errorf("ZOOKEEPER_HOME: no zookeeper-*.jar in %s "+
			"(want a binary release of ZooKeeper 3.5 or later; unset it to download one)", lib)
	}
	// conf has the logging configuration.
	return filepath.Join(home, "conf") + string(os.PathListSeparator) + filepath.Join(lib, "*"), nil
}

// Download returns the Java class path of ZooKeeper 3.8.1. It fetches any jar that is missing from
// the user's cache directory, from Maven Central or the mirror in $MAVEN_REPOSITORY, and writes a
// line to progress for each.
func Download(ctx context.Context, progress io.Writer) (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	repository := cmp.Or(os.Getenv("MAVEN_REPOSITORY"), "https://repo.maven.apache.org/maven2")
	var files []string
	for i, jar := range jars {
		file := filepath.Join(cache, "controllerscope", "zookeeper", path.Base(jar.path))
		files = append(files, file)
		if data, err := os.ReadFile(file); err == nil && checksum(data) == jar.sha256 {
			continue
		}
		fmt.Fprintf(progress, "Downloading ZooKeeper, file %d of %d: %s\n", i+1, len(jars), path.Base(file))
		if err := fetch(ctx, repository+"/"+jar.path, jar.sha256, file); err != nil {
			return "", fmt.Errorf("download ZooKeeper: %w (set MAVEN_REPOSITORY to use a mirror)", err)
		}
	}
	return strings.Join(files, string(os.PathListSeparator)), nil
}

// jars lists ZooKeeper and the libraries that its server and shell load.
//
// The conformance cases were recorded on 3.8.0, but an ensemble of that release occasionally stalls
// a request until the next one arrives, because CommitProcessor can miss a wakeup.
var jars = []struct{ path, sha256 string }{
	{
		"org/apache/zookeeper/zookeeper/3.8.1/zookeeper-3.8.1.jar",
		"ca65b863f2402cba82761204b77f04373f8d0a8adebb286619e1e5b33d0528e9",
	},
	{
		"org/apache/zookeeper/zookeeper-jute/3.8.1/zookeeper-jute-3.8.1.jar",
		"66084b9930619876ff2daa55670dee744b2d68998e180a5ffa427f82f52bdfa9",
	},
	{
		"org/slf4j/slf4j-api/1.7.30/slf4j-api-1.7.30.jar",
		"cdba07964d1bb40a0761485c6b1e8c2f8fd9eb1d19c53928ac0d7f9510105c57",
	},
	{
		"org/slf4j/slf4j-simple/1.7.30/slf4j-simple-1.7.30.jar",
		"8b9279cbff6b9f88594efae3cf02039b6995030eec023ed43928748c41670fee",
	},
	{
		"io/dropwizard/metrics/metrics-core/4.1.12.1/metrics-core-4.1.12.1.jar",
		"cec34936faa625039f4e46123eccaa10a9eb9d9a40c6075830cd81330e259cf9",
	},
	{
		"org/xerial/snappy/snappy-java/1.1.7.7/snappy-java-1.1.7.7.jar",
		"4e3a4e5cababf1a19c2b5f1acd200c1b0e33703acf7dc580019ce26c7e79d048",
	},
	{
		"commons-io/commons-io/2.11.0/commons-io-2.11.0.jar",
		"961b2f6d87dbacc5d54abf45ab7a6e2495f89b75598962d8c723cea9bc210908",
	},
	{
		"commons-cli/commons-cli/1.4/commons-cli-1.4.jar",
		"fd3c7c9545a9cdb2051d1f9155c4f76b1e4ac5a57304404a6eedb578ffba7328",
	},
	// Without JLine, the shell has no prompt.
	{
		"jline/jline/2.14.6/jline-2.14.6.jar",
		"97d1acaac82409be42e622d7a54d3ae9d08517e8aefdea3d2ba9791150c2f02d",
	},
	// TLS needs Netty.
	{
		"io/netty/netty-handler/4.1.86.Final/netty-handler-4.1.86.Final.jar",
		"e69b42292929b278dc522e25177ddf7c54025484b55879f8227349adfbe1c04d",
	},
	{
		"io/netty/netty-common/4.1.86.Final/netty-common-4.1.86.Final.jar",
		"a35a3f16e7cd45c5d8529aa3e7702d4ef3b36213ea332db59744ea348fc2ae99",
	},
	{
		"io/netty/netty-buffer/4.1.86.Final/netty-buffer-4.1.86.Final.jar",
		"e42e15f47c865266b1faa6e038ebfd7ddadcf9f4ae9e6617edd4881dbd4abe88",
	},
	{
		"io/netty/netty-transport/4.1.86.Final/netty-transport-4.1.86.Final.jar",
		"f6726dcd54e4922b46b3b4f4467b443a70a30eb08a62620c8fe502d8cb802c9f",
	},
	{
		"io/netty/netty-resolver/4.1.86.Final/netty-resolver-4.1.86.Final.jar",
		"7628a1309d7f2443dc41d8923a7f269e2981b9616f80a999eb7264ae6bcbfdba",
	},
	{
		"io/netty/netty-codec/4.1.86.Final/netty-codec-4.1.86.Final.jar",
		"0456840b5c851dad6cab881cd1a9ad5d916db65d81048145df1d9a6d03325bea",
	},
	{
		"io/netty/netty-transport-native-unix-common/4.1.86.Final/netty-transport-native-unix-common-4.1.86.Final.jar",
		"ec26d03a06565791d57e997f793677ee4d3fc47b290b7951898c2ecd0232f115",
	},
	{
		"io/netty/netty-transport-native-epoll/4.1.86.Final/netty-transport-native-epoll-4.1.86.Final.jar",
		"bbbd9d367cb7371a34b39f75f4422d0a09667c72007dfb861e6cdd4b5b4a35cf",
	},
	{
		"io/netty/netty-transport-classes-epoll/4.1.86.Final/netty-transport-classes-epoll-4.1.86.Final.jar",
		"3cc7eb87d85d6b4bf3d596a172a92df09f8d746c2b283c85543c95795b51edda",
	},
}

// fetch downloads url to file, provided that it has the wanted SHA-256 checksum.
func fetch(ctx context.Context, url, want, file string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	client := http.Client{Timeout: 10 * time.Minute}
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s", url, response.Status)
	}
	data, err := io.ReadAll(response.Body)
	if err != nil {
		return fmt.Errorf("%s: %w", url, err)
	}
	if got := checksum(data); got != want {
		return fmt.Errorf("%s: checksum is %s, want %s", url, got, want)
	}
	return writeAtomically(file, data)
}

func checksum(data []byte) string {
	return fmt.Sprintf("%x", sha256.Sum256(data))
}

// writeAtomically keeps other processes from seeing a partly written jar.
func writeAtomically(file string, data []byte) error {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	temp, err := os.CreateTemp(filepath.Dir(file), "download-")
	if err != nil {
		return err
	}
	defer os.Remove(temp.Name())
	_, err = temp.Write(data)
	if err := errors.Join(err, temp.Close()); err != nil {
		return err
	}
	return os.Rename(temp.Name(), file)
}
