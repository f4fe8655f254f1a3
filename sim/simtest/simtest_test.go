package simtest

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/google/uuid"
	"github.com/stretchr/testify/require"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/rest"
	"k8s.io/klog/v2"
)

const web = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: web:1}]}
`

const (
	allReady   = "size(pods) == 2 && pods.all(p, p.ready)"
	configMaps = "/api/v1/namespaces/default/configmaps"
)

// send sends a request, and returns the body of the response.
func send(ctx context.Context, cfg *rest.Config, method, path, body string) (io.ReadCloser, error) {
	req, err := http.NewRequestWithContext(ctx, method, cfg.Host+path, strings.NewReader(body))
	if err != nil {
		return nil, err
	}
	req.Header.Set("Content-Type", "application/json")
	resp, err := cfg.Transport.RoundTrip(req)
	if err != nil {
		return nil, err
	} else if resp.StatusCode >= http.StatusBadRequest {
		return nil, errors.New(resp.Status)
	}
	return resp.Body, nil
}

// writer creates a ConfigMap of a random name about once a minute.
func writer(ctx context.Context, cfg *rest.Config) error {
	for {
		if _, err := send(ctx, cfg, http.MethodPost, configMaps, `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"`+uuid.NewString()+`"}}`); err != nil {
			return err
		}
		klog.FromContext(ctx).Info("Written")
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(time.Minute + time.Duration(rand.Int63n(1e9))):
		}
	}
}

// failure returns what a test says that must fail.
func failure(t *testing.T, test func(t testing.TB)) string {
	tried := &trial{TB: t}
	tried.whole(func() { test(tried) })
	require.True(t, tried.Failed())
	return strings.Join(tried.errors, "\n")
}

func TestTheSeedDecidesTheTrace(t *testing.T) {
	t.Parallel()
	hash := func(seed uint64) string {
		c := Options{Seed: seed}.Start(t, web)
		c.Go("writer", writer)
		c.Eventually(time.Minute, c.That(allReady))
		c.Kill("web-0")
		c.Run(10 * time.Minute)
		return c.End().Hash
	}
	require.Equal(t, hash(1), hash(1))
	require.NotEqual(t, hash(1), hash(2))
}

func TestTimePassesOnlyWhenTheTestSaysSo(t *testing.T) {
	t.Parallel()
	c := Start(t)
	woke := make(chan time.Time, 2)
	c.Go("sleeper", func(context.Context, *rest.Config) error {
		utilruntime.ErrorHandlers[1](context.Background(), nil, "") // it must not sleep until the real date
		time.Sleep(time.Hour)
		woke <- time.Now().UTC()
		return nil
	})
	time.Sleep(time.Millisecond) // the test's own timers work
	c.Run(time.Hour)
	require.Empty(t, woke)
	c.Run(time.Second)
	require.Len(t, woke, 1)
	require.Equal(t, time.Date(2000, 1, 1, 1, 0, 0, 1e6, time.UTC), <-woke)
	require.Equal(t, time.Hour+time.Second, c.Now())
}

func TestTheTestCanWatch(t *testing.T) {
	t.Parallel()
	c := Start(t)
	body, err := send(t.Context(), c.Config(), http.MethodGet, configMaps+"?watch=true&fieldSelector=metadata.name%3Dmine", "")
	require.NoError(t, err)
	_, err = send(t.Context(), c.Config(), http.MethodPost, configMaps, `{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"mine"}}`)
	require.NoError(t, err)
	line, err := bufio.NewReader(body).ReadString('\n')
	require.NoError(t, err)
	require.Contains(t, line, `"ADDED"`)

	c.End()
	_, err = send(t.Context(), c.Config(), http.MethodGet, configMaps, "")
	require.ErrorIs(t, err, errEnded)
}

func TestAProgramThatFailsAfterAFaultStartsAgain(t *testing.T) {
	c := Start(t)
	var starts []string
	c.Go("writer", func(ctx context.Context, cfg *rest.Config) error {
		starts = append(starts, time.Now().UTC().Format("04"))
		return writer(ctx, cfg)
	})
	c.Do("stop kube-apiserver for 65s")
	c.Run(5 * time.Minute)
	require.Equal(t, []string{"00", "01"}, starts)
}

func TestLeakedGoroutinesDoNoHarm(t *testing.T) {
	for range 2 {
		c := Start(t)
		c.Go("leaky", func(context.Context, *rest.Config) error {
			go func() {
				for range time.Tick(time.Second) {
				}
			}()
			return nil
		})
		c.Run(time.Minute)
		require.True(t, c.End().Passed())
	}
}

func TestFailures(t *testing.T) {
	program := func(run func() error) func(testing.TB) {
		return func(t testing.TB) {
			c := Start(t)
			c.Go("op", func(context.Context, *rest.Config) error { time.Sleep(time.Second); return run() })
			c.Run(time.Minute)
		}
	}
	for want, test := range map[string]func(testing.TB){
		"at 1.000 s: op panicked: boom":  program(func() error { panic("boom") }),
		"at 1.000 s: op failed: refused": program(func() error { return errors.New("refused") }),
		"a program panicked: caught":     program(func() error { defer utilruntime.HandleCrash(); panic("caught") }),
		"op has not returned 1m0s after": program(func() error { select {} }),
		"a program called klog.Fatal":    program(func() error { klog.Exit("lost"); return nil }),
		"nowhere.yaml":                   func(t testing.TB) { Start(t, "nowhere.yaml") },
		"manifest-2.yaml:7:3":            func(t testing.TB) { Start(t, web, strings.Replace(web, "selector", "selecter", 1)) },
		"Options.Scenario:1:1":           func(t testing.TB) { Options{Scenario: "clustr: {}"}.Start(t) },
		"call its End first":             func(t testing.TB) { Start(t); Start(t) },
		"time only goes forward":         func(t testing.TB) { Start(t).Run(-1) },
		"kill web-7: ":                   func(t testing.TB) { Start(t, web).Kill("web-7") },
		"no manifest defines the kind":   func(t testing.TB) { Start(t, "../../docs/operator/manifests/shop.yaml") },
		"Shake has no targets":           func(t testing.TB) { Start(t).Shake() },
		"after waiting for 5s: size(pods) == 3 does not hold": func(t testing.TB) {
			c := Start(t, web)
			c.Eventually(5*time.Second, c.That("size(pods) == 3"))
		},
		"at 8.000 s, and since 5.000 s": func(t testing.TB) {
			c := Start(t)
			c.Always(3*time.Second, c.That("now < 5.0 && now != 2.0"))
			c.Run(time.Minute)
		},
		`the expectation "empty" did not hold`: func(t testing.TB) {
			Options{Scenario: "expect: [{name: empty, always: size(pods) == 0}]"}.Start(t, web).Run(time.Minute)
		},
		"the invariant recovers is violated": func(t testing.TB) {
			c := Options{Scenario: "recovers: 2m"}.Start(t, web)
			c.Run(time.Minute)
			c.Do("crash-loop web-0")
			c.Run(5 * time.Minute)
		},
	} {
		require.Contains(t, failure(t, test), want)
	}
}

// inChild runs a test in a process of its own, where it calls test, which must fail. It returns the output.
func inChild(t *testing.T, test func(), env ...string) string {
	const child = "SIMTEST_CHILD"
	if os.Getenv(child) != "" {
		test()
		t.SkipNow()
	}
	cmd := exec.Command(os.Args[0], "-test.run="+pattern(t.Name()))
	cmd.Env = append(os.Environ(), append(env, child+"=1", DirVariable+"="+t.TempDir())...)
	out, err := cmd.CombinedOutput()
	require.Error(t, err, "%s", out)
	return string(out)
}

func TestExploreReportsTheSmallestFailure(t *testing.T) {
	test := func() {
		c := Start(t, web)
		c.Go("writer", writer)
		c.Explore(20, func(t testing.TB, c *Cluster) {
			c.Eventually(time.Minute, c.That(allReady))
			c.Always(20*time.Second, c.That(allReady))
			c.Shake("kill", "crashLoop", "dns")
		})
	}
	out := inChild(t, test, "GODEBUG=randseednop=1")
	for _, want := range []string{"needs 1 of the", "crashLoop: web-", "What happened:", `writer: "Written"`, SeedVariable + "=", "sim run "} {
		require.Contains(t, out, want)
	}
	require.NotContains(t, out, "but that")
	_, seed, _ := strings.Cut(out, SeedVariable+"=")
	seed, _, _ = strings.Cut(seed, " ")
	story := func(out string) string { return out[strings.Index(out, "\n"):strings.Index(out, "sim run ")] }
	require.Equal(t, story(out), story(inChild(t, test, SeedVariable+"="+seed)))
}

func TestASocketIsExplained(t *testing.T) {
	out := inChild(t, func() {
		c := Start(t)
		c.Go("server", func(context.Context, *rest.Config) error {
			listener, err := net.Listen("tcp", "127.0.0.1:0")
			if err == nil {
				_, err = listener.Accept()
			}
			return err
		})
		c.Run(time.Second)
	})
	require.Contains(t, out, "Turn off its servers")
	require.Contains(t, out, ".Accept(")
}

func TestReadsDirectories(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "web.yaml"), []byte(web), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kustomizeconfig.yaml"), []byte("nameReference: []\n"), 0o600))
	c := Start(t, dir, "../../docs/operator/manifests")
	require.Contains(t, c.Do("get mysqlclusters"), "shop")
	c.Eventually(time.Minute, c.That(allReady))
	require.Contains(t, c.Do("get pods"), "web-1")
}

func TestLargeDefinitionsAreServedWithoutAnObject(t *testing.T) {
	definition, err := os.ReadFile("../../docs/operator/manifests/crd.yaml")
	require.NoError(t, err)
	c := Start(t, strings.Replace(string(definition), "The desired", strings.Repeat("long ", 10_000), 1))
	_, err = send(t.Context(), c.Config(), http.MethodGet, "/apis/db.example.com/v1/mysqlclusters", "")
	require.NoError(t, err)
}

func TestAResourceMustFitItsSchema(t *testing.T) {
	for spec, want := range map[string]string{
		"{size: 1, annotations: {a: {b: c}}}": `spec.annotations.a in body must be of type string: "object"`,
		"{size: 1, anotations: {}}":           `did you mean "annotations"?`,
		"{}":                                  "spec.size: Required value",
	} {
		said := failure(t, func(t testing.TB) {
			Start(t, "../../docs/operator/manifests/crd.yaml", "apiVersion: db.example.com/v1\nkind: MysqlCluster\nmetadata: {name: shop}\nspec: "+spec)
		})
		require.Regexp(t, "manifest-2.yaml:4:.*refuses the MysqlCluster shop", said)
		require.Contains(t, said, want)
	}
}

func TestADirectoryWithoutManifestsIsRefused(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "kustomization.yaml"), []byte("resources: [bases/web.yaml]\n"), 0o600))
	require.Contains(t, failure(t, func(t testing.TB) { Start(t, dir) }), "has no manifests")
	require.NoError(t, os.Mkdir(filepath.Join(dir, "bases"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(dir, "bases", "web.yaml"), []byte(web), 0o600))
	require.Contains(t, failure(t, func(t testing.TB) { Start(t, dir) }), "such as "+filepath.ToSlash(dir)+"/bases")
}

func TestKindsOfKubernetesNeedNoDefinition(t *testing.T) {
	c := Start(t, "apiVersion: rbac.authorization.k8s.io/v1\nkind: Role\nmetadata: {name: reader}\n")
	require.True(t, c.End().Passed())
}

func TestShakeReachesDeployments(t *testing.T) {
	deployment := strings.Replace(web, "StatefulSet", "Deployment", 1)
	for _, kinds := range [][]string{{}, {"kubectl"}} {
		Start(t, deployment).Explore(4, func(t testing.TB, c *Cluster) {
			c.Eventually(time.Minute, c.That(allReady))
			c.Shake(kinds...)
			require.NotEmpty(t, c.shaking.steps)
			c.Eventually(15*time.Minute, c.That(allReady))
			c.Kill("one of pods with app=web")
		})
	}
	require.Contains(t, failure(t, func(t testing.TB) {
		c := Start(t, deployment)
		c.Eventually(time.Minute, c.That(allReady))
		c.Always(0, c.That(allReady))
		c.Shake("crashLoop")
	}), "does not hold")
}

func TestExploreRepeatsARefusalOfShake(t *testing.T) {
	for want, manifests := range map[string][]string{"Shake has no targets": nil, "is not a fault": {web}} {
		said := failure(t, func(t testing.TB) {
			Start(t, manifests...).Explore(2, func(_ testing.TB, c *Cluster) { c.Run(time.Second); c.Shake("kil") })
		})
		require.Contains(t, said, want)
		require.NotContains(t, said, "besides the seed")
	}
}

func TestExploreSavesAFailureThatDoesNotRepeat(t *testing.T) {
	dir, runs := t.TempDir(), 0
	t.Setenv(DirVariable, dir)
	said := failure(t, func(t testing.TB) {
		Options{Seed: 7}.Start(t, web).Explore(1, func(t testing.TB, c *Cluster) {
			if runs++; runs == 1 {
				c.Run(time.Minute)
				c.Kill("web-1")
				t.Error("only once")
			}
		})
	})
	require.Contains(t, said, "seed 7 passed when it was repeated")
	require.Contains(t, said, "only once")
	saved, err := os.ReadFile(filepath.Join(dir, t.Name()+"-seed-7.yaml"))
	require.NoError(t, err)
	for _, want := range []string{"kill: web-1", "sim run " + t.Name() + "-seed-7.yaml --seed 7\n", "checks of the Go test are not in this file", "SIMTEST_SEED=7 go test"} {
		require.Contains(t, string(saved), want)
	}
}

func TestTheLogNamesObjectsAndCountsRepeats(t *testing.T) {
	t.Setenv(LogVariable, "20")
	c := Start(t)
	c.Go("op", func(ctx context.Context, _ *rest.Config) error {
		for i := range 30 {
			klog.FromContext(ctx).WithValues("reconcileID", i, "name", fmt.Sprint("db-", min(i, 25))).Info("Failed")
		}
		return nil
	})
	c.Run(time.Second)
	lines := c.world.logLines()
	require.Len(t, lines, 20)
	require.Contains(t, lines[19], `op: "Failed" "name"="db-25" (5 times)`)

	t.Setenv(LogVariable, "all")
	require.Contains(t, failure(t, func(t testing.TB) { Start(t) }), "is not a number of lines")
}

func TestTheTestCanListEvents(t *testing.T) {
	const events = "/api/v1/namespaces/default/events"
	c := Start(t)
	c.Go("op", func(ctx context.Context, cfg *rest.Config) error {
		_, err := send(ctx, cfg, http.MethodPost, events,
			`{"apiVersion":"v1","kind":"Event","metadata":{"name":"e"},"reason":"Synced","involvedObject":{"kind":"Pod","namespace":"default","name":"p"}}`)
		return err
	})
	c.Run(time.Second)
	body, err := send(t.Context(), c.Config(), http.MethodGet, events, "")
	require.NoError(t, err)
	list, err := io.ReadAll(body)
	require.NoError(t, err)
	require.Contains(t, string(list), "Synced")
}

func TestShakeTakesAnEmptyListForNone(t *testing.T) {
	c := Start(t, web)
	c.Eventually(time.Minute, c.That(allReady))
	c.Shake([]string{}...)
	require.NotEmpty(t, c.shaking.steps)
}
