package host

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/server"
	"github.com/ddsctl/ddsctl/internal/class/store"
)

// Links are the links to the class. Their tokens are "" if they were created on another machine.
type Links struct {
	Instructor string `json:"instructor,omitempty"` // the instructor's page
	Join       string `json:"join,omitempty"`       // for students
	// Short is the short form of Join, which people can type.
	Short string `json:"short,omitempty"`
	// Server is the link without a token.
	Server string `json:"server"`
	// Closed means that only personal links work. Join and Short are then "".
	Closed bool `json:"closed,omitempty"`
	// New is set if the tokens were just created.
	New bool `json:"-"`
}

// Offered returns the links that work in a class whose common link may be closed.
func (l Links) Offered(isClosed bool) Links {
	l.Closed = isClosed
	if isClosed {
		l.Join, l.Short = "", ""
	}
	return l
}

// LinksFile returns the path of the links file in a data folder.
func LinksFile(data string) string { return filepath.Join(data, "links.json") }

// LoadLinks reads the links from a data folder.
func LoadLinks(data string) (l Links, err error) {
	text, err := os.ReadFile(LinksFile(data))
	if err == nil {
		err = json.Unmarshal(text, &l)
	}
	if err != nil {
		return l, fmt.Errorf("read the class's links: %w", err)
	}
	return l, nil
}

// links creates the class if it does not exist. It returns the links and stores them in the data folder.
func (c Config) links(ctx context.Context, kept *store.Store, options *server.Options) (Links, error) {
	base, pin := options.URLs[0], options.Pin
	before, _, err := kept.Class(ctx)
	if err != nil {
		return Links{}, err
	}
	neverServed := !before.Made.IsZero() && len(before.Instructor.Hash) == 0
	made, tokens, fresh, err := server.Prepare(ctx, kept, c.Name, c.NewTokens || neverServed, time.Now())
	if err != nil {
		return Links{}, err
	}
	if !fresh {
		if tokens, err = c.known(made); err != nil {
			return Links{}, err
		}
	}
	out := Links{Server: base, New: fresh}
	if tokens.Join != "" {
		out.Join = client.Link{Server: base, Token: tokens.Join, Pin: pin}.String("/join")
		out.Instructor = client.Link{Server: base, Token: tokens.Instructor, Pin: pin}.String("/")
		out.Short = client.ShortLink(base, secret.Code(tokens.Join))
		if options.Box, err = secret.Seal(secret.Code(tokens.Join), []byte(out.Join)); err != nil {
			return Links{}, err
		}
	}
	options.JoinLink, options.Code = out.Join, out.Short
	var text bytes.Buffer
	encoder := json.NewEncoder(&text)
	encoder.SetIndent("", "  ")
	encoder.SetEscapeHTML(false) // people copy the links from the file
	if err := errors.Join(encoder.Encode(out), client.WritePrivate(LinksFile(c.Data), text.Bytes())); err != nil {
		return Links{}, fmt.Errorf("save the class's links: %w", err)
	}
	return out.Offered(made.Closed), nil
}

// known returns the tokens from the data folder if they are still valid for the class.
func (c Config) known(kept store.Class) (server.Tokens, error) {
	old, err := LoadLinks(c.Data)
	if errors.Is(err, fs.ErrNotExist) {
		return server.Tokens{}, nil
	}
	if err != nil {
		return server.Tokens{}, err
	}
	var tokens server.Tokens
	for text, token := range map[string]*string{old.Instructor: &tokens.Instructor, old.Join: &tokens.Join} {
		if link, err := client.ParseLink(text); err == nil {
			*token = link.Token
		}
	}
	if !tokens.Known(kept) {
		return server.Tokens{}, nil
	}
	return tokens, nil
}
