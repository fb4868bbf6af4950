package output

import (
	jsonv1 "encoding/json"
	"encoding/json/v2"
	"io"
)

// documented is the JSON that the manual promises: that of encoding/json, but an empty list is [], never null.
var documented = json.JoinOptions(jsonv1.DefaultOptionsV1(), json.FormatNilSliceAsNull(false))

// WriteJSON writes data, followed by a line break.
func WriteJSON(w io.Writer, data any, options ...json.Options) error {
	text, err := json.Marshal(data, documented, json.JoinOptions(options...))
	if err != nil {
		return err
	}
	_, err = w.Write(append(text, '\n'))
	return err
}
