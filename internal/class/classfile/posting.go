package classfile

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/internal/class/handout"
	"github.com/ddsctl/ddsctl/internal/console/overwrite"
	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/quote"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Posting is a class file that the instructor is about to post.
type Posting struct {
	Class
	Enrolled int      // the number of students
	Withheld []string // the labs that are left out, because they are not assigned
}

// Fetch returns the class file for the class that an instructor's client reaches. file is its future name.
func Fetch(ctx context.Context, c *client.Client, file string, warn func(...string)) (Posting, error) {
	overview, err := c.Overview(ctx)
	if err != nil {
		return Posting{}, err
	}
	posted := Posting{
		Class:    NewClass(overview, time.Now()),
		Enrolled: len(Enrolled(overview.Students)),
		Withheld: handout.Withheld(overview.Labs, overview.Assignments),
	}
	if posted.Enrolled == 0 {
		return posted, hint.Wrap(errors.New("nobody could join with the class file, because the class has no students"),
			"add them with `ddsctl class roster --import FILE`, and run `ddsctl class assign --file %s`",
			quote.Path(file))
	}

	for i := range posted.Labs {
		lab := &posted.Labs[i]
		if lab.Archive, err = c.LabArchive(ctx, lab.Offer); err != nil {
			return posted, fmt.Errorf("read the lab %s: %w", lab.Lab, err)
		}
		if err := handout.FindTrust(ctx, &lab.Offer, lab.Archive); err != nil {
			warn(fmt.Sprintf("students may not be able to open %s: %v", lab.Lab, err))
		}
	}
	return posted, nil
}

// Save writes the class file.
func (c Class) Save(file string) error {
	text, err := c.Encode()
	if err == nil {
		err = overwrite.Put(file, 0o644, text)
	}
	if err != nil {
		return fmt.Errorf("write the class file: %w", err)
	}
	return nil
}

// Load reads the class file with a name.
func Load(file string) (Class, error) {
	text, err := userfile.ReadRegular(file, userfile.Data)
	if err != nil {
		return Class{}, fmt.Errorf("read the class file: %w", err)
	}

	posted, err := ReadClass(bytes.NewReader(text))
	if err != nil {
		return posted, hint.Wrap(fmt.Errorf("read %s: %w", file, err), "download your instructor's file again")
	}
	return posted, nil
}

// IsMeant reports whether a user's argument names a file, and not a link.
func IsMeant(argument string) bool {
	info, err := os.Stat(argument)
	isFile := err == nil && info.Mode().IsRegular()
	return isFile || strings.HasSuffix(argument, Extension)
}
