package picture_test

import (
	"bytes"
	"encoding/xml"
	"errors"
	"image"
	"image/draw"
	"image/gif"
	"image/png"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/picture"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

func drawing() *cell.Canvas {
	c := cell.New(30, 6)
	r := c.All().Panel("a <b> & c", "right", true)
	r.Text(0, 0, "● ▶ ★ ↯ ⣿ ▄ ░ words 日本", cell.In(cell.Good), 28)
	for x := range 28 {
		r.Stroke(x, 2, cell.Arm(cell.East, cell.Light)|cell.Arm(cell.West, cell.Light), cell.In(cell.Bad), true)
	}
	r.Tint(3, 1, 5, 2, cell.Band)
	return c
}

func looks() []*theme.Theme {
	return []*theme.Theme{theme.New(theme.Options{}), theme.New(theme.Options{Light: true}), theme.New(theme.Options{NoColor: true, ASCII: true})}
}

func TestAnSVGIsWellFormedAndHoldsTheWords(t *testing.T) {
	for _, look := range looks() {
		var out bytes.Buffer
		require.NoError(t, picture.SVG(&out, drawing(), look, "title <1>"))
		var words strings.Builder
		d := xml.NewDecoder(&out)
		for {
			token, err := d.Token()
			if errors.Is(err, io.EOF) {
				break
			}
			require.NoError(t, err)
			if text, ok := token.(xml.CharData); ok {
				words.Write(text)
			}
		}
		require.Contains(t, words.String(), "title <1>")
		for _, word := range []string{"<b>", "&", "words", "right"} {
			require.Contains(t, words.String(), word)
		}
	}
}

func TestAPNGHasTheSizeOfItsCells(t *testing.T) {
	for _, look := range looks() {
		var out bytes.Buffer
		require.NoError(t, picture.PNG(&out, drawing(), look))
		img, err := png.Decode(&out)
		require.NoError(t, err)
		require.Equal(t, 30*12, img.Bounds().Dx())
		require.Equal(t, 6*24, img.Bounds().Dy())
	}
}

func TestALineHasNoGapsBetweenItsCells(t *testing.T) {
	look := theme.New(theme.Options{})
	var out bytes.Buffer
	require.NoError(t, picture.PNG(&out, drawing(), look))
	img, err := png.Decode(&out)
	require.NoError(t, err)
	want := look.Colors[cell.Bad]
	y := 3*24 + 12 // the line is in the row below the panel's edge and two rows further down
	for x := 2 * 12; x < 26*12; x++ {
		r, g, b, _ := img.At(x, y).RGBA()
		require.Equal(t, []uint32{uint32(want.R), uint32(want.G), uint32(want.B)}, []uint32{r >> 8, g >> 8, b >> 8}, "at column %d", x)
	}
}

func TestAnEmptyCanvasIsAPictureToo(t *testing.T) {
	var out bytes.Buffer
	require.NoError(t, picture.PNG(&out, cell.New(0, 0), theme.New(theme.Options{})))
	require.NoError(t, picture.SVG(&out, cell.New(0, 0), theme.New(theme.Options{}), ""))
}

// played returns what a viewer sees during each frame of the film.
func played(t *testing.T, f *picture.Film) (shown []*image.RGBA, delays []int) {
	t.Helper()
	var out bytes.Buffer
	require.NoError(t, f.Write(&out))
	film, err := gif.DecodeAll(&out)
	require.NoError(t, err)
	require.Zero(t, film.LoopCount, "it repeats forever")
	screen := image.NewRGBA(image.Rect(0, 0, film.Config.Width, film.Config.Height))
	for _, part := range film.Image {
		draw.Draw(screen, part.Rect, part, part.Rect.Min, draw.Over)
		shown = append(shown, &image.RGBA{Pix: bytes.Clone(screen.Pix), Stride: screen.Stride, Rect: screen.Rect})
	}
	return shown, film.Delay
}

func TestAFilmShowsWhatItsPicturesShow(t *testing.T) {
	for _, look := range looks() {
		film := &picture.Film{}
		canvas := drawing()
		var want []image.Image
		for i := range 4 {
			canvas.All().Text(2, 4, strings.Repeat("█", 2+5*i%7), cell.In(cell.Good), 20)
			require.NoError(t, film.Add(canvas, look, time.Duration(i)*time.Second/2))
			var still bytes.Buffer
			require.NoError(t, picture.PNG(&still, canvas, look))
			img, err := png.Decode(&still)
			require.NoError(t, err)
			want = append(want, img)
		}
		shown, delays := played(t, film)
		require.Equal(t, []int{50, 50, 50, 300}, delays, "half a second each, and the last one longer")
		require.Len(t, shown, len(want))
		for i := range want {
			require.Equal(t, want[i].Bounds(), shown[i].Bounds())
			off, pixels := 0, 0
			for y := range want[i].Bounds().Dy() {
				for x := range want[i].Bounds().Dx() {
					pixels++
					r, g, b, _ := want[i].At(x, y).RGBA()
					fr, fg, fb, _ := shown[i].At(x, y).RGBA()
					for _, d := range []int{int(r) - int(fr), int(g) - int(fg), int(b) - int(fb)} {
						if d > 0x2000 || d < -0x2000 {
							off++
							break
						}
					}
				}
			}
			require.Less(t, off, pixels/100, "frame %d of %s: an animation has fewer colours, but looks the same", i, look.Name)
		}
	}
}

func TestAFilmHoldsOnlyWhatChanges(t *testing.T) {
	look := theme.New(theme.Options{})
	size := func(pictures int) int {
		film := &picture.Film{}
		for i := range pictures {
			require.NoError(t, film.Add(drawing(), look, time.Duration(i)*time.Second))
		}
		var out bytes.Buffer
		require.NoError(t, film.Write(&out))
		return out.Len()
	}
	require.Less(t, size(11)-size(1), 10*60, "an unchanged frame only takes a few bytes")
}

func TestAFilmHasBounds(t *testing.T) {
	look, small := theme.New(theme.Options{}), cell.New(2, 1)
	film := &picture.Film{}
	require.Error(t, film.Write(io.Discard), "nothing to show")
	for i := range picture.LongestFilm {
		require.NoError(t, film.Add(small, look, time.Duration(i)*time.Second))
		require.NoError(t, film.Add(small, look, time.Duration(i)*time.Second+time.Millisecond), "left out, because it follows the previous frame too soon")
	}
	require.ErrorIs(t, film.Add(small, look, time.Hour), picture.ErrFilmTooLong)
	shown, _ := played(t, film)
	require.Len(t, shown, picture.LongestFilm)

	film = &picture.Film{}
	require.NoError(t, film.Add(small, look, 0))
	require.ErrorContains(t, film.Add(cell.New(3, 1), look, time.Second), "does not fit an animation of")
}
