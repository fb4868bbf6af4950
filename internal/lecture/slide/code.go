package slide

import "github.com/ddsctl/ddsctl/lib/draw/cell"

// Commands shows command lines.
func Commands(lines []string) (b Block) {
	for _, line := range lines {
		b = append(b, Plain("$ "+line, cell.Accent)...)
	}
	return b
}
