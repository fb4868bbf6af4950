# All tasks of the project, for people and for CI. `make suites` lists the long test suites, and `make help-all` the others.

# macOS has make 3.81, which ignores .SHELLFLAGS.
SHELL := bash -euo pipefail
.DEFAULT_GOAL := help
MAKEFLAGS += --no-print-directory

# `setup` may install Go, git and certificates, so it must finish before `build` starts.
.NOTPARALLEL:

BIN := bin/ddsctl
LAB ?= sharded-redis

# How many packages are tested at the same time. Most tests wait a lot, but two cores cannot run more than two of the slow ones.
TEST_PACKAGES ?= 4
slow-test: TEST_PACKAGES = 2
TEST_TIMEOUT ?= 45m
TEST_FLAGS ?=

# The binary contains the commit if git knows it (not in an archive, and not in a checkout of another user).
VCS = $(shell git rev-parse --verify --quiet HEAD >/dev/null 2>&1 && echo true || echo false)

export CGO_ENABLED ?= 0

# Neither the binary nor a test keeps its debugging information, so the compiler does not produce it.
export GOFLAGS := -trimpath -gcflags=all=-dwarf=false $(GOFLAGS)

# These only make garbage collections rarer, and change nothing in the result. A compiler collects when it reaches 1 GiB.
COMPILER_MEMORY = GOGC=off GOMEMLIMIT=1GiB
TEST_MEMORY = GOGC=400

# An older Go downloads the release that go.mod names, also where that is switched off. `make GOTOOLCHAIN=local` keeps yours.
export GOTOOLCHAIN = auto

# ENGINE=current runs any target on the current Docker, ENGINE=machine on the engine that `docker` uses.
# The targets that play labs use the current Docker if this machine can run it.
PLAYING = labs-test lessons-test guides-test patterns-test briefs-test incidents-test explore-test calls-test apps-test
ENGINE ?= $(if $(filter $(PLAYING),$(MAKECMDGOALS)),$(shell .ci/platforms/current-docker --default),machine)

ifeq ($(filter current machine,$(ENGINE)),)
$(error ENGINE is "$(ENGINE)", and must be current or machine)
else ifeq ($(ENGINE),current)

.PHONY: $(MAKECMDGOALS) on-current-docker
$(or $(MAKECMDGOALS),help): on-current-docker ; @:
on-current-docker:
	@.ci/setup
	@.ci/platforms/current-docker $(MAKE) ENGINE=machine $(MAKECMDGOALS)

else

##@ Every day

.PHONY: setup
setup: ## install Go, Docker and other packages (as root on Debian and Ubuntu), or print what is missing
	@.ci/setup

.PHONY: setup-optional-engine
setup-optional-engine:
	@.ci/setup --engine-optional

.PHONY: build
build: ## build the static binary bin/ddsctl, and outside Linux its copy for containers
	@. .ci/lib/progress; with_progress 'compiling ddsctl' 'the first time, this takes about 4 minutes on two cores' \
		counting_downloads env $(COMPILER_MEMORY) go build -ldflags='-s -w' -buildvcs=$(VCS) -o $(BIN) ./cmd/ddsctl
	@[ "$$(uname -s)" = Linux ] || { . .ci/lib/progress; arch=$$(go env GOARCH); \
		with_progress 'compiling ddsctl for containers' 'the first time, this takes as long again' counting_downloads env GOOS=linux CGO_ENABLED=0 \
		$(COMPILER_MEMORY) go build -ldflags='-s -w' -buildvcs=$(VCS) -o $(dir $(BIN))ddsctl-linux-$$arch ./cmd/ddsctl; }

.PHONY: lab
lab: setup-optional-engine build ## start the first lab, or show its recording if there is no engine (LAB=... for another one)
	@.ci/lab $(BIN) $(LAB)

.PHONY: check
check: ## before a commit: format, lint and test what has changed, and replay the recordings (about 3 minutes)
	@.ci/check $(BASE)

# `make test`, `make slow-test` and `make labs-test` together run every test once.
# `make vet` has all the checks of the vet pass, which would read every dependency a second time.
RUN_TESTS = env $(TEST_MEMORY) .ci/tests/run
GO_TEST_FLAGS = -json -vet=off -p $(TEST_PACKAGES) -timeout $(TEST_TIMEOUT) $(TEST_FLAGS)
GO_TEST = $(RUN_TESTS) go test $(GO_TEST_FLAGS)
SLOW_TESTS = "^($$(grep '^Test' .ci/tests/slow.txt | paste -sd '|' -))$$"

# The tests that run ddsctl copy this binary instead of linking their own.
test slow-test stall-test labs-test moves-test: export DDSCTL_TEST_BINARY ?= $(abspath $(BIN))

.PHONY: test
test: setup-optional-engine build ## run the unit tests, the replays and one live lab; without an engine, skip those that need one
	@.ci/tests/engine-optional $(RUN_TESTS) .ci/tests/everyday $(GO_TEST_FLAGS)

# A suite is a target NAME-test whose line ends with "##[TIME] what it does". TIME is that of a whole run on two cores.
SUITES = $(shell sed -n 's/^\([a-z0-9]*\)-test:.*\[.*/\1/p' Makefile)
RUN =
CHOSEN_SUITES = $(patsubst %-test,%,$(subst $(COMMA), ,$(RUN)))
UNKNOWN_SUITES = $(filter-out $(SUITES),$(CHOSEN_SUITES))

.PHONY: suites
suites: ## list the long test suites with their times, or run some of them (RUN=labs LABS=topz, or RUN=slow,briefs)
ifeq ($(RUN),)
	@awk -F '-test:.*##[[]|[]] ' '/^##@/ { heading = "\n" substr($$0, 5) "\n" } \
		/^[a-z0-9]+-test:.*##/ { printf "%s  %-11s %-10s %s\n", heading, $$1, $$2, $$3; heading = "" }' Makefile
	@printf '\n%s\n' 'The times are for two cores. Run a suite with `make suites RUN=NAME` or `make NAME-test`.'
else
	$(if $(UNKNOWN_SUITES),$(error there is no suite $(UNKNOWN_SUITES); `make suites` lists them))
	@$(MAKE) $(addsuffix -test,$(CHOSEN_SUITES))
endif

SELECTED_LABS = DDSCTL_CHAPTERS="$(CH)" DDSCTL_LABS="$(or $(LABS),$(DDSCTL_LABS))"

# Labs run side by side, so gotestsum repeats the output of those that failed at the end. CI keeps the events.
PLAY = "$$(.ci/tool gotestsum)" --format standard-verbose --hide-summary skipped --jsonfile bin/tests.json \
	-- ./internal/acceptance -vet=off -count=1 -parallel 100

.PHONY: labs-test
labs-test: setup build ##[2 h] play labs as a learner does: lesson, guide and scenario (LABS=topz,deadlines or CH=2,3)
	$(SELECTED_LABS) $(PLAY) -run '^TestLabs$$' -timeout 180m

.PHONY: record
record: setup build ## play the labs whose recordings are outdated, and record them again, on an idle machine (LABS=topz,deadlines or LABS=all)
	@. .ci/lib/idle; require_idle "$$(busy_percent)"
	go run ./internal/dev/replay/record $(BIN) $(LABS)

.PHONY: generate
generate: ## update generated files: schemas, tables, references
	go generate ./...

.PHONY: help
help:
	@$(MAKE) help-all | awk 'BEGIN { RS = "" } NR == 1 { print "\n" $$0 "\n" }'

.PHONY: help-all
help-all: ## list the other targets too, such as linters, benchmarks and releases
	@awk 'BEGIN { FS = ":.*## " } /^##@/ { heading = "\n" substr($$0, 5) "\n" } \
		/^[a-z0-9-]+:.*## / { printf "%s  make %-15s %s\n", heading, $$1, $$2; heading = "" }' Makefile
	@echo

##@ Check the code

.PHONY: plan
plan: ## print what CI plays for your changes, and why (BASE=COMMIT or BASE=COMMIT..COMMIT for other changes)
	@go run ./internal/dev/ciplan $(PLAN_FLAGS) $(BASE)

.PHONY: fmt
fmt: ## format the code
	gofmt -s -w .

.PHONY: fmt-check
fmt-check: ## fail if make fmt would change a file
	@unformatted=$$(gofmt -s -l .); \
	if [ -n "$$unformatted" ]; then echo "not formatted (make fmt):"; echo "$$unformatted"; exit 1; fi

# The checks also cover the files that are only compiled for these systems.
OTHER_SYSTEMS ?= darwin windows

# Each line of Go that was added or changed since this commit has at most 120 columns.
WIDTH_SINCE = edd93e67

.PHONY: lint
lint: lint-imports ## run golangci-lint, which also checks the import rules, actionlint, shellcheck, ruff, mypy, ESLint, javac and the spelling check
	"$$(.ci/tool golangci-lint)" run
	if git cat-file -e $(WIDTH_SINCE) 2>/dev/null; then "$$(.ci/tool golangci-lint)" run --enable-only lll --new-from-rev $(WIDTH_SINCE); \
	else echo "the width of lines was not checked, because this checkout lacks the commit $(WIDTH_SINCE)"; fi
	"$$(.ci/tool actionlint)" .github/workflows/*.yml
	shellcheck -x $(filter-out %.txt %.toml %.js %.cjs %.css %.html %.svg %.yml,$(shell find .ci -type f)) $(wildcard bench/*.sh bench/*/*.sh images/*/files/*-program internal/learn/*/*.sh)
	.ci/lint/python
	.ci/lint/javascript
	.ci/lint/java
	.ci/lint/spelling

.PHONY: lint-imports
lint-imports:
	lint=$$(.ci/tool golangci-lint); for system in $(OTHER_SYSTEMS); do GOOS=$$system "$$lint" run --enable-only depguard; done

.PHONY: vet
vet: ## go vet for Linux, macOS and Windows (OTHER_SYSTEMS= for Linux only)
	for system in linux $(OTHER_SYSTEMS); do GOOS=$$system go vet ./...; done

.PHONY: fix-check
fix-check: ## fail if `go fix ./...` would change a file, and print the changes
	go fix -diff ./...

# The packages for `make stall-test`, `make arm64-test` and `make windows-test`. Default: all.
PKG ?=

.PHONY: vuln
vuln: ## search for known vulnerabilities, if their database can be reached
	@.ci/lint/vuln

.PHONY: tidy
tidy:
	go mod tidy

.PHONY: test-fast
test-fast: ## run the tests that need no container engine
	go test -short $(TEST_FLAGS) ./...

.PHONY: race
race: ## run the tests that need no container engine with the race detector (needs a C compiler)
	CGO_ENABLED=1 go test -race -short -timeout $(TEST_TIMEOUT) $(TEST_FLAGS) ./...

# How long, or how many times, `make fuzz` runs each fuzz test.
FUZZTIME ?= 10s

.PHONY: fuzz
fuzz: ## search for inputs that break a parser (FUZZTIME=10s or 1000x for each fuzz test; IN=labs/ for one folder)
	@found=0; for file in $$(git grep -l --untracked '^func Fuzz' -- '$(IN)*_test.go'); do \
		for target in $$(sed -n 's/^func \(Fuzz[A-Za-z0-9]*\)(.*/\1/p' "$$file"); do \
			echo "$$(dirname "$$file") $$target"; \
			go test "./$$(dirname "$$file")" -run '^$$' -fuzz "^$$target$$" -fuzztime $(FUZZTIME) || found=1; \
		done; \
	done; exit $$found

# For `make property-search`: how many cases each property gets. `make test` tries 100.
CASES ?= 2000

.PHONY: property-search
property-search: ## run the property tests with a new seed (CASES=2000 for each; RAPID_SEED=7 repeats a search)
	.ci/tests/property-search $(CASES) $(RAPID_SEED)

.PHONY: mutants
mutants: ## print small mistakes that the short tests of a package miss (PKG=./scenarios/judge/check; FILES=a.go,b.go SAMPLE=25 SEED=1)
	gremlins=$$(.ci/tool gremlins); nice go run ./internal/dev/mutants -gremlins "$$gremlins" \
		-files '$(FILES)' -sample $(or $(SAMPLE),25) -seed $(SEED) $(PKG) $(TEST_FLAGS)

# For `make slow-test`: groups of .ci/tests/slow.txt, and subtests of their tests. Default: all.
SLOW ?=
ONLY ?=

.PHONY: slow-test
slow-test: setup build ##[45 min] run the tests that `make test` leaves out; they build all images (SLOW=wire,faults for some groups)
	@selected=$$(.ci/tests/slow "$(SLOW)" "$(ONLY)"); set -f; .ci/tests/class-tools $$selected; $(GO_TEST) $$selected

##@ Play the course

.PHONY: lessons-test
lessons-test: setup build ##[unknown] play only the lesson of each lab, and check its claims (LABS=... or CH=... for some)
	DDSCTL_LESSON_ONLY=1 $(SELECTED_LABS) $(PLAY) -run '^TestLabs$$' -timeout 120m

.PHONY: guides-test
guides-test: setup build ##[unknown] follow each lab's guide to its end, and then pass all exercises (LABS=... or CH=... for some)
	DDSCTL_GUIDE_FIRST=1 $(SELECTED_LABS) $(PLAY) -run '^TestLabs$$' -timeout 180m

# For `make patterns-test`: the labs, and how often each reference solution must pass in a row.
PATTERNS ?= all
PASSES ?= 3
# How many wrong solutions of each pattern are tried in its last two stages. Each takes a minute or two. Default: all.
SEARCHES ?=
# Java's image is large, so a run of a few patterns leaves it out.
LANGUAGES ?= $(if $(filter all,$(PATTERNS)),$(WITH_JAVA),$(WITHOUT_JAVA))
WITHOUT_JAVA = python,go,javascript
WITH_JAVA = $(WITHOUT_JAVA),java

.PHONY: patterns-test
patterns-test: setup ##[unknown] try the starters, reference solutions and wrong solutions of `ddsctl implement` (PATTERNS=etcd-locks PASSES=1 for less)
	DDSCTL_PATTERNS="$(PATTERNS)" DDSCTL_PASSES="$(PASSES)" DDSCTL_SEARCHES="$(SEARCHES)" DDSCTL_LANGUAGES="$(LANGUAGES)" $(PLAY) -run '^(TestPatterns|TestAProgramIsAssignedGradedAndRead)$$' -timeout 300m

.PHONY: java-test
java-test: setup ##[unknown] build the JDK's image, which no other test needs, and solve a pattern of `ddsctl implement` in Java
	DDSCTL_JAVA_TEST=1 go test ./runtime/supply -run '^TestEveryImageDoesItsWork/^java$$' -count=1 -v
	DDSCTL_PATTERNS=replicated-service DDSCTL_PASSES=1 DDSCTL_LANGUAGES=java go test ./internal/acceptance -run '^TestPatterns$$' -count=1 -v

COMMA = ,
BRIEFS ?= $(patsubst labs/briefs/%/lab.yaml,%,$(wildcard labs/briefs/*/lab.yaml))

.PHONY: briefs-test
briefs-test: setup build ##[50 min] try the reference designs and wrong designs of `ddsctl design` (BRIEFS=shop for less)
	for brief in $(subst $(COMMA), ,$(BRIEFS)); do bin/ddsctl lab test "labs/briefs/$$brief" || exit; done
	env DDSCTL_BRIEFS=1 go test ./internal/acceptance -run '^TestABriefIs' -count=1 -v

# For `make incidents-test`: labs or seeds.
INCIDENTS ?= all

.PHONY: incidents-test
incidents-test: setup ##[1 h] play the cases of `ddsctl incident`: felt, hidden, distinct and mended (INCIDENTS=sharded-redis,42 for some)
	DDSCTL_INCIDENTS="$(INCIDENTS)" $(PLAY) -run '^TestIncidents$$' -timeout 120m

# For `make alarms-test`: the number of experiments.
TIMES ?= 10

.PHONY: alarms-test
alarms-test: setup ##[40 min] count the false alarms of `experiment --should not-harm` for a comment, on an idle machine (TIMES=1 for less)
	DDSCTL_ALARM_RUNS="$(TIMES)" \
		go test ./internal/acceptance -vet=off -run '^TestACommentRaisesFewFalseAlarms$$' -count=1 -timeout 0 -v

.PHONY: marks-test
marks-test: setup ##[unknown] watch each lab for a minute without faults, and expect no mark (CH=2,3,4 for some chapters)
	DDSCTL_MARKS_TEST=1 DDSCTL_CHAPTERS="$(CH)" \
		go test ./internal/acceptance -run '^TestHealthyLabsShowNoMarks$$' -count=1 -timeout 120m -parallel 100 -v

.PHONY: moves-test
moves-test: setup build ##[40 min] double each lab's rate, add and remove replicas, freeze its nodes, and expect it to recover (LABS=... or CH=... for some)
	DDSCTL_MOVES_TEST=1 $(SELECTED_LABS) $(PLAY) -run '^TestEveryLabSurvivesTheObviousMoves$$' -timeout 120m

.PHONY: try-test
try-test: setup build ##[unknown] test the labs' experiments and their placebos, on an idle machine (LABS=... for some; RECORD=1 keeps their recordings)
	@. .ci/lib/idle; require_idle "$$(busy_percent)"
	go run ./internal/dev/replay/record -experiments $(if $(RECORD),,-discard) $(BIN) $(LABS)

.PHONY: entries-test
entries-test: setup ##[unknown] run each other entry of the labs' try lists in the dashboard, and print the screens (LABS=... or CH=... for some)
	DDSCTL_TRY_TEST=1 $(SELECTED_LABS) go test ./internal/acceptance -run '^TestTryLists$$' -count=1 -timeout 3h -v

.PHONY: variants-test
variants-test: setup ##[unknown] start each variant that no other test plays, and expect its traffic to succeed (LABS=... or CH=... for some)
	DDSCTL_VARIANTS_TEST=1 $(SELECTED_LABS) go test ./internal/acceptance -run '^TestUnplayedVariantsStart$$' -count=1 -timeout 90m -v

##@ Find planted flaws, and disturb ddsctl

.PHONY: explore-test
explore-test: setup build ##[1 h] let `ddsctl explore` find the planted flaws of four projects (needs npm)
	DDSCTL_EXPLORE_TEST=1 go test ./internal/acceptance -run '^TestPlantedFlaws' -count=1 -timeout 90m -v
	DDSCTL_EXPLORE_TEST=1 go test ./internal/acceptance -run '^TestDockerScripts$$/docker/gates' -count=1

.PHONY: calls-test
calls-test: setup ##[2 h] let `ddsctl explore --calls` find planted flaws, and repeat each saved scenario of the ticket shop ten times, and sweep the twins (needs npm, pip and Maven; ONLY=AWorker for the tests TestCallsOfAWorker...)
	DDSCTL_CALLS_TEST=1 go test ./internal/acceptance -run '^TestCallsOf($(subst $(COMMA),|,$(ONLY)))' -count=1 -parallel 2 -timeout 210m -v

.PHONY: stall-test
stall-test: setup build ##[unknown] run the tests of `make test` on busy processors, and stop them for 300 ms now and then (PKG=./labs/code/labs for some; Linux)
	.ci/tests/stall $(GO_TEST) -count=1 -skip $(SLOW_TESTS)'|^TestLabs$$' $(or $(PKG),./...)

APPS ?= all

.PHONY: apps-test
apps-test: setup ##[30 min] sweep WordPress, Gitea, Spring Boot and PyMySQL, and repeat the findings (needs micromamba, Maven and pip; APPS=gitea,login for some)
	DDSCTL_APPS="$(APPS)" go test ./internal/acceptance -run '^TestRealApplications' -count=1 -timeout 120m -v $(TEST_FLAGS)

.PHONY: author-test
author-test: setup ##[1 min] let `ddsctl lab test` find the planted mistakes of a lab and of a program
	DDSCTL_AUTHOR_TEST=1 go test ./internal/acceptance -run '^TestTheTestOfALab' -count=1 -v

# For `make chaos`: SEED determines which process is killed during which command. FIRST=12 ROUNDS=1 repeats only the thirteenth round.
ROUNDS ?= 20
SEED ?= 1
FIRST ?= 0

.PHONY: chaos
chaos: setup ## kill ddsctl, its helpers, containers and a separate engine at random moments (ROUNDS=20 SEED=1; needs root)
	DDSCTL_CHAOS_ROUNDS="$(ROUNDS)" DDSCTL_CHAOS_SEED="$(SEED)" DDSCTL_CHAOS_FIRST="$(FIRST)" go test ./internal/acceptance -run '^TestChaos$$' -count=1 -timeout 12h -v

DASHBOARD_LABS = sharded-redis,etcd-cluster,video-thumbnailer
RUNS ?= bin/dashboard-runs

.PHONY: dashboard-test
dashboard-test: setup build ##[1 h] do everything to three labs that a curious user does, and judge each frame of the dashboard (LABS=deadlines SEED=2 ONLY=isolate)
	go test ./internal/dev/curious -run OnLiveLabs -count=1 -parallel 1 -timeout 5h -v -args -ddsctl "$(abspath $(BIN))" \
		-runs "$(abspath $(RUNS))" -labs "$(or $(LABS),$(DASHBOARD_LABS))" -seed "$(SEED)" -only "$(ONLY)"

.PHONY: faults-test
faults-test: setup ##[unknown] compare what nodes reach with `ddsctl fault list` during random faults, restarts and scalings (ROUNDS=50 SEED=1; root)
	DDSCTL_FAULT_ROUNDS="$(ROUNDS)" DDSCTL_FAULT_FIRST="$(SEED)" go test ./internal/acceptance -run '^TestRandomFaults' -count=1 -timeout 12h -v

##@ Test other platforms and installations

.PHONY: install-test
install-test: setup ##[a few min] install ddsctl with `go install` and a C compiler, and start a lab with it
	DDSCTL_INSTALL_TEST=1 go test ./internal/acceptance -run '^TestInstall$$' -count=1 -timeout 60m -v

.PHONY: module-test
module-test: setup ##[a few min] use scenarios/ddstest from another Go module, with PostgreSQL and testcontainers-go
	DDSCTL_MODULE_TEST=1 go test ./scenarios/ddstest -run '^TestAnotherModuleChecksARecovery$$' -count=1 -timeout 30m -v

.PHONY: servers-test
servers-test: setup ##[a few min] send traffic and faults to real servers, compare the requests on links with theirs, and watch real client libraries (needs root, npm, micromamba, PostgreSQL, MariaDB and PHP; on an idle machine)
	folder=$$(.ci/tests/real-servers) && DDSCTL_REAL_SERVERS=$$folder go test -p 1 ./scenarios/traffic ./runtime/wire/agent -run '^TestRealServers' -count=1 -timeout 30m -v
	DDSCTL_SERVERS_TEST=1 go test ./scenarios/live -run '^TestRequestsAgreeWithRealServers$$' -count=1 -timeout 30m -v
	folder=$$(.ci/tests/client-libraries) && DDSCTL_LIBRARIES=$$folder go test ./scenarios/live -run '^TestHealthyLibrariesLookHealthy$$' -count=1 -timeout 30m -v

# The test exports from the engine in use, and imports into the dockerd that is first on the PATH.
OFFLINE_TEST = env DDSCTL_OFFLINE_TEST=1 go test ./internal/acceptance -run '^TestACourseStartsFromAFile' -count=1 -timeout 30m -v

.PHONY: offline-test
offline-test: setup ##[unknown] start labs from the file of `ddsctl image export`, on a separate engine without a network, and from each kind of image store to the other (needs root)
	.ci/platforms/current-docker $(OFFLINE_TEST)
	PATH="$$(.ci/platforms/current-docker --path):$$PATH" $(OFFLINE_TEST)

# For `make windows-test`: the parts that .ci/platforms/windows describes.
WINDOWS ?= quick engine short

.PHONY: windows-test
windows-test: setup ##[unknown] test the Windows program under Wine, also with the engine (WINDOWS=quick, or WINDOWS=short PKG=./labs/code/labs, for less; needs root)
	PKG="$(PKG)" .ci/platforms/windows $(WINDOWS)

.PHONY: arm64-test
arm64-test: setup ##[unknown] run the short tests of the packages that depend on the processor for arm64, under qemu-user (PKG=./runtime/wire/nft for some)
	.ci/platforms/arm64 $(PKG)

.PHONY: engines-test
engines-test: setup build ##[unknown] test current Docker, rootless Docker and two versions of Podman, and update .ci/platforms/engines.txt (ENGINES=podman-current for some; root)
	.ci/platforms/engines $(ENGINES)

.PHONY: kernels-test
kernels-test: ##[a few min] measure the wire on kernels like those of Docker Desktop, and update .ci/platforms/kernels.txt (Debian 12, root)
	.ci/platforms/kernels

# For `make laptop-test`: the parts that .ci/platforms/laptop describes.
LAPTOP ?= processors swap lid reboot home campus

.PHONY: laptop-test
laptop-test: setup build ##[55 min] start every lab with 64 processors, try the faults with swap, close the lid, reboot, share only the home folder, and visit a campus (LAPTOP=swap or LABS=topz for less; root)
	$(SELECTED_LABS) .ci/platforms/laptop $(LAPTOP)

.PHONY: kubernetes-test
kubernetes-test: setup build ##[unknown] test the Kubernetes engine and the guides' steps with kubectl in a temporary cluster with two nodes (like `make cluster`; PODS=100 for a large lab, LABS=etcd-cluster for only that guide)
	.ci/kubernetes/test $(LABS)

.PHONY: cluster
cluster: setup build ## start a Kubernetes cluster with one node on this machine (needs Debian, root and micromamba)
	@.ci/kubernetes/cluster up

.PHONY: cluster-down
cluster-down: ## remove that cluster
	@.ci/kubernetes/cluster down

.PHONY: cluster-test
cluster-test: setup build ##[unknown] try all labs and their exports in that cluster, and update .ci/kubernetes/labs.txt (LABS=topz for some)
	.ci/kubernetes/labs $(LABS)

##@ Measure, and update documents

.PHONY: times
times: ## update the times that lessons show, from the output of ddsctl lab test -o json (REPORTS='FOLDER/*.json')
	go run ./internal/dev/times scenarios/lesson/timing/measured.json $(REPORTS)

.PHONY: examples
examples: setup ## run the examples of the manual, and update their output and pictures (PAGE=explore for one; needs Chromium)
	go test ./internal/acceptance -run '^TestDocuments$$/$(PAGE)' -count=1 -timeout 30m -update
	$(MAKE) pictures

.PHONY: pictures
pictures: ## draw the pictures of the manual from the saved screens (needs no engine)
	go test ./lib/draw/picture -run '^TestTheManualHasAPicture' -count=1 -update

.PHONY: animation
animation: setup ## record the README's animation: the dashboard on a live sharded-redis (a minute, on an idle machine without labs)
	DDSCTL_ANIMATION=1 go test ./internal/acceptance -run '^TestRecordTheAnimation$$' -count=1
	go test ./tui -run '^TestTheAnimation' -count=1
	$(MAKE) pictures

.PHONY: site
site: ## build the web site in bin/site, from the documents and the recordings (needs Python and npm, but no engine)
	.ci/site/build

.PHONY: site-test
site-test: site ##[20 min] try the web site in Chromium: links, search, the home page and all scenes, also at a phone's width
	.ci/site/test

.PHONY: lecture-test
lecture-test: build ##[5 min] give a lecture on sharded-redis to a phone in Chromium, with and without the engine
	.ci/tests/lecture

.PHONY: bench
bench: build ## compare ddsctl with other tools, and update docs/benchmarks.md (about 35 minutes; BENCH_QUICK=1 for a quick run)
	bench/all.sh

.PHONY: bench-growth
bench-growth: build ## run commands on a usual input and on one ten times larger, and print the ratios (GROWTH="-seed 7 -scale 2")
	go run ./bench/growth $(GROWTH)

.PHONY: bench-go
bench-go: ## compare the Go benchmarks with those of an earlier commit (BASE=COMMIT; default: the last checkpoint)
	.ci/tests/benchstat $(BASE)

.PHONY: simulate-check
simulate-check: build ## compare simulations with labs: throughput and p99 (on an idle machine)
	bench/simulate/check.sh

##@ Release and clean up

.PHONY: cross
cross: ## build for every platform into dist/cross (PLATFORMS="linux/arm64 ..." for some)
	@.ci/release/cross $(PLATFORMS)

.PHONY: reproducible
reproducible: ## build the commit twice in different folders, and compare the binaries
	@.ci/release/reproducible

.PHONY: licences
licences: ## list the licences of all modules in the program; fail if one is unknown
	@.ci/release/licences

.PHONY: release-files
release-files: build ## write completions, manual pages and licences into bin/release
	@.ci/release/files

.PHONY: release-check
release-check: ## check .goreleaser.yaml (builds goreleaser once)
	"$$(.ci/tool goreleaser)" check

.PHONY: release-test
release-test: setup ##[unknown] build the Linux archive and the .deb, install each, and start a lab as another user (needs root)
	.ci/release/snapshot
	.ci/release/test

.PHONY: release
release: ## publish the tagged commit with goreleaser (RELEASE_FLAGS=--snapshot builds everything without publishing it)
	"$$(.ci/tool goreleaser)" release --clean $(RELEASE_FLAGS)

.PHONY: clean
clean: ## remove everything that make created in this folder
	rm -rf bin dist coverage.out

endif
