package command

import (
	"strings"

	"github.com/ddsctl/ddsctl/internal/console/exit"
)

// Headers parses the values of the flag --header. It returns nil if there are none.
func Headers(values []string) (headers map[string]string, err error) {
	for _, header := range values {
		name, value, ok := strings.Cut(header, ":")
		if !ok {
			return nil, exit.Usagef("--header %q is not NAME: VALUE", header)
		}
		if headers == nil {
			headers = map[string]string{}
		}
		name = strings.TrimSpace(name)
		if _, twice := headers[name]; twice {
			const text = "--header %s is given twice: write its values in one header, separated by commas"
			return nil, exit.Usagef(text, name)
		}
		headers[name] = strings.TrimSpace(value)
	}
	return headers, nil
}
