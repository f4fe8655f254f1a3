package script

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/internal/workload"
)

// Programs that compress or encrypt pass data on. Only the same program opens it.
func TestSealed(t *testing.T) {
	for text, want := range map[string]string{
		`echo a | zstd > /f; zstd -dc /f > /out`:                                                          "a",
		`echo a > /f; zstd /f; rm /f; unzstd /f.zst; cat /f > /out`:                                       "a",
		`echo a | gzip | gpg --batch --symmetric --passphrase x -o /f; gpg -d /f | gunzip > /out`:         "a",
		`echo a | openssl enc -aes-256-cbc -out /f; openssl enc -d -aes-256-cbc -in /f > /out`:            "a",
		`echo a | xz > /f; zstd -dc /f > /out || echo wrong >> /out`:                                      "wrong",
		`mkdir -p /d; cd /d; echo a > f; cat /d/f > /out`:                                                 "a",
		`mkdir -p /d; X=$(cd /d; echo b); echo $X > out`:                                                  "b",
		`mkdir -p /d; cd /d; echo a > f.gz; echo a > g.gz; find . -name '*.gz' | wc -l > /out`:            "2",
		`echo a > /f; gzip -9c /f > /g; rm /f; zcat /g > /out`:                                            "a",
		`echo a > /f; gzip /f; gunzip -c /f.gz > /out`:                                                    "a",
		`cd /nowhere || echo no > /out`:                                                                   "no",
		`echo a > /s; cp /s /tmp/a; cat /tmp/a > /out; echo b > /root/.pgpass; cat /root/.pgpass >> /out`: "a b",
		`echo a | gzip > /f; mysql -h db < /f || echo refused > /out`:                                     "refused",
		`echo a | zstd > /f; psql -h db -f /f || echo refused > /out`:                                     "refused",
	} {
		out, _ := ran(t, text)
		require.Equal(t, want, out, text)
	}
}

// A command that is not simulated is mentioned. It matters most if it gets a copy of a database, as input, as a file or in a directory.
func TestUnknownCommands(t *testing.T) {
	for text, told := range map[string]string{
		`cat /d/a | duplicity --stdin`: "is not kept",
		`cd /d; restic backup .`:       "restic",
		`borg create /r::x /d/a`:       "is not kept",
		`chmod 600 /d/a`:               "",
		`kopia snapshot list`:          "kopia is not simulated, and is assumed to succeed",
	} {
		h := &host{dir: t.TempDir()}
		require.NoError(t, os.Mkdir(filepath.Join(h.dir, "d"), 0o755))
		dump := document{Dump: &Dump{Tool: "mysqldump", Complete: true}}.encoded()
		require.NoError(t, os.WriteFile(filepath.Join(h.dir, "d", "a"), dump, 0o644))
		p := &Program{Plain: workload.Plain{Host: h}, env: Environment{Command: []string{"sh", "-c", text}, Told: map[string]bool{},
			Vars: func(string) (string, bool) { return "", false }, File: func(string) (string, bool) { return "", false }}}
		p.Boot()
		require.Equal(t, told != "", len(h.events) > 0, text)
		require.Contains(t, strings.Join(h.events, " "), told, text)
	}
}

// A dump can leave out the rows of all tables, or the databases of applications.
func TestDumpLeavesOut(t *testing.T) {
	for text, want := range map[string]map[string][]string{
		`mysqldump -h db --all-databases`:       {"a": {"1"}},
		`mysqldump -h db --no-data shop`:        {"a": nil},
		`pg_dump -h db --schema-only shop`:      {"a": nil},
		`mysqldump -h db --databases mysql sys`: nil,
		`mysqldump -h db --databases mysql a`:   {"a": {"1"}},
	} {
		none := func(string) (string, bool) { return "", false }
		p := &Program{Plain: workload.Plain{Host: &host{dir: t.TempDir()}}, env: Environment{Vars: none, File: none}}
		d := Dump{Copy: workload.Copy{Rows: map[string][]string{"a": {"1"}}}}
		callOf(p, text).leaveOut(&d)
		require.Equal(t, want, d.Rows, text)
	}
}
