package main

import (
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// betweenWords separates the words of a command in a shell, in JSON, and in both kinds of YAML lists.
const betweenWords = `["']?,?\s+(?:-\s+)?["']?`

var (
	// roleMention matches "node ROLE" and the next word, which can be a member of the role's group.
	roleMention  = regexp.MustCompile(`\bnode` + betweenWords + `([a-z][\w-]*)(?:` + betweenWords + `([a-z][\w-]*))?`)
	imageMention = regexp.MustCompile(`\bddsctl/([a-z][\w-]*)`)
)

// addUses gives a suite a trigger for each role and image that a text names, or that those images name in turn.
func (c *catalogue) addUses(s *suite, text string) {
	images := c.imagesIn(text)
	for _, name := range slices.Sorted(maps.Keys(images)) {
		s.needs = append(s.needs, c.build(name))
		s.triggers = append(s.triggers, c.imageTrigger(name, images[name]))
		text += c.images[name]
	}
	roles := c.rolesIn(text)
	for _, name := range slices.Sorted(maps.Keys(roles)) {
		c.usedRoles[name] = true
		s.triggers = append(s.triggers, trigger{otherUser, "the role " + name, c.roles[name].contains, roles[name]})
	}
}

// imagesIn counts how often a text names each image. The images that these are built from count too.
func (c *catalogue) imagesIn(text string) map[string]int {
	counts := map[string]int{}
	for texts := []string{text}; len(texts) > 0; texts = texts[1:] {
		for _, match := range imageMention.FindAllStringSubmatch(texts[0], -1) {
			name := match[1]
			if _, known := c.images[name]; !known {
				continue
			}
			counts[name]++
			if counts[name] == 1 {
				texts = append(texts, c.read(path.Join("images", name, "Dockerfile")))
			}
		}
	}
	return counts
}

// rolesIn counts how often a text names each role.
func (c *catalogue) rolesIn(text string) map[string]int {
	counts := map[string]int{}
	for _, match := range roleMention.FindAllStringSubmatch(text, -1) {
		for _, name := range []string{match[1] + " " + match[2], match[1]} {
			if _, known := c.roles[name]; known {
				counts[name]++
				break
			}
		}
	}
	return counts
}

func (c *catalogue) imageTrigger(name string, weight int) trigger {
	folder := "images/" + name
	builtFrom := []string{folder + "/Dockerfile", folder + "/fetch.txt", folder + "/shared.txt", folder + "/files"}
	if c.exists(folder + "/shared.txt") {
		for file := range strings.FieldsSeq(c.read(folder + "/shared.txt")) {
			builtFrom = append(builtFrom, "images/"+file)
		}
	}
	return trigger{otherUser, "the image " + name, within(builtFrom...), weight}
}

// build returns the prerequisite of building an image.
func (c *catalogue) build(image string) prerequisite {
	folder := "images/" + image
	duration := minutes(1)
	switch {
	case strings.Contains(c.read(folder+"/Dockerfile"), "--from="): // a first stage compiles something
		duration = minutes(5)
	case c.exists(folder + "/fetch.txt"):
		duration = minutes(2)
	}
	return prerequisite{buildKind, image, duration}
}

// onlyRuntimeUses reports whether a file belongs to a role that no lab names, such as the wire or the traffic client.
func (c *catalogue) onlyRuntimeUses(file string) bool {
	for name := range c.usedRoles {
		if c.roles[name].contains(file) {
			return false
		}
	}
	return codeWithin(nodeFolder, rolesFolder)(file)
}
