package rabbitmq

import (
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"statefulsim/conformance/servers/standin"
)

func (c cluster) logs(pod, text string) {
	c.T.Helper()
	before := len(c.Log(pod))
	c.Until(pod+" logs "+text, func() bool { return strings.Contains(c.Log(pod)[before:], text) })
}

func TestMnesia(t *testing.T) {
	c := start(t, "testdata/last-node-lost.yaml")
	version := c.Log("mq-0")[strings.Index(c.Log("mq-0"), "Starting RabbitMQ"):][:30]
	c.Stop(syscall.SIGTERM, "mq-0")
	c.Stop(syscall.SIGTERM, "mq-1")
	c.Resume("mq-0")
	c.logs("mq-0", "Waiting for Mnesia tables")
	c.logs("mq-0", "timeout_waiting_for_tables")
	c.Follow("rabbitmq/force-boot", version)
	c.keeps("mq-0")
	c.Resume("mq-1")
	c.keeps("mq-1")

	t.Log("The first node is the seed of peer discovery. Without its data it bootstraps a second cluster.")
	c.empty("mq-0")
	c.Until("mq-0 serves", func() bool { return c.on("mq-0", nothing) == nil })
	require.False(t, standin.Within(45*time.Second, func() bool { _, err := c.messages("mq-0"); return err == nil }))
	_, err := c.messages("mq-0")
	require.ErrorContains(t, err, "NOT_FOUND")
	require.NotContains(t, c.Kubectl("exec mq-0 -- rabbitmqctl eval 'rabbit_nodes:list_members().'"), "mq-1")
}
