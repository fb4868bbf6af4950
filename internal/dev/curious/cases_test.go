package curious

import (
	"regexp"
	"slices"
	"strings"
	"time"
)

// knownCase is a try in which the dashboard has been wrong before, with what the screen must say.
type knownCase struct {
	try
	// shows must match from some seconds into the try until the healing, and never must match no frame.
	after        time.Duration
	shows, never string
}

func injected(kind string, nodes ...string) try {
	t := try{Title: kind + " " + strings.Join(nodes, " and "), Broken: nodes, undo: commands("ddsctl fault heal --all")}
	for _, node := range nodes {
		t.do = append(t.do, []string{"ddsctl", "fault", "inject", kind, node})
	}
	return t
}

func delayed(link, by string) try {
	return try{Title: "delay " + link + " by " + by, Link: true,
		do: commands("ddsctl fault inject delay " + link + " --delay " + by), undo: commands("ddsctl fault heal --all")}
}

func (t try) selecting(node string) try {
	t.Selected = node
	return t
}

var knownCases = map[string][]knownCase{
	"sharded-redis": {{try: switching(injected("kill", "redis-2"), "eject"), after: 10 * time.Second,
		shows: `(?s)^[^\n]*(succeed| (<?\d(\.\d)?|1\d) % of requests fail).*✗ redis-2.*killed`}},
	"caching-layer": {{try: injected("kill", "front"), after: 25 * time.Second,
		shows: `(?s)front page +▚ failed.*│ requests [^\n]*\d % fail.*│ visitors [^\n]* 0/s, peak`}},
	"ten-percent-experiment": {
		{try: delayed("nginx->web-v2", "1ms"), after: 15 * time.Second, shows: `(?s)▲ web-v2 .*fails`},
		{try: delayed("nginx->web-v2", "100ms"), after: 10 * time.Second, shows: `(?s)▲ web-v2 .*fails`},
		{try: delayed("client->nginx", "20ms"), after: 10 * time.Second, shows: `(?s)▲ web-v2 .*fails`},
		{try: injected("kill", "web-v2"), after: 12 * time.Second, shows: `both +━ ok \d\d %`},
	},
	"replicated-shards": {{try: injected("kill", "shard-b-1", "shard-b-2"), after: 8 * time.Second,
		shows: `(?s)(2 nodes are|shard-b-1 and shard-b-2 have been) dead.*✗ shard-b.*killed`, never: `root is|▲ root`}},
	"etcd-locks": {{try: injected("pause", "contender-1"), after: 25 * time.Second,
		shows: `(?s)2 nodes own the lock.*[─━] (9\.\d|1\d)/s [─━].*more than one owner`, never: `is down|failing`}},
	"config-sidecar": {{try: injected("kill", "etcd").selecting("app"), after: 6 * time.Second,
		shows: `━ \d+/s  p99 \d+ms ━+╫▶┃ color`, never: `(%|fail)[^│┃\n]*▶┃ color`}},
	"multi-worker": {
		{try: injected("kill", "worker"), after: 14 * time.Second, shows: `^.*\d+ videos wait`},
		{Title: "too many orders", do: commands("ddsctl traffic set orders --rate 7.5"),
			undo:  commands("ddsctl traffic set orders --rate 0.1", "ddsctl lab scale worker=4"),
			after: 25 * time.Second, shows: `(?s)^[^\n]*\d\d+ videos wait.*│ waiting videos [^\n]* \d\d+ videos`},
	},
}

// casePrefix begins the titles of the known cases.
const casePrefix = "case: "

func casesOf(lab string) (all []try) {
	for _, c := range knownCases[lab] {
		c.Title = casePrefix + c.Title
		c.longer = c.after
		all = append(all, c.try)
	}
	return all
}

func keepsKnownCase(t try, f frame) bool {
	cases := knownCases[f.Lab]
	i := slices.IndexFunc(cases, func(c knownCase) bool { return casePrefix+c.Title == t.Title })
	if i < 0 {
		return true
	}

	c := cases[i]
	if c.never != "" && regexp.MustCompile(c.never).MatchString(f.wide) {
		return false
	}
	due := f.Time.After(t.Done.Add(c.after)) && f.Time.Before(t.Healing)
	return !due || regexp.MustCompile(c.shows).MatchString(f.wide)
}
