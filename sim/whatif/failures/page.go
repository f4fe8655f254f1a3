package failures

import (
	"cmp"
	"crypto/sha256"
	_ "embed"
	"encoding/base64"
	"fmt"
	"html"
	"io"
	"maps"
	"slices"
	"strings"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/controller/words"
	"statefulsim/sim/engine/defect"
	"statefulsim/sim/internal/kubecmd"
)

//go:embed page.css
var style string

// page is a page being written.
type page struct {
	strings.Builder
	*Table
	results map[Failure]Result
	places  map[string]int // of the findings, by id
}

// add writes markup in which each %s stands for text.
func (p *page) add(markup string, texts ...string) {
	escaped := make([]any, len(texts))
	for i, text := range texts {
		escaped[i] = html.EscapeString(words.Printable(text))
	}
	fmt.Fprintf(p, markup+"\n", escaped...)
}

// Page writes a page without scripts: a map of zones and nodes by what their loss costs, and all findings. The error is that of w.
func (t *Table) Page(w io.Writer) error {
	p := &page{Table: t, results: map[Failure]Result{}, places: map[string]int{}}
	for _, r := range t.Failures {
		p.results[r.Failure] = r
	}
	for i, f := range t.Findings {
		p.places[f.ID] = i
	}
	sum := sha256.Sum256([]byte(style))
	p.add(`<!doctype html><html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">`)
	p.add(`<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'sha256-%s'">`, base64.StdEncoding.EncodeToString(sum[:]))
	p.add(`<title>Single failures of %s</title>`, t.Cluster.Name)
	p.WriteString("<style>" + style + "</style>\n")
	p.add(`<h1>%s: %s</h1>`, t.mark(), t.summary())
	p.list(defect.Title, t.Bugs.Entries())
	var broken []string
	for _, b := range t.Cluster.Broken {
		broken = append(broken, b.String()+" — "+b.id())
	}
	p.list("Already broken", broken)
	p.drawMap()
	for _, section := range sections(t.Findings) {
		p.add(`<h2>%s</h2>`, section.title)
		for i := range section.findings {
			p.finding(&section.findings[i])
		}
	}
	p.failures()
	if t.needsContext() {
		p.add(`<p>%s</p>`, cmdline.ContextHint)
	}
	p.list("Limits and assumptions", append(t.notes(), t.Assumed...))
	p.add(`</html>`)
	_, err := io.WriteString(w, p.String())
	return err
}

func (p *page) list(title string, items []string) {
	if len(items) > 0 {
		p.add(`<h2>%s</h2><ul>`, title)
		for _, item := range items {
			p.add(`<li>%s</li>`, item)
		}
		p.add(`</ul>`)
	}
}

// drawMap draws each zone with its nodes, the costliest first.
func (p *page) drawMap() {
	p.add(`<h2>What each loss costs</h2><p><span class="cost data-loss">data-loss</span> data is deleted or left behind;
<span class="cost outage">outage</span> a workload is down or has no majority;
<span class="cost blocked">blocked</span> the drain does not end; <span class="cost short">short</span> pods do not come back.</p><div class="map">`)
	zones := map[string][]Node{}
	for _, node := range p.Cluster.Nodes {
		zones[node.Zone] = append(zones[node.Zone], node)
	}
	worst := func(n Node) int {
		return min(p.results[Failure{LoseNode, n.Name}].Cost.rank(), p.results[Failure{Drain, n.Name}].Cost.rank())
	}
	for _, zone := range slices.Sorted(maps.Keys(zones)) {
		p.add(`<div class="zone"><table><caption>%s`, cmp.Or(zone, "no zone"))
		p.cost(Failure{LoseZone, zone}, "not played")
		p.add(`</caption><thead><tr><th>node</th><th>lost</th><th>drained</th></tr></thead>`)
		for _, node := range slices.SortedStableFunc(slices.Values(zones[zone]), func(a, b Node) int { return worst(a) - worst(b) }) {
			p.add(`<tr><th scope="row">%s</th>`, node.Name)
			for _, kind := range []Kind{LoseNode, Drain} {
				p.add(`<td>`)
				p.cost(Failure{kind, node.Name}, map[bool]string{true: "not played", false: "not Ready"}[node.Ready])
				p.add(`</td>`)
			}
			p.add(`</tr>`)
		}
		p.add(`</table></div>`)
	}
	p.add(`</div>`)
}

// cost draws that of a failure, as a link to its causes.
func (p *page) cost(f Failure, unplayed string) {
	switch r, played := p.results[f]; {
	case !played:
		p.add(`<span class="cost unplayed">%s</span>`, unplayed)
	case len(r.Causes) == 0:
		p.add(`<span class="cost none">fine</span>`)
	default:
		p.add(`<a class="cost %s" href="#%s-%s" title="%s">%[1]s</a>`, string(r.Cost), string(f.Kind), f.Target, strings.Join(r.Causes, ", "))
	}
}

func (p *page) finding(f *Finding) {
	p.add(`<article id="cause-%s"><h3>%s</h3><p><span class="cost %s">%[3]s</span> <code>%[4]s</code></p>`,
		fmt.Sprint(p.places[f.ID]), f.Says+acceptedAs(f.Accepted), string(f.Cost), f.ID)
	for _, s := range f.stories() {
		if s.cause != f.Says {
			p.add(`<p><b>%s.</b></p>`, s.cause)
		}
		if p.add(`<p>%s %s</p>`, s.consequence(0), s.remedy); s.message != "" {
			p.add(`<p><small>The scheduler says: %s</small></p>`, s.message)
		}
		if len(s.commands) > 0 {
			p.add(`<pre>%s</pre>`, strings.Join(kubecmd.Chain(s.commands), " "))
		}
	}
	p.add(`</article>`)
}

// failures lists the causes of each failure, which the map links to.
func (p *page) failures() {
	title := `<h2>By failure</h2>`
	for _, r := range p.Failures {
		if len(r.Causes) == 0 {
			continue
		}
		p.add(title+`<article id="%s-%s"><h3>%[1]s %[2]s</h3>`, string(r.Kind), r.Target)
		for _, id := range r.Causes {
			cases := p.Findings[p.places[id]].Cases
			c := &cases[slices.IndexFunc(cases, func(c Case) bool { return c.Failure == r.Failure })]
			p.add(`<p><a href="#cause-%s">%s</a>. It %s.</p>`, fmt.Sprint(p.places[id]), c.Cause.String(), c.Result())
		}
		p.add(`</article>`)
		title = ""
	}
}
