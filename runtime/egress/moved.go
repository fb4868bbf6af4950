package egress

// A copy moves to another subnet if its own is in use. Its files and images keep the old addresses, so it may then fail
// in ways that its original does not.

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/ddsctl/ddsctl/lib/hint"
)

// LabelOldSubnets is set on a network that has moved. It lists the subnets of the original, separated by spaces.
const LabelOldSubnets = "ddsctl.old-subnets"

// ErrMoved means that a copy gets no verdict, because it may not behave like its original on another subnet.
var ErrMoved = errors.New("the copy cannot keep the subnet")

// Moved returns an ErrMoved for a copy that has left some subnets. The cause says what the copy does.
func Moved(subnets []string, cause error) error {
	err := fmt.Errorf("%w %s, which is in use, and %w", ErrMoved, strings.Join(subnets, " or "), cause)

	next := "to get a verdict, free that subnet, for example with `ddsctl lab down` or `docker compose down`"
	if earlier := hint.Of(cause); earlier != "" {
		next += "; " + earlier
	}
	return hint.Wrap(err, "%s", next)
}

// Unhealthy is like Moved, for a copy that does not work although it has no fault.
func Unhealthy(subnets []string, why error) error {
	cause := fmt.Errorf("on another subnet it is unhealthy before any fault, perhaps because a file or an image "+
		"has the old addresses: %w", why)
	return Moved(subnets, cause)
}

// Check returns an ErrMoved if the copy has called a subnet that it has left, even if err is nil. Otherwise it adds the
// refusals to an error that they may have caused, or returns nil.
func (all Refusals) Check(err error) error {
	var subnets, lines []string
	for _, r := range all {
		if r.OldSubnet != "" {
			subnets, lines = append(subnets, r.OldSubnet), append(lines, r.String())
		}
	}

	switch {
	case len(all) == 0, errors.Is(err, ErrMoved):
		return err
	case subnets != nil:
		slices.Sort(subnets)
		calls := fmt.Errorf("it still calls the old addresses, which ddsctl never changes in files or images: %s",
			strings.Join(lines, "; "))
		return Moved(slices.Compact(subnets), errors.Join(calls, err))
	case err == nil:
		return nil
	}
	return fmt.Errorf("%w\n%s", err, all)
}
