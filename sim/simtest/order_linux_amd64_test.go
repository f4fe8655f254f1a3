//go:build go1.26 && !go1.27

package simtest

import (
	"context"
	"hash/crc32"
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
)

func TestTheSeedAndTheTimeDecideTheOrderOfAMap(t *testing.T) {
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
