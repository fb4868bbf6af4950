package track

import (
	"cmp"
	"encoding/binary"
	"math"
	"slices"
	"time"

	"github.com/ddsctl/ddsctl/runtime/internal/linkreport"
)

// A connection belongs to one of the Buckets: the highest BucketBits of the sum of its ports times BucketFactor.
const (
	BucketBits   = 6
	Buckets      = 1 << BucketBits
	BucketFactor = 2654435761
)

// One in GlimpseOneIn packets of the connections that are not read is captured at random, up to its ports. These
// glimpses measure how much is not read.
const (
	GlimpseOneIn = 32
	GlimpseSize  = 44
)

// Selection describes the packets that a Tracker wants.
type Selection struct {
	// Services are ports that belong to a server. Otherwise the server is the end with the lower port.
	Services []uint16
	Samples  []Sample
}

// Sample limits the connections between two addresses to those in the first buckets.
type Sample struct {
	Hosts   uint32 // the product of the last 32 bits of the two addresses, each plus one
	Port    uint16 // of the server
	Buckets int
}

// Equal reports whether two selections are the same.
func (s Selection) Equal(other Selection) bool {
	return slices.Equal(s.Services, other.Services) && slices.Equal(s.Samples, other.Samples)
}

const (
	// budget is the load per second up to which everything is read. A packet is a load of 1, and so are bytesPerLoad
	// bytes and requestsPerLoad requests.
	budget          = 10_000
	bytesPerLoad    = 4096
	requestsPerLoad = 2
	// maxPause is the number of steps of which one is read, if even one bucket is too much.
	maxPause = 10
	// minSample is the load that must have been read in a period to estimate the rest from it.
	minSample  = 32
	maxPaths   = 4 // of a link
	maxSamples = 128
)

func weight(length int) float64 { return 1 + float64(length)/bytesPerLoad }

func (e ends) bucket() int {
	return int((uint32(e.fromPort) + uint32(e.toPort)) * BucketFactor >> (32 - BucketBits))
}

func (e ends) hosts() uint32 {
	return (binary.BigEndian.Uint32(e.from[12:]) + 1) * (binary.BigEndian.Uint32(e.to[12:]) + 1)
}

// path is how a packet filter recognizes a link.
type path struct {
	hosts uint32
	port  uint16
}

// sampling is the part of a link that decides which connections are read.
type sampling struct {
	paths []path
	// Since the last sweep: the load of each bucket, the load that was read, and the requests in it.
	loads          [Buckets]float64
	loadRead       float64
	requests       int
	requestsInLoad float64 // requests per load, as last seen

	chosen  int     // the number of buckets that are read
	share   float64 // their share of the load
	pause   int     // they are read in one of so many steps, if it is above 1
	reading int     // the number of buckets in this step

	read, unread float64         // the load since the last report
	last         linkreport.Link // the last counts that allow an estimate
	lastRead     float64         // and their load
}

func (s *sampling) addPath(p path) {
	if !slices.Contains(s.paths, p) {
		s.paths = append(s.paths[max(0, len(s.paths)+1-maxPaths):], p)
	}
}

func (s *sampling) weigh(e ends, load float64, read bool) {
	s.loads[e.bucket()] += load
	if read {
		s.read, s.loadRead = s.read+load, s.loadRead+load
	} else {
		s.unread += load
	}
}

// sampledLink returns the link of a packet if it is sampled, or nil.
func (t *Tracker) sampledLink(e ends) *link {
	if len(t.sampled) == 0 {
		return nil
	}
	return cmp.Or(t.sampled[path{e.hosts(), e.toPort}], t.sampled[path{e.hosts(), e.fromPort}])
}

// divideBudget chooses the buckets of each link. Links that need less than an equal share of the budget are read entirely.
func (t *Tracker) divideBudget(period time.Duration) {
	type demand struct {
		*link
		load float64
	}
	var demands []demand
	for _, l := range t.links {
		if l.loadRead >= minSample {
			l.requestsInLoad = float64(l.requests) / l.loadRead
		}
		d := demand{link: l}
		for i := range l.loads {
			l.loads[i] *= 1 + l.requestsInLoad/requestsPerLoad
			d.load += l.loads[i]
		}
		demands = append(demands, d)
	}
	slices.SortFunc(demands, func(a, b demand) int { return cmp.Compare(a.load, b.load) })
	left := budget * max(period, stepsPerSweep*Step).Seconds()
	for i, d := range demands {
		allowed := min(d.load, left/float64(len(demands)-i))
		left -= allowed
		d.choose(d.load, allowed)
		d.loads, d.loadRead, d.requests = [Buckets]float64{}, 0, 0
	}
}

// choose selects the first buckets that have about the allowed load. A change loses the requests that are open in the
// buckets concerned, so a choice stays as long as it is good enough.
func (s *sampling) choose(load, allowed float64) {
	if load <= allowed {
		s.chosen, s.pause = Buckets, 0
		return
	}
	var sum float64
	for _, l := range s.loads[:s.chosen] {
		sum += l
	}
	if sum < allowed/2 || sum > allowed*1.25 {
		for sum, s.chosen = 0, 0; sum < allowed*0.75; s.chosen++ {
			sum += s.loads[s.chosen]
		}
	}
	s.share, s.pause = sum/load, 0
	if sum > 2*allowed { // a few connections carry it all
		s.pause = int(min(maxPause, math.Round(sum/allowed)))
	} else if sum == load {
		s.chosen = Buckets
	}
}

// selectConnections applies the choices to the next step, and forgets the connections that are no longer read.
func (t *Tracker) selectConnections() {
	fewer := false
	t.sampled = nil
	for _, l := range t.links {
		reading := l.chosen
		if l.pause > 1 && t.steps%l.pause != 0 {
			reading = 0
		}
		if l.sampled() {
			if len(t.sampled)+len(l.paths) > maxSamples {
				l.chosen, l.pause, l.reading = Buckets, 0, Buckets
				continue
			}
			if t.sampled == nil {
				t.sampled = map[path]*link{}
			}
			for _, p := range l.paths {
				t.sampled[p] = l
			}
		}
		fewer, l.reading = fewer || reading < l.reading, reading
	}
	if fewer {
		for _, c := range t.connections {
			if l := t.sampledLink(c.ends); l != nil && c.bucket() >= l.reading {
				c.forget()
			}
		}
	}
}

func (s *sampling) sampled() bool { return s.chosen < Buckets || s.pause > 1 }

// Selection returns the packets that are to be captured now.
func (t *Tracker) Selection() Selection {
	s := Selection{Services: slices.Clone(t.services)}
	for p, l := range t.sampled {
		s.Samples = append(s.Samples, Sample{Hosts: p.hosts, Port: p.port, Buckets: l.reading})
	}
	slices.SortFunc(s.Samples, func(a, b Sample) int { return cmp.Or(cmp.Compare(a.Hosts, b.Hosts), cmp.Compare(a.Port, b.Port)) })
	return s
}

// estimate scales the counts of a period up to the link's whole load. If too little was read in the period, it scales
// those of an earlier one.
func (s *sampling) estimate(r linkreport.Link) linkreport.Link {
	read, load := s.read, s.read+s.unread
	s.read, s.unread = 0, 0
	if s.reading > 0 {
		s.last.Connections, s.last.Waiting, s.last.LongestWait = r.Connections, r.Waiting, r.LongestWait
	}
	if read >= minSample || read == load || s.lastRead < minSample {
		r.Connections, r.Waiting, r.LongestWait = s.last.Connections, s.last.Waiting, s.last.LongestWait
		s.last, s.lastRead = r, read
	}
	if read < load && s.lastRead > 0 {
		r = scaled(s.last, load/s.lastRead)
		r.Sampled = max(read, 1) / max(load, 2)
	}
	if s.sampled() {
		r.Sampled = s.share / float64(max(1, s.pause))
		r.Connections = int(math.Round(float64(r.Connections) / s.share))
		r.Waiting = int(math.Round(float64(r.Waiting) / s.share))
	}
	return r
}
