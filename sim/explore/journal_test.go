package explore

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestOneSearchWritesToAJournal(t *testing.T) {
	name := filepath.Join(t.TempDir(), "results.jsonl")
	first, err := NewJournal(name)
	require.NoError(t, err)
	_, err = ResumeJournal(name)
	require.ErrorContains(t, err, "another search is writing to "+name)
	require.NoError(t, first.Add(Result{Seed: 1, Verdict: Passed}))
	require.NoError(t, first.Close())

	second, err := ResumeJournal(name)
	require.NoError(t, err)
	require.Len(t, second.Results, 1)
	require.NoError(t, second.Close())
}

// A last line that lacks only its end counts. One that was cut off is replaced.
func TestResumeAfterTheLastLine(t *testing.T) {
	one, two := string(Result{Seed: 1, Verdict: Passed}.Line()), string(Result{Seed: 2, Verdict: Passed}.Line())
	windows := "\ufeff" + strings.ReplaceAll(one, "\n", "\r\n")
	utf16 := func(ascii string) string { return "\xff\xfe" + strings.Join(strings.Split(ascii, ""), "\x00") + "\x00" }
	for begun, want := range map[string]string{
		one: one + two, one[:len(one)-1]: one + two, one + two[:9]: one + two,
		windows + two[:9]: windows + two, utf16(one + two[:9]): utf16(one + two),
	} {
		name := filepath.Join(t.TempDir(), "results.jsonl")
		require.NoError(t, os.WriteFile(name, []byte(begun), 0o644))
		j, err := ResumeJournal(name)
		require.NoError(t, err)
		require.NoError(t, j.Add(Result{Seed: 2, Verdict: Passed}))
		require.NoError(t, j.Close())
		got, err := os.ReadFile(name)
		require.NoError(t, err)
		require.Equal(t, want, string(got))
	}
}

// Seeds that break the same invariant after the same kinds of steps are one finding, with the simplest of their schedules.
func TestFindings(t *testing.T) {
	s := Summarize([]Result{
		{Seed: 1, Verdict: Failed, Invariant: "recovers", Cause: "kill", Steps: 2}, {Seed: 2, Verdict: Passed},
		{Seed: 3, Verdict: Failed, Invariant: "recovers", Cause: "kill", Steps: 1}, {Seed: 4, Verdict: Failed, Invariant: "recovers", Cause: "hang", Steps: 1},
	})
	require.Equal(t, 4, s.Seeds)
	require.Equal(t, 1, s.Passed)
	require.Len(t, s.Found, 2)
	require.Equal(t, []uint64{3, 4}, []uint64{s.Found[0].Seed, s.Found[1].Seed})
	require.Equal(t, []int{2, 1}, []int{s.Found[0].Seeds, s.Found[1].Seeds})
}
