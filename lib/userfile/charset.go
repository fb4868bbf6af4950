package userfile

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"errors"
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/unicode"
)

// This file decodes text files as editors and spreadsheets save them: in UTF-8 or UTF-16, or in a code page that it
// guesses.

// EncodingGuess is the encoding of a file that is not Unicode. The bytes alone cannot prove it, so the user should be told.
type EncodingGuess struct {
	Encoding string
	// Words are a few words that depend on the encoding. If there are none, nothing has to be checked.
	Words []string
}

// DecodeText returns the text of a file in UTF-8, without a byte order mark, and with a line feed at the end of each line.
func DecodeText(file []byte) (text string, guessed EncodingGuess, err error) {
	if text, guessed, err = decode(file); err != nil {
		return "", EncodingGuess{}, err
	}
	text = strings.ReplaceAll(strings.ReplaceAll(text, "\r\n", "\n"), "\r", "\n")
	return text, guessed, nil
}

func decode(file []byte) (text string, guessed EncodingGuess, err error) {
	if order, isWide := byteOrder(file); isWide {
		text, err = wide(file, order)
		return text, EncodingGuess{}, err
	}
	if utf8.Valid(file) {
		return strings.TrimPrefix(string(file), "\ufeff"), EncodingGuess{}, nil
	}
	return guess(file)
}

// LineEnds yields the offset after each line of a file, without decoding it. These are the lines that Decode returns.
func LineEnds(file []byte) iter.Seq[int] {
	width := 1 // of a character of ASCII
	at := func(i int) uint16 { return uint16(file[i]) }
	if order, isWide := byteOrder(file); isWide {
		width = 2
		at = func(i int) uint16 { return binary.BigEndian.Uint16(file[i:]) }
		if order == unicode.LittleEndian {
			at = func(i int) uint16 { return binary.LittleEndian.Uint16(file[i:]) }
		}
	}
	return func(yield func(int) bool) {
		done := 0
		for end := width; end <= len(file); end += width {
			if file[end-1] > '\r' || file[end-width] > '\r' { // most characters
				continue
			}
			c := at(end - width)
			beforeLineFeed := end+width <= len(file) && at(end) == '\n'
			if c == '\n' || c == '\r' && !beforeLineFeed {
				done = end
				if !yield(end) {
					return
				}
			}
		}
		if done < len(file) {
			yield(len(file))
		}
	}
}

// byteOrder reports whether a file is UTF-16, and the order of its bytes.
func byteOrder(file []byte) (order unicode.Endianness, isWide bool) {
	stray := min(len(file), zerosWithin) / 64 // zero bytes that do not make a file UTF-16
	switch {
	case bytes.HasPrefix(file, []byte("\xfe\xff")):
		return unicode.BigEndian, true
	case bytes.HasPrefix(file, []byte("\xff\xfe")), zeros(file, 1) > max(zeros(file, 0), stray):
		return unicode.LittleEndian, true
	}
	return unicode.BigEndian, zeros(file, 0) > stray
}

const zerosWithin = 4096 // bytes

// zeros counts the zero bytes at even or odd places near the start. UTF-16 has many.
func zeros(file []byte, place int) (n int) {
	for i := place; i < min(len(file), zerosWithin); i += 2 {
		if file[i] == 0 {
			n++
		}
	}
	return n
}

func wide(file []byte, order unicode.Endianness) (string, error) {
	text, err := unicode.UTF16(order, unicode.UseBOM).NewDecoder().Bytes(file)
	if err != nil || bytes.ContainsRune(text, utf8.RuneError) {
		return "", errors.New("the file is not valid UTF-16")
	}
	return string(text), nil
}

// codePage is an encoding with one byte per character. usual and rare match the words of its languages, in lower case.
type codePage struct {
	name        string
	table       *charmap.Charmap
	usual, rare *regexp.Regexp
}

// latin returns a pattern for the words that use a to z and the further letters of one language. Such a word has at
// least one letter from a to z, unless it is a single letter.
func latin(languages string) *regexp.Regexp {
	var words []string
	for letters := range strings.FieldsSeq(languages) {
		words = append(words, fmt.Sprintf("[%s]*[a-z][a-z%[1]s]*|[%[1]s]", letters))
	}
	return regexp.MustCompile("^(?:" + strings.Join(words, "|") + ")$")
}

// codePages returns the encodings that spreadsheets use for CSV, in the order of preference.
func codePages() []codePage {
	const western = "äöüßé àâçéèêëîïôùûüÿœ áéíóúñüªº áâãàçéêíóôõú àèéìòù àçéèíïóòúü åæøé åäöé äöõüšž"
	const central = "äöüß ąćęłńóśźż áčďéěíňóřšťúůýž áäčďéíĺľňóôŕšťúýž áéíóöőúüű čćđšž ăâîşţ"
	none := regexp.MustCompile(`^$`)
	greek := regexp.MustCompile(`^[α-ρσ-ωϊϋ]*[άέήίόύώΐΰ][α-ρσ-ωϊϋ]*ς?$`)
	return []codePage{
		{"Windows-1252", charmap.Windows1252, latin(western), latin("áéíóúýðþæö")},
		{"Windows-1254", charmap.Windows1254, latin("âçğıîöşûü"), none},
		{"Windows-1250", charmap.Windows1250, latin(central), none},
		{"Mac Roman", charmap.Macintosh, latin(western), none},
		{"Windows-1253", charmap.Windows1253, greek, regexp.MustCompile(`^[α-ω]{1,2}$`)},
		{"Windows-1251", charmap.Windows1251, regexp.MustCompile(`^[а-яёіїєґўјљњћџђ]+$`), none},
	}
}

// spelling has the words of a text that are not ASCII, and how many of them are rare or no words at all.
type spelling struct {
	words       []string
	rare, wrong int
}

// spell checks the spelling of a text in the code page.
func (p codePage) spell(file []byte) (s spelling) {
	text, _ := p.table.NewDecoder().Bytes(file)         // an unknown byte becomes U+FFFD, which is in no word
	const special = `[^\x00-\x7f\x{a0}‘’´“”„«»–—…°§€№]` // neither ASCII nor usual punctuation
	word := regexp.MustCompile(`[A-Za-z]*` + special + `(?:[A-Za-z]|` + special + `)*`)
	inner := regexp.MustCompile(`\p{Ll}.*[^\P{Lu}A-Z]|.[^\P{Lu}A-Z].*[^\P{Ll}ß]`) // a capital inside a word
	s.words = word.FindAllString(string(text), -1)
	for _, w := range s.words {
		switch lower := strings.ToLower(w); {
		case inner.MatchString(w):
			s.wrong++
		case p.usual.MatchString(lower):
		case p.rare.MatchString(lower):
			s.rare++
		default:
			s.wrong++
		}
	}
	// Names have capitals. Scripts without any, such as Hebrew, would pass for Cyrillic.
	if len(s.words) > 0 && !slices.ContainsFunc(s.words, regexp.MustCompile(`[\p{Lu}a-z]`).MatchString) {
		s.wrong = len(s.words)
	}
	return s
}

// guess decodes a file with the code page in which its words are spelled best.
func guess(file []byte) (string, EncodingGuess, error) {
	const sample = 64 << 10 // bytes
	first := slices.IndexFunc(file, func(b byte) bool { return b >= utf8.RuneSelf })
	start := bytes.LastIndexAny(file[:first], "\r\n") + 1
	oldMac := bytes.Contains(file, []byte("\r")) && !bytes.Contains(file, []byte("\n"))
	var page codePage
	var best spelling
	for i, p := range codePages() {
		s := p.spell(file[start:min(len(file), first+sample)])
		order := cmp.Or(cmp.Compare(s.wrong, best.wrong), cmp.Compare(s.rare, best.rare))
		if i == 0 || order < 0 || order == 0 && oldMac && p.table == charmap.Macintosh {
			page, best = p, s
		}
	}
	decoded, err := page.table.NewDecoder().Bytes(file)
	if err != nil || bytes.ContainsRune(decoded, utf8.RuneError) || 4*best.wrong > len(best.words) {
		line := 1 + max(bytes.Count(file[:first], []byte("\n")), bytes.Count(file[:first], []byte("\r")))
		const unknown = "the file is not UTF-8, and the encoding of its letters is unknown (the first is in line %d)"
		return "", EncodingGuess{}, fmt.Errorf(unknown, line)
	}
	return string(decoded), EncodingGuess{Encoding: page.name, Words: best.words[:min(len(best.words), 4)]}, nil
}
