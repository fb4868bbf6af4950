package sweep

import (
	"slices"

	"github.com/ddsctl/ddsctl/runtime/wire"
)

// remarks returns the differences that the sweep cannot tell from an intention.
func (e evidence) remarks(user Response) (all []string) {
	call := e.try.Call
	matters := call.keepsData() && !e.checksData
	repeatable := slices.Contains([]string{"PUT", "DELETE"}, verb(call.Operation))
	switch {
	case matters && e.executedTwice() && !repeatable:
		all = append(all, "a write is carried out twice, which is only safe if the server recognizes the retry")
	case matters && e.fellBack() && user.Difference == "":
		all = append(all, "a write is lost, and the user gets the usual response")
	case e.fellBack() && user.Difference != "", e.shortened():
		all = append(all, "the user gets a success that differs from the usual one")
	}
	if !e.checksData {
		all = append(all, e.writeRemarks(user)...)
	}
	switch next := e.next; {
	case next.altered:
		all = append(all, "afterwards, all users get a response that differs from the earlier ones in a detail")
	case next.waited <= noticeable:
	case next.varied:
		all = append(all, "afterwards, some users get another response, which may be a variant of the page")
	case !e.try.kind.Kills:
		all = append(all, "the next users also suffer, until the system recovers by itself")
	}
	return all
}

// writeRemarks compares the writes of a run with those of the healthy action.
func (e evidence) writeRemarks(user Response) (all []string) {
	if e.try.kind.lasting { // the writes of its many users cannot be told apart
		return nil
	}
	now, usual := e.writes(), e.usualWrites()
	kept := slices.DeleteFunc(slices.Concat(now.committed...), Call.commits)
	expected := slices.Concat(usual.committed...)
	known := func(w Call) bool { return w.countLike(expected) > 0 }
	if at := slices.IndexFunc(kept, known); at >= 0 && user.Failed() {
		all = append(all, "the user gets an error, although "+kept[at].Words()+" has taken effect")
	}
	if lost, found := now.outlived(usual); found {
		all = append(all, "a transaction goes on after its rollback, so it is committed without "+lost.Words())
	}
	if at := slices.IndexFunc(kept, e.isNewWrite); at >= 0 {
		all = append(all, kept[at].Words()+" is written, which never happens without a fault")
	}
	surplus := func(w Call) bool { return known(w) && w.countLike(kept) > w.countLike(expected) }
	if at := slices.IndexFunc(kept, surplus); at >= 0 && !e.explainsRepeatedWrites() {
		all = append(all, kept[at].Words()+" is written more often than without a fault")
	}
	return all
}

// explainsRepeatedWrites reports whether more writes than usual are no news: the broken call was carried out twice,
// which has a remark of its own, or a service has started, and has made the writes of its start.
func (e evidence) explainsRepeatedWrites() bool {
	return e.executedTwice() || e.try.kind.Name == wire.ActionDuplicate || len(e.run.started()) > 0
}

// isNewWrite reports whether a write is a reaction to the fault that no healthy user has caused.
func (e evidence) isNewWrite(w Call) bool {
	hit := e.run.hit(e.try)
	if hit < 0 || w.after < e.run.calls[hit].after || len(e.run.started()) > 0 { // a start has writes of its own
		return false
	}
	for _, c := range slices.Concat(e.control.calls, e.control.occasional) {
		// A statement that was prepared before ddsctl came gets its name only on a new connection.
		unnamed := c.Link() == w.Link() && c.Operation == "EXECUTE"
		if unnamed || w.countLike(c.statements()) > 0 {
			return false
		}
	}
	return true
}
