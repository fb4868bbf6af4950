# golangci-lint v2. A short list of linters that find mistakes, and depguard, which enforces the layers in ARCHITECTURE.md.
# The import rules are written down only here.
version: "2"

run:
  timeout: 15m
  tests: true

linters:
  default: none
  enable:
    - bodyclose # response bodies that are never closed
    - depguard # imports between layers
    - errcheck
    - errorlint # error handling that breaks if an error is wrapped
    - forbidigo # property tests without a fixed seed
    - govet
    - ineffassign
    - misspell
    - nolintlint # each exception must name a linter and a reason
    - revive # doc comments, file lengths
    - staticcheck
    - unconvert
    - unused
    - usetesting # t.Context, t.TempDir, t.Setenv

  settings:
    depguard:
      # Each rule is lax: anything it does not deny is allowed. Without any rules, depguard allows only the standard library. Files are matched by
      # absolute path, hence ${config-path}: "**/labs/**" would match everything in a checkout below a folder called labs.
      rules:
        layer-lib:
          list-mode: lax
          files: ["${config-path}/lib/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/images, desc: "lib is below images" }
            - { pkg: github.com/ddsctl/ddsctl/runtime, desc: "lib is below runtime" }
            - { pkg: github.com/ddsctl/ddsctl/labs, desc: "lib is below labs" }
            - { pkg: github.com/ddsctl/ddsctl/scenarios, desc: "lib is below scenarios" }
            - { pkg: github.com/ddsctl/ddsctl/tui, desc: "lib is below tui" }
            - { pkg: github.com/ddsctl/ddsctl/internal, desc: "lib is below internal" }
            - { pkg: github.com/ddsctl/ddsctl/cmd, desc: "lib is below cmd" }
        layer-images:
          list-mode: lax
          files: ["${config-path}/images/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/runtime, desc: "images is below runtime" }
            - { pkg: github.com/ddsctl/ddsctl/labs, desc: "images is below labs" }
            - { pkg: github.com/ddsctl/ddsctl/scenarios, desc: "images is below scenarios" }
            - { pkg: github.com/ddsctl/ddsctl/tui, desc: "images is below tui" }
            - { pkg: github.com/ddsctl/ddsctl/internal, desc: "images is below internal" }
            - { pkg: github.com/ddsctl/ddsctl/cmd, desc: "images is below cmd" }
        layer-runtime:
          list-mode: lax
          files: ["${config-path}/runtime/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/labs, desc: "runtime is below labs" }
            - { pkg: github.com/ddsctl/ddsctl/scenarios, desc: "runtime is below scenarios" }
            - { pkg: github.com/ddsctl/ddsctl/tui, desc: "runtime is below tui" }
            - { pkg: github.com/ddsctl/ddsctl/internal, desc: "runtime is below internal" }
            - { pkg: github.com/ddsctl/ddsctl/cmd, desc: "runtime is below cmd" }
        layer-labs:
          list-mode: lax
          files: ["${config-path}/labs/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/scenarios, desc: "labs is below scenarios" }
            - { pkg: github.com/ddsctl/ddsctl/tui, desc: "labs is below tui" }
            - { pkg: github.com/ddsctl/ddsctl/internal, desc: "labs is below internal" }
            - { pkg: github.com/ddsctl/ddsctl/cmd, desc: "labs is below cmd" }
        layer-scenarios:
          list-mode: lax
          files: ["${config-path}/scenarios/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/tui, desc: "scenarios is below tui" }
            - { pkg: github.com/ddsctl/ddsctl/internal, desc: "scenarios is below internal" }
            - { pkg: github.com/ddsctl/ddsctl/cmd, desc: "scenarios is below cmd" }
        layer-tui:
          list-mode: lax
          files: ["${config-path}/tui/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/internal, desc: "tui is below internal" }
            - { pkg: github.com/ddsctl/ddsctl/cmd, desc: "tui is below cmd" }
        layer-internal:
          list-mode: lax
          files: ["${config-path}/internal/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/cmd, desc: "internal is below cmd" }
        layer-cmd:
          list-mode: strict
          files: ["${config-path}/cmd/**"]
          allow: [$gostd, github.com/ddsctl/ddsctl/internal/cli$]
        the-parts-of-labs-are-below-it:
          list-mode: lax
          files: ["${config-path}/labs/code/internal/**", "!$test", "!${config-path}/labs/code/internal/fixture/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/labs/code/labs$, desc: "labs imports its internal packages: let it pass in what you need" }
        only-the-root-of-tui-knows-the-pages:
          list-mode: lax
          files: ["${config-path}/tui/*/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/tui/internal/page/, desc: "a page's state is its own: share it through tui/internal/lab, or hand it on as a page.Mark" }
        nothing-imports-the-benchmarks:
          list-mode: lax
          files: ["$all", "!${config-path}/bench/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/bench, desc: "the benchmarks are outside the layers" }
        roles-meet-the-binary-in-the-application:
          list-mode: lax
          files: ["$all", "!${config-path}/internal/**", "!${config-path}/images/node/**"]
          deny:
            - { pkg: github.com/ddsctl/ddsctl/images/node, desc: "only the table of roles in internal/cli/node imports images/node" }
        engine-sdk-in-one-place:
          list-mode: lax
          files: ["$all", "!$test", "!${config-path}/runtime/engine/docker/**"]
          deny:
            - { pkg: github.com/moby/moby, desc: "the engine's SDK stays in runtime/engine/docker; use the types in runtime/engine" }
            - { pkg: github.com/docker/cli, desc: "Docker's client configuration is read in runtime/engine/docker" }
        cluster-client-in-one-place:
          list-mode: lax
          files: ["$all", "!$test", "!${config-path}/runtime/engine/kubernetes/**"]
          deny:
            - { pkg: k8s.io, desc: "client-go stays in runtime/engine/kubernetes; use the types in runtime/kube and runtime/engine" }
        kernel-tables-in-one-place:
          list-mode: lax
          files: ["$all", "!$test", "!${config-path}/runtime/wire/**"]
          deny:
            - { pkg: github.com/google/nftables, desc: "the kernel's tables stay in runtime/wire" }
            - { pkg: github.com/vishvananda/netlink, desc: "the kernel's links stay in runtime/wire" }
            - { pkg: github.com/florianl/go-nfqueue, desc: "the kernel's queues stay in runtime/wire" }
        dashboard-in-one-place:
          list-mode: lax
          files: ["$all", "!${config-path}/tui/**"]
          deny:
            - { pkg: charm.land/bubbletea, desc: "Bubble Tea stays in tui" }
            - { pkg: charm.land/bubbles, desc: "Bubbles stay in tui" }
        styles-in-two-places:
          list-mode: lax
          files: ["$all", "!${config-path}/tui/**", "!${config-path}/internal/**"]
          deny:
            - { pkg: charm.land/lipgloss, desc: "styles stay in tui and internal" }
        command-line-in-one-place:
          list-mode: lax
          files: ["$all", "!${config-path}/internal/**"]
          deny:
            - { pkg: github.com/spf13/cobra, desc: "command-line parsing stays in internal" }
            - { pkg: charm.land/fang, desc: "command-line parsing stays in internal" }
        checker-in-one-place:
          list-mode: lax
          files: ["$all", "!${config-path}/scenarios/history/**"]
          deny:
            - { pkg: github.com/anishathalye/porcupine, desc: "histories are checked in scenarios/history" }
    errcheck:
      exclude-functions:
        - fmt.Fprint
        - fmt.Fprintf
        - fmt.Fprintln
        - (*text/tabwriter.Writer).Flush
    forbidigo:
      forbid:
        - { pattern: '^rapid\.(Check|MakeCheck)$', msg: "call property.Check, which has a fixed seed" }
    lll: # `make lint` enables it for new and changed lines
      line-length: 120
      tab-width: 4
    nolintlint:
      require-explanation: true
      require-specific: true
    revive:
      rules:
        - name: exported
        - name: package-comments
        - name: file-length-limit
          arguments: [{ max: 500 }]
        - name: context-as-argument
        - name: error-strings
        - name: receiver-naming
        - name: dot-imports
        - name: blank-imports
    staticcheck:
      checks: [all, "-QF*", -ST1000, -ST1020, -ST1021, -ST1022] # quick fixes are matters of taste; revive checks the comments

  exclusions:
    generated: strict
    presets:
      - std-error-handling # errors from Close, Flush and print calls, which the caller cannot act on
    rules:
      # errcheck treats a channel receive that only waits as an ignored error, but staticcheck rejects "_ =" before it.
      - text: ^Error return value is not checked
        linters: [errcheck]
      # Cleanup in tests is best-effort and is not what they assert.
      - path: _test\.go
        linters: [errcheck, bodyclose]
      # Tests misspell words on purpose, to check that the strict reader suggests the right spelling.
      - path: _test\.go
        linters: [misspell]
      # net/http cannot give each client a single dedicated connection with distinguishable errors.
      - path: scenarios/traffic/protocol/http2\.go
        text: "SA1019: .*golang.org/x/net/http2"
        linters: [staticcheck]

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
