# .github/workflows/release.yml runs `make release` for a tag. `make release-check` validates this file, and
# `make release RELEASE_FLAGS=--snapshot` builds everything without publishing it. syft writes the SBOMs, and docker buildx builds the image.
version: 2
project_name: ddsctl

before:
  hooks:
    - make release-files # completions, manual pages and licences, in bin/release

builds:
  - id: ddsctl
    main: ./cmd/ddsctl
    binary: ddsctl
    env: [CGO_ENABLED=0]
    goos: [linux, darwin, windows]
    goarch: [amd64, arm64]
    # The flags of `make build`, and the version.
    flags: [-trimpath]
    ldflags: ["-s -w -X github.com/ddsctl/ddsctl/internal/version.release={{ .Version }}"]
    mod_timestamp: "{{ .CommitTimestamp }}"
    hooks:
      post: .ci/release/pack bin/release/programs {{ .Os }} {{ .Arch }} "{{ .Path }}"

archives:
  - id: ddsctl
    formats: [tar.gz]
    format_overrides:
      - {goos: windows, formats: [zip]}
    name_template: "{{ .ProjectName }}_{{ .Version }}_{{ .Os }}_{{ .Arch }}"
    files:
      - LICENSE
      - README.md
      - CHANGELOG.md
      - {src: bin/release/LICENCES.txt, strip_parent: true}
      - {src: "bin/release/completions/*", dst: completions, strip_parent: true}
      - {src: "bin/release/man/*", dst: man, strip_parent: true}
      # Containers need a Linux program. On other systems, ddsctl finds it next to its own executable.
      - {src: 'bin/release/{{ if eq .Os "linux" }}none{{ else }}programs{{ end }}/*', strip_parent: true}

checksum:
  name_template: checksums.txt
  algorithm: sha256

sboms:
  - id: archives
    artifacts: archive

nfpms:
  - id: packages
    package_name: ddsctl
    formats: [deb, rpm, apk]
    maintainer: ddsctl maintainers <maintainers@ddsctl.invalid>
    vendor: ddsctl
    homepage: https://github.com/ddsctl/ddsctl
    description: |-
      Distributed systems you can start, load, break and watch
      Every hands-on exercise of "Designing Distributed Systems" as a lab that starts with one command, out of real components.
    license: Apache-2.0
    section: education
    # Only a suggestion: apt and dnf install what is recommended, and remove the user's engine if it conflicts with that.
    suggests: [docker.io | docker-ce | podman]
    overrides:
      rpm: {suggests: [moby-engine]}
    mtime: "{{ .CommitDate }}"
    contents:
      - {src: bin/release/completions/ddsctl.bash, dst: /usr/share/bash-completion/completions/ddsctl}
      - {src: bin/release/completions/_ddsctl, dst: /usr/share/zsh/site-functions/_ddsctl}
      - {src: bin/release/completions/ddsctl.fish, dst: /usr/share/fish/vendor_completions.d/ddsctl.fish}
      - {src: "bin/release/man/*.1.gz", dst: /usr/share/man/man1/}
      - {src: bin/release/LICENCES.txt, dst: /usr/share/doc/ddsctl/LICENCES.txt}
      - {src: LICENSE, dst: /usr/share/doc/ddsctl/copyright}

homebrew_casks:
  - name: ddsctl
    # The tap is another repository, so it needs its own token.
    repository: {owner: ddsctl, name: homebrew-tap, token: "{{ .Env.HOMEBREW_TAP_TOKEN }}"}
    skip_upload: '{{ if isEnvSet "HOMEBREW_TAP_TOKEN" }}auto{{ else }}true{{ end }}'
    homepage: https://github.com/ddsctl/ddsctl
    description: Distributed systems you can start, load, break and watch
    license: Apache-2.0
    binaries: [ddsctl]
    manpages: [man/ddsctl.1.gz]
    completions: {bash: completions/ddsctl.bash, zsh: completions/_ddsctl, fish: completions/ddsctl.fish}
    # The program is not signed with an Apple certificate. The key hooks would write postflight, which Homebrew has
    # deprecated. staged_path is Homebrew's placeholder, so it is quoted for goreleaser.
    custom_block: |
      postflight_steps do
        on_macos do
          run "/usr/bin/xattr", args: ["-dr", "com.apple.quarantine", "{{ "{{staged_path}}" }}/ddsctl"]
        end
      end

dockers_v2:
  - id: image
    ids: [ddsctl]
    dockerfile: .goreleaser.Dockerfile
    images: [ghcr.io/ddsctl/ddsctl]
    tags: ["{{ .Version }}", "{{ if not .Prerelease }}latest{{ end }}"]
    platforms: [linux/amd64, linux/arm64]
    extra_files: [bin/release/LICENCES.txt]

changelog:
  disable: true # CHANGELOG.md is not generated from commits

release:
  github: {owner: ddsctl, name: ddsctl}
  prerelease: auto

snapshot:
  version_template: "{{ incpatch .Version }}-next"
