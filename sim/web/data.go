package web

import (
	"encoding/json"
	"fmt"
	"strings"
	"sync"

	"statefulsim/scenarios"
	"statefulsim/scenarios/library"
	"statefulsim/sim/web/worker"
)

// firstSpec is the run that the page opens with.
const firstSpec = `{"main":"primary-crash.yaml","seed":"1"}`

// firstScript returns first.js. It makes the call that the page would make, so the page shows the same before and after the simulator arrives.
var firstScript = sync.OnceValues(func() ([]byte, error) {
	var answer struct {
		Value json.RawMessage
		Error *struct{ What, Details string }
	}
	if err := json.Unmarshal(worker.Call("run", []byte(`{"spec":`+firstSpec+`}`), nil), &answer); err != nil {
		return nil, err
	}
	if answer.Error != nil {
		return nil, fmt.Errorf("the first run of the page failed: %s\n%s", answer.Error.What, answer.Error.Details)
	}
	var run struct{ Spec json.RawMessage }
	if err := json.Unmarshal(answer.Value, &run); err != nil {
		return nil, err
	}
	return fmt.Appendf(nil, "var firstRun = {\"spec\":%s,\"run\":%s};\n", run.Spec, answer.Value), nil
})

// libraryScript returns library.js.
var libraryScript = sync.OnceValues(func() ([]byte, error) {
	var topics, picks []string
	var listed []map[string]any
	for _, topic := range scenarios.ByTopic() {
		topics = append(topics, topic.Name)
		for _, s := range topic.Scenarios {
			d, err := library.Describe(s)
			if err != nil {
				return nil, err
			}
			listed = append(listed, map[string]any{"name": s.Name, "title": s.Title, "topic": topic.Name, "why": d.Essay, "software": d.Software,
				"words": strings.Join(d.Words, " ")})
		}
	}
	for _, s := range library.Picks() {
		picks = append(picks, s.Name)
	}
	files := map[string]string{}
	for name, content := range filesOf(scenarios.Library()) {
		files[name] = string(content)
	}
	return []byte("var library = " + literal(map[string]any{"topics": topics, "picks": picks, "scenarios": listed, "files": files}) + ";\n"), nil
})
