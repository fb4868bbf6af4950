package response

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const html = "Content-Type: Text/HTML; charset=utf-8\n"

func page(body string) Reply {
	r := Of(200, []byte(html), []byte(body), []byte("user-me"), []byte("a"))
	r.Seconds = 0.1
	return r
}

func sized(size int) Reply { return Reply{Status: 200, Type: "text/html", Size: size, Seconds: 0.1} }

func usualOf(n int, sample func(i int) Reply) (u Usual) {
	for i := range n {
		u = u.With(sample(i))
	}
	return u
}

func always(r Reply) func(int) Reply { return func(int) Reply { return r } }

func TestAReplyKeepsNoTextOfTheBody(t *testing.T) {
	r := Of(302, []byte(html+"location: /login?token=secret\n"), []byte(`{"n": -3, "id": "7e1", "t": 2.5, "x": NaN}`))
	require.Equal(t, "text/html", r.Type)
	require.Equal(t, "/login", r.Location)
	require.Equal(t, []float64{-3, 2.5}, r.Numbers)
	require.Len(t, r.Phrases, 8)
}

func TestASizeIsComparedWithTheSpreadOfTheHealthyOnes(t *testing.T) {
	steady := usualOf(3, always(sized(1000)))
	varying := Usual{}.With(sized(1000), sized(2000))
	for _, c := range []struct {
		usual Usual
		size  int
		words string
		empty bool
	}{
		{steady, 784, "", false}, {steady, 783, "783 B instead of 1 kB", false},
		{steady, 1216, "", false}, {steady, 1217, "1.2 kB instead of 1 kB", false},
		{steady, 334, "334 B instead of 1 kB", false}, {steady, 333, "333 B instead of 1 kB", true},
		{varying, 400, "", false}, {varying, 4800, "", false}, {varying, 160, "160 B instead of 2 kB", true},
		{usualOf(3, always(sized(15))), 0, "", false},
	} {
		d := c.usual.Compare(sized(c.size))
		require.Equal(t, c.words, d.Words(), c.size)
		require.Equal(t, c.words == "", d.Resembles(), c.size)
		require.Equal(t, c.empty, d.Misleads(), c.size)
		require.Equal(t, c.words != "" && c.size < 1000, d.Degraded(), c.size)
	}
}

func TestOnlyAClaimOfTheUsualSuccessOrADenialMisleads(t *testing.T) {
	u := usualOf(3, always(sized(1000)))
	for _, c := range []struct {
		got      Reply
		words    string
		misleads bool
	}{
		{Reply{Status: 202, Size: 10}, "not 200, 10 B instead of 1 kB", false},
		{Reply{Status: 204}, "not 200, 0 B instead of 1 kB", true},
		{Reply{Status: 200, Type: "text/plain", Size: 1000}, "text/plain instead of text/html", true},
		{Reply{Status: 200, Size: 1000}, "no type instead of text/html", false},
		{Reply{Status: 404, Failure: "404"}, "", true},
		{Reply{Status: 503, Failure: "503"}, "", false},
	} {
		d := u.Compare(c.got)
		require.Equal(t, c.words, d.Words())
		require.Equal(t, c.misleads, d.Misleads(), "%+v", c.got)
		require.True(t, d.Degraded())
		require.False(t, d.Resembles())
	}
}

func TestATimeIsComparedWithTheSpreadOfTheHealthyOnes(t *testing.T) {
	u := Usual{}.With(Reply{Seconds: 1}, Reply{Seconds: 3}, Reply{Seconds: 2})
	require.Equal(t, 2*time.Second, u.Typical())
	for seconds, want := range map[float64]Latency{6: OnTime, 6.1: Late, 17: Late, 17.1: Stalled} {
		d := u.Compare(Reply{Seconds: seconds})
		require.Equal(t, want, d.Latency, seconds)
		require.True(t, d.Resembles())
	}
}

func TestContentDiffersOnlyInWhatAllHealthyRepliesShare(t *testing.T) {
	product := func(name, price string, i int) Reply {
		return page(fmt.Sprintf(`{"at": "12:00:%02d", "name": %q, "price": %q, "currency": "EUR"}`, i, name, price))
	}
	healthy := func(i int) Reply { return product("tea", "300", i) }
	u := usualOf(minSamples, healthy)
	require.True(t, u.Compare(healthy(59)).Resembles())

	oneValue := u.Compare(product("tea", "3", 9))
	require.Equal(t, "other content", oneValue.Words())
	require.False(t, oneValue.Degraded())
	require.True(t, u.Compare(product("300", "tea", 9)).Degraded())
	require.True(t, usualOf(minSamples-1, healthy).Compare(product("300", "tea", 9)).Resembles(), "too few samples")
}

func TestAListThatSlidesOrGrowsKeepsItsContent(t *testing.T) {
	orders := func(from, to int) Reply {
		var body strings.Builder
		for i := from; i < to; i++ {
			fmt.Fprintf(&body, "order-%d ", 1000+i)
		}
		return page(body.String())
	}
	require.Zero(t, usualOf(10, func(i int) Reply { return orders(i, i+50) }).lostPhrases(orders(40, 90)))
	long := usualOf(10, always(orders(0, 1000)))
	require.Zero(t, long.lostPhrases(orders(0, 3000)))
	require.Positive(t, long.lostPhrases(orders(500, 1500)))
}

func TestTheUsualPageWithoutTheUsersOwnValuesIsForeign(t *testing.T) {
	own, other := page("a profile of user-me with its words"), page("a profile of user-it with its words")
	own.Phrases = other.Phrases // in a healthy system, the name differs for each user
	u := usualOf(minSamples, always(own))
	require.NotEqual(t, WrongUser, u.Compare(own).Outcome)
	require.Equal(t, "another user's data", u.Compare(other).Words())
	require.NotEqual(t, WrongUser, u.Compare(page("this is some other text, as long as that")).Outcome)
	require.NotEqual(t, WrongUser, u.With(other).Compare(other).Outcome, "healthy replies can lack them, too")
}

func TestACounterThatSkipsAStepIsCountedTwice(t *testing.T) {
	balance := func(n int) Reply { return page(fmt.Sprint("account 7 has ", n)) }
	steady := Usual{}.With(balance(100), balance(95), balance(90), balance(85))
	require.True(t, steady.CountedTwice(balance(75)))
	for _, n := range []int{85, 80, 70} {
		require.False(t, steady.CountedTwice(balance(n)), n)
	}
	require.False(t, steady.CountedTwice(page("no number")))
	uneven := Usual{}.With(balance(100), balance(95), balance(91), balance(85))
	require.False(t, uneven.CountedTwice(balance(75)))
}

func TestARareReplyStaysUsualWithoutExcusingOthers(t *testing.T) {
	long, short := page(strings.Repeat("a long page ", 100)), page("try it now, for free")
	u := Usual{}.With(short).With(slices.Repeat([]Reply{long}, 2*maxSamples)...)
	require.True(t, u.Compare(short).Resembles())
	require.Equal(t, Empty, u.Compare(page("something went wrong")).Outcome)
	require.Equal(t, Empty, u.Compare(page(strings.Repeat("a long page ", 20))).Outcome)

	status := func(word string) Reply { return page(`{"shop":"open","status":"` + word + `"}`) }
	u = Usual{}.With(status("queued")).With(slices.Repeat([]Reply{status("stored")}, maxSamples)...)
	require.True(t, u.Compare(status("queued")).Resembles())
	require.True(t, u.Compare(status("failed")).Changed())
}

func TestAWordMattersInABriefResponseAndANumberIsOnlyNoted(t *testing.T) {
	var prose string
	for i := range 150 {
		prose += fmt.Sprintf("%c%c ", 'a'+i/26, 'a'+i%26)
	}
	for _, c := range []struct {
		healthy, got     string
		changed, altered bool
	}{
		{`{"ok":true,"id":N}`, `{"ok":true,"id":1234}`, false, false},
		{`{"ok":true,"id":N}`, `{"ok":false,"id":7}`, true, true},
		{`{"id":N}`, `{"id":7,"error":"closed"}`, true, true},
		{`{"id":N,"stock":12}`, `{"id":7,"stock":0}`, false, true},
		{`it is 12:00 now`, `it is 12:01 now`, false, false},
		{prose + "just now", prose + "a minute ago", false, true},
	} {
		u := usualOf(minSamples, func(i int) Reply { return page(strings.ReplaceAll(c.healthy, "N", fmt.Sprint(i))) })
		d := u.Compare(page(c.got))
		require.Equal(t, []bool{c.changed, c.altered}, []bool{d.Changed(), d.Outcome >= MinorChange}, c.got)
	}
	redirect := func(to string) Reply { return Of(302, []byte("Location: "+to), nil) }
	u := usualOf(minSamples, func(i int) Reply { return redirect(fmt.Sprint("/issues/", i)) })
	require.False(t, u.Compare(redirect("/issues/70")).Changed())
	require.True(t, u.Compare(redirect("/login")).Changed())
}

func TestAVariantMayHaveBeenMissedOnlyIfItIsRare(t *testing.T) {
	every := func(n int) []Reply {
		return slices.Repeat(append(slices.Repeat([]Reply{sized(1000)}, n-1), sized(10)), 42/n)
	}
	for _, c := range []struct {
		healthy, n      int
		mixed, byChance bool
	}{{12, 7, true, true}, {32, 7, true, true}, {12, 2, true, false}, {32, 3, true, false}, {12, 1, false, false}} {
		mixed, byChance := usualOf(c.healthy, always(sized(1000))).Varies(every(c.n))
		require.Equal(t, []bool{c.mixed, c.byChance}, []bool{mixed, byChance}, c)
	}
}

func TestEachOutcomeHasItsCase(t *testing.T) {
	mine := sized(1000)
	mine.Echoes = 1
	for want, c := range map[Outcome]struct{ healthy, got Reply }{
		OK:          {sized(14_000), sized(20_000)},
		MinorChange: {page(`{"stock":12}`), page(`{"stock":0}`)},
		WrongText:   {page(`{"ok":true}`), page(`{"ok":false}`)},
		Partial:     {sized(14_000), sized(9000)},
		WrongStatus: {sized(14_000), Reply{Status: 302}},
		WrongUser:   {mine, sized(1000)},
		Empty:       {sized(14_000), sized(27)},
		Error:       {sized(14_000), Reply{Status: 503, Failure: "503"}},
		Denied:      {sized(14_000), Reply{Status: 404, Failure: "404"}},
	} {
		require.Equal(t, want, usualOf(minSamples, always(c.healthy)).Compare(c.got).Outcome)
	}
}
