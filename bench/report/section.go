package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"os"
	"slices"
)

// section is what one script contributes to the document.
type section struct {
	Script       string   `json:"script"`
	Rows         []string `json:"rows"`
	Explanations []note   `json:"explanations"`
	Facts        []note   `json:"facts"` // of the run that has measured it
	Programs     []string `json:"programs"`
}

type note struct {
	Name string `json:"name"`
	Text string `json:"text"`
}

// publish puts sections into a file, in place of those of the same scripts, and returns all that it has then.
func publish(file string, measured []*section) (all []*section, err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(text, &all); err != nil {
		return nil, fmt.Errorf("%s: %w", file, err)
	}
	for _, s := range measured {
		if i := slices.IndexFunc(all, func(old *section) bool { return old.Script == s.Script }); i >= 0 {
			all[i] = s
		} else {
			all = append(all, s)
		}
	}
	var out bytes.Buffer
	encoder := json.NewEncoder(&out)
	encoder.SetIndent("", "  ")
	if err := encoder.Encode(all); err != nil {
		return nil, err
	}
	return all, os.WriteFile(file, out.Bytes(), 0o600)
}
