package replay

import (
	"os"
	"regexp"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/learn/recording"
	"github.com/ddsctl/ddsctl/runtime/telemetry"
)

// testFolder matches the folder in which `ddsctl lab test` keeps its copies of a lab, and the home of its commands.
// A recording omits the sandbox's suffix.
var testFolder = regexp.MustCompile(`[^\s"'` + "`" + `(=:]*/ddsctl/(?:original|edited|home)\b`)

// Anonymize removes what describes this machine from a recording: its folders, its time zone and its load. How long
// the lab's programs have waited stays, because verdicts depend on it.
func Anonymize(r *recording.Recording) error {
	checkout, err := os.Getwd()
	if err != nil {
		return err
	}
	home, err := os.UserHomeDir()
	if err != nil {
		return err
	}
	folders := strings.NewReplacer(checkout+"/", "./", home+"/", "~/")
	each(r, func(text *string) {
		if strings.Contains(*text, "/") {
			*text = folders.Replace(testFolder.ReplaceAllLiteralString(*text, "~"))
		}
	})
	each(r, func(t *time.Time) { *t = t.UTC() })
	each(r, func(s *telemetry.Snapshot) { s.Busy = nil })
	return nil
}
