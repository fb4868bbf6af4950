package node

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/fetch"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
	"github.com/ddsctl/ddsctl/internal/console/exit"
)

func newFetchCommand(con *console.Console) *cobra.Command {
	var o fetch.Options
	var anyStatus bool
	var until string
	show := []string{"body"}
	cmd := &cobra.Command{
		Use:   "fetch URL",
		Short: "Request a page over HTTP or HTTPS",
		Args:  command.Positional(cobra.ExactArgs(1)),
		RunE: func(cmd *cobra.Command, args []string) error {
			return nodeFetch(cmd.Context(), con, args[0], o, until, show, anyStatus)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&o.Method, "method", http.MethodGet, "HTTP method")
	flags.StringVar(&o.Body, "body", "", "request body")
	flags.StringArrayVar(&o.Headers, "header", nil, "HTTP header, as NAME: VALUE (may be repeated)")
	flags.StringVar(&o.CAFile, "ca", "", "PEM file with the certificate authorities to trust")
	flags.StringVar(&o.ServerName, "server-name", "", "expected name in the server's certificate (default: the host in the URL)")
	flags.BoolVar(&o.Insecure, "insecure", false, "accept any certificate")
	flags.DurationVar(&o.Timeout, "timeout", 10*time.Second, "timeout of the whole request")
	flags.StringArrayVar(&show, "print", show,
		"what to print: body, status, header:NAME, head, response, serial or expires (may be repeated)")
	flags.StringVar(&until, "until", "", "repeat the request until the body matches this regular expression")
	flags.BoolVar(&anyStatus, "any-status", false, "do not fail if the status is 400 or above")
	return cmd
}

func nodeFetch(ctx context.Context, con *console.Console, url string, o fetch.Options, until string, show []string, anyStatus bool) error {
	get := fetch.Get
	if until != "" {
		match, err := regexp.Compile(until)
		if err != nil {
			return exit.Usagef("--until: %v", err)
		}
		get = func(ctx context.Context, url string, o fetch.Options) (fetch.Page, error) {
			return fetch.Until(ctx, url, o, match)
		}
	}
	page, err := get(ctx, url, o)
	if err != nil {
		return err
	}
	if page.Code >= http.StatusBadRequest && !anyStatus {
		return fmt.Errorf("%s returned %s", url, page.Status)
	}
	for _, what := range show {
		text, err := part(page, what)
		if err != nil {
			return err
		}
		fmt.Fprintln(con.Stdout, strings.TrimSuffix(text, "\n"))
	}
	return nil
}

// part returns the part of a response that --print asks for.
func part(page fetch.Page, what string) (string, error) {
	name, header := strings.CutPrefix(what, "header:")
	switch {
	case header:
		return page.Header.Get(name), nil
	case what == "body":
		return string(page.Body), nil
	case what == "response":
		return fmt.Sprintf("HTTP/1.1 %s\n\n%s", page.Status, page.Body), nil
	case what == "head":
		var headers strings.Builder
		err := page.Header.Write(&headers)
		return fmt.Sprintf("HTTP/1.1 %s\n%s\n", page.Status, strings.ReplaceAll(headers.String(), "\r", "")), err
	case what == "status":
		return page.Status, nil
	case what != "serial" && what != "expires":
		return "", exit.Usagef(
			"unknown value: --print %s: use body, status, header:NAME, head, response, serial or expires", what)
	case page.Certificate == nil:
		return "", errors.New("the server sent no certificate, because the connection does not use TLS")
	case what == "serial":
		return fmt.Sprintf("%x", page.Certificate.SerialNumber), nil
	}
	return page.Certificate.NotAfter.UTC().Format(time.RFC3339), nil
}
