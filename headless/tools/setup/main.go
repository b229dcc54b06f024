// Command setup prepares the tools that a make target's tests need, and downloads ZooKeeper.
//
//	setup TARGET           install what is missing, if it can
//	setup -report TARGET   only say which tests were skipped
//
// It can install programs when it runs as root on a system with apt-get, such as a fresh CI container.
// A missing tool is an error only if package need says that tools are required.
package main

import (
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"slices"

	"controllerscope/headless/testkit/kafkatest"
	"controllerscope/headless/testkit/need"
	"controllerscope/headless/testkit/zkensemble"
	"controllerscope/site/tools/chrome"
)

// A requirement is a program or a font that some tests need.
type requirement struct {
	name, tests string
	find        func() error
	apt         string // Debian packages, separated by spaces
	brew        string // Homebrew package, if there is one
}

var (
	java  = requirement{"Java", "the tests on real ZooKeeper", zkensemble.FindJava, "default-jre-headless", "temurin"}
	quick = []requirement{java, {"Chrome or Chromium", "the browser tests", findChrome,
		"chromium-headless-shell", "google-chrome"}}
	ci = append(slices.Clip(quick), []requirement{
		{"kcat", "the tests with kcat", need.OnPath("kcat"), "kcat", "kcat"},
		{"a Chinese font", "the layout tests in Chinese", chrome.FindChineseFont, "fontconfig fonts-wqy-microhei", ""},
	}...)
	// "make test-all" runs only on Linux.
	all = append(slices.Clip(ci), []requirement{
		{"Firefox", "the test in Firefox", need.OnPath("firefox-esr"), "firefox-esr", ""},
		{"WebKitGTK", "the test in WebKit", findWebKit, "webkit2gtk-driver", ""},
		{"Xvfb", "the test in WebKit", need.OnPath("xvfb-run", "xauth"), "xvfb xauth", ""},
		{"a JDK and Maven", "the tests on real Kafka", need.OnPath("javac", "jar", "mvn"),
			"default-jdk-headless maven", ""},
	}...)

	targets = map[string][]requirement{"test": quick, "test-ci": ci, "test-all": all}
)

func main() {
	report := flag.Bool("report", false, "install nothing, and list the tests that cannot run")
	flag.Parse()
	if err := run(flag.Arg(0), *report); err != nil {
		fmt.Fprintln(os.Stderr, "setup:", err)
		os.Exit(1)
	}
}

func run(target string, report bool) error {
	requirements, ok := targets[target]
	if !ok {
		return fmt.Errorf("unknown target %q (want test, test-ci or test-all)", target)
	}
	if !report {
		install(requirements)
	}
	obstacles := findObstacles(requirements)
	if len(obstacles) > 0 && need.IsRequired() {
		return fmt.Errorf("these tests cannot run:\n%w", errors.Join(obstacles...))
	}
	if report {
		for _, obstacle := range obstacles {
			fmt.Println("Skipped", obstacle)
		}
	} else if target == "test-all" {
		for _, release := range []string{kafkatest.Modeled, kafkatest.Latest} {
			if _, err := kafkatest.Install(release); err != nil {
				return err
			}
		}
	}
	return nil
}

// findObstacles says which tests cannot run, and what to do about it.
func findObstacles(requirements []requirement) (obstacles []error) {
	for _, r := range requirements {
		if err := r.find(); err != nil {
			command := "sudo apt-get install " + r.apt + " (on Debian)"
			if runtime.GOOS == "darwin" {
				command = "brew install " + r.brew
			}
			obstacles = append(obstacles, fmt.Errorf("%s, which need %s: %s", r.tests, r.name, command))
		}
	}
	if java.find() == nil {
		if _, err := zkensemble.Classpath(); err != nil {
			obstacles = append(obstacles, fmt.Errorf("%s: %w", java.tests, err))
		}
	}
	return obstacles
}

// install installs the missing programs if it can. The caller checks the result.
func install(requirements []requirement) {
	packages := ""
	for _, r := range requirements {
		if r.find() != nil {
			packages += " " + r.apt
		}
	}
	if packages == "" || os.Geteuid() != 0 || need.OnPath("apt-get")() != nil {
		return
	}
	command := "apt-get update -qq && apt-get install -y -qq --no-install-recommends" + packages
	fmt.Println("Running", command)
	cmd := exec.Command("sh", "-c", command)
	cmd.Env = append(os.Environ(), "DEBIAN_FRONTEND=noninteractive")
	if out, err := cmd.CombinedOutput(); err != nil {
		fmt.Fprintf(os.Stderr, "%s%v\n", out, err)
	}
}

func findChrome() error {
	_, err := chrome.Find()
	return err
}

func findWebKit() error {
	if found, _ := filepath.Glob("/usr/lib/*/webkit2gtk-4.*/MiniBrowser"); len(found) == 0 {
		return errors.New("cannot find WebKitGTK's MiniBrowser")
	}
	return nil
}
