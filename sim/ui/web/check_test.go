package web_test

import (
	"encoding/base64"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios"
	"statefulsim/sim/check"
	"statefulsim/sim/internal/browser"
)

// droppedSet has a probe that kills a slow start, so that its card has advice and a cure to try.
const droppedSet = `apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  serviceName: db
  replicas: 2
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - {name: db, image: "ours:1.0", readinessProbe: {tcpSocket: {port: 80}}, livenessProbe: {tcpSocket: {port: 80}}}
`

// nativeCard returns the card of one file and one drill as JSON.
func nativeCard(t *testing.T, name, text, drill string) string {
	t.Helper()
	request := check.Request{Options: check.Options{Seed: 1, Drills: []string{drill}}}
	b, err := request.Suite(t.Context(), &scenarios.Given{Files: []scenarios.GivenFile{{Name: name, Data: []byte(text)}}})
	require.NoError(t, err)
	work := b.Schedule(nil)
	for open := work.Open(); len(open) > 0; open = work.Open() {
		found, err := b.Try(t.Context(), open[0])
		require.NoError(t, err)
		require.NoError(t, work.Take(open[0], found))
	}
	var card strings.Builder
	require.NoError(t, work.Card().JSON(&card))
	return card.String()
}

func dropFile(tab *browser.Tab, name, text string) {
	tab.Does(fmt.Sprintf(`{
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([%q], %q));
		document.body.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}));
	}`, text, name))
}

func TestDroppedManifestsGetTheNativeCard(t *testing.T) {
	const name = "<img src=x>.yaml"
	tab, address := visit(t, "index.html")
	inPhase := func(phase string) { tab.Until(`byId("view-check").dataset.phase === "` + phase + `"`) }
	press := func(label string) {
		tab.Does(`all("#view-check button").find(b => b.textContent === "` + label + `").click()`)
	}
	tab.Until("checking.start")
	tab.Does(`{
		const { drills, workers } = checking.options.form.elements, make = simulator.worker;
		[drills.value, workers.value] = ["slow-start", 2];
		app.download = (name, text) => { window.saved = text; };
		window.busy = new Set();
		let tasks = 0;
		simulator.worker = () => {
			const worker = make(), call = worker.call.bind(worker);
			worker.call = (name, args) => {
				if (name === "checkTask") busy.add(worker);
				if (name === "checkTask" && ++tasks === 4) queueMicrotask(() => all("#check-progress button")[0].click()); // Stop, in the middle of the work
				return call(name, args);
			};
			return worker;
		};
	}`)

	dropFile(tab, name, strings.Replace(droppedSet, "replicas: 2", "replicas: {{ .Values.n }}", 1))
	inPhase("failed")
	assert.Contains(t, browser.JS[string](tab, `byId("check-trouble").innerText`), name+":11:")

	dropFile(tab, name, droppedSet)
	inPhase("stopped")
	assert.Contains(t, browser.JS[string](tab, `byId("check-verdict").innerText`), "interrupted")
	press("Go on")
	inPhase("done")
	assert.Equal(t, 2, browser.JS[int](tab, "busy.size"), "workers that did tasks")
	assert.Contains(t, browser.JS[string](tab, `byId("check-card").innerText`), "tried: ")
	assert.Zero(t, browser.JS[int](tab, `all("#view-check img").length`))
	press("Download as JSON")
	tab.Until("window.saved")
	assert.Equal(t, nativeCard(t, name, droppedSet, "slow-start"), browser.JS[string](tab, "saved"))

	press("Watch")
	tab.Until(`app.view() === "play" && app.result.spec.main === "check-slow-start.yaml"`)
	tab.QuietBut(address)
}

func TestADroppedDumpRuns(t *testing.T) {
	dump, err := os.ReadFile("../../whatif/testdata/clusters/5-drain-data-b1/before.yaml.gz")
	require.NoError(t, err)
	tab, address := visit(t, "index.html")
	tab.Until("checking.start")
	tab.Does(fmt.Sprintf(`{
		const dataTransfer = new DataTransfer();
		dataTransfer.items.add(new File([checking.decode(%q)], "prod.yaml.gz"));
		document.body.dispatchEvent(new DragEvent("drop", {dataTransfer, bubbles: true, cancelable: true}));
	}`, base64.StdEncoding.EncodeToString(dump)))
	tab.Until(`app.view() === "play" && app.result?.spec.main === "prod-copy.yaml" && document.body.textContent.includes("data-b1")`)
	tab.QuietBut(address)
}
