package tui

import (
	"cmp"
	"time"

	"charm.land/lipgloss/v2"

	"statefulsim/sim/record"
	"statefulsim/sim/view/story"
)

// Look is how programs draw on a terminal.
type Look struct {
	Dark, Colours bool // whether the terminal has a dark background, and colours
	Chinese       bool // whether the words of pictures are Chinese
}

// Styles are the styles of text around a picture.
type Styles struct{ Strong, Faint, Good, Warn, Bad, Cursor lipgloss.Style }

// Styles returns the styles of a look.
func (l Look) Styles() Styles {
	t := newTheme(l.Dark, l.Colours)
	return Styles{t.strong, t.faint, t.good, t.warn, t.bad, t.cursor}
}

// Picture draws the subject and the clients of a recording at any instant. Unlike the panes, it does not show what comes later.
type Picture struct {
	view  view
	story *indexedStory
}

// NewPicture prepares pictures of a recording.
func NewPicture(rec *record.Recording, look Look) *Picture {
	p := &Picture{story: indexStory(rec)}
	p.view = view{story: p.story.Story, ledgers: p.story.ledgers, memo: &memo{}, picture: true}
	p.Look(look)
	return p
}

// Look changes how the pictures look.
func (p *Picture) Look(l Look) {
	p.view.theme, p.view.words = newTheme(l.Dark, l.Colours), nil
	if l.Chinese {
		p.view.words = chinese
	}
}

// Draw returns at most height lines, each at most as wide as width.
func (p *Picture) Draw(at time.Duration, width, height int) []string {
	if width < 1 || height < 1 {
		return nil
	}
	p.view.at = min(max(at, 0), p.story.end())
	p.view.scene, p.view.seq = p.story.At(p.view.at), p.story.last(p.view.at)
	if p.story.world.Several() {
		return p.drawClusters(p.view.at, width, height)
	}
	subject := p.story.SubjectAt(p.view.at)
	if subject == story.Writes {
		return p.drawCluster(width, height)
	}
	return p.drawSubject(subject, width, height)
}

// drawSubject draws the picture of a subject above the clients. A high picture has the cluster between them.
func (p *Picture) drawSubject(subject story.Subject, width, height int) []string {
	const clusterHeight = 10
	draw := drawSubject
	if subject == story.Election {
		draw = drawRaft
	}
	p.view.pictures.show(subject)
	clients := p.view.draw(p.clients(width), width, height/4).lines
	lines := draw(&p.view, width, height-len(clients)).lines
	if left := height - len(lines); left >= clusterHeight+len(clients) {
		return append(lines, p.drawCluster(width, left)...)
	}
	return append(lines, clients...)
}

// drawCluster draws the nodes with their pods and volumes, the Services, and the clients with their requests so far.
func (p *Picture) drawCluster(width, height int) []string {
	c := newCluster(&p.view, width)
	first := c.first(height)
	parts := []section{
		{rows: c.roughly(first), least: max(1, height/3)},
		{rows: c.truthRows(), least: 1},
		{rows: c.unboundRows(), least: 1},
		{rows: c.serviceRows(), least: 1},
		{rows: p.clients(width), least: max(2, height/4)},
	}
	for detail := first + 1; len(parts[0].rows) > share(height, parts)[0] && detail <= briefest; detail++ {
		parts[0].rows = c.roughly(detail)
	}
	var rows []row
	for i, n := range share(height, parts) {
		rows = append(rows, most(parts[i].rows, n, p.view.theme.styles.faint)...)
	}
	return p.view.draw(rows, width, height).lines
}

// clients has two lines for each client: how its requests went, and when.
func (p *Picture) clients(width int) (rows []row) {
	clients := p.view.wholeRun(width)
	for i := range clients {
		c := &chart{view: &p.view, client: &clients[i], spec: i, width: width, soFar: p.view.soFar()[i].Buckets[0]}
		now, heights := c.column(), c.heights()
		rows = append(rows, c.head(), strip(min(now+1, len(heights)), func(x int) (string, style) {
			if failed, look := c.worst(x); failed != " " {
				return failed, look
			}
			return heights[x], p.view.theme.styles.good
		}))
	}
	return rows
}

// in returns a word of the panes in the language of the view. Words that Kubernetes itself shows stay as they are.
func (v *view) in(phrase string) string { return cmp.Or(v.words[phrase], phrase) }

// remark returns a note in the language of the view.
func (v *view) remark(r story.Remark) string { return v.in(r.Phrase) + r.Names }

// chinese has the words of the cluster and the clients in Chinese. A key that ends with a space is followed by names.
var chinese = map[string]string{
	"no power": "断电", "reboots": "重启中", "is off": "已关机", "is gone": "已消失", "no Node object": "没有 Node 对象", "cordoned": "不可调度", "taint ": "污点 ",
	"not Ready": "未就绪", "for ": "已有 ", "not running: its machine is off": "没在运行：机器已关", "not running: its machine is starting": "没在运行：机器启动中", "runs twice: on ": "同时跑在 ",
	"takes writes, as does ": "在接受写入，同时还有 ", "primary": "主库", "replica": "从库", "still runs, though deleted": "已删除，却还在运行",
	"process dead": "进程已死", "process frozen": "进程卡死", "Kubernetes has not noticed": "Kubernetes 还没发现", "ex-primary": "前主库", "takes no writes": "不接受写入",
	"still running": "仍在运行", "Kubernetes cannot see it": "Kubernetes 看不到它", "no pod yet": "还没有 Pod",
	"no claim": "没有 PVC", "on ": "挂在 ", "detaching": "卸载中", "attaching": "挂载中", "detached": "未挂载",
	"not mounted": "未挂载",
	"no node":     "无节点", "no pod": "无 Pod", "gone": "已消失", "reads": "读", "writes": "写", "ok": "成功", "lost": "丢失", "failed": "失败", "unknown": "未知",
}
