package git

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/exit"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/lazyre"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// history resolves the names of commits in a clone, and says how to fetch those that it lacks.
type history struct {
	dir     string
	remotes []string // origin comes first
	shallow bool
}

func historyOf(ctx context.Context, dir string) history {
	remotes, _ := git(ctx, dir, "remote") // without them, the advice is only less exact
	shallow, _ := git(ctx, dir, "rev-parse", "--is-shallow-repository")

	h := history{dir: dir, remotes: strings.Fields(remotes), shallow: shallow == "true"}
	if i := slices.Index(h.remotes, "origin"); i > 0 {
		h.remotes[0], h.remotes[i] = h.remotes[i], h.remotes[0]
	}
	return h
}

// find reads A...B as `git diff` does: it is the merge base of both, and a missing side is HEAD.
func (h history) find(ctx context.Context, name string) (Revision, error) {
	r, err := h.resolve(ctx, name)
	if err == nil {
		return r, nil
	}

	if left, right, found := strings.Cut(name, "..."); found {
		return h.mergeBase(ctx, cmp.Or(left, "HEAD"), cmp.Or(right, "HEAD"))
	}
	if left, _, found := strings.Cut(name, ".."); found {
		left = cmp.Or(left, "main")
		return r, hint.Wrap(exit.Usagef("%q is a range of commits, and --before needs one", name),
			"use %s for that commit, or %s for the one at which you branched off",
			quote.Word(left), quote.Word(left+"...HEAD"))
	}
	return r, err
}

// resolve also finds a branch that only a remote has, as `git switch` does.
func (h history) resolve(ctx context.Context, name string) (Revision, error) {
	if commit, found := h.commit(ctx, name); found {
		return Revision{Commit: commit, Name: name}, nil
	}

	start, _ := splitAncestry(name)
	if _, isLocal := h.commit(ctx, start); !isLocal {
		for _, remote := range h.remotes {
			if commit, found := h.commit(ctx, "refs/remotes/"+remote+"/"+name); found {
				return Revision{Commit: commit, Name: remote + "/" + name}, nil
			}
		}
	}
	return Revision{}, hint.Wrap(exit.Usagef("the Git repository has no commit %q", name), "%s", h.howToGet(ctx, name))
}

// commit returns the hash for a name.
func (h history) commit(ctx context.Context, name string) (hash string, found bool) {
	hash, err := git(ctx, h.dir, "rev-parse", "--verify", "--quiet", "--end-of-options", name+"^{commit}")
	if err != nil || !fullHash.MatchString(hash) { // for ^main, Git prints ^ and the hash
		return "", false
	}
	return hash, true
}

func (h history) mergeBase(ctx context.Context, left, right string) (Revision, error) {
	a, err := h.resolve(ctx, left)
	if err != nil {
		return a, err
	}
	b, err := h.resolve(ctx, right)
	if err != nil {
		return b, err
	}

	base, err := git(ctx, h.dir, "merge-base", a.Commit, b.Commit)
	if err == nil {
		return Revision{Commit: base, Name: a.Name + "..." + b.Name}, nil
	}
	if h.shallow {
		err := exit.Usagef("this shallow clone has no common commit of %s and %s", a.Name, b.Name)
		return Revision{}, hint.Wrap(err, "fetch their history: `%s`", h.unshallow())
	}
	return Revision{}, hint.Wrap(exit.Usagef("%s and %s have no common commit", a.Name, b.Name),
		"name one commit, such as %s", quote.Word(a.Name))
}

// parents returns those of HEAD, also if a shallow clone hides them. CI often checks out a merge into the base branch.
func (h history) parents(ctx context.Context) (commits []string) {
	text, _ := git(ctx, h.dir, "cat-file", "commit", "HEAD") // a new branch may have no commit yet
	header, _, _ := strings.Cut(text, "\n\n")

	for line := range strings.SplitSeq(header, "\n") {
		if commit, found := strings.CutPrefix(line, "parent "); found {
			commits = append(commits, commit)
		}
	}
	return commits
}

var (
	fullHash  = lazyre.New(`^([0-9a-f]{40}|[0-9a-f]{64})$`)
	shortHash = lazyre.New(`^[0-9a-f]{7,}$`)
)

// howToGet returns the next step for a name that the clone does not know.
func (h history) howToGet(ctx context.Context, name string) string {
	const nameAnother = "name a branch, a tag or a commit, such as main or HEAD~1"
	if len(h.remotes) == 0 {
		return nameAnother
	}

	start, ancestry := splitAncestry(name)
	remote, branch := h.splitRemote(start)
	_, isLocal := h.commit(ctx, start)
	_, isFetched := h.commit(ctx, "refs/remotes/"+remote+"/"+branch)
	isKnown := isLocal || isFetched

	fetch := []string{"git", "fetch"}
	if h.shallow && ancestry == "" {
		fetch = append(fetch, "--depth=1")
	}
	switch {
	case isKnown && h.shallow:
		return "this clone is shallow, so fetch its history: `" + h.unshallow() + "`"
	case isKnown, !h.isBranchName(ctx, branch):
		return nameAnother
	case fullHash.MatchString(start):
		fetch = append(fetch, remote, start)
	case shortHash.MatchString(start):
		return "Git can only fetch a commit by its full hash, so name that, or a branch"
	default: // without the destination, a clone of a single branch would not keep the name
		fetch = append(fetch, remote, branch+":refs/remotes/"+remote+"/"+branch)
	}
	return "check the name; if only " + remote + " has it, fetch it: `" + quote.Words(fetch...) + "`"
}

func (h history) isBranchName(ctx context.Context, name string) bool {
	_, err := git(ctx, h.dir, "check-ref-format", "refs/heads/"+name)
	return err == nil && !strings.HasPrefix(name, "-")
}

// splitAncestry splits main~2 into main and ~2.
func splitAncestry(name string) (start, ancestry string) {
	if i := strings.IndexAny(name, "~^"); i >= 0 {
		return name[:i], name[i:]
	}
	return name, ""
}

// splitRemote splits upstream/main into upstream and main. A name without a remote belongs to the first one.
func (h history) splitRemote(name string) (remote, branch string) {
	for _, remote := range h.remotes {
		if branch, found := strings.CutPrefix(name, remote+"/"); found {
			return remote, branch
		}
	}
	return h.remotes[0], name
}

// unshallow returns the command that fetches the history of a shallow clone.
func (h history) unshallow() string {
	return quote.Words(slices.Concat([]string{"git", "fetch", "--unshallow"}, h.remotes[:min(1, len(h.remotes))])...)
}
