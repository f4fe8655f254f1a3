package web_test

import (
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/engine/enginetest"
	"statefulsim/sim/internal/browser"
	"statefulsim/sim/ui/web/worker"
)

func TestMain(m *testing.M) { enginetest.Main(m) }

// compared is a run that must be the same in a browser as natively.
type compared struct {
	Main    string `json:"main"`
	Variant string `json:"variant"`
	Seed    string `json:"seed"`
}

// usuallyCompared are cheap runs that use what differs in a browser (files, the log of raft, the order of goroutines), and each family of
// databases. A variant follows its scenario after a space.
var usuallyCompared = []string{
	"primary-crash",
	"force-delete-split-brain raft",         // the lock of the log
	"force-delete-split-brain shared-files", // two processes write to one file
	"lying-fsync bug",                       // a log is replaced by an older copy
	"raft-snapshots-one-by-one one-copy",    // a leader reads one snapshot for two followers at once
	"velero-files-of-a-running-database bug",
	"archive-with-a-gap bug", // scripts, and the object store
	"alert-misses-scale-to-zero cure",
	"search-etcd", "search-galera", "search-gossip", "search-group-replication", "search-kafka", "search-mongo", "search-patroni", "search-paxos",
	"search-ring", "search-sentinel", "search-shards", "search-zab",
}

// toCompare returns the usual runs with three seeds. If SIM_WEB_LIBRARY is a list of seeds, such as "1,2", it returns all runs of the library with them.
func toCompare(t *testing.T) (runs []compared) {
	names, seeds := usuallyCompared, "1,2,3"
	if all := os.Getenv("SIM_WEB_LIBRARY"); all != "" {
		names, seeds = nil, all
		for _, s := range scenarios.All() {
			variants, err := scenarios.Find(s.Name)
			require.NoError(t, err)
			for _, v := range variants {
				names = append(names, s.Name+" "+v.Variant)
			}
		}
	}
	for _, name := range names {
		main, variant, _ := strings.Cut(name, " ")
		for seed := range strings.SplitSeq(seeds, ",") {
			runs = append(runs, compared{main, variant, seed})
		}
	}
	return runs
}

// request returns the arguments of the call that gives the run's report in JSON, which has the hash of the trace, the verdicts and the alerts.
func (c compared) request(t *testing.T) []byte {
	args, err := json.Marshal(map[string]any{"spec": c, "format": "json"})
	require.NoError(t, err)
	return args
}

func (c compared) natively(t *testing.T) string {
	var answer struct{ Value, Error struct{ Text, What string } }
	require.NoError(t, json.Unmarshal(worker.Call("report", c.request(t), nil), &answer))
	require.Contains(t, answer.Value.Text, `"traceSHA256"`, "%v: %s", c, answer.Error.What)
	return answer.Value.Text
}

var wallTime = regexp.MustCompile(`"wallSeconds": *[^,]*`)

// runsInATab keeps the work of a tab within its time limit.
const runsInATab = 30

func TestABrowserGivesTheNativeTraces(t *testing.T) {
	address := serve(t, written(t, newSite(t))).URL + "/index.html"
	runs, native := toCompare(t), map[compared]string{}
	for _, c := range runs { // before the browser starts, whose connection would wake goroutines during a run
		native[c] = c.natively(t)
	}
	for some := range slices.Chunk(runs, runsInATab) {
		t.Run("from "+some[0].Main, func(t *testing.T) {
			tab := open(t, address)
			tab.Does("window.comparing = simulator.worker()")
			for _, c := range some {
				text := browser.Await[string](tab, fmt.Sprintf(`comparing.call("report", %s).then(r => r.text)`, c.request(t)))
				t.Run(fmt.Sprint(c.Main, " ", c.Variant, " ", c.Seed), func(t *testing.T) {
					require.Equal(t, wallTime.ReplaceAllString(native[c], ""), wallTime.ReplaceAllString(text, ""))
				})
			}
		})
	}
}
