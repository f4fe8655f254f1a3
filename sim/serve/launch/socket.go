package launch

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"syscall"

	"statefulsim/controller/words"
)

// Socket is where a server listens.
type Socket struct {
	net.Listener
	URL    string   // for the kubeconfig: "http://127.0.0.1:6443"
	Hosts  []string // the name that the user gave, which the header Host may have
	Public bool     // other computers may be able to connect
}

// loopback is the host unless the user names another.
const loopback = "127.0.0.1"

// Listen opens a socket at "HOST:PORT", ":PORT" or "PORT". Without a host it is 127.0.0.1, and "" is any free port there.
func Listen(address string) (*Socket, error) {
	host, port, err := hostAndPort(address)
	if err != nil {
		return nil, err
	}
	listener, err := net.Listen("tcp", net.JoinHostPort(host, port))
	if errors.Is(err, syscall.EADDRINUSE) {
		return nil, fmt.Errorf("the port %s is in use: choose another, or leave out --listen to get a free one", port)
	} else if err != nil {
		return nil, fmt.Errorf("cannot listen on %s: %w", words.Quoted(address), err)
	}
	s := &Socket{Listener: listener, Hosts: []string{host}}
	s.URL, s.Public = urlOf(listener.Addr().(*net.TCPAddr).AddrPort())
	return s, nil
}

func hostAndPort(address string) (host, port string, err error) {
	whole := address
	if address == "" {
		whole = ":0"
	} else if !strings.Contains(address, ":") {
		whole = ":" + address
	}
	if host, port, err = net.SplitHostPort(whole); err == nil {
		_, err = strconv.ParseUint(port, 10, 16)
	}
	if err != nil {
		return "", "", fmt.Errorf("--listen takes a port, or a host and a port such as 127.0.0.1:6443, not %s", words.Quoted(address))
	}
	if host == "" {
		host = loopback
	}
	return host, port, nil
}

// urlOf returns how clients on this computer reach a socket, and whether those on others may.
func urlOf(at netip.AddrPort) (url string, public bool) {
	ip := at.Addr().Unmap()
	public = !ip.IsLoopback()
	if ip.IsUnspecified() {
		ip = netip.MustParseAddr(loopback)
	}
	return "http://" + netip.AddrPortFrom(ip, at.Port()).String(), public
}
