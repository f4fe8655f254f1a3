package serve

import (
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/net/websocket"
)

func TestWatchOverWebSocket(t *testing.T) {
	u := onSocket(t, "", 0, Options{})
	address := "ws" + strings.TrimPrefix(u.URL, "http") + configMaps + "?watch=true&resourceVersion=" + u.create("first")
	u.create("a")
	u.create("b")
	socket, err := websocket.Dial(address, "", u.URL)
	require.NoError(t, err)
	defer socket.Close()
	u.create("c")
	for _, name := range []string{"a", "b", "c"} {
		var message string
		require.NoError(t, websocket.Message.Receive(socket, &message))
		assert.Equal(t, name, decoded[watchEvent](t, message).Object.Metadata.Name)
	}

	upgrade := []string{"Connection", "Upgrade", "Upgrade", "websocket", "Sec-WebSocket-Version", "13", "Sec-WebSocket-Key", "c2ltc2ltc2ltc2ltc2ltMQ=="}
	u.want(http.StatusForbidden, http.MethodGet, configMaps+"?watch=true", "", append(upgrade, "Origin", "http://page.invalid")...)
	u.want(http.StatusForbidden, http.MethodGet, configMaps+"?watch=true", "", append(upgrade, "Host", "page.invalid")...)
	u.want(http.StatusBadRequest, http.MethodGet, configMaps+"?watch=true&labelSelector=%21", "", upgrade...)
}
