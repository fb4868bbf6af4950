package implement

import (
	_ "embed"
	"slices"

	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/runtime/extension"
)

const (
	memoryLimit   = 256 << 20
	compilerLimit = 1 << 30
	// programShares is four times the usual claim to a processor. Time limits allow for the tester's waits, so a
	// program that needs more processor time than the tester must not wait longer on a busy machine.
	programShares = 4096
	// compiler is the helper that puts the program into the volume. It is no node of the lab, and has no network.
	compiler        = "compiler"
	compilerService = "ddsctl-" + compiler
)

// supervisor lets signals stop and start a program that has no Dockerfile.
//
//go:embed supervise.sh
var supervisor string

// The signals that the supervisor understands.
const (
	stopSignal  = "SIGUSR1"
	startSignal = "SIGUSR2"
)

// request returns the request for the pattern's lab as its files describe it.
func (p *Pattern) request() workspace.Request {
	r := workspace.Request{Ref: p.ref, IfRunning: workspace.Adapt}
	r.Source.Name, r.Source.Trust = p.Project.Name, p.Trusted
	return r
}

// requestWith returns the request for the lab with the program in a folder.
func (p *Pattern) requestWith(f Folder) workspace.Request {
	r := p.request()
	r.Adjust, r.Helpers = withProgram(f), map[string]string{compilerService: compiler}
	return r
}

// programImage returns the name of the image that a learner's Dockerfile builds.
func programImage(project string) string { return project + "-program" }

// withProgram returns the change that makes a lab run the program in a folder. The lab's own files cannot loosen the
// limits of the program, and its Dockerfile cannot either.
func withProgram(f Folder) func(*labs.Lab) {
	return func(lab *labs.Lab) {
		project := lab.Project
		sourceVolume := "implement-" + f.Language.Name // a new volume starts with the image's build cache
		mount := types.ServiceVolumeConfig{Type: types.VolumeTypeVolume, Source: sourceVolume, Target: "/program"}
		for _, name := range lab.Format.Implement.Services {
			s := confined(project.Services[name], memoryLimit)
			s.Entrypoint, s.Command, s.Image, s.Build, s.CPUS = nil, nil, f.Language.image, nil, 1
			s.CPUShares = programShares
			s = extension.With(s, extension.MayCrash, extension.NoProxy) // a crash is for the stages to report
			if f.Language.image == "" {
				s.Image = programImage(project.Name)
				s.Build = &types.BuildConfig{Context: f.absolute, Dockerfile: f.Language.main}
				s.PullPolicy = types.PullPolicyBuild // an image with this name in a registry is a stranger's
			} else {
				s.Command, s.Init, s.Pid = []string{"sh", "-c", supervisor, "supervise", "run-program"}, new(false), ""
				readOnly := mount
				readOnly.ReadOnly, readOnly.Volume = true, &types.ServiceVolumeVolume{NoCopy: true}
				s.Volumes = append(slices.Clone(s.Volumes), readOnly)
			}
			project.Services[name] = s
		}
		if f.Language.image == "" {
			return
		}
		if project.Volumes == nil {
			project.Volumes = types.Volumes{}
		}
		project.Volumes[sourceVolume] = types.VolumeConfig{Name: project.Name + "_" + sourceVolume}
		s := confined(types.ServiceConfig{Name: compilerService}, compilerLimit)
		s.Image, s.Command, s.NetworkMode = f.Language.image, []string{"sleep", "infinity"}, "none"
		s.Volumes = []types.ServiceVolumeConfig{mount}
		project.Services[s.Name] = s
	}
}

func confined(s types.ServiceConfig, memory types.UnitBytes) types.ServiceConfig {
	s.User, s.ReadOnly, s.Restart, s.StopSignal = "65534:65534", true, "", "SIGKILL"
	s.CapAdd, s.CapDrop, s.SecurityOpt = nil, []string{"ALL"}, []string{"no-new-privileges:true"}
	s.MemLimit, s.MemSwapLimit, s.PidsLimit = memory, memory, 512
	s.Tmpfs = []string{"/tmp:exec,mode=1777"}
	s.HealthCheck = &types.HealthCheckConfig{Disable: true}
	s.Logging = &types.LoggingConfig{Driver: "json-file", Options: types.Options{"max-size": "4m", "max-file": "2"}}
	return s
}
