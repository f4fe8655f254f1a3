package script

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/workload"
)

// refusalOf returns what a command says that runs beside a dump of 100 GiB in /tmp/dump.
func refusalOf(t *testing.T, command ...string) string {
	t.Helper()
	h := &host{dir: t.TempDir(), objects: objects{}}
	dump := document{Dump: &Dump{Tool: "pg_dump", Complete: true, Copy: workload.Copy{Of: "db", Bytes: 100 << 30}}}.encoded()
	require.NoError(t, os.Mkdir(filepath.Join(h.dir, "tmp"), 0o755))
	require.NoError(t, os.WriteFile(filepath.Join(h.dir, "tmp", "dump"), dump, 0o644))
	none := func(string) (string, bool) { return "", false }
	(&Program{Plain: workload.Plain{Host: h}, env: Environment{Command: command, Vars: none, File: none, Told: map[string]bool{}}}).Boot()
	return strings.Join(h.events, "\n")
}

// Without a shell nobody splits an argument.
func TestArgumentsWithBlanks(t *testing.T) {
	require.Contains(t, refusalOf(t, "pg_dump", "-F c", "-h", "db"), `pg_dump: error: invalid output format " c" specified: no shell splits the argument "-F c"; write "-F" and "c" as two`)
	require.Contains(t, refusalOf(t, "pg_dump", "-Fc", "-h db"), `pg_dump: error: there cannot be a host " db": no shell splits the argument "-h db"; write "-h" and "db" as two`)
	require.Contains(t, refusalOf(t, "sh", "-c", "pg_dump -F x -h db"), `invalid output format "x" specified`)
}

// The AWS client does not know how large a stream is, and so how large its parts have to be.
func TestStreamsWithTooManyParts(t *testing.T) {
	for script, fails := range map[string]bool{
		"cat /tmp/dump | aws s3 cp - s3://b/x":                                                        true,
		"cat /tmp/dump | gzip | aws s3 cp - s3://b/x":                                                 false,
		"cat /tmp/dump | aws s3 cp - s3://b/x --expected-size 107374182400":                           false,
		"aws s3 cp /tmp/dump s3://b/x":                                                                false,
		"aws configure set default.s3.multipart_chunksize 64MB; cat /tmp/dump | aws s3 cp - s3://b/x": false,
	} {
		says := refusalOf(t, "bash", "-c", script)
		require.Equal(t, fails, strings.Contains(says, "Part number must be an integer between 1 and 10000"), script+": "+says)
	}
}
