package explore

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"slices"

	"statefulsim/scenarios/source"
	"statefulsim/sim/view/jsonout"
)

// Read reads results, one per line. rest is an incomplete last line, such as after a crash. For any other invalid line it returns an error with its
// number.
func Read(name string, r io.Reader) (results []Result, rest []byte, err error) {
	text, err := source.Load(r, source.MaxResultBytes)
	if err != nil {
		return nil, nil, fmt.Errorf("%s: %w", name, err)
	}
	n := 0
	for line := range bytes.Lines(text) {
		if n++; len(bytes.TrimSpace(line)) == 0 {
			continue
		}
		last := !bytes.HasSuffix(line, []byte("\n"))
		var result Result
		switch err := json.Unmarshal(line, &result); {
		case err == nil && result.Verdict != "":
			results = append(results, result)
		case last && (bytes.HasPrefix(line, lineBegins) || bytes.HasPrefix(lineBegins, line)):
			return results, line, nil
		default:
			return nil, nil, fmt.Errorf("%s:%d: this is not a result of sim explore", name, n)
		}
	}
	return results, nil, nil
}

// Merge merges the results of several shards, sorted by seed and without duplicates. It returns an error if two shards have different traces
// for a seed: they ran different versions, or there is a bug in the simulator.
func Merge(shards ...[]Result) ([]Result, error) {
	bySeed := map[uint64]Result{}
	for _, shard := range shards {
		for _, r := range shard {
			if other, twice := bySeed[r.Seed]; twice && other.Hash != r.Hash {
				return nil, fmt.Errorf("seed %d has two traces, %.12s and %.12s: the shards ran different versions of sim or of the scenario", r.Seed, other.Hash, r.Hash)
			}
			bySeed[r.Seed] = r
		}
	}
	merged := make([]Result, 0, len(bySeed))
	for _, r := range bySeed {
		merged = append(merged, r)
	}
	slices.SortFunc(merged, func(a, b Result) int { return cmp.Compare(a.Seed, b.Seed) })
	return merged, nil
}

// Summary counts results.
type Summary struct {
	Seeds, Runs int
	Passed      int
	Found       []Finding // Summarize puts the simplest first
	Alerts      Alerting
}

// Finding is something that seeds have found in the same way. Its Result is that of the simplest schedule.
type Finding struct {
	Result
	Seeds int
}

// Is reports whether two results are the same finding: the same invariant broke, after the same kinds of steps.
func (r *Result) Is(other *Result) bool {
	return r.Verdict == other.Verdict && r.Invariant == other.Invariant && r.Cause == other.Cause && (r.Verdict != Broken || r.Message == other.Message)
}

// Compare orders results by the number of steps that are left, and then by seed.
func (r *Result) Compare(other *Result) int {
	return cmp.Or(cmp.Compare(r.Steps, other.Steps), cmp.Compare(r.Seed, other.Seed))
}

// Add counts a result.
func (s *Summary) Add(r *Result) {
	s.Seeds++
	s.Runs += r.Runs
	s.Alerts.add(r)
	if r.Verdict == Passed {
		s.Passed++
		return
	}
	at := slices.IndexFunc(s.Found, func(f Finding) bool { return f.Is(r) })
	if at < 0 {
		s.Found = append(s.Found, Finding{*r, 1})
		return
	}
	f := &s.Found[at]
	if f.Seeds++; r.Compare(&f.Result) < 0 {
		f.Result = *r
	}
}

// FoundBug reports whether a finding is sim's own fault: a seed was not repeatable, or the simulator failed.
func (s *Summary) FoundBug() bool {
	return slices.ContainsFunc(s.Found, func(f Finding) bool { return f.Verdict == Unstable || f.Verdict == Broken })
}

// Summarize counts results.
func Summarize(results []Result) (s Summary) {
	for i := range results {
		s.Add(&results[i])
	}
	slices.SortFunc(s.Found, func(a, b Finding) int { return a.Compare(&b.Result) })
	return s
}

// Line returns a result as one line of JSON.
func (r Result) Line() []byte {
	var b bytes.Buffer
	if err := jsonout.Line(&b, r); err != nil {
		panic(err) // a result can always be marshalled
	}
	return b.Bytes()
}
