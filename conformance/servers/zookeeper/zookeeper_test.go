package zookeeper

import (
	"io"
	"log"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/stretchr/testify/require"

	"statefulsim/conformance/servers/standin"
)

func TestMain(m *testing.M) { standin.Main(m) }

var images = standin.Images{"zookeeper:3.9.4": {Servers: []string{"zookeeper"}, Args: []string{"zookeeper"}}}

var all = []string{"zk-0", "zk-1", "zk-2"}

type ensemble struct{ *standin.Cluster }

// start returns three servers with the node /order, which only its owner may read.
func start(t *testing.T, scenario string) ensemble {
	e := ensemble{standin.Start(t, "testdata/"+scenario+".yaml", images)}
	e.Until("all run", func() bool { return e.Ready() })
	e.Stop(syscall.SIGKILL, all...)
	e.bootstrap(all...)
	session := e.session("zk-0")
	defer session.Close()
	_, err := session.Create("/order", []byte("17"), 0, zk.DigestACL(zk.PermAll, "shop", "s3cr3t"))
	require.NoError(t, err)
	return e
}

// bootstrap starts stopped servers with an empty database and a vote.
func (e ensemble) bootstrap(pods ...string) {
	for _, pod := range pods {
		e.Wipe("data-" + pod)
		require.NoError(e.T, os.Mkdir(e.Volume("data-"+pod)+"/log", 0o755))
		require.NoError(e.T, os.WriteFile(e.Volume("data-"+pod)+"/log/initialize", nil, 0o644))
	}
	e.Resume(pods...)
	e.serve(pods...)
}

func (e ensemble) status(pod string) string {
	connection, err := net.DialTimeout("tcp", e.IP(pod)+":2181", time.Second)
	if err != nil {
		return ""
	}
	defer connection.Close()
	connection.SetDeadline(time.Now().Add(2 * time.Second))
	io.WriteString(connection, "srvr")
	answer, _ := io.ReadAll(connection)
	return string(answer)
}

func (e ensemble) serves(pod string) bool { return strings.Contains(e.status(pod), "Mode: ") }

func (e ensemble) serve(pods ...string) {
	for _, pod := range pods {
		e.Until(pod+" serves", func() bool { return e.serves(pod) })
	}
}

func (e ensemble) staysOut(pod string) {
	e.Until(pod+" runs", func() bool { return strings.Contains(e.status(pod), "not currently serving") })
	require.False(e.T, standin.Within(10*time.Second, func() bool { return e.serves(pod) }), "%s serves", pod)
}

func (e ensemble) session(pod string) *zk.Conn {
	session, _, err := zk.Connect([]string{e.IP(pod) + ":2181"}, 20*time.Second, zk.WithLogger(log.New(io.Discard, "", 0)))
	require.NoError(e.T, err)
	e.Until("it has a session", func() bool { return session.AddAuth("digest", []byte("shop:s3cr3t")) == nil })
	return session
}

// order returns "" if the server has no such node.
func (e ensemble) order(pod string) string {
	session := e.session(pod)
	defer session.Close()
	value, _, err := session.Get("/order")
	if err != nil {
		require.ErrorIs(e.T, err, zk.ErrNoNode)
	}
	return string(value)
}

func TestAnEmptyServerVotesOnlyWhenAPersonLetsIt(t *testing.T) {
	e := start(t, "no-vote")
	version := e.status("zk-0")
	e.Stop(syscall.SIGKILL, "zk-1", "zk-2")
	e.Wipe("data-zk-1")
	e.Resume("zk-1")
	e.staysOut("zk-1")

	e.Follow("zookeeper/vote-without-data", version)

	e.serve("zk-0", "zk-1")
	require.Equal(t, "17", e.order("zk-1"))
}

func TestNewAddressesAnEmptyDiskAndASecondBootstrap(t *testing.T) {
	e := start(t, "ahead")
	e.Kubectl("delete pod zk-0 zk-1 zk-2")
	e.serve(all...)
	e.Stop(syscall.SIGKILL, "zk-2")
	e.Wipe("data-zk-2")
	e.Resume("zk-2")
	e.serve(all...)
	require.Equal(t, "17", e.order("zk-2"), "neither new addresses nor one empty disk need a person")

	e.Stop(syscall.SIGKILL, all...)
	e.bootstrap("zk-0", "zk-1")
	require.Empty(t, e.order("zk-0"))
	e.Resume("zk-2")
	e.staysOut("zk-2")

	e.Follow("zookeeper/take-leaders-data", e.status("zk-0"))

	e.serve(all...)
	require.Empty(t, e.order("zk-2"))
	require.Contains(t, e.Kubectl("exec zk-2 -- sh -c 'grep -rl /order /data/*/saved-*'"), "saved-", "the old data are kept")
}
