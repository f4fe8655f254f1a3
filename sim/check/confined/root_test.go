package confined

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLinks(t *testing.T) {
	top := t.TempDir()
	t.Chdir(top)
	for _, name := range []string{"private.txt", "repo/shared/a.txt", "repo/app/b.txt", "repo/.git/config"} {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		require.NoError(t, os.WriteFile(name, []byte(name), 0o600))
	}
	for name, target := range map[string]string{
		"relative": "../shared/a.txt", "absolute": filepath.Join(top, "repo/shared/a.txt"), "around": "../../repo/shared/a.txt",
		"out": "../../private.txt", "chain": "out", "up": "../..", "dangling": "../../new.txt", "git": "../.git/config",
		"loop": "loop",
	} {
		if err := os.Symlink(filepath.FromSlash(target), "repo/app/"+name); err != nil {
			t.Skip("it needs symbolic links")
		}
	}
	root := Of("repo/app")
	defer root.Close()
	for _, name := range []string{"relative", "absolute", "around"} {
		data, err := root.ReadFile("repo/app/"+name, 100)
		require.NoError(t, err, name)
		assert.Equal(t, "repo/shared/a.txt", string(data))
	}
	for _, name := range []string{"out", "chain", "up/private.txt", "up/new.txt", "dangling", "git", "../../private.txt"} {
		_, err := root.ReadFile("repo/app/"+name, 100)
		assert.ErrorIs(t, err, ErrOutside, name)
		_, err = root.OpenFile("repo/app/"+name, os.O_WRONLY|os.O_CREATE, 0o600)
		assert.ErrorIs(t, err, ErrOutside, name)
		assert.ErrorIs(t, root.Rename("repo/app/b.txt", "repo/app/"+name), ErrOutside, name)
	}
	_, err := root.ReadFile("repo/app/loop", 100)
	assert.Error(t, err)

	data, err := Of("repo/app/out").ReadFile("repo/app/out", 100)
	require.NoError(t, err, "the user has named it")
	assert.Equal(t, "private.txt", string(data))
}
