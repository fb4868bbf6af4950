package class

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/note"
	"github.com/ddsctl/ddsctl/lib/quote"
)

const (
	// homeworkTimeout limits how long a lecture waits for one class.
	homeworkTimeout = 10 * time.Second
	// maxRemembered is the number of data folders that a lecture looks at, besides the default one.
	maxRemembered = 5
)

// OpenHomework returns the assignments that a student can still hand in on time, in the classes that are taught from
// this machine. Due is the end of the last extension. It warns about a class that it cannot read.
func OpenHomework(ctx context.Context, con *console.Console) (open []class.Assignment) {
	folders := []string{classData()}
	if os.Getenv(classLinkVariable) == "" { // with a link, every folder means the same class
		folders = append(folders, rememberedClasses()...)
	}

	for _, data := range folders {
		if !mayHaveClass(data) {
			continue
		}
		all, err := assignmentsIn(ctx, con, data)
		if err != nil {
			con.Warn(fmt.Sprintf("the homework of the class in %s is unknown, so its solutions are shown without "+
				"a warning: %v", quote.Path(data), err))
		}

		for _, a := range all {
			if a.Due = a.LastDue(); a.Due.IsZero() || a.Due.After(time.Now()) {
				open = append(open, a)
			}
		}
	}
	return open
}

func assignmentsIn(ctx context.Context, con *console.Console, data string) ([]class.Assignment, error) {
	ctx, cancel := context.WithTimeout(ctx, homeworkTimeout)
	defer cancel()
	c, err := instructor(ctx, con, data)
	if err != nil {
		return nil, err
	}
	defer c.Close()

	return c.Assignments(ctx)
}

// rememberedClasses returns the other data folders that `class assign` has used, the latest first.
func rememberedClasses() (folders []string) {
	_ = json.Unmarshal(note.Read("class", "folders"), &folders) // the next assignment writes the note again
	return folders
}

func rememberClass(data string) {
	data, err := filepath.Abs(data)
	if err != nil || data == classData() {
		return
	}

	others := slices.DeleteFunc(rememberedClasses(), func(old string) bool { return old == data || !mayHaveClass(old) })
	text, _ := json.Marshal(slices.Insert(others[:min(len(others), maxRemembered-1)], 0, data)) // strings always work
	note.Write("class", "folders", text)
}
