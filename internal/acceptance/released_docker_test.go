package acceptance

import (
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// keysOf lists the places of a JSON value that have no keys below them, such as ".nodes[].name". An empty list is a place that ends in [].
func keysOf(value any, place string) (keys []string) {
	switch value := value.(type) {
	case map[string]any:
		for key, inner := range value {
			keys = append(keys, keysOf(inner, place+"."+key)...)
		}
	case []any:
		for _, inner := range value {
			keys = append(keys, keysOf(inner, place+"[]")...)
		}
		if len(value) == 0 {
			return []string{place + "[]"}
		}
	default:
		return []string{place}
	}
	if len(keys) == 0 {
		return []string{place}
	}
	return keys
}

// missingKeys returns the released keys that a JSON text does not have. It accepts a list in place of a null, and an
// empty list and a list with elements in place of each other.
func missingKeys(released []string, text string) ([]string, error) {
	var value any
	if err := json.NewDecoder(strings.NewReader(text)).Decode(&value); err != nil {
		return nil, err
	}
	now := keysOf(value, "")
	return slices.DeleteFunc(slices.Clone(released), func(key string) bool {
		return slices.ContainsFunc(now, func(k string) bool {
			return k == key || k == key+"[]" || strings.HasSuffix(k, "[]") && strings.HasPrefix(key, k) ||
				strings.HasSuffix(key, "[]") && strings.HasPrefix(k, key)
		})
	}), nil
}

// TestARunningLabHasEveryReleasedJSONKey holds `-o json` of each command to the keys that its released versions printed.
func TestARunningLabHasEveryReleasedJSONKey(t *testing.T) {
	// The learner has passed an exercise, so that lists of exercises and progress have elements.
	t.Setenv("XDG_STATE_HOME", filepath.Join(unpack(t, first+"/student-home.tar.gz"), ".local", "state"))
	u := newUser(t, "released")
	u.up("sharded-redis")
	defer u.run("lab", "down", u.name, "--volumes")
	eachRelease(t, "json-keys.json", func(t *testing.T, path string) {
		var commands map[string][]string
		read(t, path, &commands)
		require.NotEmpty(t, commands)
		for command, released := range commands {
			args := strings.Fields(command)
			switch {
			case strings.HasPrefix(command, "lab up "):
				args = append(args, "--name", u.name, "--free-ports")
			case strings.HasPrefix(command, "lab show "), strings.HasPrefix(command, "exercise "), strings.HasPrefix(command, "scenario "):
			default:
				if i := slices.Index(args, "sharded-redis"); i > 0 {
					args[i] = u.name
				}
			}
			// Rates and statistics of nodes are there after some seconds.
			var missing []string
			for end := time.Now().Add(time.Minute); ; time.Sleep(time.Second) {
				out, words, _ := u.try(append(args, "-o", "json")...)
				var err error
				missing, err = missingKeys(released, out)
				require.NoError(t, err, "ddsctl %s\n%s%s", strings.Join(args, " "), out, words)
				if len(missing) == 0 || time.Now().After(end) {
					break
				}
			}
			if len(missing) > 0 {
				t.Errorf("`ddsctl %s -o json` lost released keys: %s", command, strings.Join(missing, ", "))
			}
		}
	})
}
