package labs

import (
	"crypto/sha256"
	"fmt"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/internal/base/files/mounted"
	"github.com/ddsctl/ddsctl/internal/base/files/userfile"
)

// labelTaskFiles has a hash of the files of tasks that a service mounts.
const labelTaskFiles = "ddsctl.task-files"

// labelMountedTaskFiles makes the contents of each file that a task is about a part of the configuration of the
// services that mount it. An edit then recreates their nodes, as it does for a config. Other mounted files do not
// count, because the nodes may write them.
func (l *Lab) labelMountedTaskFiles() {
	files := l.taskFiles()
	for name, service := range l.Project.Services {
		var sums []byte
		for _, file := range files {
			if len(mounted.Paths(service, filepath.Join(l.Source, file))) > 0 {
				text, _ := userfile.ReadIn(l.files, file, userfile.Compose) // the check of the task reports an error
				sums = fmt.Append(sums, sha256.Sum256(text))
			}
		}
		if sums != nil {
			service.CustomLabels = service.CustomLabels.Add(labelTaskFiles, fmt.Sprintf("%x", sha256.Sum256(sums)))
			l.Project.Services[name] = service
		}
	}
}

// taskFiles returns the sorted names of the files that learners edit.
func (l *Lab) taskFiles() (names []string) {
	for _, e := range l.Format.Exercises {
		if e.Edit != nil {
			names = append(names, e.Edit.Files...)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
