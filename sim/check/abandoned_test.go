package check

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// A card says where a script has ended at a limit, and does not call that a backup. A function around a program is no such script.
func TestScriptBeyondALimit(t *testing.T) {
	const job = `---
apiVersion: batch/v1
kind: Job
metadata: {name: dump}
spec:
  template:
    spec:
      restartPolicy: Never
      containers:
      - name: dump
        image: "postgres:17"
        command: [bash, -c]
        args:
        - |
          set -e

          pg_dump() { CALL -h db "$@"; }
          pg_dump shop | aws s3 cp - s3://dumps/shop.sql
`
	for call, ends := range map[string]bool{"pg_dump": true, "command pg_dump": false} {
		manifest := memberOf("1", `image: "postgres:17"`) + strings.Replace(job, "CALL", call, 1)
		where := "m.yaml:" + strconv.Itoa(strings.Count(manifest, "\n")-1)
		got := cardOf(t, manifest, "kill")
		require.Equal(t, ends, strings.Contains(got.Copies[0].Says, "its script is not simulated ("+where+")"), got.Copies[0].Says)
		require.Equal(t, ends, slices.ContainsFunc(got.Beyond, func(s string) bool { return strings.HasPrefix(s, "Job dump ("+where+"): ") }), got.Beyond)
	}
}
