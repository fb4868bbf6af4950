package queueing_test

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/scenarios/simulate/internal/queueing"
)

// The seed determines the simulation, so these tests always give the same numbers. A tolerance is the accuracy of this
// many requests, and a test cannot fail by chance.
const requests = 300_000

// mean sends requests at random times to node 0, a client. It returns their mean time in the system, and the mean
// number of requests in it at sampled times.
func mean(services []queueing.Service, nodes []int, rate float64) (took, inside float64) {
	network := queueing.New(services, nodes, 1)
	arrivals := rand.New(rand.NewPCG(2, 2))
	var sum time.Duration
	done, seen, looks := 0, 0, 0
	network.Done = func(o queueing.Outcome) { sum, done = sum+o.End-o.Due, done+1 }
	at, look := time.Duration(0), time.Duration(0)
	for asked := range requests {
		at += time.Duration(arrivals.ExpFloat64() / rate * float64(time.Second))
		for ; look < at; look += 37 * time.Millisecond {
			network.Run(look)
			seen, looks = seen+asked-done, looks+1
		}
		network.Run(at)
		network.Ask(0, queueing.Request{Due: at})
	}
	network.Run(at + time.Hour)
	return sum.Seconds() / float64(done), float64(seen) / float64(looks)
}

// station returns a network of a client and one node.
func station(work queueing.Distribution, workers int) ([]queueing.Service, []int) {
	return []queueing.Service{{Calls: []queueing.Call{{To: []int{1}}}}, {Work: work, Workers: workers}}, []int{0, 1}
}

// erlangC returns the probability that a request has to wait in M/M/c with an offered load of a.
func erlangC(c int, a float64) float64 {
	term, sum := 1.0, 0.0
	for k := range c {
		sum += term
		term *= a / float64(k+1)
	}
	wait := term * float64(c) / (float64(c) - a)
	return wait / (sum + wait)
}

func TestOneWorkerIsMM1(t *testing.T) {
	for _, load := range []float64{0.3, 0.7} {
		services, nodes := station(queueing.Exponential(10*time.Millisecond), 1)
		took, inside := mean(services, nodes, 100*load)
		require.InEpsilon(t, 0.01/(1-load), took, 0.05, "load %g", load)
		require.InEpsilon(t, load/(1-load), inside, 0.05, "load %g", load)
	}
}

func TestSeveralWorkersAreMMc(t *testing.T) {
	for _, workers := range []int{2, 10} {
		const load = 0.8
		services, nodes := station(queueing.Exponential(10*time.Millisecond), workers)
		took, _ := mean(services, nodes, 100*load*float64(workers))
		want := 0.01 + erlangC(workers, load*float64(workers))*0.01/(float64(workers)*(1-load))
		require.InEpsilon(t, want, took, 0.03, "%d workers", workers)
	}
}

// TestAnyWorkIsMG1 compares the waiting time with the Pollaczek-Khinchine formula.
func TestAnyWorkIsMG1(t *testing.T) {
	uniform := queueing.Quantiles{{Share: 0, Time: 0}, {Share: 1, Time: 20 * time.Millisecond}}
	for name, test := range map[string]struct {
		work   queueing.Distribution
		square float64 // mean time of the work
	}{
		"constant": {queueing.Constant(10 * time.Millisecond), 1e-4},
		"uniform":  {uniform, 4e-4 / 3},
	} {
		const rate = 70.0
		services, nodes := station(test.work, 1)
		took, _ := mean(services, nodes, rate)
		require.InEpsilon(t, 0.01+rate*test.square/(2*(1-rate*0.01)), took, 0.03, name)
	}
}

// TestWhoAsksAllWaitsForTheSlowest checks that the maximum of n exponential times is, on average, their mean times the
// n-th harmonic number.
func TestWhoAsksAllWaitsForTheSlowest(t *testing.T) {
	for _, leaves := range []int{1, 5, 50} {
		services := []queueing.Service{{Calls: []queueing.Call{{Choose: queueing.All}}}, {Work: queueing.Exponential(10 * time.Millisecond)}}
		nodes, harmonic := []int{0}, 0.0
		for i := range leaves {
			nodes = append(nodes, 1)
			services[0].Calls[0].To = append(services[0].Calls[0].To, i+1)
			harmonic += 1 / float64(i+1)
		}
		network := queueing.New(services, nodes, 1)
		var sum time.Duration
		network.Done = func(o queueing.Outcome) { sum += o.End - o.Due }
		const asked = 20_000
		for range asked {
			network.Ask(0, queueing.Request{Due: network.Now()})
			network.Run(network.Now() + time.Second)
		}
		require.InEpsilon(t, 0.01*harmonic, sum.Seconds()/asked, 0.02, "%d leaves", leaves)
	}
}

// TestLittlesLaw checks that the mean number of requests in any network is their rate times their mean time in it.
func TestLittlesLaw(t *testing.T) {
	services := []queueing.Service{
		{Calls: []queueing.Call{{To: []int{1}, Connections: 40}}},
		{Work: queueing.Exponential(2 * time.Millisecond), Workers: 2, Calls: []queueing.Call{{To: []int{2, 3}, Connections: 6}, {To: []int{2, 3}, Choose: queueing.Random}}},
		{Work: queueing.Exponential(10 * time.Millisecond), Workers: 5},
	}
	const rate = 300.0
	took, inside := mean(services, []int{0, 1, 2, 2}, rate)
	require.Greater(t, took, 0.022)
	require.InEpsilon(t, rate*took, inside, 0.02)
}

func TestQuantilesAreDrawnAsTheyAreGiven(t *testing.T) {
	work := queueing.Quantiles{{Share: 0, Time: time.Millisecond}, {Share: 0.9, Time: 2 * time.Millisecond}, {Share: 1, Time: 100 * time.Millisecond}}
	random := rand.New(rand.NewPCG(1, 1))
	slow, half := 0.0, 0.0
	const draws = 200_000
	for range draws {
		d := work.Draw(random)
		require.True(t, d >= time.Millisecond && d <= 100*time.Millisecond)
		if d > 2*time.Millisecond {
			slow++
		}
		if d <= 1500*time.Microsecond {
			half++
		}
	}
	require.InDelta(t, 0.1, slow/draws, 0.003)
	require.InDelta(t, 0.45, half/draws, 0.005)
}
