package picture

import (
	"bytes"
	"flag"
	"image/color"
	"image/gif"
	"image/png"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/klauspost/compress/zstd"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/lib/draw/cell"
	"github.com/ddsctl/ddsctl/lib/draw/theme"
)

var update = flag.Bool("update", false, "draw the pictures in docs from testdata/screens")

const repository = "../../../"

// TestTheManualHasAPictureOfEachScreen compares only sizes, because some letters come from the machine's fonts.
func TestTheManualHasAPictureOfEachScreen(t *testing.T) {
	screens, err := filepath.Glob(repository + "testdata/screens/*.ansi")
	require.NoError(t, err)
	look := theme.New(theme.Options{})
	for _, screen := range screens {
		text, err := os.ReadFile(screen)
		require.NoError(t, err)
		var film Film // its frames have a palette, which makes the file smaller
		require.NoError(t, film.Add(canvasOf(string(text), look), look, 0))
		drawn := film.gif.Image[0]
		name := repository + "docs/" + strings.TrimSuffix(filepath.Base(screen), ".ansi") + ".png"
		if *update {
			var file bytes.Buffer
			require.NoError(t, (&png.Encoder{CompressionLevel: png.BestCompression}).Encode(&file, drawn))
			require.NoError(t, os.WriteFile(name, file.Bytes(), 0o644))
		}
		file, err := os.ReadFile(name)
		require.NoError(t, err, "run `make pictures`")
		stored, err := png.Decode(bytes.NewReader(file))
		require.NoError(t, err, name)
		require.Equal(t, drawn.Bounds(), stored.Bounds(), "%s: run `make pictures`", name)
	}
}

// The screens of the animation are separated by form feeds, and a tenth of a second apart. The picture has every
// second one, so it plays at double speed.
func TestTheManualHasAPictureOfTheDashboardAtWork(t *testing.T) {
	const name = repository + "docs/dashboard.gif"
	packed, err := os.ReadFile(repository + "testdata/screens/dashboard.ansi.zst")
	require.NoError(t, err)
	decoder, err := zstd.NewReader(nil)
	require.NoError(t, err)
	defer decoder.Close()
	text, err := decoder.DecodeAll(packed, nil)
	require.NoError(t, err)
	var screens []string
	for pair := range slices.Chunk(strings.Split(string(text), "\f"), 2) {
		screens = append(screens, pair[0])
	}
	look := theme.New(theme.Options{})
	if *update {
		var film Film
		for i, screen := range screens {
			require.NoError(t, film.Add(canvasOf(screen, look), look, time.Duration(i)*shortest))
		}
		film.gif.Delay[len(screens)-1] = hundredths(5 * time.Second) // to read the result
		var file bytes.Buffer
		require.NoError(t, film.Write(&file))
		require.NoError(t, os.WriteFile(name, file.Bytes(), 0o644))
	}
	file, err := os.ReadFile(name)
	require.NoError(t, err)
	stored, err := gif.DecodeAll(bytes.NewReader(file))
	require.NoError(t, err)
	require.Equal(t, len(screens), len(stored.Image), "run `make pictures`")
	var first Film
	require.NoError(t, first.Add(canvasOf(screens[0], look), look, 0))
	require.Equal(t, first.gif.Image[0].Bounds(), stored.Image[0].Bounds(), "run `make pictures`")
}

func TestAScreenKeepsItsTextAndColours(t *testing.T) {
	look := theme.New(theme.Options{})
	want := cell.New(9, 4)
	want.All().Text(1, 1, "ok", cell.In(cell.Good).With(cell.Bold), 2)
	want.All().Text(3, 1, "世", cell.In(cell.Role).On(cell.Banner), 2)
	want.All().Text(1, 2, "✗ fails", cell.In(cell.Bad), 7)
	screen := "\x1b[1;32mok\x1b[22;38;2;201;165;255m\x1b[48;2;30;35;45m世\x1b[m  \n\x1b[31m✗ fails\x1b[39m\n\n"
	require.Equal(t, want.Encode(&look.Palette), canvasOf(screen, look).Encode(&look.Palette))
}

// styleOrText matches an escape sequence that sets the style, with its parameters, or the text up to the next one.
var styleOrText = regexp.MustCompile(`\x1b\[([\d;:]*)m|[^\x1b]+`)

// canvasOf draws lines of text with colours, as `tmux capture-pane -e -p` prints them, and leaves a margin of one cell.
func canvasOf(screen string, look *theme.Theme) *cell.Canvas {
	lines, width, height := strings.Split(screen, "\n"), 0, 0
	for i, line := range lines {
		if columns := cell.Width(strings.TrimRight(cell.Sanitize(line), " ")); columns > 0 {
			width, height = max(width, columns), i+1
		}
	}
	canvas := cell.New(width+2, height+2)
	inside := canvas.All().Sub(1, 1, width, height)
	var style cell.Style
	for y, line := range lines {
		x := 0
		for _, part := range styleOrText.FindAllStringSubmatch(line, -1) {
			if strings.HasPrefix(part[0], "\x1b") {
				style = restyled(style, part[1], look)
			} else {
				x += inside.Text(x, y, part[0], style, cell.Width(part[0]))
			}
		}
	}
	return canvas
}

// basicInks are the inks for the parameters that select a terminal's own text colours, and faint text.
var basicInks = map[int]cell.Ink{
	2: cell.Dim, 31: cell.Bad, 32: cell.Good, 33: cell.Warn, 34: cell.Accent, 35: cell.Role, 36: cell.Info,
	39: cell.Plain,
}

// restyled returns a style after the parameters of an escape sequence.
func restyled(s cell.Style, parameters string, look *theme.Theme) cell.Style {
	var codes []int
	for parameter := range strings.SplitSeq(parameters, ";") {
		first, _, _ := strings.Cut(parameter, ":")
		code, _ := strconv.Atoi(first) // an empty one is 0
		codes = append(codes, code)
	}
	attributes := map[int]cell.Attr{1: cell.Bold, 4: cell.Underline, 7: cell.Reverse}
	for ; len(codes) > 0; codes = codes[1:] {
		switch code := codes[0]; code {
		case 0:
			s = cell.Style{}
		case 22:
			s.Attr &^= cell.Bold
			if s.FG == cell.Dim {
				s.FG = cell.Plain
			}
		case 24, 27:
			s.Attr &^= attributes[code-20]
		case 38:
			s.FG, codes = inkOf(codes[1:], look)
		case 48:
			s.BG, codes = inkOf(codes[1:], look)
		case 49:
			s.BG = cell.Plain
		default:
			if ink, is := basicInks[code]; is {
				s.FG = ink
			}
			s.Attr |= attributes[code]
		}
	}
	return s
}

// inkOf returns the ink nearest to the colour 2;R;G;B, and the codes from the last one of that colour on.
func inkOf(codes []int, look *theme.Theme) (cell.Ink, []int) {
	if len(codes) < 4 || codes[0] != 2 {
		panic("the screen has indexed colours: capture it with COLORTERM=truecolor")
	}
	palette := color.Palette{solid(look.Pen)}
	for _, c := range look.Colors[1:] {
		palette = append(palette, solid(c))
	}
	return cell.Ink(palette.Index(color.RGBA{uint8(codes[1]), uint8(codes[2]), uint8(codes[3]), 255})), codes[3:]
}
