package traffic

import (
	"fmt"
	"io"
	"strconv"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/labs/code/workload"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// rateValue is a flag for a rate in requests per second, such as 100 or 100/1m.
type rateValue struct{ to *float64 }

func (v rateValue) String() string {
	if v.to == nil || *v.to == 0 {
		return ""
	}
	return strconv.FormatFloat(*v.to, 'f', -1, 64)
}

func (v rateValue) Set(text string) (err error) {
	*v.to, err = workload.ParseRate(text)
	return err
}

func (v rateValue) Type() string { return "rate" }

// lengthValue is a flag for a duration that names its unit in the error if it is missing.
type lengthValue struct{ to *time.Duration }

func (v lengthValue) String() string {
	if v.to == nil {
		return ""
	}
	return v.to.String()
}

func (v lengthValue) Set(text string) (err error) {
	if n, err := strconv.ParseFloat(text, 64); err == nil && n != 0 {
		return fmt.Errorf("the unit is missing: write %ss or %sm", text, text)
	}
	*v.to, err = time.ParseDuration(text)
	if err != nil {
		return fmt.Errorf("it must be a duration such as 10s or 1m30s")
	}
	return nil
}

func (v lengthValue) Type() string { return "duration" }

// fileOrText returns the contents of the file if the text is @FILE, of standard input if it is @-, and otherwise the text
// itself.
func fileOrText(stdin io.Reader, text string) (string, error) {
	name, ok := strings.CutPrefix(text, "@")
	if !ok {
		return text, nil
	}
	data, err := readInput(stdin, name, userfile.Data)
	if err != nil {
		return "", fmt.Errorf("read the body: %w", err)
	}
	return string(data), nil
}

// readInput returns the contents of the file, or of standard input if the name is -.
func readInput(stdin io.Reader, name string, limit userfile.Limit) ([]byte, error) {
	if name == "-" {
		return io.ReadAll(userfile.Reader("standard input", stdin, limit))
	}
	return userfile.Read(name, limit)
}
