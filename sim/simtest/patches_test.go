package simtest

import (
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/remotecommand"
)

var injected = Options{InjectedDialer: true}

// untouchedListener returns an address on loopback, and fails the test if anything connects to it.
func untouchedListener(t *testing.T) string {
	listener, err := net.ListenTCP("tcp", &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1)})
	require.NoError(t, err)
	t.Cleanup(func() {
		defer listener.Close()
		require.NoError(t, listener.SetDeadline(time.Now().Add(50*time.Millisecond)))
		_, err := listener.Accept()
		require.ErrorIs(t, err, os.ErrDeadlineExceeded, "a program reached the machine")
	})
	return listener.Addr().String()
}

func TestAMisspeltSwitchIsRefused(t *testing.T) {
	t.Setenv(PatchesVariable, "of")
	require.Contains(t, failure(t, func(t testing.TB) { Start(t) }), "use on, net or off")
}

func TestTheEndOfAClusterRestoresThePatches(t *testing.T) {
	before := rand.Reader
	Start(t).End()
	require.Equal(t, before, rand.Reader)
	_, err := net.Dial("none", "")
	require.ErrorAs(t, err, new(net.UnknownNetworkError))
}

func TestTheInjectedDialerReachesOnlyPods(t *testing.T) {
	for _, mode := range []string{"on", "net", "off"} {
		t.Run(mode, func(t *testing.T) {
			t.Setenv(PatchesVariable, mode)
			machine := untouchedListener(t)
			c := injected.Start(t, played)
			c.Play("app=db", counting)
			c.Run(3 * time.Minute)
			get := func(address string) (string, error) {
				return asProgram(c, func(ctx context.Context, cfg *rest.Config) (string, error) {
					pod := &rest.Config{Host: "http://" + address, Transport: &http.Transport{DialContext: cfg.Dial}}
					body, err := send(ctx, pod, http.MethodGet, "/", "")
					if err != nil {
						return "", err
					}
					defer body.Close()
					text, err := io.ReadAll(body)
					return string(text), err
				})
			}
			_, err := get(machine)
			require.ErrorIs(t, err, errRefused)
			answer, err := get("db-1.db:8008")
			require.NoError(t, err)
			require.Equal(t, "db-1 1", answer)
		})
	}
}

func TestNothingStartsOnAnUndivertedNetwork(t *testing.T) {
	t.Setenv(PatchesVariable, "off")
	machine := untouchedListener(t)
	dial := func(context.Context, *rest.Config) error {
		_, err := net.Dial("tcp", machine)
		return err
	}
	for _, test := range []func(testing.TB){
		func(t testing.TB) { Start(t).Go("operator", dial) },
		func(t testing.TB) { Start(t, played).Play("", counting) },
	} {
		require.Contains(t, failure(t, test), "could reach the real network, because the patches are turned off")
	}
}

func TestADialPastTheInjectedDialerFailsTheTest(t *testing.T) {
	t.Setenv(PatchesVariable, "off")
	machine := untouchedListener(t)
	_, port, _ := net.SplitHostPort(machine)
	for want, program := range map[string]func(context.Context, *rest.Config) error{
		"tried to reach " + machine: func(ctx context.Context, _ *rest.Config) error {
			_, err := new(net.Dialer).DialContext(ctx, "tcp", machine)
			return err
		},
		"tried to reach localhost": func(ctx context.Context, _ *rest.Config) error {
			own := &rest.Config{Host: "http://localhost:" + port, Transport: &http.Transport{}}
			_, err := send(ctx, own, http.MethodGet, "/", "")
			return err
		},
		"exec needs simtest's patches": func(_ context.Context, cfg *rest.Config) error {
			e, err := remotecommand.NewSPDYExecutor(cfg, http.MethodPost, &url.URL{Scheme: "http", Host: machine})
			if err == nil {
				_ = e.StreamWithContext(context.Background(), remotecommand.StreamOptions{Stdout: io.Discard})
			}
			return err
		},
	} {
		require.Contains(t, failure(t, func(t testing.TB) {
			c := injected.Start(t)
			c.Go("operator", program)
			c.Run(time.Second)
		}), want)
	}
}

// searchUnpatched returns what a search for crashes finds with the patches turned off.
func searchUnpatched(t *testing.T, operator func(context.Context, *rest.Config) error) string {
	t.Setenv(PatchesVariable, "off")
	return failure(t, func(t testing.TB) {
		c := injected.Start(t)
		c.Go("operator", operator)
		c.SearchWith(SearchOptions{Kinds: []string{"crash"}})
	})
}

func TestSearchCountsReplaysWithoutPatches(t *testing.T) {
	said := searchUnpatched(t, halfDone)
	require.Contains(t, said, "Killed after it created the Secret db")
	require.Contains(t, said, "came again in 5 of 5 replays")

	restarts := 0
	sometimesRecovers := func(ctx context.Context, cfg *rest.Config) error {
		if _, err := send(ctx, cfg, http.MethodGet, secrets+"/db", ""); err == nil {
			if restarts++; restarts%5 == 0 {
				const whole = `{"metadata":{"name":"db"},"stringData":{"password":"a","key":"hunter2"}}`
				_, _ = send(ctx, cfg, http.MethodPut, secrets+"/db", whole)
			}
		}
		return halfDone(ctx, cfg)
	}
	require.Contains(t, searchUnpatched(t, sometimesRecovers), "came again in 4 of 5 replays")

	t.Setenv(DirVariable, t.TempDir())
	t.Setenv(FindingVariable, regexp.MustCompile(`crash-\w+`).FindString(said))
	require.Regexp(t, `sim run \S+ --seed 1$`, searchUnpatched(t, halfDone), "the scenario replays")
}

func TestSearchCountsReplaysOfAFieldThatNeverRests(t *testing.T) {
	require.Regexp(t, `never stops changing\n  this finding came again in 5 of 5`, searchUnpatched(t, restless))
}

// logging is a trial that keeps what it logs among its errors.
type logging struct{ *trial }

func (l logging) Logf(format string, args ...any) {
	l.errors = append(l.errors, fmt.Sprintf(format, args...))
}

func TestExploreCountsReplaysWithoutPatches(t *testing.T) {
	t.Setenv(PatchesVariable, "off")
	t.Setenv(DirVariable, t.TempDir())
	runs := 0
	said := failure(t, func(t testing.TB) {
		Start(logging{t.(*trial)}).Explore(1, func(t testing.TB, _ *Cluster) {
			if runs++; runs != 3 {
				t.Error("mostly")
			}
		})
	})
	require.Contains(t, said, "the failure came again in 4 of 5 replays")
}
