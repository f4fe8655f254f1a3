package shell

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// What a script writes to files is known as far as it does not depend on its run.
func TestWritten(t *testing.T) {
	for script, texts := range map[string][]string{
		"cat > /etc/a.conf << EOF\nport 1\nhost $HOST $(hostname -f)\nEOF\n":                  {"port 1\nhost $(HOST) $(command)\n"},
		"cat <<-'EOF' >/a\n\tport $PORT\n\tEOF\n":                                             {"port $PORT\n"},
		"set -e; echo 'port 1' > /a && echo \"dir /data\" >> /a; echo x > /b":                 {"port 1\ndir /data\n", "x\n"},
		`printf 'server.%s=zoo-%s\n' 1 0 2 1 >> "$CONF"`:                                      {"server.1=zoo-0\nserver.2=zoo-1\n"},
		"if [ $N = 0 ]; then echo first > /a; else { echo -n other; echo one; } > /a; fi":     {"first\nother\none\n"},
		"echo never > /sys/kernel/mm/transparent_hugepage/enabled; echo no 2> /a; sort > /b":  []string{},
		"echo 'port 1' | sed s/1/2/ > /a; (echo 3 | tr 3 4) > /c; echo $((N + 1)) ${X:?} > '": {},
		"for i in 0 1; do echo \"server.$i=zoo-$i.zoo\" >> /a; done":                          {"server.$(i)=zoo-$(i).zoo\n"},
	} {
		require.Equal(t, texts, Written(script), script)
	}
}
