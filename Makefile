# Run "make help" for the list of targets.
GO ?= go
SHELL := /bin/bash
ifeq ($(shell command -v $(GO)),)
$(error Missing: Go. See https://go.dev/doc/install)
endif

MODULE := $(shell awk '$$1 == "module" { print $$2 }' go.mod)
FOLDERS := core headless lessons site wasm
FIND_SOURCES := find go.mod $(FOLDERS) \( -name node_modules -o -path 'site/dist*' \) -prune -o
GO_FILES = $$($(FIND_SOURCES) -name '*.go' -print)

STATICCHECK := out/tools/staticcheck
ACTIONLINT := $(GO) run github.com/rhysd/actionlint/cmd/actionlint@v1.7.12

# Without debug information, cgo and inlining of our packages, everything compiles a quarter faster.
# These are environment variables, so that the builds inside tests share Go's cache. Releases and
# measurements get full optimization.
OWN_GOFLAGS := $(shell $(GO) env GOFLAGS)
export GOFLAGS := $(OWN_GOFLAGS) -ldflags=-w -gcflags=all=-dwarf=false '-gcflags=$(MODULE)/...=-dwarf=false -l'
export CGO_ENABLED := 0
release bench fuzz fidelity: GOFLAGS := $(OWN_GOFLAGS)

# Collecting garbage less often saves the compiler and the tests about a sixth of their time. Most tests simulate,
# and save as much again with a larger heap.
quick-site test-site build site install release check test-race: export GOGC ?= 400
test test-slow: export GOGC ?= 1200
test test-slow: export GOMEMLIMIT ?= 2GiB

# A test that lacks Java, kcat, a browser or a font is skipped and reported. With STRICT=1, as in CI, it fails.
export CONTROLLERSCOPE_TEST_TOOLS := $(if $(filter-out 0,$(STRICT)),required,optional)
SETUP := $(GO) run ./headless/tools/setup

# Unlike "go run", exec lets Ctrl+C reach the builder when it serves the site. Its hash is the key of its
# cache, so it must contain neither the lessons nor the commit.
BUILD_SITE := $(GO) build -tags disklessons -buildvcs=false -o out/build-site ./site/build && exec out/build-site

# Every wait in a test has its own deadline, so the limit per package can be generous enough for
# any machine. Many tests mostly wait, so more of them run at once than a small machine has cores.
# "make check" runs go vet. Package headless/testkit/testsize explains the tag. .ci/run sets the runner.
TEST_RUNNER ?= $(GO) test
GO_TEST := $(TEST_RUNNER) -timeout 6h -vet=off -parallel 3
SLOW_TEST = $(GO_TEST) -tags slow

# The slow tests that "make test" runs too: ten browser journeys, and the lessons on real ZooKeeper.
JOURNEYS := '^(TestJourney|TestLessonsOnOneServer$$)'

# Prints a pattern for the tests that "make test" has not run at the same size. Under test-all, that is all of them.
NOT_YET_RUN = $(if $(CONTROLLERSCOPE_TEST_ALL),echo .,$(GO) run ./headless/tools/slowtests .)

# The tests that inject random faults into a live cluster.
FAULT_TESTS := '^(TestFaultsOnEnsemble|TestNarrationAgreesWithZooKeeperUnderRandomFaults)$$'

# The packages that have goroutines, for the race detector.
RACE_PACKAGES := ./site/serve ./headless/ensemble \
	$(addprefix ./headless/internal/,grading kafkawire live/... terminal zookeeper/...)

# Package cli has goroutines too, in the commands that serve or wait. Its other tests mostly simulate, which
# the race detector makes too slow for CI.
RACE_CLI_TESTS := '^Test(Cluster|OpenUI|Serve[A-Z]|ZooKeeperListens|InterruptEnds|DiagnoseReadsStandardInput)'

.NOTPARALLEL:
.PHONY: help run lab quick-site test-site build install site release generate kafka-lines check fmt test test-ci \
	test-slow test-race test-all test-browser test-faults bench fuzz fidelity record experiments screenshot

help: ## list the targets
	@grep -hE '^[a-z-]+:.*##' $(MAKEFILE_LIST) | awk -F ':[^#]*## ' '{ printf "%-14s%s\n", $$1, $$2 }'

run: quick-site ## build the site and serve it at http://127.0.0.1:8080/, or on PORT
	@$(BUILD_SITE) -serve $(or $(PORT),8080)

lab: quick-site build ## run a live cluster on real ZooKeeper and watch it in a browser; takes ZK=ADDRESS and LAN=1
	@exec out/controllerscope cluster --ui $(LAB_FLAGS)

LAB_FLAGS = $(if $(ZK),--zk $(ZK),--ensemble 3) $(if $(PORT),--port $(PORT)) $(if $(filter 1,$(LAN)),--lan)

# A checksum of the files that the site is made from, which tests, tools and guides are not.
SITE_CHECKSUM = $(FIND_SOURCES) \( -path headless -o -path site/e2e -o -path site/tools -o -path site/embedded \
	-o -name docs -o -name README.md -o -name testdata -o -name '*[._]test.*' -o -name '.*' \) -prune \
	-o -type f -exec cksum .github/images/failover.gif {} + | sort | cksum

# update_site builds the site in the folder $(1) with the flags $(2), unless it has done so from the same files.
# A build during which they changed does not count.
update_site = checksum=$$($(SITE_CHECKSUM)); \
	if [ "$$checksum" = "$$(cat $(1)/.checksum 2>/dev/null)" ]; then \
		echo "The site is up to date."; \
	else \
		echo "Compiling the site builder (about a minute the first time)..."; \
		($(BUILD_SITE) -fast -cache out/cache -out $(1) $(2)) && \
		if [ "$$checksum" = "$$($(SITE_CHECKSUM))" ]; then echo "$$checksum" >$(1)/.checksum; fi; \
	fi

quick-site: site/node_modules
	@$(call update_site,site/dist)

test-site: site/node_modules ## build out/test-site, which the browser tests use
	@$(call update_site,out/test-site,-test-hooks)

build: ## build the command line tool, out/controllerscope
	@echo "Compiling the command line tool..."
	@$(GO) build -o out/controllerscope ./headless

site: site/node_modules ## build site/dist, precompressed, for any static host; SITE_URL is its public address
	$(BUILD_SITE) $(if $(SITE_URL),-url "$(SITE_URL)")

RELEASE = $(GO) run ./headless/tools/release -version "$$(git describe --tags --always --dirty 2>/dev/null)"
BINDIR ?= $(or $(shell $(GO) env GOBIN),$(firstword $(subst :, ,$(shell $(GO) env GOPATH)))/bin)

# An existing site/dist may have another SITE_URL, or name another release.
install: site/node_modules ## install the tool with the site inside, where "go install" would or in BINDIR
	$(BUILD_SITE) -fast
	$(RELEASE) -install "$(BINDIR)"

release: site ## build out/release: binaries with the site embedded, for six platforms
	$(RELEASE)

site/node_modules: site/package-lock.json
	@command -v npm >/dev/null || \
		{ echo "Missing: Node.js. On Debian: sudo apt-get install nodejs npm. On a Mac: brew install node"; exit 1; }
	@echo "Installing the site's npm packages..."
	@npm ci --prefix site --no-audit --no-fund
	@touch $@

generate: ## regenerate the typed paths, TypeScript types and reference from the Go declarations
	$(GO) run ./headless/tools/generate
	$(BUILD_SITE) -types

kafka-lines: ## look up the cited classes and methods in Kafka's source, for the site's links (needs Maven)
	$(BUILD_SITE) -kafka-lines

# With -trimpath, as in package wasmbuild, the linters and the site's build share one compilation.
FOR_WASM := GOOS=js GOARCH=wasm GOFLAGS="$$GOFLAGS -trimpath"

# Building the site rewrites site/src/gen, so under "make test" it is too late to find that the committed files are stale.
check: site/node_modules ## check formatting and types, and run the linters
	@! gofmt -l $(GO_FILES) | sed 's/$$/: not formatted (run "make fmt")/' | grep .
	@! perl -CSD -nle 's/\t/    /g; print "$$ARGV:$$.: over 120 columns" if length > 120;' \
		-e 'close ARGV if eof' $(GO_FILES) | grep .
	GOBIN="$(CURDIR)/out/tools" $(GO) install honnef.co/go/tools/cmd/staticcheck@v0.8.2
	$(GO) vet -tags slow ./...
	$(FOR_WASM) $(GO) vet ./wasm
	$(STATICCHECK) -tags slow ./...
	$(FOR_WASM) $(STATICCHECK) ./wasm
	$(ACTIONLINT) .github/workflows/*.yml
	$(GO_TEST) -run '^TestGeneratedTypesAreUpToDate$$' ./site/build
	npm run --prefix site check

fmt: site/node_modules ## format Go, TypeScript and CSS
	@gofmt -w $(GO_FILES)
	npm run --prefix site format

# Go's test cache does not see the site's sources, so the browser tests run with -count=1. The packages that
# take longest are named first, so that they start first. Under test-all, test-slow repeats step 2 with full samples.
test test-slow test-browser: export CONTROLLERSCOPE_TEST_SITE := $(CURDIR)/out/test-site
test: ## the quick check: unit tests, real ZooKeeper, and ten browser journeys; with STRICT=1, none is skipped
	@echo "Checking the tools that the tests need..."
	@$(SETUP) test
	@$(MAKE) --no-print-directory test-site
	@echo "[1/3] TypeScript unit tests"
	@npm test --silent --prefix site
	@echo "[2/3] Go unit tests, every lesson and exercise, and the basic Kafka recordings"
	@CONTROLLERSCOPE_TEST_ALL= $(GO_TEST) ./lessons/load ./...
	@echo "[3/3] Browser journeys, and the lessons on real ZooKeeper"
	@$(SLOW_TEST) -count=1 -run $(JOURNEYS) ./site/e2e ./headless/e2e/scenarios
	@$(SETUP) -report test

test-ci: test-slow test-race ## the slow tests, larger samples of the quick ones, and the race detector

test-slow: test-site ## the first half of test-ci
	@$(SETUP) test-ci
	@echo "The browser tests take longest, so they start first. Results may not appear until they end."
	@tests=$$($(NOT_YET_RUN)) && \
		$(SLOW_TEST) -count=1 -run "$$tests" -skip $(JOURNEYS) ./site/e2e ./core/course/exercise ./site/... ./wasm ./...
	@$(SETUP) -report test-ci

test-race: ## the second half of test-ci
	CGO_ENABLED=1 $(SLOW_TEST) -race -short $(RACE_PACKAGES)
	CGO_ENABLED=1 $(SLOW_TEST) -race -short -run $(RACE_CLI_TESTS) ./headless/internal/cli

test-all: site/node_modules ## everything: full matrices, soak tests, the long fuzz search, Firefox, WebKit and real Kafka
	CONTROLLERSCOPE_TEST_TOOLS=required $(SETUP) test-all
	CONTROLLERSCOPE_TEST_ALL=1 $(MAKE) test test-ci STRICT=1 GO_TEST="$(GO_TEST) -p 1"

test-browser: test-site ## the browser tests in Chromium, with full matrices and always on the WASM
	@$(SETUP) test-ci
	CONTROLLERSCOPE_TEST_ALL=1 $(SLOW_TEST) -count=1 -skip '^Test(Firefox|WebKit)$$' ./site/e2e
	@$(SETUP) -report test-ci

test-faults: ## search for faults of the live cluster on real ZooKeeper, with a new random seed
	CONTROLLERSCOPE_TEST_ALL=1 $(SLOW_TEST) -count=1 -run $(FAULT_TESTS) \
		./headless/e2e/cluster ./headless/internal/live/feed

bench: site ## run the benchmarks and time the pages; OLD=DIR compares with another built site
	$(GO_TEST) -short -run '^$$' -bench . ./core/... ./lessons/load ./wasm ./wasm/api \
		$(addprefix ./headless/internal/,grading kafkawire zookeeper/zkserver)
	$(GO) run ./site/tools/pagetiming site/dist $(OLD)

fuzz: ## check the invariants on random scripts; set SEED and RUNS for others
	$(GO) run ./headless/verify fuzz --seed $(or $(SEED),1) --runs $(or $(RUNS),1000)

fidelity: export CONTROLLERSCOPE_TEST_TOOLS := required
fidelity: ## regenerate the conformance results on the Fidelity page
	$(SLOW_TEST) -run 'Recordings$$|^TestStoreConformance$$|^TestExperiments$$' \
		$(addprefix ./headless/verify/,kafkaplay producers) ./headless/e2e/zookeeper -update
	@echo "The fuzzer's long search takes two to three hours of CPU time."
	CONTROLLERSCOPE_TEST_ALL=1 $(SLOW_TEST) -run '^TestLongSearch$$' ./headless/verify -update

RECORDINGS := headless/verify/kafkaplay/testdata
SCENARIOS ?= $(RECORDINGS)/*.yaml $(RECORDINGS)/extended/*.yaml

record: ## record scenarios on real Kafka into out/ and replay them; SCENARIOS=FILES selects some
	$(GO) run ./headless/verify record -o out/recordings $(SCENARIOS)
	@$(GO) run ./headless/verify replay \
		$(patsubst %,out/recordings/%.json.gz,$(basename $(notdir $(wildcard $(SCENARIOS)))))

PRODUCERS := headless/verify/producers
EXPERIMENTS ?= $(PRODUCERS)/testdata/*.txt

experiments: ## rerun the producer experiments on real Kafka and compare; EXPERIMENTS=FILES selects some
	$(GO) run ./headless/verify record -o $(PRODUCERS)/testdata $(EXPERIMENTS)
	$(GO_TEST) ./$(PRODUCERS) -update

screenshot: site/node_modules ## regenerate the pictures in the README and the guides
	$(BUILD_SITE) -fast
	$(GO) run ./site/tools/screenshot
