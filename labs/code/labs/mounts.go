package labs

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/userfile"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
)

// labelTaskFiles has a hash of the files of tasks that a service mounts.
const labelTaskFiles = "ddsctl.task-files"

// LabelTaskFiles makes the contents of each file that a task is about a part of the configuration of the
// services that mount it. An edit then recreates their nodes, as it does for a config. Other mounted files do not
// count, because the nodes may write them. folder has the files of the lab in dir.
func LabelTaskFiles(project *types.Project, lab *format.Lab, dir string, folder fs.FS) {
	files := taskFiles(lab)
	for name, service := range project.Services {
		var sums []byte
		for _, file := range files {
			if len(mountpath.Paths(service, filepath.Join(dir, file))) > 0 {
				text, _ := userfile.ReadIn(folder, file, userfile.Compose) // the check of the task reports an error
				sums = fmt.Append(sums, sha256.Sum256(text))
			}
		}
		if sums != nil {
			service.CustomLabels = service.CustomLabels.Add(labelTaskFiles, fmt.Sprintf("%x", sha256.Sum256(sums)))
			project.Services[name] = service
		}
	}
}

// taskFiles returns the sorted names of the files that learners edit.
func taskFiles(lab *format.Lab) (names []string) {
	for _, e := range lab.Exercises {
		if e.Edit != nil {
			names = append(names, e.Edit.Files...)
		}
	}
	slices.Sort(names)
	return slices.Compact(names)
}
