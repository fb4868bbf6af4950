package check_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

var releaseTask = programTask{"etcd-locks", "release-it"}

func TestAReleaseIsJudgedByWhatItDoesToTheLock(t *testing.T) {
	const deleted = "^the release deleted the next owner's lock\nthe case: the owner is paused before "
	starter, err := openLab(t, releaseTask.lab).File("lock.py")
	require.NoError(t, err)

	for name, c := range map[string]struct{ release, why string }{
		"the revision": {"etcd.txn(when=[Compare(LOCK, created=token)], then=[Delete(LOCK)])", ""},
		"the lease": {`with contextlib.suppress(ConnectionError):
        if not etcd.txn([Compare(LOCK, lease=lease)], [Delete(LOCK)]): print("the lock was no longer ours")`, ""},
		"a revocation with retries": {`for attempt in range(3):
        try: return etcd.revoke(lease)
        except ConnectionError: time.sleep(0.05)`, ""},

		"no condition": {"etcd.delete(LOCK)", deleted + "request 1 .* another contender"},
		"the name": {"etcd.txn(when=[Compare(LOCK, value=NAME)], then=[Delete(LOCK)])",
			deleted + ".* the same name"},
		"a renewal first": {"if etcd.keep_alive(lease): etcd.delete(LOCK)", deleted + "request 2"},
		"the wrong number": {"etcd.txn(when=[Compare(LOCK, created=lease)], then=[Delete(LOCK)])",
			"^the lock still exists after its release"},
		"a wait for the expiry": {"time.sleep(TTL + 1); etcd.revoke(lease)", "must free the lock at once"},

		"a call that is not simulated": {`etcd.call("lease/timetolive", {"ID": lease})`,
			"^cannot simulate: etcd's lease/timetolive$"},
	} {
		t.Run(name, func(t *testing.T) {
			program := strings.Replace(string(starter), "etcd.delete(LOCK)", c.release, 1)

			if why := releaseTask.rejection(t, program); c.why == "" {
				require.Empty(t, why)
			} else {
				require.Regexp(t, c.why, why)
			}
		})
	}
}
