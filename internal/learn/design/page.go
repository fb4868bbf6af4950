package design

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/images"
)

const pageFile = "BRIEF.md"

// terms come before the rounds, which use them. In both texts, ' is a backquote.
const terms = `
## Terms

- A **node** is one container. A **service** of your Compose file starts one node, or several equal **replicas**.
- An **entry point**, or front, is a node whose name begins with 'front'. Users connect to its port 8080. The others
  are **backends**.
- A **kill** ends the process of a node. It is no power cut: what the node has written to its disk stays.
- A node that is **cut off** keeps running, but the network drops all its packets. This is also called a partition.
  Neither such a node nor a dead one refuses connections, so only a timeout notices them.
- A **frozen** node stops in the middle of its work, and later goes on as if no time had passed. It still accepts
  connections, but does not answer.
- **p99** is the time within which 99 %% of the requests get their response.

## The rounds

The lines below each round are its checks, in their order. During a failure, the limits in the text of the round apply
instead of those in the first check.

`

const rules = `
## Your design

Write 'compose.yaml' with the parts below. The **budget is %d**, for at most %d nodes. Each part has a **cost**, which
counts once for each replica.

- Users may choose any entry point, so each failure is judged through every one. They all use the same one at a time,
  and change to another if they cannot connect within 0.25 s. They wait 2 s for a response, and do not retry after an
  error.
- Users accept only responses of the part that the starter uses as 'front'. A proxy may pass them on or cache them.
- A service can have 'image', 'deploy: {replicas: N}', 'depends_on', and what its part lists. ddsctl adds networks
  and disks, and starts proxies last. Each save starts with empty disks.
- Settings go under 'environment'. A list has the form '"a,b:1234"', and a service in it means all its replicas.
  "In turn" means one after another (round robin), without unreachable nodes. To name single nodes, give each its own
  service.
- The capacity of a part is the number of requests that one node can serve per second. Beyond it, requests wait in a
  queue for up to 0.4 s, and then get the status 503. Such a part listens on port 8080, and answers 'GET /healthz' for
  free. The other parts can do more than this brief needs.
- To give a part its file, add 'configs: [{source: NAME, target: FILE}]' to the service, and
  'configs: {NAME: {file: ./YOURS}}' at the top level.

## The parts
`

// Page returns the requirements, the rounds and the parts, in Markdown.
func (b *Brief) Page() string {
	var page strings.Builder
	fmt.Fprintf(&page, "%s"+strings.ReplaceAll(terms, "'", "`"), b.Guide())
	for i, round := range b.Rounds() {
		fmt.Fprintf(&page, "%d. **%s.** %s\n", i+1, round.Title, strings.Join(strings.Fields(round.Text), " "))
		for _, c := range round.Checks() {
			fmt.Fprintf(&page, "   - %s\n", c.Text)
		}
	}
	fmt.Fprintf(&page, strings.ReplaceAll(rules, "'", "`"), b.Format.Design.Budget, maxNodes)
	for _, part := range b.Format.Design.Parts {
		fmt.Fprintf(&page, "\n**`%s`: cost %d", images.Prefix+part.Name, part.Price)
		if part.Capacity > 0 {
			fmt.Fprintf(&page, ", capacity %d/s", part.Capacity)
		}
		fmt.Fprintf(&page, ".** %s\n", part.About)
		if part.File != "" {
			fmt.Fprintf(&page, "Its file is `%s`.\n", part.File)
		}
		for _, name := range slices.Sorted(maps.Keys(part.Settings)) {
			fmt.Fprintf(&page, "- `%s`: %s.\n", name, part.Settings[name])
		}
		if part.Example != "" {
			fmt.Fprintf(&page, "\n```\n%s\n```\n", strings.TrimSpace(part.Example))
		}
	}
	return page.String()
}
