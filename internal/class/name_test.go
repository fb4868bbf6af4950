package class

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestNamesAreCleanedAndCompared(t *testing.T) {
	for given, want := range map[string]string{
		" Ada   Lovelace ": "Ada Lovelace", "Łukasz": "Łukasz", "李明": "李明", "<b>": "<b>", "Wei Zhang 张伟": "Wei Zhang 张伟",
		"Georgios Παπαδόπουλος": "Georgios Παπαδόπουλος", "Dmytro Шевченко": "Dmytro Шевченко", "Jose\u0301": "José",
		"نمونه\u200cزاده": "نمونه\u200cزاده", "ශ්\u200dරී": "ශ්\u200dරී", "Test Alpha\u200e": "Test Alpha", "A\u200dda \u200c": "Ada",
		"Róisín Ní O'Neill-Weiß": "Róisín Ní O'Neill-Weiß",
	} {
		got, err := Name(given)
		require.NoError(t, err)
		require.Equal(t, want, got)
	}
	for _, bad := range []string{"", "  ", "a\x00b", "a\u202eb", strings.Repeat("x", MaxName+1), "a\xffb", "Ada\u3164", "Ada\u200b", "Ada\ufe0f", "\u2800"} {
		_, err := Name(bad)
		require.ErrorIs(t, err, ErrMalformed, "%q", bad)
	}
}

func TestNamesThatLookTheSameAreEqual(t *testing.T) {
	for _, same := range [][2]string{
		{"ADA", "ada"}, {"José García-Núñez", "Jose\u0301 Garci\u0301a-Nu\u0301n\u0303ez"}, {"WEISS", "Weiß"}, {"Aydın Yılmaz", "AYDIN YILMAZ"},
		{"نمونه\u200cزاده", "نمونهزاده"}, {"İpek", "ipek"}, {"Ａda", "Ada"}, {"Тома", "Toma"}, {"Ана", "Aha"}, {"ΝΙΚΟ", "NIKO"},
	} {
		require.Equal(t, Fold(same[0]), Fold(same[1]), same)
	}
	for _, other := range [][2]string{{"Zoë", "Zoe"}, {"Jürgen", "Jurgen"}, {"Олег", "Ольга"}, {"李明", "李朋"}} {
		require.NotEqual(t, Fold(other[0]), Fold(other[1]), other)
	}
	_, err := Name("Аda Lovelace") // with a Cyrillic A
	require.ErrorContains(t, err, "mixes Latin and Cyrillic letters")
}

func FuzzNames(f *testing.F) {
	f.Add("Ada")
	f.Add("Jose\u0301 \u2000 \u0301")
	f.Fuzz(func(t *testing.T, text string) {
		name, err := Name(text)
		if err != nil {
			return
		}
		again, err := Name(name)
		require.NoError(t, err)
		require.Equal(t, name, again, "a clean name stays as it is")
		require.Equal(t, Fold(name), Fold(Fold(name)), "a folded name stays as it is")
	})
}

func TestAnExtensionFindsItsGroupInAnySpelling(t *testing.T) {
	due := time.Unix(1_800_000_000, 0)
	a := Assignment{Due: due, Extensions: []Extension{{Group: "Lab A", Due: due.Add(time.Hour)}}}
	for group, extended := range map[string]bool{"Lab A": true, "lab a": true, "LabA": true, "Lab B": false, "": false} {
		require.Equal(t, extended, a.DueFor(Student{Group: group}).After(due), group)
	}
}
