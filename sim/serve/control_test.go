package serve

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestCommands(t *testing.T) {
	rec := inBubble(t, database, Options{}, func(u user) {
		time.Sleep(time.Minute)
		require.Equal(u, []string{"Nothing is stuck."}, u.do("why").Lines)
		require.Contains(u, strings.Join(u.do("get pods").Lines, "\n"), "db-0")
		require.Contains(u, u.do("describe db-0").Lines[0], "db-0")
		require.Equal(u, []string{"Began at 1m0s. To end it: heal hang-db-0"}, u.do("hang db-0").Lines)
		require.Contains(u, u.do("status").Lines[2], "Fault hang-db-0, since 60 s")
		u.do("heal hang-db-0")
		require.Len(u, u.do("status").Lines, 2)
		for line, says := range map[string]string{"kill db-9": "db-9", "": "empty", "kil db-0": "kill", "for 5m": "step 5m", "quit": "only the program",
			"kill db-0 --context west": "only one cluster", "get pod db-9": "not found",
			"apply -f app.yaml": "files cannot be read", "apply -f app.yaml --dry-run": "files cannot be read"} {
			_, err := u.Do(context.Background(), Line{Text: line})
			require.ErrorContains(u, err, says)
		}
	})
	require.Len(t, rec.Scenario.Steps, 2, "looking adds no step")
}

func TestMomentsAreToldOnce(t *testing.T) {
	inBubble(t, database, Options{}, func(u user) {
		ctx, cancel := context.WithTimeout(context.Background(), 3*time.Minute)
		defer cancel()
		time.AfterFunc(time.Minute, func() { u.do("kill db-0") })
		var followed, all []Moment
		require.ErrorIs(u, u.Moments(ctx, true, func(m Moment) { followed = append(followed, m) }), context.DeadlineExceeded)
		require.NoError(u, u.Moments(context.Background(), false, func(m Moment) { all = append(all, m) }))
		require.Greater(u, len(all), 1)
		require.Len(u, followed, len(all), "%v", all)
		for i := range all {
			require.Equal(u, all[i].Seconds, followed[i].Seconds)
		}
	})
}

func TestKubeconfigLeadsBack(t *testing.T) {
	for want, clusters := range map[string][]string{"": {""}, "east": {"east", "west"}} {
		c, cluster, err := ClientOf(Kubeconfig("http://127.0.0.1:1", clusters))
		require.NoError(t, err)
		require.Equal(t, "http://127.0.0.1:1", c.URL)
		require.Equal(t, want, cluster)
	}
	_, _, err := ClientOf([]byte(strings.ReplaceAll(string(Kubeconfig("https://real.example", nil)), ownUser, "admin")))
	require.ErrorIs(t, err, ErrNotOurs)
}
