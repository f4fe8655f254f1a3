//go:build go1.26 && !go1.27 && !portable && !race

package simtest

import (
	"context"
	"fmt"
	"hash/crc32"
	"maps"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
)

func TestTheSeedAndTheTimeDecideTheOrderOfAMap(t *testing.T) {
	t.Setenv(PatchesVariable, "on")
	const size = 5000 // it has several tables
	var made map[string]int
	orders := func(seed uint64) (sums [2]uint32) {
		c := Options{Seed: seed}.Start(t)
		defer c.End()
		c.Go("maps", func(context.Context, *rest.Config) error {
			made = map[string]int{}
			for i := range size {
				made[strconv.Itoa(i)] = i
			}
			for i := range sums {
				sums[i] = crc32.ChecksumIEEE([]byte(strings.Join(slices.Collect(maps.Keys(made)), " ")))
				time.Sleep(time.Second)
			}
			return nil
		})
		c.Run(time.Minute)
		return sums
	}
	first := orders(1)
	require.Equal(t, first, orders(1))
	require.NotEqual(t, first, orders(2))
	require.NotEqual(t, first[0], first[1], "a program that depends on the order must still show it")
	for i := range size {
		require.Equal(t, i, made[strconv.Itoa(i)], "a map outlives its cluster")
	}
}

// repeats requires that a program gives one result for one seed, whatever the process has done before, and not the same for all seeds.
func repeats(t *testing.T, program func() string) {
	t.Setenv(PatchesVariable, "on")
	result := func(seed uint64) (got string) {
		c := Options{Seed: seed}.Start(t)
		defer c.End()
		c.Go("program", func(context.Context, *rest.Config) error {
			got = program()
			return nil
		})
		c.Run(time.Minute)
		return got
	}
	first := result(1)
	for range 4 {
		require.Equal(t, first, result(1))
	}
	require.NotEqual(t, []string{first, first}, []string{result(2), result(3)})
}

var kept []any // so that each run has new addresses

func orderOf[K comparable](key func(*strings.Builder) K) string {
	numbers := map[K]int{}
	kept = append(kept, numbers)
	for i := range 200 {
		numbers[key(new(strings.Builder))] = i
	}
	return fmt.Sprint(slices.Collect(maps.Values(numbers)))
}

func TestAddressesDoNotDecideTheOrderOfAMap(t *testing.T) {
	repeats(t, func() string {
		return orderOf(func(b *strings.Builder) *strings.Builder { return b }) + orderOf(func(b *strings.Builder) any { return b }) +
			orderOf(func(b *strings.Builder) fmt.Stringer { return b })
	})
}

func TestAMapOfManyAddressesStillGrows(t *testing.T) {
	repeats(t, func() string {
		many := map[*int]bool{}
		kept = append(kept, many)
		for range 50_000 {
			many[new(int)] = true
		}
		return fmt.Sprint(len(many), orderOf(func(b *strings.Builder) any { return b }))
	})
}

func TestTheRuntimesCachesDoNotDecideASelect(t *testing.T) {
	history := 0
	repeats(t, func() (order string) {
		history++
		a, b := make(chan int), make(chan int)
		close(a)
		close(b)
		for range history { // each call draws for the cache of line numbers
			_ = debug.Stack()
		}
		for range 64 {
			select {
			case <-a:
				order += "a"
			case <-b:
				order += "b"
			}
		}
		woken := make(chan rune)
		for r := 'a'; r <= 'z'; r++ {
			time.AfterFunc(time.Second, func() { woken <- r })
		}
		for range 26 {
			order += string(<-woken)
		}
		return order
	})
}
