package web

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"

	"statefulsim/scenarios"
	"statefulsim/scenarios/library"
	"statefulsim/sim/ui/web/worker"
)

// The page opens with firstScenario, and offers the variants of sideBySide instead.
const (
	firstScenario = "primary-crash"
	sideBySide    = "databases-side-by-side"
)

type (
	spec struct {
		Main    string `json:"main"`
		Variant string `json:"variant"`
		Seed    string `json:"seed"`
	}
	// database is a row of the front page's comparison. Its figures are those of the call "summary".
	database struct {
		Name       string `json:"name"`
		Spec       spec   `json:"spec"`
		Runs       string `json:"runs"`
		Downtime   int64  `json:"downtime"`
		LostWrites int    `json:"lostWrites"`
	}
)

// call makes a call that the page would make, so the page shows the same before and after the simulator arrives.
func call(name string, of spec, value any) error {
	answer := struct {
		Value any
		Error *struct{ What, Details string }
	}{Value: value}
	if err := json.Unmarshal(worker.Call(name, []byte(`{"spec":`+literal(of)+`}`), nil), &answer); err != nil {
		return err
	}
	if answer.Error != nil {
		return fmt.Errorf("the run of %s for the front page failed: %s\n%s", of.Main, answer.Error.What, answer.Error.Details)
	}
	return nil
}

// firstScript returns first.js.
var firstScript = sync.OnceValues(func() ([]byte, error) {
	var run json.RawMessage
	if err := call("run", spec{Main: firstScenario + ".yaml", Seed: "1"}, &run); err != nil {
		return nil, err
	}
	var filled struct{ Spec json.RawMessage }
	if err := json.Unmarshal(run, &filled); err != nil {
		return nil, err
	}
	compared, err := databases()
	return fmt.Appendf(nil, "var firstRun = {\"spec\":%s,\"run\":%s,\"databases\":%s};\n", filled.Spec, run, literal(compared)), err
})

// databases plays the same crash in each database of the front page.
func databases() (all []database, err error) {
	for _, name := range []string{firstScenario, sideBySide} {
		runs, err := scenarios.Find(name)
		if err != nil {
			return nil, err
		}
		for _, run := range runs {
			d := database{Name: run.Lineup()[0].Process.Product(), Spec: spec{name + ".yaml", run.Variant, "1"}}
			if err := call("summary", d.Spec, &d); err != nil {
				return nil, err
			}
			all = append(all, d)
		}
	}
	return all, nil
}

// listedScenario is a scenario as library.js has it.
type listedScenario struct {
	Name     string   `json:"name"`
	Title    string   `json:"title"`
	Topic    string   `json:"topic"`
	Why      string   `json:"why"`
	Software []string `json:"software,omitempty"`
	Words    string   `json:"words"`
	runs     string
}

// listedScenarios returns the scenarios of sim list.
var listedScenarios = sync.OnceValues(func() (all []listedScenario, err error) {
	for _, topic := range scenarios.ByTopic() {
		for _, s := range topic.Scenarios {
			d, err := library.Describe(s)
			if err != nil {
				return nil, err
			}
			all = append(all, listedScenario{s.Name, s.Title, topic.Name, d.Essay, d.Software, strings.Join(d.Words, " "), d.Runs})
		}
	}
	return all, nil
})

// libraryScript returns library.js.
func libraryScript(listed []listedScenario) []byte {
	var topics, picks []string
	for _, topic := range scenarios.ByTopic() {
		topics = append(topics, topic.Name)
	}
	for _, s := range library.Picks() {
		picks = append(picks, s.Name)
	}
	files := map[string]string{}
	for name, content := range filesOf(scenarios.Library()) {
		files[name] = string(content)
	}
	return []byte("var library = " + literal(map[string]any{"topics": topics, "picks": picks, "scenarios": listed, "files": files}) + ";\n")
}
