package answerfile

import (
	"bytes"
	"crypto/sha256"
	"fmt"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/internal/labfile"
)

// sealedIncidents starts an incidents.yaml from a class. The sealed text of the lecturer's file follows.
const sealedIncidents = "# `ddsctl incident` poses these cases.\nsealed_for_a_newer_ddsctl: "

// SealIncidents returns an incidents.yaml that shows nothing about its cases. The result is always the same.
func SealIncidents(text []byte) ([]byte, error) {
	if bytes.HasPrefix(text, []byte(sealedIncidents)) {
		return text, nil
	}
	salt := sha256.Sum256(text)
	sealed, err := format.SealText(labfile.Incidents, string(text), salt[:format.SaltSize])
	return []byte(sealedIncidents + written(sealed) + "\n"), err
}

// OpenIncidents is the opposite of SealIncidents. It returns a text that is not sealed as it is.
func OpenIncidents(text []byte) ([]byte, error) {
	sealed, isSealed := bytes.CutPrefix(text, []byte(sealedIncidents))
	if !isSealed {
		return text, nil
	}

	var secret format.Secret
	plain := ""
	err := secret.UnmarshalText(bytes.TrimSpace(sealed))
	if err == nil {
		plain, err = secret.Open(labfile.Incidents)
	}
	if err != nil {
		return nil, fmt.Errorf("read %s: %w", labfile.Incidents, err)
	}
	return []byte(plain), nil
}
