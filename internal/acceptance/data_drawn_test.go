//go:build linux

package acceptance

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"strings"
)

// drawnProject is a random Compose project that uses the keys which involve files. In its texts, NAME stands for its
// name and FOLDER for its folder.
type drawnProject struct {
	random *rand.Rand
	files  map[string]string
	places map[string][]string // by service: the targets of the mounts that it can write to, and that outlast it
	top    map[string]object   // the top-level volumes, configs and secrets

	namesImage bool // both tools would ask a registry for it, unless it is built first
}

// object is a mapping in a Compose file.
type object = map[string]any

// drawnFolder is a mount into which further ones can go.
type drawnFolder struct {
	target   string
	readOnly bool
}

// mountedFolders can be the source of a bind mount. Each has the files in mountedFiles, and the folder sub.
var (
	mountedFolders = []string{".", "./app", "./app/sub", "./static"}
	mountedFiles   = []string{"settings.ini", ".env"}
)

// tokenVariable is the source of some secrets. Its value is a valid .env file, because Compose may copy it over one.
const tokenVariable, token = "DRAWN_TOKEN", "TOKEN=hidden"

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

func (d *drawnProject) oneIn(n int) bool { return d.random.IntN(n) == 0 }

func asYAML(value any) string {
	text, _ := json.MarshalIndent(value, "", "  ") // it has only maps, lists and scalars
	return string(text)
}

func drawProject(seed uint64) *drawnProject {
	d := &drawnProject{
		random: rand.New(rand.NewPCG(seed, 1)),
		files:  map[string]string{},
		places: map[string][]string{"store": {"/data"}}, // its image declares that volume
		top:    map[string]object{"volumes": {}, "configs": {}, "secrets": {}},
	}
	for _, folder := range mountedFolders {
		for _, name := range append([]string{"sub/notes"}, mountedFiles...) {
			d.files[path.Join(folder, name)] = "MINE=" + path.Join(folder, name)
		}
	}

	store := object{"image": "ddsctl/redis", "user": "root", "environment": object{"LEVEL": "${LEVEL:-info}"}}
	web := object{"init": true, "entrypoint": []string{"sleep", "infinity"}}
	search := object{"image": "ddsctl/redis", "profiles": []string{"full"}}
	services := object{"store": store, "web": web, "search": search}
	project := object{"name": "NAME", "services": services}

	d.drawBuild(web)
	d.drawStorage("store", store)
	d.drawStorage("web", web)
	switch d.random.IntN(3) {
	case 0:
		search["volumes_from"] = []string{"store"}
	case 1:
		d.files["more/compose.yaml"] = asYAML(object{"services": object{"search": search}})
		project["include"] = []string{"more/compose.yaml"}
		delete(services, "search")
		fallthrough
	default:
		d.places["search"] = []string{"/data"}
	}
	d.drawFurtherFiles(store, web)

	for key, value := range d.top {
		project[key] = value
	}
	d.files["compose.yaml"] = asYAML(project)
	d.drawLab()
	return d
}

// drawBuild gives a service an image with the label version=v1, and the variant one with version=old.
func (d *drawnProject) drawBuild(service object) {
	const dockerfile = "FROM debian:trixie-slim\nARG VERSION=old\nLABEL version=$VERSION\n"
	d.files["site/Dockerfile"], d.files["old/Dockerfile"] = dockerfile, dockerfile
	build := object{"context": "site", "args": object{"VERSION": "v1"}}
	service["build"] = build

	old := object{"args": object{"VERSION": "old"}}
	switch d.random.IntN(3) {
	case 0:
		build["dockerfile"], d.files["site/web.Dockerfile"] = "web.Dockerfile", dockerfile
	case 1:
		old["context"] = "old"
	}
	d.files["old.yaml"] = asYAML(object{"services": object{"web": object{"build": old}}})

	if d.oneIn(2) {
		service["image"], d.namesImage = "NAME-site:dev", true
	}
	if d.oneIn(2) {
		build["tags"] = []string{"NAME-site:newest"}
	}
}

// drawStorage gives a service mounts, configs and secrets, most of them inside one another.
func (d *drawnProject) drawStorage(name string, service object) {
	readOnlyRoot := d.oneIn(4)
	service["read_only"] = readOnlyRoot

	var folders []drawnFolder
	taken := map[string]bool{}
	add := func(key, target string, value any) bool {
		if taken[target] {
			return false
		}
		list, _ := service[key].([]any)
		service[key], taken[target] = append(list, value), true
		return true
	}

	for i := range 3 + d.random.IntN(3) {
		target := fmt.Sprint("/mount", i)
		if i > 0 && d.oneIn(2) {
			target = d.inside(oneOf(d.random, folders...), "new", "sub")
		}

		key, value, outlasts := d.drawMount(fmt.Sprint(name, i), target)
		if add(key, target, value) {
			folders = append(folders, drawnFolder{target, strings.HasSuffix(value, ":ro")})
			if outlasts {
				d.places[name] = append(d.places[name], target)
			}
		}
	}

	for i := range 2 + d.random.IntN(3) {
		folder := oneOf(d.random, append([]drawnFolder{{target: "/srv"}}, folders...)...)
		target := d.inside(folder, "new.ini", mountedFiles...)

		key, id := oneOf(d.random, "configs", "secrets", "configs", "secrets", "volumes"), fmt.Sprint(name, i)
		if key == "volumes" {
			add(key, target, "./static/settings.ini:"+target)
		} else if add(key, target, object{"source": id, "target": target}) {
			d.top[key][id] = d.drawContent(key, id, folder.readOnly || readOnlyRoot)
		}
	}

	if folder := oneOf(d.random, folders...); name == "web" && d.oneIn(2) {
		service["working_dir"] = folder.target
	}
}

// inside returns a path in a folder. The engine cannot create the missing name in a read-only one.
func (d *drawnProject) inside(folder drawnFolder, missing string, existing ...string) string {
	if !folder.readOnly && d.oneIn(3) {
		return path.Join(folder.target, missing)
	}
	return path.Join(folder.target, oneOf(d.random, existing...))
}

// drawMount returns a service's key with an entry for it, and whether what is written there outlasts the container.
func (d *drawnProject) drawMount(id, target string) (key, entry string, outlasts bool) {
	volumes := d.top["volumes"]
	switch d.random.IntN(10) {
	case 0, 1, 2:
		return "volumes", oneOf(d.random, mountedFolders...) + ":" + target, true
	case 3:
		return "volumes", oneOf(d.random, mountedFolders...) + ":" + target + ":ro", false
	case 4:
		return "volumes", "./missing-" + id + ":" + target, true
	case 5:
		return "tmpfs", target, false
	case 6:
		return "volumes", target, true
	case 7:
		volumes[id] = object{}
	case 8:
		volumes[id] = oneOf(d.random, object{"name": "NAME-" + id}, object{"name": outsideVolume, "external": true})
	default:
		d.files["disk-"+id+"/settings.ini"] = "MINE=disk"
		volumes[id] = object{"driver_opts": object{"type": "none", "o": "bind", "device": "FOLDER/disk-" + id}}
	}
	return "volumes", id + ":" + target, true
}

// outsideVolume exists before the project does.
const outsideVolume = "NAME-outside"

// drawContent returns the definition of a config or secret. Compose can only put a file at a read-only place.
func (d *drawnProject) drawContent(key, id string, readOnly bool) object {
	switch {
	case readOnly || d.oneIn(2):
		d.files["conf/"+id] = "FROM_FILE=" + id
		return object{"file": "conf/" + id}
	case key == "configs" && d.oneIn(2):
		return object{"content": "INLINE=" + id}
	}
	return object{"environment": tokenVariable}
}

// drawFurtherFiles moves some settings out of compose.yaml.
func (d *drawnProject) drawFurtherFiles(store, web object) {
	if d.oneIn(2) {
		store["env_file"], web["label_file"] = "app/.env", "static/settings.ini"
	}
	if d.oneIn(2) {
		d.files["base.yaml"] = asYAML(object{"services": object{"base": object{"image": store["image"]}}})
		store["extends"] = object{"file": "base.yaml", "service": "base"}
		delete(store, "image")
	}
	if mounts, ok := web["volumes"]; ok && d.oneIn(2) {
		d.files["compose.override.yaml"] = asYAML(object{"services": object{"web": object{"volumes": mounts}}})
		delete(web, "volumes")
	}
}

const drawnLab = `
version: 1
title: My project
variants: {old: {compose: old.yaml}}
workloads: [{name: visitors, target: "redis://store:6379", arrival: {rate: 20}, timeout: 5s}]
experiments:
  - name: outage
    label: write, then kill
    steps:
      - run: {node: store, run: [sh, -c, "for at in PLACES; do echo tested >>$at/settings.ini; touch $at/tested; done"]}
      - inject: [kill, store]
    settle: 1s
    window: 2s
    figure: nodes that are down
    value: nodes_down
    noise: 0.1
`

// drawnExercises are those that labCommands name.
const drawnExercises = `
exercises:
  - id: failing
    title: Failing requests
    text: What percentage of the requests fails?
    predict:
      number: {unit: "%", measure: {settle: 1s, window: 2s, value: errors, scale: 100}, tolerance: {absolute: 20}}
  - id: stocked
    title: Orders
    text: Store the orders.
    do: {checks: [{text: there is a folder for orders, command: {node: store, run: [ls, /data]}}]}
`

const drawnScenario = "version: 1\ntitle: Calm\nlab: .\nsettle: 1s\nphases: [{name: calm, for: 1s}]\n"

// drawLab adds the files that only ddsctl reads.
func (d *drawnProject) drawLab() {
	d.files["lab.yaml"] = strings.Replace(drawnLab, "PLACES", strings.Join(d.places["store"], " "), 1)
	d.files["calm.yaml"] = drawnScenario
	d.files["proof.yaml"] = drawnScenario + "compare: [{name: after}, {name: before, variant: old}]\n"

	if d.oneIn(2) {
		d.files["guide.md"] = "# Team guide\n\nHow we deploy.\n"
	}
	if d.oneIn(4) {
		d.files["lab.yaml"] += drawnExercises
	}
}

// String returns the project's Compose files.
func (d *drawnProject) String() string {
	var text strings.Builder
	for _, name := range slices.Sorted(maps.Keys(d.files)) {
		if strings.HasPrefix(d.files[name], "{") {
			fmt.Fprintf(&text, "%s: %s\n", name, strings.Join(strings.Fields(d.files[name]), " "))
		}
	}
	return text.String()
}
