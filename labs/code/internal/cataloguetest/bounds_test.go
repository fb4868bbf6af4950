package cataloguetest

import (
	"slices"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// TestEveryServiceOfTheCatalogueIsConfined checks the protections of every service in every variant of each lab: no
// root user, no capabilities, no way to gain privileges, limits on memory and processes, and a read-only root file
// system.
func TestEveryServiceOfTheCatalogueIsConfined(t *testing.T) {
	entries, err := labs.Catalogue()
	require.NoError(t, err)
	for _, entry := range entries {
		forms := []string{""}
		for name := range embeddedLab(t, entry.Slug, "").Format.Variants {
			forms = append(forms, name)
		}
		for _, form := range forms {
			for _, service := range embeddedLab(t, entry.Slug, form).Project.Services {
				for _, missing := range unconfined(service) {
					t.Errorf("%s %s: service %s has not %s", entry.Slug, form, service.Name, missing)
				}
			}
		}
	}
}

// unconfined returns the protections that a service lacks. ddsctl's own images do not run as root, which their own test
// checks. For other images, the lab must set the user.
func unconfined(s types.ServiceConfig) []string {
	var missing []string
	need := func(holds bool, what string) {
		if !holds {
			missing = append(missing, what)
		}
	}
	user, _, _ := strings.Cut(s.User, ":")
	name, ours := strings.CutPrefix(s.Image, "ddsctl/")
	ours = ours && (name == images.Node || slices.Contains(images.Names(), name))
	need(user != "0" && user != "root" && (ours || user != ""), "a user that is not root")
	need(slices.Equal(s.CapDrop, []string{"ALL"}) && len(s.CapAdd) == 0, "cap_drop: [ALL], and none added")
	need(slices.Contains(s.SecurityOpt, "no-new-privileges:true"), "security_opt: no-new-privileges:true")
	need(s.MemLimit > 0, "mem_limit")
	need(s.PidsLimit > 0, "pids_limit")
	need(s.ReadOnly, "read_only: true")
	return missing
}
