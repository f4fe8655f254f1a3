package simtest

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"net/url"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/remotecommand"
	utilexec "k8s.io/client-go/util/exec"
)

const played = `
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 2
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: db, image: db:1, volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {clusterIP: None, selector: {app: db}, ports: [{port: 8008}]}
---
apiVersion: v1
kind: Service
metadata: {name: chosen}
spec: {selector: {chosen: "yes"}, ports: [{port: 80, targetPort: 8008}]}
`

// counting answers with the pod's name, and with how often a container has started on its volume.
func counting(p *Pod) {
	starts, _ := p.Volume().LoadOrStore("starts", new(atomic.Int32))
	n := starts.(*atomic.Int32).Add(1)
	p.Handle(8008, http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, p.Name, " ", n) }))
}

func startPlaying(t testing.TB, act func(*Pod)) *Cluster {
	c := Start(t, played)
	c.Play("app=db", act)
	c.Eventually(5*time.Minute, c.That(allReady))
	c.Run(5 * time.Second)
	return c
}

// asProgram runs f inside, and lets time pass until it has returned.
func asProgram(c *Cluster, f func(context.Context, *rest.Config) (string, error)) (text string, err error) {
	var done atomic.Bool
	p := c.Go("asker", func(ctx context.Context, cfg *rest.Config) error {
		text, err = f(ctx, cfg)
		done.Store(true)
		return nil
	})
	for !done.Load() {
		c.Run(10 * time.Millisecond)
	}
	p.Stop()
	return text, err
}

func fetch(c *Cluster, address string) (string, error) {
	return asProgram(c, func(context.Context, *rest.Config) (string, error) {
		transport := &http.Transport{}
		resp, err := (&http.Client{Transport: transport, Timeout: 2 * time.Second}).Get("http://" + address)
		if err != nil {
			return "", err
		}
		defer resp.Body.Close()
		body, err := io.ReadAll(resp.Body)
		return string(body), err
	})
}

func requireAnswer(t testing.TB, c *Cluster, address, want string) {
	t.Helper()
	got, err := fetch(c, address)
	require.NoError(t, err, address)
	require.Equal(t, want, got, address)
}

func addressOf(t testing.TB, c *Cluster, name string) string {
	ip, err := asProgram(c, func(context.Context, *rest.Config) (string, error) {
		ips, err := net.LookupIP(name)
		if err != nil {
			return "", err
		}
		return ips[0].String(), nil
	})
	require.NoError(t, err)
	return ip + ":8008"
}

func TestPodsAreReachedByNameAddressAndService(t *testing.T) {
	c := startPlaying(t, counting)
	requireAnswer(t, c, "db-1.db.default.svc.cluster.local:8008", "db-1 1")
	requireAnswer(t, c, addressOf(t, c, "db-0.db"), "db-0 1")
	for _, address := range []string{"db-0.db:9", "chosen:80"} {
		_, err := fetch(c, address)
		require.ErrorIs(t, err, syscall.ECONNREFUSED, address)
	}
	_, err := fetch(c, "db-2.db:8008")
	var missing *net.DNSError
	require.ErrorAs(t, err, &missing)
	require.True(t, missing.IsNotFound)

	c.Play("app=db", func(p *Pod) {
		p.OnChange(func(s State) {
			if peers := p.Peers(); s.Ready && p == peers[len(peers)-1] {
				_ = p.Label("chosen", "yes")
			}
		})
	})
	c.Run(5 * time.Second)
	requireAnswer(t, c, "chosen.default.svc:80", "db-1 1")
}

func TestPlayedPodsObeyFaults(t *testing.T) {
	c := startPlaying(t, counting)
	address := addressOf(t, c, "db-1.db")
	requireSilence := func() {
		t.Helper()
		_, err := fetch(c, address)
		require.ErrorIs(t, err, context.DeadlineExceeded)
	}
	c.Cut("db-1")
	requireSilence()
	c.Heal()
	c.Do("hang db-1")
	requireSilence()
	c.Heal()
	requireAnswer(t, c, address, "db-1 1")

	c.Kill("db-1")
	_, err := fetch(c, address)
	require.ErrorIs(t, err, syscall.ECONNREFUSED)
	c.Run(time.Minute)
	requireAnswer(t, c, address, "db-1 2")

	c.Do("delete pod db-1")
	c.Run(2 * time.Minute)
	requireAnswer(t, c, "db-1.db:8008", "db-1 3")

	address = addressOf(t, c, "db-1.db")
	c.Crash("the node of db-1")
	requireSilence()
	c.Run(2 * time.Minute)
	_, err = fetch(c, "db-1.db:8008")
	require.ErrorAs(t, err, new(*net.DNSError), "an endpoint that is not ready has no name")
}

func TestAnOpenConnectionEndsWithItsPod(t *testing.T) {
	for fault, want := range map[string]error{"kill db-0": io.EOF, "crash the node of db-0": syscall.ECONNRESET} {
		c := startPlaying(t, func(p *Pod) { _, _ = p.Listen(5432).Accept() })
		var ended error
		c.Go("client", func(context.Context, *rest.Config) error {
			conn, err := net.Dial("tcp", "db-0.db:5432")
			if err == nil {
				_, ended = conn.Read(make([]byte, 1))
			}
			return err
		})
		c.Run(time.Minute)
		require.NoError(t, ended)
		c.Do(fault)
		c.Run(3 * time.Minute)
		require.ErrorIs(t, ended, want, fault)
		c.End()
	}
}

func TestAPlayKnowsThePrimary(t *testing.T) {
	c := Options{Scenario: "runs: {db: replicated}"}.Start(t, played)
	var primary atomic.Value
	c.Play("", func(p *Pod) {
		p.OnChange(func(s State) {
			if s.Primary && p.Annotate("led", "yes") == nil {
				primary.Store(p.Name)
			}
		})
	})
	c.Run(3 * time.Minute)
	require.NoError(t, c.That(fmt.Sprintf("sets.all(s, s.primary == '%s')", primary.Load()))())
	require.Contains(t, c.Do(fmt.Sprintf("get pod %s -o yaml", primary.Load())), "led:")
}

func TestExec(t *testing.T) {
	c := startPlaying(t, func(p *Pod) {
		if p.Name == "db-0" {
			p.Exec(func(cmd Command) int {
				in, _ := io.ReadAll(cmd.Stdin)
				fmt.Fprint(cmd.Stdout, cmd.Container, cmd.Args, string(in))
				return len(cmd.Args) - 1
			})
		}
	})
	run := func(webSocket bool, pod, query string) (string, error) {
		return asProgram(c, func(ctx context.Context, cfg *rest.Config) (string, error) {
			u, _ := url.Parse(cfg.Host + "/api/v1/namespaces/default/pods/" + pod + "/exec?stdin=true&stdout=true&" + query)
			e, err := remotecommand.NewSPDYExecutor(cfg, http.MethodPost, u)
			if webSocket {
				e, err = remotecommand.NewWebSocketExecutor(cfg, http.MethodGet, u.String())
			}
			if err != nil {
				return "", err
			}
			var out strings.Builder
			err = e.StreamWithContext(ctx, remotecommand.StreamOptions{Stdin: strings.NewReader("in"), Stdout: &out})
			return out.String(), err
		})
	}
	for _, webSocket := range []bool{false, true} {
		out, err := run(webSocket, "db-0", "command=cat")
		require.NoError(t, err)
		require.Equal(t, "db[cat]in", out)

		_, err = run(webSocket, "db-0", "command=a&command=b&command=c")
		var exit utilexec.ExitError
		require.ErrorAs(t, err, &exit)
		require.Equal(t, 2, exit.ExitStatus())

		_, err = run(webSocket, "db-1", "command=cat")
		require.ErrorContains(t, err, "use Cluster.Play and Pod.Exec")
		_, err = run(webSocket, "db-2", "command=cat")
		require.ErrorContains(t, err, "not found")
	}
	c.Crash("the node of db-0")
	_, err := run(false, "db-0", "command=cat")
	require.ErrorContains(t, err, "does not answer")
}

func TestProgramsDoNotReachTheMachine(t *testing.T) {
	var requests atomic.Int32
	server := httptest.NewServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { requests.Add(1) }))
	defer server.Close()
	get := func() {
		resp, err := server.Client().Get(server.URL)
		require.NoError(t, err)
		resp.Body.Close()
		server.CloseClientConnections()
		server.Client().CloseIdleConnections()
	}
	c := Start(t)
	_, err := fetch(c, server.Listener.Addr().String())
	require.ErrorIs(t, err, syscall.ECONNREFUSED)
	require.Zero(t, requests.Load())
	get() // the test's own servers stay within its reach
	c.End()
	get()
	require.EqualValues(t, 2, requests.Load())
}

func TestProgramsGetNoSocketThatReachesTheMachine(t *testing.T) {
	for _, loopback := range []string{"127.0.0.1:0", "[::1]:0"} {
		t.Run(loopback, func(t *testing.T) {
			c := Start(t)
			stream, err := net.Listen("tcp", loopback)
			if err != nil && loopback[0] == '[' && !errors.Is(err, errOutside) {
				t.Skip(err)
			}
			require.NoError(t, err)
			defer stream.Close()
			packets, err := net.ListenPacket("udp", loopback)
			require.NoError(t, err)
			defer packets.Close()
			tcp, udp := stream.Addr().(*net.TCPAddr), packets.LocalAddr().(*net.UDPAddr)
			closed := func(c io.Closer, err error) error {
				if err != nil {
					return err
				}
				return c.Close()
			}
			sending := func(send func(*net.UDPConn) (int, error)) error {
				from, err := net.ListenUDP("udp", &net.UDPAddr{IP: udp.IP})
				if err == nil {
					defer from.Close()
					_, err = send(from)
				}
				return err
			}
			for name, reach := range map[string]func() error{
				"DialTCP": func() error { return closed(net.DialTCP("tcp", nil, tcp)) },
				"DialUDP": func() error { return closed(net.DialUDP("udp", nil, udp)) },
				"WriteTo": func() error { return sending(func(c *net.UDPConn) (int, error) { return c.WriteTo([]byte("a"), udp) }) },
				"WriteToUDPAddrPort": func() error {
					return sending(func(c *net.UDPConn) (int, error) { return c.WriteToUDPAddrPort([]byte("a"), udp.AddrPort()) })
				},
			} {
				_, err := asProgram(c, func(context.Context, *rest.Config) (string, error) { return "", reach() })
				require.ErrorIs(t, err, errInside, name)
				require.NoError(t, reach(), "the test itself: %s", name)
			}
		})
	}
	require.ErrorIs(t, forbidden(netip.MustParseAddrPort("192.0.2.1:53")), errOutside) // only the rule: no socket is made
}

// A connection that stayed in the pool would belong to the bubble of the first cluster, and its use would end the process.
func TestTheDefaultTransportServesOneClusterAfterAnother(t *testing.T) {
	proxy := http.DefaultTransport.(*http.Transport).Proxy
	http.DefaultTransport.(*http.Transport).Proxy = nil
	defer func() { http.DefaultTransport.(*http.Transport).Proxy = proxy }()
	for _, fault := range []string{"heal all", "crash the node of db-0", "cut db-0", "heal all"} {
		c := startPlaying(t, counting)
		got, err := asProgram(c, func(context.Context, *rest.Config) (string, error) {
			resp, err := http.Get("http://db-0.db:8008")
			if err != nil {
				return "", err
			}
			defer resp.Body.Close()
			body, err := io.ReadAll(resp.Body)
			return string(body), err
		})
		require.NoError(t, err)
		require.Equal(t, "db-0 1", got)
		c.Do(fault)
		c.End()
	}
}

func TestNoLookupAsksAResolver(t *testing.T) {
	c := startPlaying(t, counting)
	// Its Dial is diverted by nothing, and would show a lookup that got through.
	r := &net.Resolver{PreferGo: true, Dial: func(context.Context, string, string) (net.Conn, error) {
		t.Error("a resolver was asked")
		return nil, io.EOF
	}}
	var errs [4]error
	_, err := asProgram(c, func(ctx context.Context, _ *rest.Config) (string, error) {
		_, errs[0] = r.LookupTXT(ctx, "db")
		_, errs[1] = r.LookupNS(ctx, "db")
		_, _, errs[2] = r.LookupSRV(ctx, "", "", "db")
		_, errs[3] = r.LookupIPAddr(ctx, "db-2.db")
		_, err := r.LookupHost(ctx, "db")
		return "", err
	})
	require.NoError(t, err)
	for _, err := range errs {
		require.ErrorContains(t, err, "no such host")
	}
}

func TestExploreCarriesPlaysAndRepeatsThem(t *testing.T) {
	c := Start(t, played)
	c.Play("app=db", func(p *Pod) {
		counting(p)
		p.OnChange(func(s State) { _ = p.Label("ready", fmt.Sprint(s.Ready)) })
	})
	var hashes [2][]any
	for i := range hashes {
		c.Explore(2, func(t testing.TB, c *Cluster) {
			c.Run(3 * time.Minute)
			requireAnswer(t, c, "db-0.db:8008", "db-0 1")
			hashes[i] = append(hashes[i], c.End().Hash)
		})
	}
	require.Len(t, hashes[0], 2)
	require.Equal(t, hashes[0], hashes[1])
}

func TestMistakesOfAPlayFailTheTest(t *testing.T) {
	for want, act := range map[string]func(*Pod){
		"the play of db-0 panicked: oh": func(*Pod) { panic("oh") },
		"listens twice on port 80":      func(p *Pod) { p.Listen(80); p.Listen(80) },
		"cannot listen on port 70000":   func(p *Pod) { p.Listen(70000) },
	} {
		require.Contains(t, failure(t, func(t testing.TB) { startPlaying(t, act) }), want)
	}
	require.Contains(t, failure(t, func(t testing.TB) { Start(t).Play("a b", counting) }), "needs a label selector")
}

// As with cass-operator, each run of the container is Ready only after somebody has told it to start.
func TestAPlayAnswersTheReadinessProbe(t *testing.T) {
	t.Setenv(DirVariable, t.TempDir())
	probed := strings.NewReplacer("image: db:1,", "image: db:1, readinessProbe: {httpGet: {port: 8008}},",
		"clusterIP: None,", "clusterIP: None, publishNotReadyAddresses: true,", "replicas: 2", "replicas: 1").Replace(played)
	c := Options{Scenario: "breaks: [one-process-per-identity]"}.Start(t, probed) // by the forced deletion below
	c.Play("app=db", func(p *Pod) {
		p.Ready(false)
		p.Handle(8008, http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { p.Ready(r.URL.Path == "/start") }))
	})
	ready := c.That("pods.exists(p, p.ready)")
	staysUnready := func(why string) {
		t.Helper()
		for range 120 {
			c.Run(time.Second)
			require.Error(t, ready(), why)
		}
	}
	start := func() {
		t.Helper()
		requireAnswer(t, c, "db-0.db:8008/start", "")
		c.Eventually(15*time.Second, ready)
	}
	staysUnready("at first")
	c.Heal()
	staysUnready("healing does not start it")
	start()

	requireAnswer(t, c, "db-0.db:8008/stop", "")
	c.Run(15 * time.Second)
	require.NoError(t, ready(), "the probe must fail three times")
	c.Run(20 * time.Second)
	staysUnready("stopped")

	c.Do("fail-probe db-0 readiness for 3m")
	requireAnswer(t, c, "db-0.db:8008/start", "")
	staysUnready("a fault overrules the play")
	c.Eventually(2*time.Minute, ready)

	for _, end := range []string{"kill db-0", "delete pod db-0"} {
		c.Do(end)
		c.Run(40 * time.Second)
		staysUnready(end)
		start()
	}

	// The answer of a run that nobody can stop is not that of its successor.
	requireAnswer(t, c, "db-0.db:8008/stop", "")
	c.Do("cut the node of db-0")
	c.Do("delete pvc data-db-0 --wait=false")
	c.Do("delete pod db-0 --force --grace-period=0")
	c.Run(3 * time.Minute)
	start()

	require.Len(t, replay(c.End(), t.Name()), 1, "the saved scenario gives the same trace")
}

func TestTheStoryTellsAPlaysAnswerFromAFault(t *testing.T) {
	c := Start(t, strings.Replace(played, "image: db:1,", "image: db:1, readinessProbe: {httpGet: {port: 8008}},", 1))
	c.Play("app=db", func(p *Pod) {
		p.Ready(false)
		time.AfterFunc(time.Minute, func() { p.Ready(true) })
	})
	c.Run(3 * time.Minute)
	c.Do("fail-probe db-1 readiness")
	c.Run(time.Second)
	told := strings.Join(moments(c.End()), "\n")
	require.Contains(t, told, "db-0 answers no to the readiness probe")
	require.Equal(t, 1, strings.Count(told, "starts to fail"), told)
	require.NotContains(t, told, "works again")
}
