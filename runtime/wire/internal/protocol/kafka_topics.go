package protocol

import (
	"cmp"
	"slices"
	"time"
)

// maxPartitions limits the partitions that a connection remembers, of its fetch session and of its open Produces.
const maxPartitions = 128

type kafkaPartition struct {
	topic  string
	number int32
}

// kafkaBatch contains the number of records that wait for the broker's acknowledgement.
type kafkaBatch struct {
	kafkaPartition
	correlation uint32
	count       int
}

type kafkaPosition struct {
	kafkaPartition
	offset int64 // -1 if unknown
}

// kafkaTopics is what a connection remembers to follow the messages.
type kafkaTopics struct {
	requests, responses kafkaWalk
	batches             []kafkaBatch
	session             []kafkaPosition // an incremental Fetch names only the partitions that have changed
	follower            bool            // the Fetches come from another broker
}

func (k *kafka) produce(f *kafkaFields) kafkaStep {
	f.tags()
	if f.version >= 3 {
		f.text() // the transaction
	}
	acknowledged, reported, w := f.Int16() != 0, false, &k.requests
	f.Span(4)
	report := func(*kafkaFields) kafkaStep {
		topic := ""
		if w.topics == 1 {
			topic = w.topic.last
		}
		if !reported && acknowledged {
			k.request(topic)
		} else if !reported {
			k.observer.Request(0, Request{Operation: k.operation(topic), Blocking: true})
			k.observer.Response(0, Response{Status: "ok"})
		}
		reported = true
		return nil
	}
	return w.begin(f, func(f *kafkaFields) kafkaStep {
		report(f)
		p := kafkaPartition{w.topic.last, f.Int32()}
		return w.countRecords(func(count int) {
			if acknowledged && len(k.batches) < maxPartitions { // a batch that is refused will be sent again
				k.batches, count = append(k.batches, kafkaBatch{p, k.call.correlation, count}), 0
			}
			k.observer.Messages(Messages{Topic: p.topic, Partition: p.number, Publishes: true, Count: count})
		})
	}, report)
}

func (k *kafka) produced(f *kafkaFields) kafkaStep {
	p, code, base := kafkaPartition{k.responses.topic.last, f.Int32()}, f.Int16(), f.Int64()
	f.since(2, 8)
	f.since(5, 8)
	refused := 0
	if f.version >= 8 {
		if refused = f.length(); refused == 0 {
			f.text()
		}
	}
	if !f.Ok() {
		return nil
	}
	k.code = cmp.Or(k.code, code)
	for _, b := range k.batches {
		if b.kafkaPartition == p && b.correlation == k.calls.oldest().correlation && code == 0 {
			k.observer.Messages(Messages{Topic: p.topic, Partition: p.number, Publishes: true, Count: b.count,
				End: knownOffset(base, b.count)})
		}
	}
	if refused > 0 {
		return nil
	}
	return k.responses.endPartition
}

// forgetProduced drops the batches of the oldest request.
func (k *kafka) forgetProduced() {
	correlation := k.calls.oldest().correlation
	k.batches = slices.DeleteFunc(k.batches, func(b kafkaBatch) bool { return b.correlation == correlation })
}

// knownOffset returns the offset count messages after offset, or nil if that is negative.
func knownOffset(offset int64, count int) *int64 {
	if offset < 0 {
		return nil
	}
	return new(offset + int64(count))
}

// position returns the partition's entry in the fetch session. It is not stored if the session is full.
func (k *kafka) position(p kafkaPartition) *kafkaPosition {
	if i := slices.IndexFunc(k.session, func(s kafkaPosition) bool { return s.kafkaPartition == p }); i >= 0 {
		return &k.session[i]
	}
	if len(k.session) == maxPartitions {
		return &kafkaPosition{}
	}
	k.session = append(k.session, kafkaPosition{p, -1})
	return &k.session[len(k.session)-1]
}

func (k *kafka) fetch(f *kafkaFields) kafkaStep {
	f.tags()
	follower, w := f.version < 15 && f.Int32() >= 0, &k.requests
	k.maxWait = time.Duration(max(1, f.Int32())) * time.Millisecond
	f.Span(4)
	f.since(3, 4)
	f.since(4, 1)
	f.since(7, 4)
	if incremental := f.version >= 7 && f.Int32() > 0; f.Ok() && !incremental {
		k.session = k.session[:0]
	}
	end := func(f *kafkaFields) kafkaStep {
		if f.version >= 11 {
			f.text() // the rack
		}
		if replica := f.tags(); f.Ok() {
			k.follower = follower || len(replica) >= 4 && replica[0] < 0x80
			k.reportFetch()
		}
		return nil
	}
	forgotten := func(f *kafkaFields) kafkaStep {
		if p := (kafkaPartition{w.topic.last, f.Int32()}); f.Ok() {
			k.session = slices.DeleteFunc(k.session, func(s kafkaPosition) bool { return s.kafkaPartition == p })
		}
		return w.next
	}
	return w.begin(f, func(f *kafkaFields) kafkaStep {
		p := kafkaPartition{w.topic.last, f.Int32()}
		f.since(9, 4)
		offset := f.Int64()
		f.since(12, 4)
		f.since(5, 8)
		f.Span(4)
		if f.Ok() {
			k.position(p).offset = offset
		}
		return w.endPartition
	}, func(f *kafkaFields) kafkaStep {
		if f.version < 7 {
			return end
		}
		return w.begin(f, forgotten, end)
	})
}

func (k *kafka) reportFetch() {
	if k.follower {
		k.request("(follower)")
		return
	}
	topic := ""
	if len(k.session) > 0 && !slices.ContainsFunc(k.session, func(s kafkaPosition) bool { return s.topic != k.session[0].topic }) {
		topic = k.session[0].topic
	}
	k.request(topic)
	for _, s := range k.session {
		k.observer.Messages(Messages{Topic: s.topic, Partition: s.number, Fetched: knownOffset(s.offset, 0)})
	}
}

func (k *kafka) fetched(f *kafkaFields) kafkaStep {
	w := &k.responses
	p, code, end := kafkaPartition{w.topic.last, f.Int32()}, f.Int16(), f.Int64()
	f.since(4, 8)
	f.since(5, 8)
	if f.version >= 4 { // aborted transactions
		f.skip = 16
		if f.flexible {
			f.skip++
		}
		f.skip *= f.length()
	}
	if f.version >= 11 {
		f.skip += 4
	}
	return w.countRecords(func(count int) {
		k.code = cmp.Or(k.code, code)
		if code == 0 && !k.follower {
			k.position(p)
			k.observer.Messages(Messages{Topic: p.topic, Partition: p.number, Count: count, End: knownOffset(end, 0)})
		}
	})
}

func (k *kafka) commit(f *kafkaFields) kafkaStep {
	if f.version < 2 {
		return nil
	}
	f.tags()
	f.text() // the group
	f.Span(4)
	f.text() // the member
	if f.version >= 7 {
		f.text()
	} else if f.version <= 4 {
		f.Span(8)
	}
	w := &k.requests
	return w.begin(f, func(f *kafkaFields) kafkaStep {
		number, offset := f.Int32(), f.Int64()
		f.since(6, 4)
		f.skip = f.textLength()
		if f.Ok() {
			k.observer.Messages(Messages{Topic: w.topic.last, Partition: number, Committed: knownOffset(offset, 0)})
		}
		return w.endPartition
	}, nil)
}

func (k *kafka) committed(f *kafkaFields) kafkaStep {
	f.Span(4)
	code := f.Int16()
	k.code = cmp.Or(k.code, code)
	return k.responses.endPartition
}
