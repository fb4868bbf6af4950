package experiment

import "fmt"

// Against words how a design ranks against another one. It returns "" if they cannot be compared.
func (r Ranking) Against(design string) string {
	switch r.Standing {
	case Beats:
		return fmt.Sprintf("beats %q", design)
	case Loses:
		return joined(fmt.Sprintf("loses to %q", design), r.Reason)
	case Level:
		return fmt.Sprintf("level with %q", design)
	case Mixed:
		return fmt.Sprintf("neither beats nor loses to %q", design) // the row shows what each is better in
	}
	return ""
}
