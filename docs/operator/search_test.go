package main

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"
)

var flaw = flag.String("flaw", "", "search the operator with one of its flaws: crash, error, stale, unseen or change")

func search(t testing.TB, operator Operator) {
	c := options.Start(t, "manifests/crd.yaml")
	c.Go("operator", operator.Run)
	c.Search(
		"manifests/shop.yaml",
		`patch mysqlcluster shop --type=merge -p '{"spec":{"size":4}}'`,
		`patch mysqlcluster shop --type=merge -p '{"spec":{"size":5}}'`,
		"delete mysqlcluster shop",
		"manifests/shop.yaml",
	)
}

func TestSearch(t *testing.T) { search(t, Operator{Flaw: Flaw(*flaw)}) }

// findings is a test that collects its errors instead of failing.
type findings struct {
	testing.TB
	headlines, stories []string
}

func (f *findings) Errorf(format string, args ...any) {
	story, _, _ := strings.Cut(fmt.Sprintf(format, args...), "  for its log")
	story, _, _ = strings.Cut(story, "  this finding came again") // only without simtest's patches
	headline, _, _ := strings.Cut(story, "\n")
	f.headlines, f.stories = append(f.headlines, headline), append(f.stories, story)
}

func TestSearchFindsEachFlaw(t *testing.T) {
	for flaw, want := range map[Flaw]string{
		FlawCrash:  "Killed after it created the Secret shop, the ConfigMap shop is missing.",
		FlawError:  "Told of an error although it created the StatefulSet shop, the Secret shop is deleted.",
		FlawStale:  "the PersistentVolumeClaim data-shop-0 is deleted.",
		FlawUnseen: "Away during step 2 and back after the next, spec.replicas of the StatefulSet shop is 4 (undisturbed: 5).",
		FlawChange: "With spec.annotations.drawn set to drawn and back, metadata.annotations.drawn of the Service shop is drawn (undisturbed: not set).",
	} {
		t.Run(string(flaw), func(t *testing.T) {
			found := &findings{TB: t}
			search(found, Operator{Flaw: flaw})
			if all := found.headlines; len(all) != 1 || !strings.HasPrefix(all[0], string(flaw)) || !strings.HasSuffix(all[0], want) {
				t.Errorf("want one finding that ends in %q, got:\n%s", want, strings.Join(all, "\n"))
			} else if manual, _ := os.ReadFile("README.md"); flaw == FlawStale && !strings.Contains(string(manual), found.stories[0]) {
				t.Errorf("README.md must show this story:\n%s", found.stories[0])
			}
		})
	}
}
