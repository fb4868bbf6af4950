package main

import (
	"bytes"
	"flag"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/draw/picture"
)

var update = flag.Bool("update", false, "draw the README's animation again")

const readmeAnimation = "docs/dashboard.gif"

func TestTheManualHasAPictureOfAPatternAtWork(t *testing.T) {
	shown, err := recordedScene(t, showcaseLab).showcase(t.Context(), wideColumns)
	require.NoError(t, err)
	var animation picture.Film
	var story strings.Builder
	var at time.Duration
	for _, s := range append(shown, shown[len(shown)-1]) { // a Film gives its last frame a time of its own
		story.WriteString(textOf(s.Canvas))
		if *update {
			require.NoError(t, animation.Add(s.Canvas, look(), at))
		}
		at += s.stays
	}
	require.Regexp(t, `(?s)What percentage.*Your guess: 33 %.*kill redis-2.*too low.* measured 4`, story.String())
	require.NotRegexp(t, `\d ?%`, textOf(shown[0].Canvas), "the first frame has no answer")
	if *update {
		var file bytes.Buffer
		require.NoError(t, animation.Write(&file))
		require.NoError(t, os.WriteFile(readmeAnimation, file.Bytes(), 0o644))
	}
	require.FileExists(t, readmeAnimation, "run `make pictures`")
}
