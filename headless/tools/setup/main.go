// Command setup checks that the programs the tests need are installed, and downloads ZooKeeper
// and, with -all, Kafka.
//
// It reports everything that is missing at once, with the command that installs it. When it runs
// as root on a system with apt-get, such as a fresh CI container, it runs that command itself.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"

	"controllerscope/headless/testkit/kafkatest"
	"controllerscope/headless/testkit/zkensemble"
	"controllerscope/site/tools/chrome"
)

// A requirement is a program that the tests run.
type requirement struct {
	name      string
	installed func() bool
	apt       string // Debian packages, separated by spaces
	brew      string // Homebrew package, if there is one
}

// testRequirements are needed by "make test".
var testRequirements = []requirement{
	{"Node.js", onPath("node", "npm"), "nodejs npm", "node"},
	{"Java", onPath("java"), "default-jre-headless", "temurin"},
	{"kcat", onPath("kcat"), "kcat", "kcat"},
	{"Chrome or Chromium", hasChrome, "chromium fonts-wqy-microhei", "google-chrome"},
}

// testAllRequirements are also needed by "make test-all", which runs only on Linux.
var testAllRequirements = []requirement{
	{"Firefox", onPath("firefox-esr"), "firefox-esr", ""},
	{"WebKitGTK", hasWebKit, "webkit2gtk-driver", ""},
	{"Xvfb", onPath("xvfb-run", "xauth"), "xvfb xauth", ""},
	{"a JDK", onPath("javac", "jar"), "default-jdk-headless", ""},
	{"Maven", onPath("mvn"), "maven", ""},
}

func main() {
	all := flag.Bool("all", false, `also check the requirements of "make test-all"`)
	flag.Parse()
	requirements := testRequirements
	if *all {
		requirements = append(requirements, testAllRequirements...)
	}
	err := setup(requirements)
	if err == nil && *all {
		_, err = kafkatest.Install()
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "setup:", err)
		os.Exit(1)
	}
}

func setup(requirements []requirement) error {
	var names, apt, brew []string
	for _, r := range requirements {
		if !r.installed() {
			names = append(names, r.name)
			apt = append(apt, r.apt)
			brew = append(brew, r.brew)
		}
	}
	if len(names) > 0 {
		fmt.Println("Missing:", strings.Join(names, ", "))
		if err := install(strings.Join(apt, " "), strings.Join(brew, " ")); err != nil {
			return err
		}
	}
	fmt.Println("Checking ZooKeeper (downloaded once, into your cache directory)")
	_, err := zkensemble.Classpath()
	return err
}

// install installs the packages if it can, and otherwise returns an error that says how.
func install(apt, brew string) error {
	if runtime.GOOS == "darwin" {
		return errors.New("install with: brew install " + brew)
	}
	command := "apt-get install -y --no-install-recommends " + apt
	if os.Geteuid() != 0 || !onPath("apt-get")() {
		return errors.New("on Debian, install with: sudo " + command)
	}
	fmt.Println("Running", command)
	cmd := exec.Command("sh", "-c", "apt-get update && "+command)
	cmd.Env = append(os.Environ(), "DEBIAN_FRONTEND=noninteractive")
	cmd.Stdout, cmd.Stderr = os.Stdout, os.Stderr
	if err := cmd.Run(); err != nil {
		return fmt.Errorf("%s: %w", command, err)
	}
	return nil
}

func onPath(programs ...string) func() bool {
	return func() bool {
		for _, program := range programs {
			if _, err := exec.LookPath(program); err != nil {
				return false
			}
		}
		return true
	}
}

func hasChrome() bool {
	_, err := chrome.Find()
	return err == nil
}

func hasWebKit() bool {
	found, _ := filepath.Glob("/usr/lib/*/webkit2gtk-4.*/MiniBrowser")
	return len(found) > 0
}
