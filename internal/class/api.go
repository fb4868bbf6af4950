package class

import "time"

// JoinRequest is the body of POST /api/join, with which a student joins the class.
type JoinRequest struct {
	Token string `json:"token"` // token from the join link, or from a student's personal link
	// Name is ignored with a personal link: the instructor's roster has the name.
	Name string `json:"name"`
	// Secret is for a personal link only: the secret that the student has, or a new one. If the response is lost, the
	// same request can therefore be sent again.
	Secret string `json:"secret,omitempty"`
}

// Joined is the response to a JoinRequest. It is the only response that contains the secret; the server keeps only a
// hash.
type Joined struct {
	Class  string `json:"class"`
	ID     string `json:"id"`
	Name   string `json:"name"`
	Secret string `json:"secret"`
}

// Failure is the response to a refused request.
type Failure struct {
	Error string `json:"error"`
}

// Protocol is the version of the HTTP API. A client works only with a server that states the same one. Raise it when a
// client of this version cannot work with the previous server, such as for a new route or a new field of a request.
const Protocol = 2

// Info is the public information about a server: GET /api/class.
type Info struct {
	Class string    `json:"class"`
	Time  time.Time `json:"time"`
	// Closed means that students can join only with their personal links.
	Closed bool `json:"closed,omitempty"`
	// Protocol is the version of the API that the server speaks, or 0 if it states none.
	Protocol int `json:"protocol"`
}

// Settings is the body of PUT /api/class. Fields that are missing stay as they are.
type Settings struct {
	Closed *bool `json:"closed,omitempty"`
	// Notes are those of an import of work files.
	Notes *ImportNotes `json:"notes,omitempty"`
}

// Renamed is the body of PUT /api/students/ID/name.
type Renamed struct {
	Name string `json:"name"`
}

// MergeRequest is the body of PUT /api/students/ID/merged, which makes that record a part of another student.
type MergeRequest struct {
	Into string `json:"into"` // the ID
}

// Boxed is the response to GET /api/code: the link for joining, which only the short code opens.
type Boxed struct {
	Box []byte `json:"box"`
}

// Links are the links of a class, for the instructor: GET /api/links. `class link -o json` prints them, so their JSON
// must stay compatible.
type Links struct {
	// Join is the link for all students. It is "" if it is closed, or the class was created on another machine.
	Join string `json:"join,omitempty"`
	// Code is the short form of Join.
	Code string `json:"code,omitempty"`
	// Closed means that only personal links work.
	Closed   bool           `json:"closed"`
	Students []PersonalLink `json:"students"`
}

// PersonalLink is the link with which one student joins.
type PersonalLink struct {
	ID     string `json:"id"`
	Name   string `json:"name"`
	Number string `json:"number,omitempty"`
	Email  string `json:"email,omitempty"`
	Group  string `json:"group,omitempty"`
	Joined bool   `json:"joined"`
	Link   string `json:"link"`
	Accounts
}

// Contact is what a student's program learns before it submits: GET /api/students/ID/contact?last=KEY.
type Contact struct {
	Class string `json:"class"`
	Name  string `json:"name"`
	// URLs are the addresses of the server, the best one first.
	URLs []string `json:"urls"`
	// Known reports whether the server has the submission with the key. If it does not, it was restored from an older
	// backup, and also lacks everything that was submitted later.
	Known bool `json:"known"`
	// Labs are the lecturer's labs that are assigned now.
	Labs []Offer `json:"labs,omitempty"`
}

// Overview is a class without its marks, for the instructor: GET /api/overview.
type Overview struct {
	Class string    `json:"class"`
	Made  time.Time `json:"made"`
	// Students have no secrets.
	Students    []Student    `json:"students"`
	Assignments []Assignment `json:"assignments"`
	Labs        []Offer      `json:"labs"`
	// Submitted lists the keys of all submissions by student.
	Submitted map[string][]string `json:"submitted"`
	// Collected is when the class's uploads for an assignment were last imported, by its name.
	Collected map[string]time.Time `json:"collected,omitempty"`
}
