package manual

import (
	"bytes"
	"compress/flate"
	"encoding/base64"
	"encoding/json"
	"html"
	"io/fs"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/docs"
	"statefulsim/scenarios"
	"statefulsim/sim/ui/reference"
)

var address = regexp.MustCompile(` (?:href|src)="([^"]*)"`)

func referencesOf(page []byte) (all []string) {
	for _, found := range address.FindAllSubmatch(page, -1) {
		all = append(all, html.UnescapeString(string(found[1])))
	}
	return all
}

// specOf reads a fragment as the simulator's page does.
func specOf(t *testing.T, fragment string) spec {
	asked, err := url.ParseQuery(fragment)
	require.NoError(t, err)
	if !asked.Has("s") {
		return spec{Main: asked.Get("scenario") + ".yaml", Variant: asked.Get("variant"), Seed: asked.Get("seed"), Kubernetes: asked.Get("kubernetes")}
	}
	packed, err := base64.RawURLEncoding.DecodeString(asked.Get("s"))
	require.NoError(t, err)
	var link struct{ Spec spec }
	require.NoError(t, json.NewDecoder(flate.NewReader(bytes.NewReader(packed))).Decode(&link))
	return link.Spec
}

func opens(t *testing.T, s spec) error {
	if text, own := s.Files[s.Main]; own {
		require.NotEmpty(t, editing(text))
		return nil
	}
	if s.Seed != "" {
		if _, err := strconv.ParseUint(s.Seed, 10, 64); err != nil {
			return err
		}
	}
	_, err := scenarios.LoadFS(scenarios.Library(), s.Main, scenarios.Choice{Set: s.Set, Variants: strings.Fields(s.Variant), Kubernetes: strings.Fields(s.Kubernetes)})
	return err
}

func TestEveryLinkLeadsSomewhere(t *testing.T) {
	files, err := Files("")
	require.NoError(t, err)
	opened := map[string]bool{}
	for name, page := range files {
		for _, to := range referencesOf(page) {
			file, anchor, _ := strings.Cut(to, "#")
			switch {
			case strings.HasPrefix(to, "https://"), to == "data:,", to == "../index.html", to == "../learn/index.html":
			case strings.HasPrefix(to, simulator):
				if !opened[anchor] {
					assert.NoError(t, opens(t, specOf(t, anchor)), "%s links to %s", name, to)
				}
				opened[anchor] = true
			case file == "":
				assert.True(t, bytes.Contains(page, []byte(` id="`+anchor+`"`)), "%s links to %s", name, to)
			default:
				assert.True(t, len(files[file]) > 0 && (anchor == "" || bytes.Contains(files[file], []byte(` id="`+anchor+`"`))), "%s links to %s", name, to)
			}
		}
		if strings.HasSuffix(name, ".html") {
			inline := strings.ReplaceAll(string(page), `<script src="reference.js">`, "")
			assert.NotRegexp(t, `<script|<style|<[^>]* (style|on\w+)=`, inline, "the policy would refuse a part of %s", name)
		}
	}
	assert.Greater(t, len(opened), 50)
	assert.Contains(t, string(files["scenarios.html"]), "Open in the browser's editor")

	pages, err := fs.Glob(docs.Files, "*.md")
	require.NoError(t, err)
	for _, page := range pages {
		assert.Equal(t, !slices.Contains(forDevelopers, page), strings.Contains(index, "("+page+")"), "whether index.md links to %s", page)
	}
	databases, err := fs.Glob(docs.Files, "databases/*.md")
	require.NoError(t, err)
	require.NotEmpty(t, databases)
	for _, page := range databases {
		assert.Contains(t, referencesOf(files["databases.html"]), nameOf(page))
	}
}

func TestWhatOpensInTheBrowser(t *testing.T) {
	const whole = "for: 1m\nmanifests: [manifests/mysql.yaml]\n"
	crash := spec{Main: "primary-crash.yaml"}
	for markdown, want := range map[string][]spec{
		"`primary-crash`":                        {crash},
		"[it](../scenarios/primary-crash.yaml)":  {crash},
		"`sim tui scenarios/primary-crash.yaml`": {crash},
		"`sim run\nzookeeper`":                   {{Main: "zookeeper.yaml"}},
		"```sh\nsim why mysql-0 split-vote --variant a=b --seed=7 # not primary-crash\ngo run ./cmd/sim run primary-crash | jq\nsim rehearse primary-crash\n```": {
			{Main: "split-vote.yaml", Variant: "a=b", Seed: "7"}, crash},
		"`sim run primary-crash --set for=90s`": {{Main: "primary-crash.yaml", Set: []string{"for=90s"}}},
		"```yaml\n" + whole + "```":             {{Main: "example.yaml", Files: map[string]string{"example.yaml": whole}}},

		"```yaml\nsteps: [{at: 1s, kill: db-0}]\n```":                         nil,
		"`sim run mine.yaml`, `sim run primary-crash-seed-10.yaml`":           nil,
		"the preset `zookeeper`, the drill `zone-outage`":                     nil,
		"[`primary-crash`](https://example.org), <!-- sim run split-vote -->": nil,
	} {
		files, err := filesOf(fstest.MapFS{}, markdown)
		require.NoError(t, err)
		var got []spec
		for _, to := range referencesOf(files["index.html"]) {
			if fragment, is := strings.CutPrefix(to, simulator); is {
				got = append(got, specOf(t, fragment))
			}
		}
		assert.Equal(t, want, got, markdown)
	}
}

func TestLinksAreRelativeToTheirPage(t *testing.T) {
	files, err := filesOf(fstest.MapFS{
		"a.md":     {Data: []byte("# A")},
		"in/a.md":  {Data: []byte("# Another A")},
		"in/b.md":  {Data: []byte("[up](../a.md#a) [beside](a.md) ![p](p.svg) [run](../../scenarios/primary-crash.yaml)")},
		"in/p.svg": {Data: []byte("<svg/>")},
	}, "[b](in/b.md)")
	require.NoError(t, err)
	assert.Subset(t, referencesOf(files["in-b.html"]), []string{"a.html#a", "in-a.html", "in-p.svg", choice{name: "primary-crash"}.address()})
}

func TestPages(t *testing.T) {
	files, err := filesOf(fstest.MapFS{
		"a.md":     {Data: []byte("# A `<b>`\n\n## Twice\n\n## Twice\n\n[back](a.md#twice-1) <script>alert(1)</script>")},
		"ci/x.yml": {Data: []byte("a: <b>\n")},
		"p.svg":    {Data: []byte("<svg/>")},
	}, "[a](a.md), [x](ci/x.yml), [code](../sim/doc.go), ![picture](p.svg)")
	require.NoError(t, err)
	assert.Contains(t, string(files["index.html"]), `<a href="a.html">a</a>, <a href="ci-x.yml.html">x</a>, code (in the source), <img src="p.svg" alt="picture">`)
	assert.Contains(t, string(files["a.html"]), "<title>A &lt;b&gt; · sim</title>")
	assert.Contains(t, string(files["a.html"]), `<h2 id="twice-1">`)
	assert.NotContains(t, string(files["a.html"]), "<script")
	assert.Contains(t, string(files["ci-x.yml.html"]), "<pre><code>a: &lt;b&gt;\n</code></pre>")
	assert.Equal(t, "<svg/>", string(files["p.svg"]))
}

func TestReference(t *testing.T) {
	files, err := filesOf(fstest.MapFS{}, "`sim explain faults`, `sim explain\nrate`, `sim explain NAME…`, `sim explain kube_pod_labels`")
	require.NoError(t, err)
	assert.Contains(t, string(files["index.html"]), `<a href="reference.html#fault"><code>`)
	assert.Contains(t, string(files["index.html"]), `<a href="reference.html#key-clients.rate"><code>`)
	assert.Equal(t, 2, bytes.Count(files["index.html"], []byte(`<a href="reference.html"><code>`)))

	ids := map[string]int{}
	for _, found := range regexp.MustCompile(` id="([^"]*)"`).FindAllSubmatch(files[referencePage], -1) {
		ids[string(found[1])]++
	}
	for e := range reference.Load().All() {
		assert.Equal(t, 1, ids[idOf(e.Ref())], e.Ref())
	}
}
