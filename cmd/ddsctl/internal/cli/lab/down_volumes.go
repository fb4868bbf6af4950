package lab

import (
	"context"
	"strings"

	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/cmd/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/internal/userdata"
)

const unwatched = "ddsctl cannot tell who has used them while the project was down"

// keepsVolumes decides whether `lab down` keeps the volumes that it could delete. For a user's own project, it asks in
// a terminal.
func keepsVolumes(ctx context.Context, ws *workspace.Workspace, o downOptions, lab workspace.Lab) (bool, error) {
	volumes := lab.DeletableVolumes()
	switch {
	case o.keepVolumes || len(volumes) == 0:
		return o.keepVolumes, nil
	case !o.all && ws.MeansOtherFolder(ctx, lab, o.word):
		ws.Say("%s was started from another folder, %s, so its volumes stay", lab.Name, lab.Source)
		ws.Say("to delete them with their data, run `ddsctl lab down %s --volumes` outside this folder", lab.Name)
		return true, nil
	case o.deleteVolumes:
		return false, nil
	case ws.InDashboard:
		ws.Say("the volumes of %s stay; `ddsctl lab down %[1]s --volumes` deletes them with their data", lab.Name)
		return true, nil
	case !canAsk(ws) && userdata.Unwatched(lab.State):
		ws.Say("the volumes of %s stay: %s", lab.Name, unwatched)
		ws.Say("`ddsctl lab down %s --volumes` deletes them with their data", lab.Name)
		return true, nil
	case o.dryRun || !canAsk(ws):
		return false, nil
	}

	ws.Say("%s keeps its data in %s:", lab.Name, console.Count(len(volumes), "volume"))
	for _, v := range volumes {
		ws.Say("  %s", describe(v))
	}
	if userdata.Unwatched(lab.State) {
		ws.Say("%s.", unwatched)
	}
	agreed, err := ws.Confirm(ctx, "Delete this data, too?")
	if err == nil && !agreed {
		ws.Say("the data stays for the next `ddsctl lab up`")
	}

	return !agreed, err
}

func canAsk(ws *workspace.Workspace) bool {
	_, canAnswer := console.Terminal(ws.Stdin)
	_, canSee := console.Terminal(ws.Stderr)
	return canAnswer && canSee
}

func describe(v userdata.Volume) string {
	if v.Mount == "" {
		return v.Name
	}

	return v.Name + " (" + v.Mount + ")"
}

// sayProtected names the volumes that `lab down` never deletes, with the reason.
func sayProtected(ws *workspace.Workspace, lab workspace.Lab, dryRun bool) {
	var names []string
	for _, v := range userdata.Volumes(lab.State) {
		switch v.Use {
		case userdata.OtherFolder:
			ws.Say("volume %s stays: it was created for another folder, %s", v.Name, v.Folder)
		case userdata.Shared:
			ws.Say("volume %s stays: Docker Compose may have used it", v.Name)
		default:
			continue
		}
		names = append(names, v.Name)
	}

	remove := "docker volume rm " + strings.Join(names, " ")
	switch {
	case len(names) == 0 || ws.InCluster() || dryRun:
	case len(userdata.ComposeNodes(lab.State)) > 0:
		ws.Say("to delete this data: docker compose -p %s down && %s", lab.Name, remove)
	default:
		ws.Say("to delete this data: %s", remove)
	}
}
