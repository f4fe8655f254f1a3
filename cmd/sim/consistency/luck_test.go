package consistency

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestLuck expects the same verdict for another seed, other names, another order of documents, and a script that says
// the same in other words.
func TestLuck(t *testing.T) {
	testClauses(t,
		clause{"seed", anyWorkload, workloadKinds, seedDoesNotDecide},
		clause{"names", anyWorkload, workloadKinds, namesDoNotDecide},
		clause{"order", anyWorkload, workloadKinds, orderDoesNotDecide},
		clause{"spelling", scriptedServer, []kind{manifests, chart, scenario}, spellingDoesNotDecide},
		clause{"cluster", anyCluster, []kind{cluster}, seedDoesNotDecideForCluster},
	)
}

// expectSameVerdict lets a drill differ only if both reports say that luck decides it. The verdict may never differ.
func (t *trial) expectSameVerdict(change string, before, after report) {
	was, is := before.summary(), after.summary()
	namesLuck := func(r result) bool { return len(r.Luck) > 0 }
	for _, r := range before.Results {
		if namesLuck(r) && slices.ContainsFunc(after.Results.of(r.Drill), namesLuck) {
			is["drill "+r.Drill] = was["drill "+r.Drill]
		}
	}
	t.expectSame(change, was, is)
}

func (t *trial) otherSeeds() (flags []string) {
	for i := range *triesFlag {
		flags = append(flags, fmt.Sprint("--seed=", 2+hash(t.input.dice, i)%1000))
	}
	return flags
}

func seedDoesNotDecide(t *trial) {
	_, before := t.checkBase()
	for _, seed := range t.otherSeeds() {
		t.expectSameVerdict("with "+seed, before, t.checkAgain(baseFile, seed))
	}
}

func seedDoesNotDecideForCluster(t *trial) {
	before := t.failureTable()
	for _, seed := range t.otherSeeds() {
		after := askAgain[failureTable](t, "check", "--from", t.input.path, seed)
		t.expectSame("with "+seed, before.summary(nil), after.summary(nil))
	}
}

func orderDoesNotDecide(t *trial) {
	all, before := t.checkBase()
	// Of two documents for one object the last wins, so those keep their order.
	shuffled := slices.Clone(all)
	for _, direction := range []int{1, -1} {
		if shuffled.String() == all.String() {
			slices.SortStableFunc(shuffled, func(a, b object) int {
				return direction * cmp.Compare(hash(t.input.dice, a.id()), hash(t.input.dice, b.id()))
			})
		}
	}
	t.need(shuffled.String() != all.String(), "there is only one object")
	t.expectSameVerdict("in another order", before, t.checkAgain(t.write("shuffled.yaml", shuffled.String())))
}

func namesDoNotDecide(t *trial) {
	all, before := t.checkBase()
	for i := range *triesFlag {
		renamed, prefix := all.clone(), fmt.Sprintf("team%d-", hash(t.input.dice, i)%100)
		t.need(rename(renamed, prefix), "the workload's name may have other uses")
		after := t.checkAgain(t.write(prefix+baseFile, renamed.String()))
		t.expectSameVerdict("with the prefix "+prefix, before, after)
	}
}

// rename gives the workload and its pods a prefix, which keeps what a name such as "cache" means. Services and labels
// stay. It reports false if some text may refer to the workload in a way that it cannot follow.
func rename(all objects, prefix string) (safe bool) {
	workload := all.workload()
	if workload == nil {
		return false
	}
	name := workload.name()
	podName := regexp.MustCompile(`\b` + regexp.QuoteMeta(name) + `-(\d+\b|[$%{(\[])`)
	bareName := regexp.MustCompile(`(^|[="'/])` + regexp.QuoteMeta(name) + `-?($|["'\s])`)
	safe = true
	for _, o := range all {
		mayRefer := workload.kind() != "StatefulSet" || o.get("spec.scaleTargetRef") != nil
		if o.id() != workload.id() && mayRefer && mentions(o.String(), name) {
			return false
		}
		rewrite("", o, func(key, text string) string {
			isSetting := key == "value" || key == "args" || strings.Contains(text, " ")
			if isSetting && bareName.MatchString(text) {
				safe = false
			}
			if key == "image" {
				return text
			}
			return podName.ReplaceAllString(text, prefix+"$0")
		})
	}
	workload.set("metadata.name", prefix+name)
	return safe
}

var (
	shellFunction  = regexp.MustCompile(`\b([a-z]+_\w+)\(\) *\{`)
	arithmeticTest = regexp.MustCompile(`(^|\s)\(\( *([a-zA-Z_]\w*) *== *(\d+) *\)\)`)
	socketName     = regexp.MustCompile(`/(\w+)\.sock\b`)
	variableName   = regexp.MustCompile(`(?m)^\s*([A-Z]+)=\$\(`)
)

// respell renames shell functions, unused variables and sockets, and writes arithmetic conditions as tests.
func respell(all objects) {
	whole := all.String()
	for _, o := range all {
		rewrite("", o, func(_, text string) string {
			var names []string
			for _, found := range shellFunction.FindAllStringSubmatch(text, -1) {
				if isLocal := strings.Count(text, found[1]) == strings.Count(whole, found[1]); isLocal {
					names = append(names, found[1])
				}
			}
			for _, found := range variableName.FindAllStringSubmatch(text, -1) {
				if strings.Count(whole, found[1]) == 1 {
					names = append(names, found[1])
				}
			}
			for i, name := range names {
				text = regexp.MustCompile(`\b`+name+`\b`).ReplaceAllString(text, fmt.Sprint("word", i))
			}
			text = arithmeticTest.ReplaceAllString(text, "$1[ $$$2 -eq $3 ]")
			return socketName.ReplaceAllString(text, "/my${1}.sock")
		})
	}
}

func spellingDoesNotDecide(t *trial) {
	all := t.objects()
	if t.input.kind == scenario {
		all = objects{t.scenario()}
	}
	original := all.String()
	respell(all)
	t.need(all.String() != original, "no script can be respelled")
	respelled := t.write("respelled.yaml", all.String())
	if t.input.kind == scenario {
		before := ask[run](t, "run", t.write(baseFile, original))
		t.expectSame("in other words", before.summary(), askAgain[run](t, "run", respelled).summary())
		return
	}
	_, before := t.checkBase()
	t.expectSameVerdict("in other words", before, t.checkAgain(respelled))
}
