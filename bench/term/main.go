// Command term fills a class for bench/class.sh. Each student answers the measured question of sharded-redis in each of
// the lecturer's labs, with real evidence that has its own times and IDs. It stores no judgements.
//
//	term DATA < EVIDENCE
package main

import (
	"context"
	"errors"
	"log"
	"os"

	"github.com/klauspost/compress/gzip"
	"golang.org/x/sync/errgroup"

	"github.com/ddsctl/ddsctl/bench/internal/answer"
	"github.com/ddsctl/ddsctl/internal/class/store"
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
	template, err := answer.Read(os.Stdin)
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
		number := count
		all.Go(func() (err error) {
			packer := gzip.NewWriter(nil)
			for _, o := range offers {
				s := template.Submission(packer, o, number)
				_, _, failure := kept.Submit(ctx, c.Joined.ID, s, s.Time)
				err = errors.Join(err, failure)
			}
			return err
		})
	})
	return errors.Join(err, all.Wait())
}
