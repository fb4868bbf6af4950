package member

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"path/filepath"
	"time"

	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/client"
	"github.com/ddsctl/ddsctl/lib/userfile"
)

// seedsTimeout limits how long a question waits for the class server. Without a response, the stored seeds apply.
const seedsTimeout = 2 * time.Second

func seedsFile(m client.Member) string { return filepath.Join(stateFolder(), "seeds", m.ID+".json") }

// Seeds returns the seeds of the student's personal questions by LAB/EXERCISE, as the class has last told them. It
// returns nothing for a learner without a class.
func Seeds() map[string]string {
	m, err := client.LoadMember(File())
	if err != nil {
		return nil
	}
	var seeds map[string]string
	text, err := userfile.ReadRegular(seedsFile(m), userfile.Data)
	if err != nil || json.Unmarshal(text, &seeds) != nil {
		return nil // the next contact writes the file again
	}
	return seeds
}

// KeepSeeds stores the seeds of the student's assignments.
func KeepSeeds(m client.Member, assignments []board.Due) error {
	seeds := map[string]string{}
	for _, d := range assignments {
		maps.Copy(seeds, d.Seeds)
	}
	if maps.Equal(seeds, Seeds()) {
		return nil
	}
	text, err := json.Marshal(seeds)
	if err == nil {
		err = client.WritePrivate(seedsFile(m), text)
	}
	if err != nil {
		return fmt.Errorf("save your personal questions: %w", err)
	}
	return nil
}

// FetchSeeds asks the class for the student's seeds and standing, unless automatic messages are off. It is no error if
// the learner has no class, or if the server does not respond.
func FetchSeeds(ctx context.Context) error {
	m, err := client.LoadMember(File())
	if err != nil || m.ByHand || m.ByFile() {
		return nil // a submission reports a damaged membership
	}
	ctx, cancel := context.WithTimeout(ctx, seedsTimeout)
	defer cancel()
	_, c, _, err := m.Reach(ctx, "")
	if err != nil {
		return nil // students also work without the server
	}
	defer c.Close()
	standing, err := FetchStanding(ctx, m, c)
	if err != nil {
		return nil // the next submission fetches them
	}
	return KeepSeeds(m, standing.Assignments)
}
