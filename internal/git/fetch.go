package git

import (
	"context"
	"fmt"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// fetch gets the contents that a partial clone lacks of some files, in one request. Git would make one for each file.
func (e *Export) fetch(ctx context.Context, files []file) error {
	remotes := e.promisors(ctx)
	if len(remotes) == 0 {
		return nil
	}

	missing, err := e.missing(ctx, files)
	if err != nil || len(missing) == 0 {
		return err
	}

	git := e.git
	git.input = strings.Join(missing, "\n") + "\n"
	for _, remote := range remotes {
		_, err = git.run(ctx, "-c", "fetch.negotiationAlgorithm=noop", "fetch", "--quiet", "--no-tags",
			"--no-write-fetch-head", "--recurse-submodules=no", "--filter=blob:none", "--stdin", "--", remote)
		if err == nil {
			return nil
		}
	}
	return hint.Wrap(fmt.Errorf("fetch the files that this partial clone lacks: %w", err),
		"check that Git can reach %s with its credentials, or clone without --filter", strings.Join(remotes, " or "))
}

// promisors returns the remotes from which a partial clone gets what it lacks.
func (e *Export) promisors(ctx context.Context) (remotes []string) {
	found, _ := e.git.run(ctx, "config", "--type=bool", "--get-regexp", `^remote\..*\.promisor$`) // fails without any

	for line := range strings.SplitSeq(found, "\n") {
		if key, isOn := strings.CutSuffix(line, ".promisor true"); isOn {
			remotes = append(remotes, strings.TrimPrefix(key, "remote."))
		}
	}
	return remotes
}

// missing returns the objects of some files that are not in the clone.
func (e *Export) missing(ctx context.Context, files []file) (objects []string, err error) {
	list, err := e.git.run(ctx, "rev-list", "--objects", "--no-object-names", "--missing=print", e.commit+"^{tree}")

	isMissing := map[string]bool{}
	for line := range strings.SplitSeq(list, "\n") {
		if object, found := strings.CutPrefix(line, "?"); found {
			isMissing[object] = true
		}
	}

	for _, f := range files {
		if isMissing[f.object] {
			objects = append(objects, f.object)
			delete(isMissing, f.object)
		}
	}
	return objects, err
}
