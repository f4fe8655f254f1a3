//go:build go1.26 && !go1.27

package simtest

import (
	"encoding/binary"
	"reflect"
	"time"
	"unsafe"

	"github.com/agiledragon/gomonkey/v2"
)

// Informers start, list and resync in the order of maps. The runtime takes that order from random numbers, whose count in a step depends on what
// the process has done before, and from a hash key that each process draws (internal/runtime/maps/table.go:Iter.Init, runtime/alg.go:alginit).
// While a cluster runs, maps get numbers that depend only on its seed and its time. These numbers are marked, and a string that is hashed with a
// marked seed is hashed without the key. All other maps stay as they are. The build tags have the version of Go that was checked.

//go:linkname runtimeRand runtime.rand
func runtimeRand() uint64

//go:linkname strhash runtime.strhash
func strhash(p unsafe.Pointer, seed uintptr) uintptr

//go:linkname memhash runtime.memhash
func memhash(p unsafe.Pointer, seed, size uintptr) uintptr

// The functions are replaced before any test runs, and for good, since maps outlive their cluster.
func init() {
	defer func() { _ = recover() }() // the system does not let code be changed, which Play reports
	if entry := entryAfter(runtimeRand, "internal/runtime/maps.rand"); entry != 0 {
		replacements.ApplyCore(reflect.ValueOf(strhash), reflect.ValueOf(hashString))
		replacements.ApplyCoreOnlyForPrivateMethod(unsafe.Pointer(&entry), reflect.ValueOf(drawForMap))
		wrapHasher[*int](0, hashWord) // also for channels and 64-bit numbers
		wrapHasher[error](1, hashInterface)
		wrapHasher[any](2, hashAny)
	}
}

var replacements = gomonkey.NewPatches()

// A marked number is one of 1 to 2^24, times spread. Any other is taken for one with a chance of 2^-40.
const (
	spread   = 0x9e3779b97f4a7c15
	unspread = 0xf1de83e19937733d // its inverse modulo 2^64
	markBits = 24
)

func mark(n uint64) uint64   { return ((n^n>>32)*spread>>(64-markBits) + 1) * spread }
func isMarked(n uint64) bool { return n*unspread-1 < 1<<markBits }

func drawForMap() uint64 {
	if seed := orderSeed.Load(); seed != nil {
		return mark(*seed*spread + uint64(time.Now().UnixNano()))
	}
	return runtimeRand()
}

// hashString marks its result too, since that is the seed for the next field of a struct. The race detector must not see it: the runtime has
// already reported this read as that of a key.
//
//go:norace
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

// Addresses differ between runs, and they are keys too: of a context's children, or of a cache's options by object. With a marked seed, all such
// keys of a map begin their search for a slot in one group, so that they lie in the order of their insertion (table.go:makeProbeSeq). The other
// bits of the hash still tell keys apart, and still split a table of more than 896 keys, which bounds the search.
const groupBits = 0x7f << 7

type hasher = func(key unsafe.Pointer, seed uintptr) uintptr

var usual [3]struct {
	code uintptr
	hash hasher // a function value for that code
}

func hashWord(p unsafe.Pointer, seed uintptr) uintptr      { return inOneGroup(0, p, seed) }
func hashInterface(p unsafe.Pointer, seed uintptr) uintptr { return inOneGroup(1, p, seed) }
func hashAny(p unsafe.Pointer, seed uintptr) uintptr       { return inOneGroup(2, p, seed) }

//go:norace
func inOneGroup(i int, p unsafe.Pointer, seed uintptr) uintptr {
	h := usual[i].hash(p, seed)
	if isMarked(uint64(seed)) {
		h = h&^groupBits | seed&groupBits
	}
	return h
}

// wrapHasher changes the function value with which all maps hash keys like K (internal/abi/map.go:MapType).
func wrapHasher[K comparable](i int, with hasher) {
	t := (*struct {
		_    [9]uintptr // a Type, and those of the key, the element and the group
		code *uintptr
	})(reflect.ValueOf(reflect.TypeFor[map[K]int]()).UnsafePointer())
	usual[i].code = *t.code
	*(**uintptr)(unsafe.Pointer(&usual[i].hash)) = &usual[i].code
	overwrite(uintptr(unsafe.Pointer(t.code)), binary.LittleEndian.AppendUint64(nil, uint64(reflect.ValueOf(with).Pointer())))
}
