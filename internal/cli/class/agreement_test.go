package class

import (
	"fmt"
	"html"
	"math/rand/v2"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// drawnClass is a random class, with the test's own account of what its students should get.
type drawnClass struct {
	*lecturer
	random      *rand.Rand
	assignments []drawnAssignment
	// passed and set are by student and exercise. set has the history of the instructor's grades.
	passed map[[2]string]bool
	set    map[[2]string][]float64
}

type drawnAssignment struct {
	name      string
	exercises []string
	isDue     bool
	// extended and excused are the names of students, or "".
	extended, excused string
}

var drawnStudents = []string{ada, bob, cy}

func (c *drawnClass) one(of ...string) string { return of[c.random.IntN(len(of))] }

// drawClass assigns some exercises of a lab in one to three weeks. Late work earns half of the points.
func drawClass(t *testing.T, seed uint64) *drawnClass {
	c := &drawnClass{lecturer: newLecturer(t), random: rand.New(rand.NewPCG(seed, 0))}
	c.passed, c.set = map[[2]string]bool{}, map[[2]string][]float64{}
	left := []string{first, second, "failing-requests", "eject"}
	c.random.Shuffle(len(left), func(i, j int) { left[i], left[j] = left[j], left[i] })

	for week := 1; week <= 3 && len(left) > 0; week++ {
		size := min(len(left), 1+c.random.IntN(2))
		a := drawnAssignment{name: fmt.Sprint("week-", week), exercises: left[:size], isDue: c.random.IntN(3) > 0}
		left = left[size:]
		due := map[bool]string{true: "2020-01-0", false: "2126-01-0"}[a.isDue] + fmt.Sprint(week)
		command := []string{"assign", "--name", a.name, "--due", due, "--late", "50%"}
		for _, id := range a.exercises {
			command = append(command, lab+"/"+id)
		}
		c.ok(command...)

		if a.extended = c.one(ada, bob, ""); a.extended != "" {
			c.ok("assign", "--name", a.name, "--student", a.extended, "--extend", "2126-02-01")
		}
		if a.excused = c.one(bob, cy, "", ""); a.excused != "" {
			c.ok("assign", "--name", a.name, "--student", a.excused, "--excuse")
		}
		c.assignments = append(c.assignments, a)
	}
	return c
}

// step lets a student pass a question, or the instructor set or undo a grade.
func (c *drawnClass) step() {
	who, id := c.one(drawnStudents...), c.one(first, second)
	if at := [2]string{who, id}; !c.passed[at] && c.random.IntN(3) > 0 {
		c.passed[at] = true
		c.ok("import", c.archive(files{inMoodle(who): c.work(who, c.answer(id))}))
		return
	}

	id = c.one(first, second, "eject")
	at := [2]string{who, id}
	if history := c.set[at]; len(history) > 0 && c.random.IntN(2) == 0 {
		last := history[len(history)-1]
		for len(history) > 0 && history[len(history)-1] == last {
			history = history[:len(history)-1]
		}
		c.set[at] = history
		c.ok("mark", who, lab+"/"+id, fmt.Sprint(last), "--undo")
		return
	}
	points := float64(c.random.IntN(5)) / 4
	c.set[at] = append(c.set[at], points)
	c.ok("mark", who, lab+"/"+id, fmt.Sprint(points), "--reason", fmt.Sprint("talk ", len(c.set[at])))
}

// earned returns a student's points in an assignment, and whether they have started it and it is still open.
func (c *drawnClass) earned(who string, a drawnAssignment) (points float64, isStarted, isOpen bool) {
	isOpen = !a.isDue || a.extended == who
	for _, id := range a.exercises {
		at := [2]string{who, id}
		isStarted = isStarted || c.passed[at] || len(c.set[at]) > 0
		switch {
		case a.excused == who:
		case len(c.set[at]) > 0:
			points += c.set[at][len(c.set[at])-1]
		case c.passed[at] && isOpen:
			points++
		case c.passed[at]:
			points += 0.5
		}
	}
	return points, isStarted, isOpen
}

func (c *drawnClass) total(who string) (sum float64) {
	for _, a := range c.assignments {
		points, _, _ := c.earned(who, a)
		sum += points
	}
	return sum
}

// progress returns the percentage of the assigned exercises that the class has passed.
func (c *drawnClass) progress() string {
	passed, of := 0.0, 0.0
	for _, a := range c.assignments {
		for _, who := range drawnStudents {
			for _, id := range a.exercises {
				if a.excused == who {
					continue
				}
				of++
				if c.passed[[2]string{who, id}] {
					passed++
				}
			}
		}
	}
	return fmt.Sprintf("%.0f %%", 100*(passed/of))
}

func TestThePagesTheRosterAndAllExportsAgree(t *testing.T) {
	for seed := range uint64(2 * *terms) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			c := drawClass(t, seed)
			for range 2 {
				for range 5 {
					c.step()
				}
				c.requireTotals()
				c.requireFiles("", false)
				c.requireFiles("", true)
				c.requireFiles(c.assignments[c.random.IntN(len(c.assignments))].name, c.random.IntN(2) == 0)
			}
		})
	}
}

// requireTotals checks what shows all work so far.
func (c *drawnClass) requireTotals() {
	t, all := c.t, c.grades() // the server has caught up afterwards
	page, projector, roster := c.page(), c.get("/projector"), c.output("roster")
	lines := cellsOf(t, c.output("export", "-o", "csv"))
	for i, who := range drawnStudents {
		total, row := c.total(who), all.Students[i]
		require.Equal(t, total, row.Points, who)
		require.Regexp(t, fmt.Sprintf(`%s +%g of %d +%d `, who, total, row.Worth, row.Passed), roster)
		require.Regexp(t, fmt.Sprintf(`title="%s".*\n.*<b>%g</b> <small>of %d<`, who, total, row.Worth), page)
		require.Contains(t, c.get("/student/"+row.ID), fmt.Sprintf("<b>%g</b> of %d points", total, row.Worth))

		sum := 0.0
		for _, line := range lines[1:] {
			if line[1] == who && line[slices.Index(lines[0], "counts")] == "yes" {
				points, err := strconv.ParseFloat(line[4], 64)
				require.NoError(t, err)
				sum += points
			}
		}
		require.Equal(t, total, sum, who)
	}

	passed := fmt.Sprintf(`<b id="passed">%d</b>`, len(c.passed))
	require.Contains(t, page, passed)
	require.Contains(t, projector, passed)
	require.Contains(t, page, `<td class="lab">`+c.progress())
	require.Contains(t, projector, "<b>"+c.progress()+"</b>")
}

// requireFiles checks that the page and the command write the same files with the same notes, and checks their cells.
func (c *drawnClass) requireFiles(assignment string, isEarly bool) {
	t := c.t
	for _, format := range []string{"gradebook", "xlsx", "moodle", "canvas", "csv"} {
		query := url.Values{"format": {format}, "assignment": {assignment}}
		if isEarly {
			query.Set("early", "on")
		}
		file, said, code := c.run("export", "-o", format, "--assignment", assignment, fmt.Sprint("--early=", isEarly))
		require.Zero(t, code, said)
		require.Equal(t, html.UnescapeString(file), c.get("/grades/file?"+query.Encode()), query)

		shown := regexp.MustCompile(`<[^>]*>`).ReplaceAllString(c.get("/grades?"+query.Encode()), "")
		for line := range strings.Lines(said) {
			_, words, _ := strings.Cut(strings.TrimSpace(line), ": ")
			if !strings.Contains(line, "ddsctl class") {
				require.Contains(t, shown, words, query)
			}
		}
		if format != "xlsx" && format != "csv" {
			c.requireCells(format, cellsOf(t, file), assignment, isEarly, shown)
		}
	}
}

func (c *drawnClass) requireCells(format string, rows [][]string, only string, isEarly bool, page string) {
	students := rows[len(rows)-len(drawnStudents):]
	for _, a := range c.assignments {
		isColumn := func(heading string) bool { return heading == a.name || strings.HasPrefix(heading, a.name+" (of") }
		column := slices.IndexFunc(rows[0], isColumn)
		require.Equal(c.t, only == "" || only == a.name, column >= 0, "%s in %v", a.name, rows[0])
		if column < 0 {
			continue
		}

		for i, who := range drawnStudents {
			points, isStarted, isOpen := c.earned(who, a)
			isGraded := !isOpen || (isEarly && isStarted)
			want := fmt.Sprint(points)
			switch {
			case a.excused == who:
				want = map[string]string{"gradebook": "excused", "canvas": "EX"}[format]
			case !isGraded:
				want = ""
				require.Regexp(c.t, a.name+` is not due yet for [\w ,]*(`+who+`|all 3)`, page)
			case !isStarted && format == "gradebook":
				want = ""
			}
			require.Equal(c.t, want, students[i][column], "%s: %s in %s", format, who, a.name)
		}
	}
}
