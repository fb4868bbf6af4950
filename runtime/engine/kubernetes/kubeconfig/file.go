package kubeconfig

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"sigs.k8s.io/yaml"
)

// file is a kubeconfig, without the keys that do not affect a connection.
type file struct {
	CurrentContext string  `json:"current-context"`
	Contexts       []entry `json:"contexts"`
	Clusters       []entry `json:"clusters"`
	Users          []entry `json:"users"`
}

// entry is an item in one of a kubeconfig's lists. Only the name and the field for that list are set.
type entry struct {
	Name    string `json:"name"`
	Context struct {
		Cluster string `json:"cluster"`
		User    string `json:"user"`
	} `json:"context"`
	Cluster   server          `json:"cluster"`
	User      user            `json:"user"`
	Extension json.RawMessage `json:"extension"`
}

// endpoint is the part of a cluster's entry that credential plugins also receive.
type endpoint struct {
	Server             string `json:"server"`
	ServerName         string `json:"tls-server-name,omitempty"`
	Insecure           bool   `json:"insecure-skip-tls-verify,omitempty"`
	Authority          []byte `json:"certificate-authority-data,omitempty"`
	Proxy              string `json:"proxy-url,omitempty"`
	DisableCompression bool   `json:"disable-compression,omitempty"`
}

type server struct {
	endpoint
	AuthorityFile string  `json:"certificate-authority"`
	Extensions    []entry `json:"extensions"`
}

type user struct {
	Certificate     []byte              `json:"client-certificate-data"`
	CertificateFile string              `json:"client-certificate"`
	Key             []byte              `json:"client-key-data"`
	KeyFile         string              `json:"client-key"`
	Token           string              `json:"token"`
	TokenFile       string              `json:"tokenFile"`
	Username        string              `json:"username"`
	Password        string              `json:"password"`
	As              string              `json:"as"`
	AsUID           string              `json:"as-uid"`
	AsGroups        []string            `json:"as-groups"`
	AsExtra         map[string][]string `json:"as-user-extra"`
	Exec            *plugin             `json:"exec"`
	AuthProvider    *entry              `json:"auth-provider"`
}

// find returns the first entry with that name.
func find(entries []entry, name string) (entry, bool) {
	for _, e := range entries {
		if e.Name == name {
			return e, true
		}
	}
	return entry{}, false
}

// paths returns the user's kubeconfig files in the order of their precedence.
func paths() []string {
	if list := os.Getenv("KUBECONFIG"); list != "" {
		return filepath.SplitList(list)
	}
	homes := []string{os.Getenv("HOME")}
	if runtime.GOOS == "windows" {
		homes = append(homes, os.Getenv("HOMEDRIVE")+os.Getenv("HOMEPATH"), os.Getenv("USERPROFILE"))
	}
	var path string
	for _, home := range homes {
		if home == "" {
			continue
		}
		path = filepath.Join(home, ".kube", "config")
		if _, err := os.Stat(path); err == nil {
			break
		}
	}
	return []string{path}
}

// merge reads the files that exist. If several define the same name, find returns the definition in the first.
func merge(paths []string) (file, error) {
	var all file
	for _, path := range paths {
		f, err := read(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return file{}, err
		}
		all.CurrentContext = cmp.Or(all.CurrentContext, f.CurrentContext)
		all.Contexts = append(all.Contexts, f.Contexts...)
		all.Clusters = append(all.Clusters, f.Clusters...)
		all.Users = append(all.Users, f.Users...)
	}
	return all, nil
}

// read parses one file, and resolves its relative paths against its folder.
func read(path string) (file, error) {
	text, err := os.ReadFile(path)
	if err != nil {
		return file{}, err
	}
	var f file
	if err := yaml.Unmarshal(text, &f); err != nil {
		return file{}, fmt.Errorf("%s: %w", path, err)
	}
	folder, err := filepath.Abs(filepath.Dir(path))
	if err != nil {
		return file{}, err
	}
	var references []*string
	for i := range f.Clusters {
		references = append(references, &f.Clusters[i].Cluster.AuthorityFile)
	}
	for i := range f.Users {
		u := &f.Users[i].User
		references = append(references, &u.CertificateFile, &u.KeyFile, &u.TokenFile)
		if u.Exec != nil && strings.ContainsRune(u.Exec.Command, filepath.Separator) { // a plain name is looked up in PATH
			references = append(references, &u.Exec.Command)
		}
	}
	for _, reference := range references {
		if *reference != "" && !filepath.IsAbs(*reference) {
			*reference = filepath.Join(folder, *reference)
		}
	}
	return f, nil
}

// accountFolder contains the credentials of a Pod's service account.
var accountFolder = "/var/run/secrets/kubernetes.io/serviceaccount"

// ownPod returns the cluster and the service account of this process, if it runs in a Pod.
func ownPod() (s server, u user, ok bool) {
	host, port := os.Getenv("KUBERNETES_SERVICE_HOST"), os.Getenv("KUBERNETES_SERVICE_PORT")
	s.Server = "https://" + net.JoinHostPort(host, port)
	s.Authority, _ = os.ReadFile(filepath.Join(accountFolder, "ca.crt")) // without it, the system's authorities apply
	u.TokenFile = filepath.Join(accountFolder, "token")
	_, err := os.Stat(u.TokenFile)
	return s, u, host != "" && port != "" && err == nil
}

// inlineOrFile returns a value that a kubeconfig either contains or refers to.
func inlineOrFile(inline []byte, path string) ([]byte, error) {
	if len(inline) > 0 || path == "" {
		return inline, nil
	}
	return os.ReadFile(path)
}
