package main

import (
	"os"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"
)

func module(t *testing.T, public, hidden string) string {
	dir := t.TempDir()
	require.NoError(t, os.CopyFS(dir, fstest.MapFS{
		"go.mod":      {Data: []byte("module m\ngo 1.26\n")},
		"public/a.go": {Data: []byte(`package public; import "m/hidden"; type T = hidden.T; ` + public)},
		"hidden/a.go": {Data: []byte("package hidden; " + hidden)},
	}))
	return dir
}

func TestOnlyWhatUsersSeeCounts(t *testing.T) {
	old := module(t, "func Run() {}", "type T struct{ A, B int }; func (*T) M() {}; func Helper() {}")
	current := module(t, "func Added() {}", "type T struct{ A, Added int }")
	changes, err := incompatible(old, current, []string{"m/public"})
	require.NoError(t, err)
	require.ElementsMatch(t, []string{"m/hidden: (*T).M: removed", "m/hidden: T.B: removed", "m/public: Run: removed"}, changes)

	_, err = incompatible(old, current, []string{"m/moved"})
	require.ErrorContains(t, err, "cannot load m/moved")
}

func TestTypeThatMovedBehindAnAlias(t *testing.T) {
	old := module(t, "type L struct{ A, B int }; func (*L) M(*L) {}; func Start(*L) {}", "type T int")
	changes := func(moved string) []string {
		current := module(t, "type L = hidden.Moved; func Start(*L) {}", "type T int; "+moved)
		found, err := incompatible(old, current, []string{"m/public"})
		require.NoError(t, err)
		return found
	}
	require.Empty(t, changes("type Moved struct{ A, B, Added int }; func (*Moved) M(*Moved) {}"))
	require.ElementsMatch(t, []string{
		"m/public: L.A: changed from int to string", "m/public: L.B: removed", "m/public: (*L).M: removed",
	}, changes("type Moved struct{ A string }"))
}
