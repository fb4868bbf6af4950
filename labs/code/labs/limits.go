package labs

import (
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/runtime/extension"
	"github.com/ddsctl/ddsctl/runtime/mountpath"
)

// learnerCPUs limits a node that runs a learner's program. Python cannot use more than one core anyway.
const learnerCPUs = 1

// LimitPrograms gives a CPU limit to the services of a copy that run a program which the learner has changed,
// unless they have one. The Compose file has the limits for memory and threads. It cannot have this one, because the
// lab would then not start on the many rootless engines that cannot limit CPU time. dir is the folder of the copy.
func LimitPrograms(project *types.Project, lab *format.Lab, dir string, changedFiles func() ([]string, error)) {
	programs := slices.DeleteFunc(taskFiles(lab), func(name string) bool {
		return !slices.Contains([]string{".py", ".sh", ".js"}, filepath.Ext(name))
	})
	if len(programs) == 0 {
		return
	}

	changed, _ := changedFiles() // without an original, no program is known to be a learner's
	for name, service := range project.Services {
		runsChanged := func(file string) bool {
			return slices.Contains(changed, file) && hasFile(project, service, dir, file)
		}
		if !hasCPULimit(service) && slices.ContainsFunc(programs, runsChanged) {
			service.CPUS = learnerCPUs
			project.Services[name] = extension.With(service, extension.OptionalCPULimit)
		}
	}
}

// hasFile reports whether a service mounts a file of the lab's folder, or has it as a config.
func hasFile(project *types.Project, service types.ServiceConfig, dir, file string) bool {
	isFile := func(config types.ServiceConfigObjConfig) bool {
		return strings.HasSuffix("/"+filepath.ToSlash(project.Configs[config.Source].File), "/"+file)
	}
	isMounted := len(mountpath.Paths(service, filepath.Join(dir, file))) > 0
	return isMounted || slices.ContainsFunc(service.Configs, isFile)
}

func hasCPULimit(s types.ServiceConfig) bool {
	deployed := s.Deploy != nil && s.Deploy.Resources.Limits != nil && s.Deploy.Resources.Limits.NanoCPUs > 0
	return deployed || s.CPUS > 0 || s.CPUQuota > 0 || s.CPUPeriod > 0
}
