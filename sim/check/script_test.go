package check

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// What a container runs is what its script starts, wherever that stands.
func TestProgramOfScript(t *testing.T) {
	const config = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: scripts}\ndata:\n  watch.sh: |\n    #!/bin/sh\n    echo 'sentinel monitor main db-0.db 6379 2' > /data/s.conf\n    exec valkey-sentinel /data/s.conf\n  serve.sh: exec valkey-server --replicaof first 6379\n"
	for command, sentinel := range map[string]bool{
		"[/bin/sh, /scripts/watch.sh]": true, "[/scripts/watch.sh]": true, "[sh, -c, /scripts/watch.sh]": true, "[tini, --, bash, -e, /scripts/watch.sh]": true,
		"[/bin/sh, /scripts/serve.sh]": false, "[/bin/sh, /other/watch.sh]": false,
	} {
		manifest := strings.Replace(memberOf("3", "image: 'valkey/valkey:9.0', command: "+command), "volumeMounts: [", "volumeMounts: [{name: scripts, mountPath: /scripts}, ", 1)
		manifest = strings.Replace(manifest, "      containers:", "      volumes: [{name: scripts, configMap: {name: scripts}}]\n      containers:", 1) + config
		base := baseOf(t, manifest)
		program, _ := base.Recognised(&base.Sets[0])
		require.Equal(t, sentinel, program.Name == "Redis Sentinel", command)
	}
}
