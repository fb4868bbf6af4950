package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"strings"

	"github.com/klauspost/compress/gzip"

	"github.com/ddsctl/ddsctl/bench/internal/answer"
	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/classfile"
)

const domain = "@example.org"

var classRows = []row{
	{name: "class roster --import", usual: 300, unit: "students", once: true,
		prepare: func(in *input) (command, error) {
			c := command{args: words("class roster --import students.csv --class Term"), shows: "students"}
			return c, in.studentList()
		}},
	{name: "class import", usual: 300, unit: "students", once: true, prepare: func(in *input) (command, error) {
		return command{args: words("class import uploads"), shows: "imported"}, in.uploads(in.size)
	}},
	{name: "class import, all copied", usual: 300, unit: "students", once: true,
		prepare: func(in *input) (command, error) {
			return command{args: words("class import uploads"), shows: "same measurements"}, in.uploads(1)
		}},
	{name: "class roster, all copied", usual: 300, unit: "students", prepare: func(in *input) (command, error) {
		return command{args: words("class roster"), shows: "Student ", times: in.size}, in.imported(1)
	}},
	{name: "class export", usual: 300, unit: "students", prepare: func(in *input) (command, error) {
		return command{args: words("class export -o moodle"), shows: ",3", times: in.size}, in.imported(in.size)
	}},
}

func email(student int) string { return fmt.Sprint("s", student, domain) }

// studentList writes students.csv, in random order.
func (in *input) studentList() error {
	var list strings.Builder
	list.WriteString("Name,E-mail\n")
	for _, i := range in.random.Perm(in.size) {
		fmt.Fprintf(&list, "Student %d,%s\n", i, email(i))
	}
	return in.write("students.csv", list.String())
}

// uploads creates a class with one assignment, and a work file for each student. The students have so many distinct
// measurements between them.
func (in *input) uploads(distinct int) error {
	c, err := in.assignedClass()
	if err != nil {
		return err
	}
	const home = "testdata/released/a137bd69/student-home.tar.gz"
	unpack := exec.CommandContext(in.ctx, "tar", "-xzOf", home, "--wildcards", "*/failing-requests.json")
	evidence, err := unpack.Output()
	if err != nil {
		return fmt.Errorf("unpack %s: %w", home, err)
	}
	template, err := answer.Read(bytes.NewReader(evidence))
	if err != nil {
		return err
	}

	packer := gzip.NewWriter(nil)
	for student, number := range in.random.Perm(in.size) {
		work := classfile.Work{Class: c.Name, Made: c.Made, Name: email(student)}
		if work.Student, err = c.Find(work.Name); err != nil {
			return err
		}
		work.Submissions = []class.Submission{template.Submission(packer, c.Labs[0].Offer, number%distinct)}

		text, err := work.Encode()
		if err != nil {
			return err
		}
		if err := in.write("uploads/"+work.FileName(), string(text)); err != nil {
			return err
		}
	}
	return nil
}

// assignedClass creates a class that has been assigned a copy of sharded-redis, and returns its class file.
func (in *input) assignedClass() (c classfile.Class, err error) {
	if err := in.studentList(); err != nil {
		return c, err
	}
	err = in.run(
		words("class roster --import students.csv --class Term"),
		words("lab init sharded-redis labs/week --all"),
		words("class assign sharded-redis --labs labs --file class.ddsctl"),
	)
	if err != nil {
		return c, err
	}

	text, err := os.ReadFile(in.path("class.ddsctl"))
	if err != nil {
		return c, err
	}
	return classfile.ReadClass(bytes.NewReader(text))
}

func (in *input) imported(distinct int) error {
	if err := in.uploads(distinct); err != nil {
		return err
	}
	return in.run(words("class import uploads"))
}
