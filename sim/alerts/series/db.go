// Package series stores time series in memory, as Prometheus would have scraped them, and serves them to its query engine.
//
// Times are durations since the start of a run, negative before it, and are rounded down to milliseconds.
package series

import (
	"math"
	"slices"
	"time"

	"github.com/prometheus/common/model"
	"github.com/prometheus/prometheus/model/labels"
	"github.com/prometheus/prometheus/model/value"
)

// Emit reports one sample of a scrape. The labels are pairs of name and value. A label with an empty value does not exist, and of two
// labels with one name the first counts. Emit does not keep the slice.
type Emit func(name string, value float64, labels ...string)

// DB is a set of series. Several goroutines may read it while none writes.
type DB struct {
	start   time.Time
	below   *DB
	byName  map[string][]*Series // each sorted by labels
	byText  map[string]*Series   // by the bytes of their labels
	emitted map[string]*Series   // by the arguments of Emit, which saves sorting them
	targets map[string]*target
}

// target remembers the last scrape of a target, or the last result of a rule.
type target struct {
	at     int64
	series []*Series
}

// New returns an empty DB for a run whose clock begins at start.
func New(start time.Time) *DB {
	return &DB{start: start.Truncate(time.Millisecond), byName: map[string][]*Series{}, byText: map[string]*Series{},
		emitted: map[string]*Series{}, targets: map[string]*target{}}
}

// Layer returns a DB that shows the series of db and takes new ones, without changing db.
func (db *DB) Layer() *DB {
	layer := New(db.start)
	layer.below = db
	return layer
}

// Time returns what the clock shows at an instant of the run.
func (db *DB) Time(at time.Duration) time.Time {
	return db.start.Add(time.Duration(millis(at)) * time.Millisecond)
}

// Scrape appends what scrape emits. The series that the target's previous scrape had, and this one lacks, get a staleness marker. A nil
// scrape ends them all. The scrapes of one target must come in the order of time; different targets may come in any order.
func (db *DB) Scrape(target string, at time.Duration, scrape func(Emit)) {
	t := millis(at)
	var found []*Series
	var key []byte
	if scrape != nil {
		scrape(func(name string, v float64, pairs ...string) {
			key = append(key[:0], name...)
			for _, text := range pairs {
				key = append(append(key, 0xff), text...) // no UTF-8 text has this byte
			}
			s := db.emitted[string(key)]
			if s == nil {
				s = db.series(labelsOf(name, pairs))
				db.emitted[string(key)] = s
			}
			s.add(t, math.Float64bits(v))
			found = append(found, s)
		})
	}
	db.finish(target, t, found)
}

// Sample is one value of a rule's result.
type Sample struct {
	Labels labels.Labels // with the name
	Value  float64
}

// Record is Scrape for the result of a rule.
func (db *DB) Record(rule string, at time.Duration, samples []Sample) {
	t, found := millis(at), make([]*Series, len(samples))
	for i, sample := range samples {
		found[i] = db.series(sample.Labels)
		found[i].add(t, math.Float64bits(sample.Value))
	}
	db.finish(rule, t, found)
}

// Repeat appends the target's last scrape again after every interval, up to and including until. Its cost does not depend on how many
// scrapes that makes, so a long history costs no more than a short one.
func (db *DB) Repeat(target string, interval, until time.Duration) {
	last, step := db.targets[target], millis(interval)
	if last == nil || step <= 0 || millis(until) < last.at+step {
		return
	}
	end := last.at + (millis(until)-last.at)/step*step
	for _, s := range last.series {
		s.repeat(last.at+step, end, step)
	}
	last.at = end
}

func (db *DB) finish(name string, t int64, found []*Series) {
	if previous := db.targets[name]; previous != nil {
		for _, s := range previous.series {
			s.add(t, value.StaleNaN) // dropped where this scrape has added a sample
		}
	}
	db.targets[name] = &target{t, found}
}

func labelsOf(name string, pairs []string) labels.Labels {
	all := append(make([]labels.Label, 0, 1+len(pairs)/2), labels.Label{Name: model.MetricNameLabel, Value: name})
	for i := 0; i+1 < len(pairs); i += 2 {
		if pairs[i+1] != "" && !slices.ContainsFunc(all, func(l labels.Label) bool { return l.Name == pairs[i] }) {
			all = append(all, labels.Label{Name: pairs[i], Value: pairs[i+1]})
		}
	}
	return labels.New(all...)
}

// series returns the series with these labels, and adds it if it is new.
func (db *DB) series(of labels.Labels) *Series {
	var buffer [512]byte
	key := of.Bytes(buffer[:0])
	s := db.byText[string(key)]
	if s == nil {
		s = &Series{Labels: of}
		name := s.Name()
		at, _ := slices.BinarySearchFunc(db.byName[name], s, byLabels)
		db.byText[string(key)], db.byName[name] = s, slices.Insert(db.byName[name], at, s)
	}
	return s
}

func byLabels(a, b *Series) int { return labels.Compare(a.Labels, b.Labels) }

// All returns all series, sorted by labels.
func (db *DB) All() []*Series { return db.Match() }

// Match returns the series that satisfy all matchers, sorted by labels: ties in topk depend on the order.
func (db *DB) Match(matchers ...*labels.Matcher) []*Series {
	var found []*Series
	name, lists := NameIn(matchers), 0
	search := func(list []*Series) {
		before := len(found)
		for _, s := range list {
			if !slices.ContainsFunc(matchers, func(m *labels.Matcher) bool { return !m.Matches(s.Labels.Get(m.Name)) }) {
				found = append(found, s)
			}
		}
		lists += min(len(found)-before, 1)
	}
	for ; db != nil; db = db.below {
		if name != "" {
			search(db.byName[name])
			continue
		}
		for _, list := range db.byName {
			search(list)
		}
	}
	if lists > 1 {
		slices.SortStableFunc(found, byLabels)
	}
	return found
}

// NameIn returns the one metric that matchers ask for, or "".
func NameIn(matchers []*labels.Matcher) string {
	for _, m := range matchers {
		if m.Name == model.MetricNameLabel && m.Type == labels.MatchEqual {
			return m.Value
		}
	}
	return ""
}
