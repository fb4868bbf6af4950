package lab

import (
	"context"
	"strings"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/lib/plural"
	"github.com/ddsctl/ddsctl/runtime/userdata"
)

// deletesVolumes decides whether `lab down` deletes a user's volumes: only after --volumes or a yes.
func deletesVolumes(ctx context.Context, ws *workspace.Workspace, o downOptions, lab workspace.Lab) (bool, error) {
	volumes := lab.DeletableVolumes()
	if o.keepVolumes || len(volumes) == 0 {
		return false, nil
	}

	deletion := "`" + lab.DownCommand() + " --volumes`"
	if folder := ws.OtherFolder(ctx, lab, o.word); folder != "" && !o.all {
		ws.Say("the volumes of %s stay: they belong to another folder, %s", lab.Name, folder)
		ws.Say("to delete them with their data, run %s outside this folder", deletion)
		return false, nil
	}

	instead := deletion + " deletes them with their data"
	switch {
	case o.deleteVolumes:
		return true, nil
	case o.dryRun, !ws.CanAsk():
		ws.Say("the volumes of %s stay; %s", lab.Name, instead)
		return false, nil
	}

	ws.Say("%s keeps its data in %s:", lab.Name, plural.Count(len(volumes), "volume"))
	for _, v := range volumes {
		ws.Say("  %s", describe(v))
	}
	agreed, err := ws.Confirm(ctx, "Delete this data, too?", instead)
	if err == nil && !agreed {
		ws.Say("the data stays for the next `ddsctl lab up`")
	}

	return agreed, err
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
	for _, v := range lab.DataVolumes() {
		switch v.Use {
		case userdata.OtherFolder:
			ws.Say("volume %s stays: it was created for another folder, %s", v.Name, v.Folder)
		case userdata.Shared:
			ws.Say("volume %s stays: Docker Compose has taken the project over", v.Name)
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
