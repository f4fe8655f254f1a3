package web_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lessons"
	"statefulsim/sim/internal/browser"
	"statefulsim/sim/ui/web"
	"statefulsim/sim/ui/web/wasm"
	"statefulsim/sim/ui/workshop/site"
)

const (
	theLesson  = "disk-of-a-dead-node"
	taskEditor = `document.querySelector("#solution .editor").shadowRoot`
)

// addLesson puts a course of one lesson into a site, and returns its task. The whole course takes twenty seconds.
func addLesson(t *testing.T, all *web.Site) *lang.Task {
	run, err := lessons.Load(theLesson)
	require.NoError(t, err)
	course := &site.Site{Seed: 1, Hosted: true, Chapters: []site.Chapter{{Lessons: []site.Lesson{{Name: theLesson, Command: "sim learn " + theLesson, Run: run}}}}}
	page, err := course.Lesson(t.Context(), 0)
	require.NoError(t, err)
	require.NoError(t, all.AddCourse(course, []site.Page{*page}))
	return &run.Lesson.Task
}

// learner is somebody who takes the lesson.
type learner struct {
	*testing.T
	*browser.Tab
	address string
}

func (l learner) click(selector string) { l.Do(chromedp.Click(chromedp.CSS(selector))) }

func (l learner) reads(selector string) string {
	return browser.JS[string](l.Tab, `document.querySelector("`+selector+`").innerText`)
}

// opens opens a page of the site, and waits for an element of it.
func (l learner) opens(page, selector string) {
	l.Do(chromedp.Navigate(l.address+page), chromedp.WaitVisible(chromedp.CSS(selector)))
}

func (l learner) seesTheEditor() {
	l.Until(taskEditor + `.querySelector(".cm-line.marked").textContent === "steps:"`)
}

// types puts a step first among the steps of the starter.
func (l learner) types(step string) {
	l.click("#start-over")
	l.Does(`{ const view = codemirror.EditorView.findFromDOM(` + taskEditor + `.querySelector(".cm-editor"));
		view.dispatch({selection: {anchor: data.task.starter.indexOf("\nsteps:") + 7}, scrollIntoView: true}); view.focus() }`)
	_, err := chromedp.Call(l.Ctx, input.InsertText, input.InsertTextParams{Text: "\n  - " + step}) // as the keyboard of a phone does
	require.NoError(l, err)
	l.Until(`byId("file").lastChild.data === data.task.starter.replace("\nsteps:", "\nsteps:\n  - ` + step + `")`)
}

func (l learner) checks() string {
	l.click("#solve")
	l.Until(`document.querySelector("#verdict .verdict")`)
	return l.reads("#judged")
}

func TestTheCourse(t *testing.T) {
	all := newSite(t)
	task := addLesson(t, all)
	require.NoError(t, all.AddManual())
	address := serve(t, written(t, all)).URL + "/"
	l := learner{t, open(t, address+"learn/index.html"), address}
	l.Does(`localStorage.setItem("sim-learn:` + theLesson + `", '{"reached":3,"answer":0,"hints":1,"solved":false}')`) // as pages without the simulator keep it
	l.opens("learn/"+theLesson+".html#task", "#solve")
	l.seesTheEditor()
	require.Contains(t, l.reads("#task"), task.Hints[0]["en"])
	require.NotContains(t, l.reads("#task"), "out-of-service=", "the prepared changes would give the solution away")

	l.types("{at: 150s, kubectl: taint node big node.kubernetes.io/out-of-service=nodeshutdown:NoExecute}")
	l.Does(`byId("solve").click(); byId("solve").click()`)
	l.Until(`byId("verdict").innerText === "The check was stopped."`)
	require.Regexp(t, `(?s)✓ Seed 1.*✓ Seed 5.*olved: everything held in 5 runs`, l.checks())

	l.types("{at: 150s, kubectl: delete pod db-0, nmae: again}")
	l.Until(taskEditor + `.querySelector(".cm-lintRange-error").textContent === "nmae"`)

	l.click("header [data-to=zh]")
	l.types("{at: 170s, kubectl: delete pod db-0 --force --grace-period=0}")
	verdict := l.checks()
	require.Contains(t, verdict, "✗ 种子 1")
	require.Contains(t, verdict, "新的 Pod 等的还是同一块磁盘。")
	l.click("header [data-to=en]")
	require.Contains(t, l.reads("#judged"), "The next pod waits for the same disk.")
	l.click("header [data-to=zh]")
	watch := browser.JS[string](l.Tab, `byId("watch-run").getAttribute("href")`)

	l.Do(chromedp.Reload())
	l.Until(taskEditor + `.textContent.includes("at: 170s")`)
	require.Contains(t, l.reads("#judged"), "新的 Pod 等的还是同一块磁盘。", "the verdict outlives the page")
	require.Equal(t, watch, browser.JS[string](l.Tab, `byId("watch-run").getAttribute("href")`))
	l.opens("learn/index.html", ".lessons .done")

	l.opens("docs/scenarios.html", "p.open a")
	l.click("p.open a")
	l.Do(chromedp.WaitVisible(chromedp.CSS("#link-run")))
	require.Contains(t, browser.JS[string](l.Tab, `app.spec.files[app.spec.main]`), "title: The leader of etcd is killed")
	require.Equal(t, "zh", browser.JS[string](l.Tab, "app.language"))

	l.Does(`window.confirm = () => true; location.href = "learn/` + watch + `"`)
	l.Until(`app.result.summary.pass === false && app.result.steps.some((step) => step.at >= 170e6)`)
	require.Contains(t, l.reads("#notices"), "题目还没解决")
	l.QuietBut(address)
	require.Empty(t, browser.JS[[]string](l.Tab, `byId("forget").click(); Object.keys(localStorage).filter((key) => key.startsWith("sim-learn"))`))
}

func TestTheCourseWithoutTheSimulator(t *testing.T) {
	all := mockSite(t, 1)
	addLesson(t, all)
	dir := written(t, all)
	require.NoError(t, os.RemoveAll(filepath.Join(dir, wasm.Dir)))
	l := learner{T: t, Tab: open(t, "file://"+filepath.ToSlash(dir)+"/learn/"+theLesson+".html")}
	l.Until(`simulator.state === "failed"`)
	l.Does(`enter("task")`)
	l.click(".tries [data-solves] .try")
	require.True(t, browser.JS[bool](l.Tab, `byId("solver").hidden && byId("download").checkVisibility()`))
}
