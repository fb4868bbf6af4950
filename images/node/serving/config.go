package serving

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/goccy/go-yaml"

	"github.com/ddsctl/ddsctl/lib/yamlerror"
)

// ReadConfig reads a YAML file into config. An unknown key is an error, and an empty file changes nothing. In errors, what
// describes the file: "the root's configuration".
func ReadConfig(what, file string, config any) error {
	data, err := os.ReadFile(file)
	if err != nil {
		return fmt.Errorf("read %s: %w", what, err)
	}
	if err := yaml.NewDecoder(bytes.NewReader(data), yaml.Strict()).Decode(config); err != nil && !errors.Is(err, io.EOF) {
		return fmt.Errorf("read %s %w", what, yamlerror.In(file, err))
	}
	return nil
}
