package vault

import (
	"errors"
	"strconv"
	"testing"
	"time"

	"statefulsim/conformance/servers/standin"
)

func TestRecord(t *testing.T) {
	var c *cluster
	(&standin.System{
		File: "vault", Name: "Vault with integrated storage, three members", Version: "2.0.1",
		Options: map[string]any{"retry_join": "all three, by name", "seal": "key shares, which the recorder enters within 250 ms, as a sidecar would"},
		Client:  "hashicorp/vault/api with a limit of 2 s and no retries; it writes to the members in turn, and standbys forward",
		Start: func(t *testing.T) *standin.Cluster {
			c = start(t, "testdata/sealed.yaml")
			c.keepUnsealed()
			return c.Cluster
		},
		Members: members,
		Leader:  func(*standin.Cluster) string { return c.leader() },
		Whole:   func(*standin.Cluster) bool { return c.whole() },
		Connect: func(*standin.Cluster) standin.Client {
			return &writer{c, []client{c.at(members[0]), c.at(members[1]), c.at(members[2])}}
		},
		Away:   25 * time.Second,
		Faults: standin.Usual(),
	}).Record(t)
}

type writer struct {
	*cluster
	clients []client
}

func (w *writer) Write(n int) error { return w.clients[n%len(w.clients)].write(n) }

func (w *writer) Read() (map[int]bool, error) {
	list, err := w.at(w.leader()).Logical().List("secret")
	if err != nil || list == nil {
		return nil, errors.Join(errors.New("it lists no secrets"), err)
	}
	there := map[int]bool{}
	for _, key := range list.Data["keys"].([]any) {
		n, _ := strconv.Atoi(key.(string))
		there[n] = true
	}
	return there, nil
}

func (w *writer) Close() {}
