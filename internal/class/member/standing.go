package member

import (
	"context"
	"encoding/json"
	"math"
	"path/filepath"
	"slices"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// Standing is what the class has told a student about the rules and the marks.
type Standing struct {
	Assignments []board.Due  `json:"assignments"`
	Marks       []board.Mark `json:"marks"`
}

func standingFile(m client.Member) string {
	return filepath.Join(stateFolder(), "standing", m.ID+".json")
}

// LastStanding returns the student's standing as of the last contact, or nil for a learner without a class.
func LastStanding() *Standing {
	m, err := client.LoadMember(File())
	if err != nil {
		return nil
	}
	var s Standing
	text, err := userfile.ReadRegular(standingFile(m), userfile.Data)
	if err != nil || json.Unmarshal(text, &s) != nil {
		return nil // the next contact writes the file again
	}
	return &s
}

// FetchStanding asks the class for the student's standing, and stores it.
func FetchStanding(ctx context.Context, m client.Member, c *client.Client) (s Standing, err error) {
	if s.Marks, err = c.Marks(ctx, m.ID); err != nil {
		return s, err
	}
	if s.Assignments, err = c.Due(ctx, m.ID); err != nil {
		return s, err
	}
	return s, s.keep(m)
}

// CurrentStanding returns the student's standing from the server, or without one, the forecast.
func CurrentStanding(ctx context.Context, m client.Member) (Standing, error) {
	if m.ByFile() {
		return Forecast(ctx, m)
	}
	c, err := m.Open()
	if err != nil {
		return Standing{}, err
	}
	defer c.Close()
	return FetchStanding(ctx, m, c)
}

func (s Standing) keep(m client.Member) error {
	text, err := json.Marshal(s)
	if err != nil {
		return err
	}
	if old, _ := userfile.ReadRegular(standingFile(m), userfile.Data); !slices.Equal(old, text) {
		_ = client.WritePrivate(standingFile(m), text) // the next contact tries again
	}
	return nil
}

// Mark returns the mark for an exercise, or the zero value if the class has none.
func (s Standing) Mark(lab, id string) board.Mark {
	for _, m := range s.Marks {
		if m.Lab == lab && m.Exercise == id {
			return m
		}
	}
	return board.Mark{}
}

// Points returns the points of a mark that a student can rely on: none while a doubt keeps them out of the total.
func (s Standing) Points(m board.Mark) float64 {
	wouldCount := m.Assignment != "" || len(s.Assignments) == 0
	if m.Judged.Doubtful() && !m.Counts && wouldCount {
		return 0
	}
	return m.Points
}

// pointsIn returns the sum of the student's points in a lab.
func (s Standing) pointsIn(lab string) (sum float64) {
	for _, m := range s.Marks {
		if m.Lab == lab {
			sum += s.Points(m)
		}
	}
	return math.Round(sum*100) / 100
}

// passedIn returns the number of exercises that the student has passed in a lab.
func (s Standing) passedIn(lab string) (count int) {
	for _, m := range s.Marks {
		if m.Lab == lab && m.Passed != nil {
			count++
		}
	}
	return count
}
