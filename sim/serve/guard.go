package serve

import (
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/words"
)

// refusal returns an error that reaches the client as a Status.
func refusal(code int32, reason metav1.StatusReason, format string, args ...any) error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{Status: metav1.StatusFailure, Code: code, Reason: reason, Message: fmt.Sprintf(format, args...)}}
}

func forbidden(format string, args ...any) error {
	return refusal(http.StatusForbidden, metav1.StatusReasonForbidden, format, args...)
}

func badRequest(format string, args ...any) error {
	return refusal(http.StatusBadRequest, metav1.StatusReasonBadRequest, format, args...)
}

// guard refuses what a web page could make a browser send. The server asks for no credentials, so nothing else keeps pages out.
func (s *Server) guard(r *http.Request) error {
	if size := headerSize(r); size > s.limits.Header {
		return refusal(http.StatusRequestHeaderFieldsTooLarge, metav1.StatusReasonRequestEntityTooLarge,
			"the path and the headers have %d bytes, and the limit is %d", size, s.limits.Header)
	}
	if !s.ownHost(r) {
		return forbidden("this server does not answer to the host %s: use the address in the kubeconfig that sim serve wrote", words.Quoted(r.Host))
	}
	for _, origin := range r.Header["Origin"] {
		if !strings.EqualFold(origin, "http://"+r.Host) {
			return forbidden("this server refuses requests from web pages, and this one is from %s", words.Quoted(origin))
		}
	}
	// Browsers send no Origin when a page follows a link or loads an image.
	if site := r.Header.Get("Sec-Fetch-Site"); site != "" && site != "none" && site != "same-origin" {
		return forbidden("this server refuses requests from web pages, and this one has Sec-Fetch-Site: %s", words.Quoted(site))
	}
	return nil
}

// ownHost reports whether the header Host names this server. A page can point a name of its own at 127.0.0.1, and is then of the same origin.
func (s *Server) ownHost(r *http.Request) bool {
	host, _, err := net.SplitHostPort(r.Host)
	if err != nil {
		host = strings.Trim(r.Host, "[]")
	}
	local, socket := r.Context().Value(http.LocalAddrContextKey).(*net.TCPAddr)
	if ip, err := netip.ParseAddr(host); err == nil && (ip.IsLoopback() || socket && local.AddrPort().Addr().Unmap() == ip.Unmap()) {
		return true
	}
	is := func(name string) bool { return strings.EqualFold(name, host) }
	return is("localhost") || !socket && is(inProcessHost) || slices.ContainsFunc(s.options.Hosts, is)
}

func headerSize(r *http.Request) int {
	size := len(r.RequestURI)
	for name, values := range r.Header {
		for _, value := range values {
			size += len(name) + len(value)
		}
	}
	return size
}
