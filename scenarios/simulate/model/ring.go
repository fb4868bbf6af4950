package model

import (
	"cmp"
	"crypto/md5"
	"fmt"
	"hash/crc32"
	"maps"
	"math"
	"slices"
)

// This file places keys on servers like twemproxy (src/hashkit/nc_ketama.c, nc_md5.c, nc_fnv.c, nc_murmur.c of
// twemproxy 0.5). It is a new implementation of the same definition: each server has 160 points per unit of its share,
// four from each MD5 sum of "NAME-i", and a key belongs to the first point at or after its hash.
//
//	r, err := model.NewRing("murmur", []model.RingServer{{Name: "redis-1", Weight: 1}, {Name: "redis-2", Weight: 1}})
//	server := r.Place([]byte("product:0")) // 0 or 1

// RingServer is one server of a ring.
type RingServer struct {
	Name   string
	Weight int
}

// Ring holds the points of servers. It is immutable and safe for concurrent use.
type Ring struct {
	hash   func([]byte) uint32
	points []point
}

type point struct {
	value  uint32
	server int32
}

const pointsEach = 160

// NewRing returns the ring of servers. hash must be one of Hashes.
func NewRing(hash string, servers []RingServer) (*Ring, error) {
	r := &Ring{hash: hashes[hash]}
	if r.hash == nil {
		return nil, fmt.Errorf("unknown hash %q: use one of %v", hash, RingHashes())
	}
	if len(servers) == 0 {
		return nil, fmt.Errorf("a ring needs at least one server")
	}
	total := 0
	for _, s := range servers {
		total += s.Weight
	}
	r.points = make([]point, 0, pointsEach*len(servers))
	for i, s := range servers {
		share := float32(s.Weight) / float32(total)
		sums := int(math.Floor(float64(share*pointsEach/4*float32(len(servers)) + 0.0000000001)))
		for n := range sums {
			sum := md5.Sum(fmt.Appendf(nil, "%s-%d", s.Name, n))
			for x := range 4 {
				r.points = append(r.points, point{little(sum[x*4:]), int32(i)})
			}
		}
	}
	if len(r.points) == 0 {
		return nil, fmt.Errorf("a ring needs at least one server with a weight above 0")
	}
	slices.SortFunc(r.points, func(a, b point) int { return cmp.Or(cmp.Compare(a.value, b.value), cmp.Compare(a.server, b.server)) })
	return r, nil
}

// Place returns the index of the server that owns a key.
func (r *Ring) Place(key []byte) int { return r.PlaceWithout(key, nil) }

// PlaceWithout is like Place, but ignores the servers that are marked as ejected by their index. If ejected is nil or
// all servers are ejected, it ignores none.
func (r *Ring) PlaceWithout(key []byte, ejected []bool) int {
	i, _ := slices.BinarySearchFunc(r.points, r.hash(key), func(p point, hash uint32) int { return cmp.Compare(p.value, hash) })
	for range r.points {
		server := r.points[i%len(r.points)].server
		if ejected == nil || !ejected[server] {
			return int(server)
		}
		i++
	}
	return int(r.points[i%len(r.points)].server)
}

// RingHashes returns the sorted names of the hash functions that New accepts.
func RingHashes() []string { return slices.Sorted(maps.Keys(hashes)) }

var hashes = map[string]func([]byte) uint32{
	"md5": func(key []byte) uint32 {
		sum := md5.Sum(key)
		return little(sum[:])
	},
	// twemproxy combines FNV's 64-bit constants with 32-bit arithmetic.
	"fnv1a_64": func(key []byte) uint32 {
		const offset, prime = uint64(0xcbf29ce484222325), uint64(0x100000001b3)
		return fnv(key, uint32(offset&math.MaxUint32), uint32(prime&math.MaxUint32))
	},
	"fnv1a_32": func(key []byte) uint32 { return fnv(key, 2166136261, 16777619) },
	"crc32a":   crc32.ChecksumIEEE,
	"murmur":   murmur2,
}

func little(b []byte) uint32 {
	return uint32(b[3])<<24 | uint32(b[2])<<16 | uint32(b[1])<<8 | uint32(b[0])
}

func fnv(key []byte, h, prime uint32) uint32 {
	for _, c := range key {
		h ^= uint32(c)
		h *= prime
	}
	return h
}

// murmur2 is MurmurHash2 with twemproxy's seed, which depends on the length of the key.
func murmur2(key []byte) uint32 {
	const m, r = uint32(0x5bd1e995), 24
	n := uint32(len(key))
	h := 0xdeadbeef*n ^ n
	for ; len(key) >= 4; key = key[4:] {
		k := uint32(key[0]) | uint32(key[1])<<8 | uint32(key[2])<<16 | uint32(key[3])<<24
		k *= m
		k ^= k >> r
		k *= m
		h = h*m ^ k
	}
	switch len(key) {
	case 3:
		h ^= uint32(key[2]) << 16
		fallthrough
	case 2:
		h ^= uint32(key[1]) << 8
		fallthrough
	case 1:
		h ^= uint32(key[0])
		h *= m
	}
	h ^= h >> 13
	h *= m
	return h ^ h>>15
}
