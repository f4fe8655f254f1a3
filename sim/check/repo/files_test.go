package repo

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/source"
)

func link(t *testing.T, name, target string) {
	t.Helper()
	require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
	if err := os.Symlink(filepath.FromSlash(target), name); err != nil {
		t.Skip("it needs symbolic links")
	}
}

func TestLinksOutsideAreReported(t *testing.T) {
	for _, inGit := range []bool{true, false} {
		t.Run(fmt.Sprint("git=", inGit), func(t *testing.T) {
			if laid(t); !inGit {
				require.NoError(t, os.Remove(".git"))
			}
			write(t, "../out/set.yaml", statefulSet)
			write(t, "beside/set.yaml", statefulSet)
			write(t, "overlay/kustomization.yaml", "resources: [set.yaml]")
			write(t, "based/kustomization.yaml", "resources: [../dir]")
			write(t, "chart/Chart.yaml", chartYAML)
			for _, name := range []string{"plain/set.yaml", "beside/more.yaml", "overlay/set.yaml", "linked/kustomization.yaml"} {
				link(t, name, "../../out/set.yaml")
			}
			link(t, "chart/.hidden/files", "../../../out")
			link(t, "dir", "../out")
			found, skipped := scanned(t, ".", Options{})
			require.Equal(t, []string{"db"}, names(found))
			assert.Equal(t, []string{"a file is left out: beside/more.yaml: it leads outside the repository"}, found["db"].Unknown())
			assert.ElementsMatch(t, []string{"plain/set.yaml", "files in beside", "overlay overlay", "overlay based",
				"overlay linked", "chart chart", "dir"}, names(skipped))
			for _, s := range skipped {
				assert.Contains(t, s.Error(), "leads outside the repository")
				assert.False(t, s.Harmless, s.What)
			}
		})
	}
}

func TestChartWithLinksInside(t *testing.T) {
	chartWith(t, `{{ .Files.Get "conf/a" }}{{ .Values.v }}`)
	write(t, "shared/a", "in")
	write(t, "../values.yaml", "v: side")
	write(t, "chart/.helmignore", "# tools\nvenv/\n")
	link(t, "chart/conf", "../shared")
	link(t, "chart/venv", "../..")
	link(t, "named.yaml", "../values.yaml")
	assert.Equal(t, "inside", note(rendered(t, "chart", Options{Values: []string{"named.yaml"}})))
}

func TestBasesWithoutGit(t *testing.T) {
	needs(t, "helm", "kustomize")
	laid(t, "chart", "overlays")
	require.NoError(t, os.Remove(".git"))
	assert.Equal(t, "prod/eu-web", rendered(t, "web/prod", Options{}).Name())
	assert.Equal(t, "kv", rendered(t, "charts/kv", Options{}).Name())
}

func TestLimits(t *testing.T) {
	laid(t)
	write(t, "huge/set.yaml", statefulSet)
	require.NoError(t, os.Truncate("huge/set.yaml", source.MaxManifestBytes+1))
	var archive bytes.Buffer
	zipped := gzip.NewWriter(&archive)
	require.NoError(t, tar.NewWriter(zipped).WriteHeader(&tar.Header{Name: "sub/file", Size: 1 << 40}))
	require.NoError(t, zipped.Close())
	write(t, "chart/Chart.yaml", chartYAML)
	write(t, "chart/charts/sub.tgz", archive.String())
	_, skipped := scanned(t, ".", Options{})
	assert.Contains(t, skipped["huge/set.yaml"].Detail, "larger than 64 MiB")
	assert.False(t, skipped["huge/set.yaml"].Harmless)
	assert.Contains(t, skipped["chart chart"].Detail, "larger than 100 MiB")

	large := make([]byte, source.MaxBytes+1)
	assert.EqualError(t, new(chartReader).add("values.yaml", large), "values.yaml is larger than 8 MiB")
	assert.Contains(t, chartFiles{"dump.sql": large}.largeFileFix(), "dump.sql")

	_, err := io.Copy(&boundedBuffer{limit: 3}, io.LimitReader(strings.NewReader("four"), 4))
	assert.ErrorIs(t, err, errTooMuchOutput)
}
