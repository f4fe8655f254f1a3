package opensearch

import (
	"crypto/tls"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/conformance/servers/standin"
)

func TestMain(m *testing.M) { standin.Main(m) }

const home = "/usr/share/opensearch"

// The nodes notice faults sooner than by default.
const config = `node.store.allow_mmap: false
cluster.info.update.interval: 10s
logger.org.opensearch.cluster.InternalClusterInfoService: error
`

const logging = `appender.console.type = Console
appender.console.name = console
appender.console.layout.type = PatternLayout
appender.console.layout.pattern = %p %c{1} %m%n
rootLogger.level = info
rootLogger.appenderRef.console.ref = console
`

func image(t *testing.T) standin.Image {
	const server = "opensearch-older"
	entrypoint, err := os.ReadFile("testdata/entrypoint")
	require.NoError(t, err)
	at := standin.Installed(server)
	return standin.Image{Servers: []string{server}, Entrypoint: []string{home + "/entrypoint"}, Dir: home, User: 1000, Lacks: []string{"jq"},
		Files: map[string]string{home + "/entrypoint": string(entrypoint), home + "/config/opensearch.yml": config, home + "/config/log4j2.properties": logging},
		Env: []string{"SERVER=" + at, "JAVA_HOME=" + at + "/lib/jvm", "OPENSEARCH_PATH_CONF=" + home + "/config",
			"OPENSEARCH_JAVA_OPTS=-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote"}}
}

type cluster struct{ *standin.Cluster }

func start(t *testing.T, scenario string) cluster {
	c := cluster{standin.Start(t, scenario, standin.Images{"opensearchproject/opensearch:2.19.1": image(t)})}
	require.True(t, standin.Within(15*time.Minute, func() bool { return c.Ready() }), "the nodes do not start")
	return c
}

// The demo certificates do not have the pods' addresses.
var client = http.Client{Timeout: time.Minute, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true}}

// ask returns the answer to a request such as "PUT orders {}", or the error.
func (c cluster) ask(pod, request string) string {
	words := strings.SplitN(request+" ", " ", 3)
	r, _ := http.NewRequest(words[0], fmt.Sprintf("https://%s:9200/%s", c.IP(pod), words[1]), strings.NewReader(words[2]))
	r.Header.Set("Content-Type", "application/json")
	r.SetBasicAuth("admin", "Gl4cier-pelican-Quartz")
	answer, err := client.Do(r)
	if err != nil {
		return err.Error()
	}
	defer answer.Body.Close()
	text, _ := io.ReadAll(answer.Body)
	return string(text)
}

// answers repeats a request until its answer has some text.
func (c cluster) answers(pod, request, text string) {
	c.T.Helper()
	var last string
	holds := standin.Within(10*time.Minute, func() bool { last = c.ask(pod, request); return strings.Contains(last, text) })
	require.True(c.T, holds, "%s never answered %s with %s, but with %s", pod, request, text, last)
}

func (c cluster) turns(colour string, nodes int) {
	c.T.Helper()
	c.answers("db-0", "GET _cat/health?h=status,node.total", fmt.Sprint(colour, " ", nodes))
}

// index creates one with a single shard and the document 1.
func (c cluster) index(name, settings string) {
	c.T.Helper()
	require.Contains(c.T, c.ask("db-0", "PUT "+name+` {"settings": {`+settings+"}}"), `"acknowledged":true`)
	c.answers("db-0", "PUT "+name+`/_doc/1 {"order": 17}`, `"result"`)
}

func (c cluster) keeps(index string) {
	c.T.Helper()
	c.answers("db-0", "GET "+index+"/_doc/1", `"order": 17`)
	c.answers("db-0", "PUT "+index+`/_doc/3 {}`, `"result"`)
}

func (c cluster) follow(scenario, runbook string) {
	c.T.Helper()
	c.Scenario = scenario
	c.Follow("opensearch/"+runbook, c.ask("db-0", "GET ?filter_path=version.number"))
}
