// Package assign turns what an instructor types into assignments: times with their zones, percentages and extensions. It
// also describes them in words.
package assign

import (
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
	_ "time/tzdata" // many machines and containers have no time zones

	"github.com/ddsctl/ddsctl/lib/hint"
	"github.com/ddsctl/ddsctl/lib/plural"
)

// Zone returns a time zone by its name, such as Europe/Berlin. Without a name, it returns this machine's zone.
func Zone(name string) (*time.Location, error) {
	if name == "" {
		return time.Local, nil // the instructor's own zone is the default
	}
	zone, err := time.LoadLocation(name)
	if err != nil {
		return nil, hint.Wrap(fmt.Errorf("there is no time zone %q", name), "use a name such as Europe/Berlin, America/New_York or UTC")
	}
	return zone, nil
}

// The forms of a time. Those of the first list have their own offset.
var (
	withOffset = []string{time.RFC3339, "2006-01-02 15:04:05Z07:00", "2006-01-02 15:04:05 Z07:00", "2006-01-02T15:04Z07:00", "2006-01-02 15:04Z07:00", "2006-01-02 15:04 Z07:00"}
	inZone     = []string{"2006-01-02 15:04", "2006-01-02 15:04:05", "2006-01-02T15:04", "2006-01-02T15:04:05"}
)

// Time reads a time. A time without an offset is in the given zone, and a date alone means the end of that day.
func Time(text string, zone *time.Location) (time.Time, error) {
	text = strings.TrimSpace(text)
	for _, form := range withOffset {
		if t, err := time.Parse(form, text); err == nil {
			return t, nil
		}
	}
	for _, form := range inZone {
		t, err := time.ParseInLocation(form, text, zone)
		if err != nil {
			continue
		}
		typed, _ := time.Parse(form, text) // UTC has every time of the clock
		clock := typed.Format(form)
		if t.Format(form) != clock {
			return t, fmt.Errorf("%s does not exist in %s, because the clocks go forward then", text, zone)
		}
		if later := t.Add(time.Hour); later.Format(form) == clock {
			t = later // the clocks go back, and this time comes twice
		}
		return t, nil
	}
	if day, err := time.ParseInLocation(time.DateOnly, text, zone); err == nil {
		return day.AddDate(0, 0, 1).Add(-time.Second), nil
	}
	return time.Time{}, hint.Wrap(fmt.Errorf("%q is not a time", text), "write it like '2027-01-15 18:00', or with an offset like '2027-01-15 18:00 +01:00'")
}

// Later returns a time that is given as a duration after another time (90m, 48h, 2d or 1w), or as a time of its own. A
// day ends at the same time of the clock, even if the clocks change.
func Later(text string, after time.Time, zone *time.Location) (time.Time, error) {
	text = strings.TrimSpace(text)
	for unit, days := range map[string]int{"d": 1, "w": 7} {
		number, found := strings.CutSuffix(text, unit)
		if n, err := strconv.Atoi(number); found && err == nil && n > 0 && n <= 1000 {
			return after.In(zone).AddDate(0, 0, n*days), nil
		}
	}
	if d, err := time.ParseDuration(text); err == nil {
		if d <= 0 {
			return after, errors.New("an extension must be longer than 0")
		}
		return after.Add(d), nil
	}
	t, err := Time(text, zone)
	if err != nil {
		return t, hint.Wrap(fmt.Errorf("%q is neither a time nor a duration", text), "write it like 2d, 12h or '2027-01-15 18:00'")
	}
	if !t.After(after) {
		return t, fmt.Errorf("%s is not later than the time without the extension, %s", Words(t, zone), Words(after, zone))
	}
	return t, nil
}

// Words describes a time: Friday, 15 January 2027 at 18:00 CET.
func Words(t time.Time, zone *time.Location) string {
	t = t.In(zone)
	form := "Monday, 2 January 2006 at 15:04"
	if t.Second() != 0 {
		form += ":05"
	}
	name, _ := t.Zone()
	if name == "" || strings.ContainsAny(name[:1], "+-") { // many zones have no abbreviation
		name = "UTC" + t.Format("-07:00")
	}
	return t.Format(form) + " " + name
}

// From describes the time from now until t: "in 3 days" or "2 hours ago".
func From(now, t time.Time) string {
	d := t.Sub(now).Abs()
	number, unit := int(d/time.Minute), "minute"
	switch {
	case d >= 48*time.Hour:
		number, unit = int(d/(24*time.Hour)), "day"
	case d >= 2*time.Hour:
		number, unit = int(d/time.Hour), "hour"
	}
	words := plural.Count(number, unit)
	if number == 0 {
		words = "less than a minute"
	}
	if t.Before(now) {
		return words + " ago"
	}
	return "in " + words
}
