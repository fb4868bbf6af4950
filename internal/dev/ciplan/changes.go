package main

import (
	"bytes"
	"fmt"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"
)

// pushSpan is how much older than the last commit another one can be, and still be taken for a part of the same push.
const pushSpan = 24 * time.Hour

// repository is the root folder of a git checkout.
type repository string

// changeSet lists changed files by their path in the repository. A renamed file has its old and its new path.
type changeSet struct {
	base        string // the commit to compare with, or a range
	description string
	files       []string
	// earlier has the files of the commits before base that may have been pushed with the last one.
	earlier []string
}

func (c changeSet) String() string {
	text := fmt.Sprintf("Files changed %s: %d.", c.description, len(c.files))
	if len(c.earlier) > 0 {
		text += fmt.Sprintf("\nNo base is known (CI_BASE, or BASE for make plan), so the commits of the %.0f hours "+
			"before fill the plan up to %d minutes.", pushSpan.Hours(), guessLimit)
	}
	return text
}

// changes returns the changes since a commit, or those of a range. By default, they are the changes of this branch
// since it left main, or else the uncommitted ones, or else those of the last commit.
func (r repository) changes(base string) (changeSet, error) {
	if strings.Contains(base, "..") {
		files, err := r.diff(base)
		return changeSet{base: base, description: "in " + base, files: files}, err
	}
	if base != "" {
		fork, err := r.git("merge-base", "--end-of-options", base, "HEAD")
		if err != nil {
			return changeSet{}, fmt.Errorf("%s is no commit with a history in common with HEAD: %w", base, err)
		}
		return r.since(fork, "since "+base)
	}
	head, err := r.git("rev-parse", "HEAD")
	if err != nil {
		return changeSet{}, err
	}
	for _, branch := range []string{"main", "origin/main"} {
		if fork, err := r.git("merge-base", branch, "HEAD"); err == nil && fork != head {
			return r.since(fork, "since this branch left "+branch)
		}
	}
	uncommitted, err := r.since(head, "and not committed")
	if err != nil || len(uncommitted.files) > 0 {
		return uncommitted, err
	}
	return r.lastCommit()
}

// since returns the differences between a commit and the working tree, including new files.
func (r repository) since(commit, description string) (changeSet, error) {
	files, err := r.diff(commit)
	if err != nil {
		return changeSet{}, err
	}
	untracked, err := r.files("ls-files", "-z", "--others", "--exclude-standard")
	return changeSet{base: commit, description: description, files: append(files, untracked...)}, err
}

// lastCommit returns the changes of HEAD, and those of the commits shortly before it.
func (r repository) lastCommit() (changeSet, error) {
	parent, err := r.git("rev-parse", "--verify", "HEAD^")
	if err != nil { // the first commit, or a shallow checkout
		files, err := r.files("ls-files", "-z")
		return changeSet{base: "HEAD", description: "in a commit without a parent", files: files}, err
	}
	last, err := r.since(parent, "in the last commit")
	if err != nil {
		return changeSet{}, err
	}
	committed, err := r.git("log", "-1", "--format=%ct")
	if err != nil {
		return changeSet{}, err
	}
	seconds, err := strconv.ParseInt(committed, 10, 64)
	if err != nil {
		return changeSet{}, fmt.Errorf("read the time of the last commit: %w", err)
	}
	start := time.Unix(seconds, 0).Add(-pushSpan).Format(time.RFC3339)
	earlier, err := r.files("log", "-z", "--format=", "--name-only", "--no-renames", "--since="+start, parent, "--")
	slices.Sort(earlier)
	last.earlier = slices.Compact(earlier)
	return last, err
}

func (r repository) diff(revisions string) ([]string, error) {
	return r.files("diff", "-z", "--name-only", "--no-renames", "--end-of-options", revisions, "--")
}

// files runs a git command that ends each path with a zero byte.
func (r repository) files(args ...string) ([]string, error) {
	out, err := r.git(args...)
	return strings.FieldsFunc(out, func(c rune) bool { return c == 0 }), err
}

func (r repository) git(args ...string) (string, error) {
	var problem bytes.Buffer
	cmd := exec.Command("git", args...)
	cmd.Dir = string(r)
	cmd.Stderr = &problem
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w: %s", args[0], err, bytes.TrimSpace(problem.Bytes()))
	}
	return strings.TrimSpace(string(out)), nil
}
