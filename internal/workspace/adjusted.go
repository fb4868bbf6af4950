package workspace

import (
	"sync"

	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// Adjusted holds the definitions of running labs that differ from their files, such as a brief with a learner's design.
// The dashboard beside them could not find them out otherwise. It is safe for concurrent use.
type Adjusted struct{ byProject sync.Map }

// Put sets the definition of a project.
func (a *Adjusted) Put(project string, definition *labs.Lab) { a.byProject.Store(project, definition) }

// Of returns the definition of a project, or nil if it is that of its files.
func (a *Adjusted) Of(project string) *labs.Lab {
	stored, _ := a.byProject.Load(project)
	definition, _ := stored.(*labs.Lab)
	return definition
}
