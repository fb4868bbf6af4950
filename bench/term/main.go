// Command term fills a class for bench/class.sh. Each student answers the measured question of sharded-redis in each of
// the lecturer's labs, with real evidence that has its own times and IDs. Like a released ddsctl, it stores no
// judgements.
//
//	term DATA < EVIDENCE
package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"log"
	"os"
	"time"

	"github.com/klauspost/compress/gzip"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/secret"
	"github.com/ddsctl/ddsctl/internal/class/store"
	"github.com/ddsctl/ddsctl/scenarios/exercise"
)

const studentsAtOnce = 16

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: term DATA < EVIDENCE")
	}
	if err := fill(context.Background(), os.Args[1]); err != nil {
		log.Fatal(err)
	}
}

func fill(ctx context.Context, data string) (err error) {
	var e exercise.Evidence
	if err := json.NewDecoder(os.Stdin).Decode(&e); err != nil {
		return err
	}
	e.Lab, e.LabVersion = "LAB", "VERSION"
	for _, s := range e.Measure.Snapshots {
		if len(s.Nodes) > 0 {
			s.Nodes[0].ID = "CONTAINER"
		}
	}
	text, err := json.Marshal(e)
	if err != nil {
		return err
	}
	kept, err := store.Embedded(ctx, data)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, kept.Close()) }()
	offers, err := kept.Offers(ctx)
	if err != nil {
		return err
	}
	var all errgroup.Group
	all.SetLimit(studentsAtOnce)
	count := 0
	err = kept.Read(ctx, func(c store.Change) {
		if c.Joined == nil {
			return
		}
		count++
		shift := time.Duration(count)
		all.Go(func() (err error) {
			packer := gzip.NewWriter(nil)
			for _, o := range offers {
				s := submission(packer, e, text, o, shift)
				_, _, failure := kept.Submit(ctx, c.Joined.ID, s, s.Time)
				err = errors.Join(err, failure)
			}
			return err
		})
	})
	return errors.Join(err, all.Wait())
}

// submission returns a student's work in a lab. text is the JSON of e, and shift makes its measurement unique.
func submission(packer *gzip.Writer, e exercise.Evidence, text []byte, o class.Offer, shift time.Duration,
) class.Submission {
	now, from := time.Now().UTC(), e.Measure.From
	for old, own := range map[string]string{
		"LAB": o.Lab, "VERSION": o.Version, "CONTAINER": secret.Key(),
		e.Time.Format(time.RFC3339Nano): now.Format(time.RFC3339Nano),
		from.Format(time.RFC3339Nano):   from.Add(-shift).Format(time.RFC3339Nano),
	} {
		text = bytes.ReplaceAll(text, []byte(old), []byte(own))
	}
	var packed bytes.Buffer
	packer.Reset(&packed)
	_, _ = packer.Write(text) // a buffer accepts everything
	_ = packer.Close()
	state := class.Exercise{Attempts: 1, Points: 3, Worth: 3, Passed: &now, Wrong: new(0)}
	state.Evidence, state.LabVersion = class.Digest(text), o.Version
	return class.Submission{
		Version: class.Version, Key: secret.Key(), Lab: o.Lab, Time: now,
		Exercises: map[string]class.Exercise{e.Exercise: state},
		Evidence:  map[string]class.Evidence{e.Exercise: {Digest: state.Evidence, Gzip: packed.Bytes()}},
	}
}
