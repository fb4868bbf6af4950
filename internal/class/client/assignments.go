package client

import (
	"context"
	"fmt"
	"net/http"
	"net/url"

	"github.com/ddsctl/ddsctl/internal/class"
	"github.com/ddsctl/ddsctl/internal/class/board"
	"github.com/ddsctl/ddsctl/internal/class/standing"
)

func assignment(name string) string { return "/api/assignments/" + url.PathEscape(name) }

// Assignments returns the assignments of the class with all extensions.
func (c *Client) Assignments(ctx context.Context) (list []class.Assignment, err error) {
	return list, c.get(ctx, http.MethodGet, "/api/assignments", nil, &list)
}

// Assign creates an assignment, or replaces the one with the same name and revision.
func (c *Client) Assign(ctx context.Context, a class.Assignment) (kept class.Assignment, err error) {
	return kept, c.get(ctx, http.MethodPut, assignment(a.Name), a, &kept)
}

// Unassign removes an assignment.
func (c *Client) Unassign(ctx context.Context, name string) error {
	return c.get(ctx, http.MethodDelete, assignment(name), nil, nil)
}

// Due returns the assignments of one student.
func (c *Client) Due(ctx context.Context, id string) (list []board.Due, err error) {
	return list, c.get(ctx, http.MethodGet, student(id)+"/assignments", nil, &list)
}

// Accept makes a student's doubtful mark count.
func (c *Client) Accept(ctx context.Context, a class.Acceptance) error {
	return c.get(ctx, http.MethodPut, accepted(a), nil, nil)
}

// Reject takes an acceptance back.
func (c *Client) Reject(ctx context.Context, a class.Acceptance) error {
	return c.get(ctx, http.MethodDelete, accepted(a), nil, nil)
}

func accepted(a class.Acceptance) string {
	return student(a.Student) + "/accepted/" + url.PathEscape(a.Lab) + "/" + url.PathEscape(a.Exercise)
}

// Regrade grades the stored answers to questions again, or takes that back.
func (c *Client) Regrade(ctx context.Context, asked class.RegradeRequest) (report class.Regraded, err error) {
	return report, c.get(ctx, http.MethodPost, "/api/regrade", asked, &report)
}

// SetMark sets a student's mark.
func (c *Client) SetMark(ctx context.Context, id string, m class.SetMark) error {
	return c.get(ctx, http.MethodPut, setMark(id, m.Lab, m.Exercise), m, nil)
}

// UndoMark takes back the mark that applies to a student's exercise. Unless points is nil, the mark must have them.
// Without points, the server refuses to take back a mark that an earlier undo has restored.
func (c *Client) UndoMark(ctx context.Context, id, lab, exercise string, points *float64) (class.Undone, error) {
	return c.undo(ctx, setMark(id, lab, exercise), points)
}

func (c *Client) undo(ctx context.Context, path string, points *float64) (undone class.Undone, err error) {
	if points != nil {
		path += "?points=" + url.QueryEscape(fmt.Sprint(*points))
	}
	return undone, c.get(ctx, http.MethodDelete, path, nil, &undone)
}

func setMark(id, lab, exercise string) string {
	return student(id) + "/marks/" + url.PathEscape(lab) + "/" + url.PathEscape(exercise)
}

// SetMarkForAll sets a mark for all present and future students.
func (c *Client) SetMarkForAll(ctx context.Context, m class.SetMark) error {
	return c.get(ctx, http.MethodPut, markForAll(m.Lab, m.Exercise), m, nil)
}

// UndoMarkForAll is like UndoMark for the last such mark in an exercise. If there is none, the server responds with
// 422.
func (c *Client) UndoMarkForAll(ctx context.Context, lab, exercise string, points *float64) (class.Undone, error) {
	return c.undo(ctx, markForAll(lab, exercise), points)
}

func markForAll(lab, exercise string) string {
	return "/api/marks/" + url.PathEscape(lab) + "/" + url.PathEscape(exercise)
}

// Standing returns the extensions for all assignments, and the marks for all students.
func (c *Client) Standing(ctx context.Context) (rules standing.Rules, err error) {
	return rules, c.get(ctx, http.MethodGet, "/api/standing", nil, &rules)
}

// StandingExtensions applies changes to the extensions for all assignments, and returns all of them. The duration
// "none" withdraws one.
func (c *Client) StandingExtensions(ctx context.Context, changes ...class.Extension) (all []class.Extension, _ error) {
	return all, c.get(ctx, http.MethodPatch, "/api/extensions", append([]class.Extension{}, changes...), &all)
}
