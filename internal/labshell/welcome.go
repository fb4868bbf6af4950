package labshell

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/ddsctl/ddsctl/internal/workspace"
	"github.com/ddsctl/ddsctl/labs/code/labs"
	"github.com/ddsctl/ddsctl/lib/quote"
)

// suggestionCount is the number of commands in the greeting.
const suggestionCount = 3

// Welcome is what the shell knows about its lab.
type Welcome struct {
	project     string
	suggestions []suggestion
	etcd        []string // the members, as HOST:PORT
	modules     []string // Python's clients for the lab's servers
}

// pythonClients are the image's modules, by the kind of server.
var pythonClients = map[string]string{
	"etcd": "etcd_client", "kafka": "confluent_kafka", "memcached": "pymemcache", "mysql": "pymysql", "redis": "redis",
}

// suggestion is a command that changes nothing in the lab.
type suggestion struct{ command, shows string }

// isOneLine reports whether the command can be printed, and stored as one line of the history.
func (s suggestion) isOneLine() bool { return !strings.ContainsFunc(s.command, unicode.IsControl) }

// WelcomeTo derives the welcome from what a lab declares. lab is nil if its files cannot be read.
func WelcomeTo(project string, lab *labs.Lab) Welcome {
	w := Welcome{project: project}
	if lab == nil {
		return w
	}

	var stores, pages, general [][]suggestion
	seen := map[string]bool{}
	for _, server := range lab.Servers() {
		if server.Kind == "etcd" {
			w.etcd = append(w.etcd, server.Address())
		}
		if module, known := pythonClients[server.Kind]; known && !slices.Contains(w.modules, module) {
			w.modules = append(w.modules, module)
		}
		general = append(general, forAnyServer(server))

		switch own := forStore(lab, server); {
		case len(own) > 0 && !seen[server.Kind]:
			seen[server.Kind] = true
			stores = append(stores, own)
		case server.Scheme == "http", server.Scheme == "https":
			pages = append(pages, forPage(server))
		}
	}

	specific := append(stores, slices.Concat(pages...))
	for _, s := range slices.Concat(inTurns(specific), slices.Concat(general...)) {
		if len(w.suggestions) < suggestionCount && s.isOneLine() && !slices.Contains(w.suggestions, s) {
			w.suggestions = append(w.suggestions, s)
		}
	}
	return w
}

// inTurns returns the first suggestion of each list, then the second of each, and so on.
func inTurns(lists [][]suggestion) (all []suggestion) {
	for turn := range suggestionCount {
		for _, list := range lists {
			if turn < len(list) {
				all = append(all, list[turn])
			}
		}
	}
	return all
}

// forStore returns the commands for a server that has a client of its own, the most revealing first.
func forStore(lab *labs.Lab, s labs.Server) []suggestion {
	host := quoted(s.Host)
	redis := fmt.Sprintf("redis-cli -h %s -p %d", host, s.Port)

	switch {
	case s.Kind == "etcd":
		return []suggestion{
			{"etcdctl get --prefix ''", "all keys and values"},
			{"etcdctl lease list", "the leases"},
			{"etcdctl member list", "the members"},
		}
	case s.Kind == "redis":
		return []suggestion{
			{redis + " --scan | head", "some keys"},
			{redis + " info stats", "its statistics"},
		}
	case s.Kind == "memcached":
		return []suggestion{
			{"memcdump --servers=" + quoted(s.Address()) + " | head", "some keys"},
			{"memcstat --servers=" + quoted(s.Address()), "its statistics"},
		}
	case s.Kind == "kafka":
		return []suggestion{{"kcat -b " + quoted(s.Address()) + " -L", "brokers, topics and partitions"}}
	case s.Kind == "mysql":
		return []suggestion{{fmt.Sprintf("mariadb -h %s -P %d %s", host, s.Port, login(lab, s)), "an SQL prompt"}}
	case s.Scheme == "redis":
		return []suggestion{{redis, "a Redis prompt"}}
	}
	return nil
}

// login returns the options of mariadb for the user that a database creates. Only the password of a lab of the
// catalogue is shown: for any other, mariadb asks.
func login(lab *labs.Lab, s labs.Server) string {
	environment := lab.Project.Services[s.Service].Environment.ToMapping()
	setting := func(name string) string { return cmp.Or(environment["MARIADB_"+name], environment["MYSQL_"+name]) }

	options := "-u " + quoted(cmp.Or(setting("USER"), "root")) + " -p"
	if password := setting("PASSWORD"); password != "" && lab.Source == labs.SourceCatalogue {
		options += quoted(password)
	}
	if database := setting("DATABASE"); database != "" {
		options += " -D " + quoted(database)
	}
	return options
}

func forPage(s labs.Server) []suggestion {
	curl := "curl -i "
	if s.Scheme == "https" {
		curl = "curl -ik " // the shell does not have the lab's certificate authority
	}
	return []suggestion{{curl + quoted(s.Scheme+"://"+s.Address()+cmp.Or(s.Path, "/")), cmp.Or(s.Label, "a response")}}
}

func forAnyServer(s labs.Server) []suggestion {
	host := quoted(s.Host)
	list := []suggestion{{"dig +short " + host, "its addresses"}}
	if s.Port != 0 {
		list = append(list, suggestion{fmt.Sprintf("nc -zv %s %d", host, s.Port), "whether it accepts connections"})
	}
	return list
}

// quoted returns a text as one word for the shell's Bash, also on Windows, with quotes only if it needs them.
func quoted(text string) string {
	if quote.Word(text) == text {
		return text
	}
	return quote.ForSh(text)
}

// Environment returns the variables of the shell, as NAME=VALUE.
func (w Welcome) Environment() []string {
	var history []string
	for _, s := range slices.Backward(w.suggestions) {
		history = append(history, s.command)
	}

	env := []string{workspace.LabVariable + "=" + w.project, "DDSCTL_SUGGESTIONS=" + strings.Join(history, "\n")}
	if len(w.etcd) > 0 {
		env = append(env, "ETCDCTL_ENDPOINTS="+strings.Join(w.etcd, ","))
	}
	return env
}

// Greeting returns the text above the first prompt.
func (w Welcome) Greeting() string {
	const columns, indent, gap = 80, "  ", "  # "
	var text strings.Builder
	fmt.Fprintf(&text, "This shell is on the networks of %s. Leave it with exit.\n", w.project)
	fmt.Fprintf(&text, "Tools: %s\n", strings.Join(Programs, " "))
	fmt.Fprintf(&text, "Python: python3, with %s\n", strings.Join(append(slices.Clone(w.modules), "http.client"), ", "))
	text.WriteString("In the dashboard, your requests come from the node client.\n")
	if len(w.suggestions) == 0 {
		return text.String()
	}

	width := 0
	for _, s := range w.suggestions {
		width = max(width, len(s.command))
	}
	text.WriteString("\nTry these (the up arrow recalls them):\n")
	for _, s := range w.suggestions {
		line := fmt.Sprintf("%s%-*s%s%s", indent, width, s.command, gap, s.shows)
		if len(line) >= columns {
			line = indent + s.command
		}
		text.WriteString(line + "\n")
	}
	return text.String()
}
