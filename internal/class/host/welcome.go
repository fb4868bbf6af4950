package host

import (
	"context"
	"os"
	"strings"

	"github.com/ddsctl/ddsctl/internal/class/server"
)

// downloads returns what the join page offers: the files of the lecturer's folder, and the running program.
func (c Config) downloads(ctx context.Context) (all server.Downloads, err error) {
	if c.Downloads != "" {
		if all, err = server.ScanDownloads(ctx, c.Downloads, c.say); err != nil {
			return nil, err
		}
	}
	program, err := os.Executable()
	if err == nil {
		all, err = all.WithOwn(ctx, program, c.say)
	}
	if err != nil {
		c.say("warning: the join page cannot offer this program: %v", err)
	}
	return all, nil
}

// sayWhatStudentsSee tells the lecturer about the obstacles between a student's link and the first lab.
func (c Config) sayWhatStudentsSee(options server.Options) {
	if options.Pin != "" {
		c.say("browsers will warn that the connection is not private, because the server made its own certificate:\n" +
			"  tell your students to choose Advanced and continue, or use --cert and --key")
	}
	var missing []string
	for _, system := range server.StudentSystems() {
		if options.Downloads.Programs(system.OS, system.Arch) == nil {
			missing = append(missing, system.OS+"/"+system.Arch)
		}
	}
	if len(missing) > 0 {
		c.say("the join page has no ddsctl for %s:\n  run `make cross`, and add --downloads dist/cross",
			strings.Join(missing, ", "))
	}
}
