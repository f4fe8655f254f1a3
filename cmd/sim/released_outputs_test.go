package main

import (
	"bytes"
	"encoding/json"
	"encoding/xml"
	"fmt"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/common/expfmt"
	"github.com/prometheus/common/model"
	"github.com/rogpeppe/go-internal/testscript"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/sim/serve/launch"
)

// A key that is still in a Go type can be missing from what a command prints, so this test runs the commands.
func TestReleasedOutputs(t *testing.T) {
	for name, line := range map[string]string{
		"run":        "run primary-crash --format json",
		"repeat":     "run ordered-start --repeat 2 --format json",
		"alerts":     "run dead-node-terminating-forever --variant bug --alerts rules.yaml --format json",
		"trace":      "run primary-crash --trace -",
		"diff":       "diff dead-node-terminating-forever --variant bug --variant cure --format json",
		"why":        "why dead-node-terminating-forever --variant bug --format json",
		"rehearse":   "rehearse recovery-drill --variant bug --format json",
		"explore":    "explore primary-crash --seeds 1 --results -",
		"sweep":      "sweep sweep.yaml --events short --target db-0 --format json",
		"check":      "check repository/db.yaml --drills delete,drain --fix --format json",
		"sarif":      "check repository/db.yaml --drills delete --format sarif",
		"repository": "check repository --drills delete --format json",
		"junit":      "check repository --drills delete --format junit",
		"against":    "check repository/db.yaml --against before.yaml --drills delete --format json",
		"failures":   "check --from dump.yaml --format json",
		"metrics":    "check --from dump.yaml --format prometheus",
		"what-if":    "what-if --from dump.yaml --seeds 1 drain a --format json",
		"upgrade":    "what-if upgrade pool=work --from dump.yaml --provider kubeadm --seeds 1 --format json",
		"explain":    "explain fault partition --format json",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			cmd := exec.Command("sim", strings.Fields(line)...)
			cmd.Dir, cmd.Stderr = t.TempDir(), t.Output()
			require.NoError(t, os.CopyFS(cmd.Dir, os.DirFS(releasedDir+"/inputs")))
			require.NoError(t, os.Mkdir(filepath.Join(cmd.Dir, "repository", ".git"), 0o755))
			out, err := cmd.Output()
			require.NotEmpty(t, out, err)

			found := offers{}
			found.add("exit code", fmt.Sprint(cmd.ProcessState.ExitCode()))
			switch name {
			case "metrics":
				found.addMetrics(t, out)
			case "junit":
				found.addSuites(t, out)
			default:
				found.addDocuments(t, "", out)
			}
			found.keepPromises(t, "outputs/"+name)
		})
	}
}

func (o offers) addMetrics(t *testing.T, text []byte) {
	parser := expfmt.NewTextParser(model.LegacyValidation)
	families, err := parser.TextToMetricFamilies(bytes.NewReader(text))
	require.NoError(t, err)
	for name, family := range families {
		for _, metric := range family.Metric {
			for _, label := range metric.Label {
				o.add(name, label.GetName())
			}
		}
	}
}

func (o offers) addSuites(t *testing.T, text []byte) {
	var document struct {
		Suites []struct {
			Name string `xml:"name,attr"`
		} `xml:"testsuite"`
	}
	require.NoError(t, xml.Unmarshal(text, &document))
	for _, suite := range document.Suites {
		o.add("suite", suite.Name)
	}
}

// addDocuments adds the path and the type of each value in a stream of JSON documents.
func (o offers) addDocuments(t *testing.T, prefix string, text []byte) {
	for decoder := json.NewDecoder(bytes.NewReader(text)); decoder.More(); {
		var document any
		require.NoError(t, decoder.Decode(&document))
		o.addValue(prefix, document)
	}
}

func (o offers) addValue(path string, value any) {
	switch value := value.(type) {
	case nil: // a script cannot tell it from a missing key
	case map[string]any:
		for key, field := range value {
			o.addValue(path+"."+key, field)
		}
	case []any:
		o.add(path + "[]")
		for _, item := range value {
			o.addValue(path+"[]", item)
		}
	default:
		o.add(path, fmt.Sprintf("%T", value))
	}
}

func TestReleasedRoutes(t *testing.T) {
	server := startServer(t)
	found := offers{}
	call := func(method, path, body string) []byte {
		req, err := http.NewRequest(method, server+path, strings.NewReader(body))
		require.NoError(t, err)
		req.Header.Set("Content-Type", "application/json")
		resp, err := http.DefaultClient.Do(req)
		require.NoError(t, err)
		defer resp.Body.Close()
		answer, err := io.ReadAll(resp.Body)
		require.NoError(t, err)
		require.Less(t, resp.StatusCode, 300, "%s %s: %s", method, path, answer)
		found.add(method, path)
		return answer
	}
	control := func(method, path, body string) { found.addDocuments(t, method+" "+path+" ", call(method, path, body)) }

	control("POST", "/sim/time", `{"step": "70s", "speed": "paused"}`)
	control("POST", "/sim/do", `{"line": "crash the node of mysql-0 for 30s"}`)
	control("GET", "/sim/status", "")
	control("GET", "/sim/moments", "")
	for _, path := range []string{"/healthz", "/livez", "/readyz", "/api/v1/namespaces/default/pods/mysql-1"} {
		call("GET", path, "")
	}
	var root metav1.RootPaths
	require.NoError(t, json.Unmarshal(call("GET", "/", ""), &root))
	for _, path := range root.Paths {
		var list metav1.APIResourceList
		require.NoError(t, json.Unmarshal(call("GET", path, ""), &list), path)
		for _, resource := range list.APIResources {
			for _, verb := range resource.Verbs {
				found.add(path+"/"+resource.Name, verb)
			}
		}
	}
	control("POST", "/sim/stop", "{}")
	found.keepPromises(t, "routes")
}

// startServer starts "sim serve", and returns its URL.
func startServer(t *testing.T) (url string) {
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	cmd := exec.CommandContext(t.Context(), "sim", "serve", "primary-crash", "--speed=paused", "--no-save", "--kubeconfig", kubeconfig)
	cmd.Stderr = t.Output()
	require.NoError(t, cmd.Start())
	t.Cleanup(func() { _ = cmd.Wait() }) // it has stopped, or the context has killed it
	require.Eventually(t, func() bool {
		client, _, err := launch.Find("", kubeconfig)
		if err == nil {
			url = client.URL
		}
		return err == nil
	}, time.Minute, 10*time.Millisecond)
	return url
}

// Each script has files as users of the commit in its name stored them. Never edit those files.
func TestReleasedFiles(t *testing.T) {
	testscript.Run(t, testscript.Params{
		Dir:  releasedDir + "/stored",
		Cmds: map[string]func(*testscript.TestScript, bool, []string){"code": code},
	})
}
