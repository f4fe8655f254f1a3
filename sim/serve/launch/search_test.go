package launch

import (
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/sim/serve"
	"statefulsim/sim/serve/search"
)

// TestAsOperator is the program of TestSearchKillsAProgram. It makes a ConfigMap only together with a Secret. It watches only after its work, so
// the search waits for that on any machine.
func TestAsOperator(t *testing.T) {
	if os.Getenv("AS_OPERATOR") == "" {
		return
	}
	kubeconfig, err := os.ReadFile(os.Getenv("KUBECONFIG"))
	require.NoError(t, err)
	if os.Getenv("AS_OPERATOR") == "show" {
		t.Fatal(string(kubeconfig))
	}
	client, _, err := serve.ClientOf(kubeconfig)
	require.NoError(t, err)
	url := client.URL + "/api/v1/namespaces/default/"
	create := func(plural string) int {
		resp, err := http.Post(url+plural, "application/json", strings.NewReader(`{"metadata":{"name":"db"}}`))
		require.NoError(t, err)
		return resp.StatusCode
	}
	if create("secrets") != http.StatusConflict {
		create("configmaps")
	}
	resp, err := http.Get(url + "secrets?watch=true")
	require.NoError(t, err)
	_, _ = io.Copy(io.Discard, resp.Body)
	time.Sleep(time.Hour)
}

func TestSearchKillsAProgram(t *testing.T) {
	t.Setenv("AS_OPERATOR", "1")
	s, err := Source{}.Load()
	require.NoError(t, err)
	operator := &Operator{Command: []string{os.Args[0], "-test.run=^TestAsOperator$"}, Rest: time.Millisecond}
	result, err := operator.Search(t.Context(), s, search.Options{Seed: 1})
	require.NoError(t, err, operator.Output())
	require.Len(t, result.Findings, 1)
	require.Contains(t, result.Findings[0].Lines()[0], "Killed after it created the Secret db, the ConfigMap db is missing.")

	operator.Command = []string{os.Args[0], "-test.run=^$"}
	_, err = operator.Search(t.Context(), s, search.Options{Seed: 1})
	require.ErrorContains(t, err, "the operator ended before it watched anything")
	require.Contains(t, operator.Output(), "PASS")

	t.Setenv("AS_OPERATOR", "show")
	operator.Command, operator.Account = []string{os.Args[0], "-test.run=^TestAsOperator$"}, "system/operator"
	_, _ = operator.Search(t.Context(), s, search.Options{Seed: 1})
	require.Contains(t, operator.Output(), `as: "system:serviceaccount:system:operator"`)

	operator.Command = []string{"no-such-operator"}
	_, err = operator.Search(t.Context(), s, search.Options{Seed: 1})
	require.ErrorContains(t, err, "cannot start the operator")
}
