//go:build go1.26 && !go1.27 && !portable

package patch

import (
	"cmp"
	"encoding/binary"
	"reflect"
	"sync"
	"unsafe"
)

// Informers start, list and resync in the order of maps. The runtime takes that order from random numbers, whose count
// in a step depends on what the process has done before, and from a hash key that each process draws
// (internal/runtime/maps/table.go:Iter.Init, runtime/alg.go:alginit). While a cluster runs, maps get numbers that
// depend only on its seed and its time. These numbers are marked, and a string that is hashed with a marked seed is
// hashed without the key. All other maps stay as they are. The build tags have the version of Go that was checked.

//go:linkname runtimeRand runtime.rand
func runtimeRand() uint64

//go:linkname strhash runtime.strhash
func strhash(p unsafe.Pointer, seed uintptr) uintptr

//go:linkname memhash runtime.memhash
func memhash(p unsafe.Pointer, seed, size uintptr) uintptr

const mapsRand = "internal/runtime/maps.rand"

var mapsRandEntry = sync.OnceValue(func() uintptr { return entryAfter(runtimeRand, mapsRand) })

// seedMaps lets Hooks.MapSeed decide the order of maps.
func (s *Set) seedMaps() error {
	if mapsRandEntry() == 0 {
		return unknownCode(mapsRand)
	}
	if err := replaceHashes(); err != nil {
		return err
	}
	return s.redirect(mapsRandEntry(), drawForMap)
}

// replaceHashes is never undone, since maps with marked seeds outlive their cluster.
var replaceHashes = sync.OnceValue(func() error {
	permanent := new(Set)
	return cmp.Or(
		permanent.redirect(entryOf(strhash), hashString),
		wrapHasher[*int](permanent, &wordHasher, hashWord), // also for channels and 64-bit numbers
		wrapHasher[error](permanent, &interfaceHasher, hashInterface),
		wrapHasher[any](permanent, &anyHasher, hashAny),
	)
})

// A marked number is one of 1 to 2^24, times spread. Any other is taken for one with a chance of 2^-40.
const (
	spread   = 0x9e3779b97f4a7c15
	unspread = 0xf1de83e19937733d // its inverse modulo 2^64
	markBits = 24
)

func mark(n uint64) uint64   { return ((n^n>>32)*spread>>(64-markBits) + 1) * spread }
func isMarked(n uint64) bool { return n*unspread-1 < 1<<markBits }

func drawForMap() uint64 { return mark(hooks.Load().MapSeed()) }

// hashString marks its result too, since that is the seed for the next field of a struct.
func hashString(p unsafe.Pointer, seed uintptr) uintptr {
	s, h := *(*string)(p), uint64(seed)
	if !isMarked(h) {
		return memhash(unsafe.Pointer(unsafe.StringData(s)), seed, uintptr(len(s)))
	}
	for i := range len(s) {
		h = (h ^ uint64(s[i])) * 0x100000001b3 // FNV-1a
	}
	return uintptr(mark(h))
}

// Addresses differ between runs, and they are keys too: of a context's children, or of a cache's options by object.
// With a marked seed, all such keys of a map begin their search for a slot in one group, so that they lie in the order
// of their insertion (table.go:makeProbeSeq). The other bits of the hash still tell keys apart, and still split a table
// of more than 896 keys, which bounds the search.
const groupBits = 0x7f << 7

type hasher = func(key unsafe.Pointer, seed uintptr) uintptr

// originalHasher is a hash function of the runtime that has been wrapped.
type originalHasher struct {
	code uintptr
	hash hasher // a function value for that code
}

var wordHasher, interfaceHasher, anyHasher originalHasher

func hashWord(p unsafe.Pointer, seed uintptr) uintptr { return wordHasher.inOneGroup(p, seed) }
func hashInterface(p unsafe.Pointer, seed uintptr) uintptr {
	return interfaceHasher.inOneGroup(p, seed)
}
func hashAny(p unsafe.Pointer, seed uintptr) uintptr { return anyHasher.inOneGroup(p, seed) }

func (original *originalHasher) inOneGroup(p unsafe.Pointer, seed uintptr) uintptr {
	h := original.hash(p, seed)
	if isMarked(uint64(seed)) {
		h = h&^groupBits | seed&groupBits
	}
	return h
}

// wrapHasher changes the function value with which all maps hash keys like K (internal/abi/map.go:MapType).
func wrapHasher[K comparable](s *Set, original *originalHasher, with hasher) error {
	t := (*struct {
		_    [9]uintptr // a Type, and those of the key, the element and the group
		code *uintptr
	})(reflect.ValueOf(reflect.TypeFor[map[K]int]()).UnsafePointer())
	original.code = *t.code
	*(**uintptr)(unsafe.Pointer(&original.hash)) = &original.code
	return s.overwrite(uintptr(unsafe.Pointer(t.code)), binary.LittleEndian.AppendUint64(nil, uint64(entryOf(with))))
}
