package board

import "github.com/ddsctl/ddsctl/internal/class"

// Losses returns the marks that have fewer points than in an earlier export, or that have become doubtful.
func (e Export) Losses(before Export) (list []class.MarkChange) {
	old := map[place]float64{}
	for _, m := range before.Marks {
		old[place{m.Student, m.Lab, m.Exercise}] = m.reliable()
	}
	for _, m := range e.Marks {
		if was := old[place{m.Student, m.Lab, m.Exercise}]; m.reliable() < was && !m.Excused {
			list = append(list, class.MarkChange{
				Student: m.Student, Name: m.Name, Lab: m.Lab, Exercise: m.Exercise,
				Before: was, After: m.reliable(), Worth: m.Worth,
			})
		}
	}
	return list
}
