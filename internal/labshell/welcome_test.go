package labshell

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

func welcomeTo(t *testing.T, ref string) Welcome {
	lab, err := labs.Open(t.Context(), ref, labs.Options{})
	require.NoError(t, err)
	return WelcomeTo(lab.Slug, lab)
}

var suggested = regexp.MustCompile(`(?m)^  (\S+) .*$`)

func TestEveryLabGreetsWithThreeCommandsOfTheShell(t *testing.T) {
	catalogue, err := labs.Catalogue()
	require.NoError(t, err)

	for _, entry := range catalogue {
		greeting := welcomeTo(t, entry.Slug).Greeting()
		commands := suggested.FindAllStringSubmatch(greeting, -1)
		assert.Len(t, commands, 3, greeting)
		for _, command := range commands {
			assert.True(t, Has(command[1]), greeting)
		}
	}
}

func TestTheGreetingSuitsTheLab(t *testing.T) {
	for slug, wanted := range map[string][]string{
		"etcd-leases":        {"etcdctl get --prefix ''", "curl -i http://vault:8080/owners.txt", "etcdctl lease list"},
		"sharded-memcache":   {"memcdump --servers=cache-1:11211", "curl -i http://app:8080/page/page-7"},
		"kafka-pubsub":       {"kcat -b kafka-1:9092 -L", "python3, with confluent_kafka"},
		"prometheus-adapter": {"redis-cli -h redis -p 6379 --scan"},
		"mysql-health":       {"mariadb -h mysql -P 3306 -u app -plab -D shop"},
	} {
		for _, command := range wanted {
			assert.Contains(t, welcomeTo(t, slug).Greeting(), command)
		}
	}

	const members = "ETCDCTL_ENDPOINTS=etcd-1:2379,etcd-2:2379,etcd-3:2379"
	assert.Contains(t, welcomeTo(t, "etcd-cluster").Environment(), members)
}

func TestAUsersProjectGetsSuggestionsWithoutItsPasswords(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte(`
name: shop
services:
  cache: {image: "valkey/valkey:8"}
  db: {image: "mysql:8", environment: {MYSQL_USER: "a; b", MYSQL_PASSWORD: hunter2}}
  idle: {image: memcached, deploy: {replicas: 0}}
  web: {image: shop, ports: ["8000:3000"]}
`), 0o600))

	w := welcomeTo(t, dir)
	require.Regexp(t, `(?s)redis-cli -h cache -p 6379 .*mariadb -h db -P 3306 -u 'a; b' -p .*curl -i http://web:3000/`,
		w.Greeting())
	require.NotContains(t, w.Greeting()+strings.Join(w.Environment(), " "), "hunter2")
}

func TestASettingWithALineBreakAddsNoCommandToTheHistory(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "compose.yaml"), []byte(`
name: shop
services:
  db: {image: "mysql:8", environment: {MYSQL_USER: "a\nsecond line"}}
`), 0o600))

	w := welcomeTo(t, dir)
	require.Contains(t, w.Greeting(), "dig +short db")
	require.NotContains(t, w.Greeting()+strings.Join(w.Environment(), " "), "second line")
}

func TestTheImageDocumentsAndListsEveryProgram(t *testing.T) {
	readme, err := images.Docs("shell")
	require.NoError(t, err)
	bashrc, _ := images.Source("images/shell/files/bashrc")

	for _, name := range Programs {
		assert.Regexp(t, `(?m)^\| command \|.* `+name+`[, ]`, readme)
		assert.Regexp(t, `It has.* `+name+`\b`, string(bashrc))
	}
}

func TestTheImageIsTriedWithEveryModuleThatAGreetingNames(t *testing.T) {
	trial, err := os.ReadFile("../../images/shell/try.yaml")
	require.NoError(t, err)
	for _, module := range pythonClients {
		assert.Regexp(t, `python3 -c 'import.* `+module+`[,']`, string(trial))
	}
}
