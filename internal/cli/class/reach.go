package class

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/host"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/learn/incident/cases"
	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// classLinkVariable is the environment variable with the instructor's link, for use on a machine other than the server.
// It is not a flag because other users can read command lines.
const classLinkVariable = "DDSCTL_CLASS_LINK"

const instructorWords = `The command uses the class on this machine (--data); its server need not run.
For a class on another machine, set DDSCTL_CLASS_LINK to the instructor's link.`

// instructor returns the instructor's client for the class in a data folder.
func instructor(ctx context.Context, con *console.Console, data string) (*client.Client, error) {
	return openClass(ctx, con, host.Config{Data: data})
}

// openClass returns the instructor's client. It opens the data folder itself unless a server has the class.
func openClass(ctx context.Context, con *console.Console, config host.Config) (*client.Client, error) {
	if link := os.Getenv(classLinkVariable); link != "" {
		return throughServer(ctx, link, config)
	}
	config.Errors, config.Failed = con.Stderr, con.FailAtEnd
	if err := addIncidents(&config); err != nil {
		return nil, err
	}
	c, err := host.Open(ctx, config)
	switch {
	case errors.Is(err, host.ErrNoClass):
		return nil, noClass(config.Data)
	case !errors.Is(err, host.ErrServed):
		return c, err
	}
	links, err := storedLinks(config.Data)
	if err != nil {
		return nil, err
	}
	return throughServer(ctx, links.Instructor, config)
}

// mayHaveClass reports whether a command finds a class without creating one.
func mayHaveClass(data string) bool {
	return os.Getenv(classLinkVariable) != "" || slices.ContainsFunc(serverFiles(data), func(file string) bool {
		_, err := os.Stat(file)
		return !errors.Is(err, fs.ErrNotExist)
	})
}

func noClass(data string) error {
	return hint.Wrap(fmt.Errorf("there is no class in %s", data),
		"create one with `ddsctl class roster --import FILE --class NAME` or `ddsctl class serve`, "+
			"or set %s to your instructor link", classLinkVariable)
}

// storedLinks returns the links in a data folder, with the instructor's token.
func storedLinks(data string) (host.Links, error) {
	links, err := host.LoadLinks(data)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		if _, err := os.Stat(filepath.Join(data, "etcd")); err != nil {
			return links, noClass(data)
		}
		return links, hint.Wrap(fmt.Errorf("the class in %s has no links yet", data),
			"start its server with `ddsctl class serve`, or post the file of `ddsctl class assign --file FILE`")
	case err == nil && links.Instructor == "":
		return links, hint.Wrap(errors.New("the instructor token is not stored on this machine"),
			"set %s to your instructor link", classLinkVariable)
	}
	return links, err
}

// throughServer returns a client for the server of an instructor's link, after checking that it responds.
func throughServer(ctx context.Context, text string, config host.Config) (*client.Client, error) {
	if config.Labs != "" {
		return nil, hint.Wrap(errors.New("--labs cannot change the labs of a class that has a running server"),
			"restart the server with --labs, and repeat this command without it")
	}
	link, err := client.ParseLink(text)
	if err != nil {
		return nil, fmt.Errorf("instructor link: %w", err)
	}
	c, err := client.New(link, link.Token)
	if err != nil {
		return nil, err
	}
	info, err := c.Info(ctx)
	switch {
	case err != nil:
		err = hint.Wrap(err, "if the server is stopped, start it with `ddsctl class serve` and its usual flags")
	case config.Name != "" && config.Name != info.Class:
		err = fmt.Errorf("the server has the class %s already; another one needs its own --data", info.Class)
	default:
		return c, nil
	}
	c.Close()
	return nil, err
}

// addIncidents makes the cases of `ddsctl incident` count in a class.
func addIncidents(config *host.Config) error {
	incidents, err := cases.Catalogue()
	if err != nil {
		return err
	}
	config.Further = cases.Exercises(incidents)
	config.Optional = cases.Optional(incidents)
	config.FurtherIn = func(lab string, files fs.FS) (map[string][]format.Exercise, []string, error) {
		own, err := cases.In(lab, files)
		return cases.Exercises(own), cases.Optional(own), err
	}
	return nil
}
