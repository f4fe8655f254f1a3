package engine

// Dice makes the seeded choices of a run. A choice has a name, consisting of its purpose and its subject. Its value is a hash of the seed,
// the name, and the number of earlier choices with that name. So new choices do not affect others, and no choice depends on the order in
// which goroutines run.
type Dice struct {
	seed   uint64
	thrown map[die]uint64
}

type die struct{ purpose, about string }

// NewDice returns the dice of a seed.
func NewDice(seed uint64) *Dice { return &Dice{seed: mix(seed), thrown: map[die]uint64{}} }

// Apart returns dice with the same seed whose choices are independent of these.
func (d *Dice) Apart(name string) *Dice {
	return &Dice{seed: fold(d.seed, name), thrown: map[die]uint64{}}
}

// Throw returns 64 random bits: the next choice with this name.
func (d *Dice) Throw(purpose, about string) uint64 {
	name := die{purpose, about}
	n := d.thrown[name]
	d.thrown[name] = n + 1
	return d.At(purpose, about, n)
}

// At returns the nth choice of a name, counted from 0, without advancing. It may be called from any goroutine.
func (d *Dice) At(purpose, about string, n uint64) uint64 {
	return mix(fold(fold(d.seed, purpose), about) + n)
}

// Choose returns a choice out of n, from 0 to n-1. n must be positive.
func (d *Dice) Choose(purpose, about string, n int) int {
	return int(d.Throw(purpose, about) % uint64(n))
}

// fold hashes a string into h: FNV-1a over its bytes, followed by a byte that never occurs in UTF-8, so that "a"+"bc" and "ab"+"c" differ.
func fold(h uint64, s string) uint64 { // the name of a choice, on which every trace depends
	const prime = 1099511628211
	for i := 0; i < len(s); i++ {
		h = (h ^ uint64(s[i])) * prime
	}
	return mix((h ^ 0xff) * prime)
}

// mix spreads the bits of x: the finalizer of SplitMix64 (Steele, Lea, Flood 2014).
func mix(x uint64) uint64 {
	x += 0x9e3779b97f4a7c15
	x = (x ^ x>>30) * 0xbf58476d1ce4e5b9
	x = (x ^ x>>27) * 0x94d049bb133111eb
	return x ^ x>>31
}
