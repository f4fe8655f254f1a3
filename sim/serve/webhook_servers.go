package serve

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation"

	"statefulsim/controller/store"
	"statefulsim/controller/words"
)

// Webhooks says how a server reaches admission webhooks, besides those of HandleWebhooks. With the zero value it opens no connection.
type Webhooks struct {
	Loopback bool           // it calls URLs of loopback addresses
	Ports    map[string]int // for "NAMESPACE/SERVICE", the port of 127.0.0.1 that stands in for it

	// Strict makes every webhook that nobody serves fail by its policy. Otherwise it is skipped with a warning if its server would be a
	// container, or if it came with the scenario.
	Strict bool
}

// Map adds a port from a text such as "system/webhook-service=9443".
func (w *Webhooks) Map(text string) error {
	service, number, _ := strings.Cut(text, "=")
	port, err := strconv.ParseUint(number, 10, 16)
	if err != nil || port == 0 || !isService(service) {
		return fmt.Errorf("%s is not NAMESPACE/SERVICE=PORT, such as system/webhook-service=9443", words.Quoted(text))
	}
	if w.Ports == nil {
		w.Ports = map[string]int{}
	}
	w.Ports[service] = int(port)
	return nil
}

func isService(text string) bool {
	namespace, name, _ := strings.Cut(text, "/")
	return len(validation.IsDNS1123Label(namespace))+len(validation.IsDNS1123Label(name)) == 0
}

// webhookServers are the webhooks in this process.
type webhookServers struct {
	reviews atomic.Int64 // how many were sent

	mu       sync.Mutex
	handlers map[string][]webhookHandler // by Service
}

type webhookHandler struct {
	http.Handler
	ctx context.Context
}

// HandleWebhooks lets a handler answer the webhooks of a Service, "NAMESPACE/NAME", until ctx ends. The Service need not exist. Of several
// handlers, the oldest answers.
func (s *Server) HandleWebhooks(ctx context.Context, service string, h http.Handler) error {
	if !isService(service) {
		return fmt.Errorf("%s is not NAMESPACE/SERVICE, such as system/webhook-service", words.Quoted(service))
	}
	s.webhooks.mu.Lock()
	defer s.webhooks.mu.Unlock()
	if s.webhooks.handlers == nil {
		s.webhooks.handlers = map[string][]webhookHandler{}
	}
	s.webhooks.handlers[service] = append(s.webhooks.handlers[service], webhookHandler{h, ctx})
	return nil
}

// handler returns the handler of a Service, or nil. known is true if it has ever had one.
func (w *webhookServers) handler(service string) (h http.Handler, known bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	all, known := w.handlers[service]
	for len(all) > 0 && all[0].ctx.Err() != nil {
		all = all[1:]
		w.handlers[service] = all
	}
	if len(all) == 0 {
		return nil, known
	}
	return all[0], true
}

// ServeHTTP breaks the connection if the handler's program ends before it has answered.
func (h webhookHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(h.ctx, cancel)()
	if h.Handler.ServeHTTP(w, r.WithContext(ctx)); h.ctx.Err() != nil {
		panic(http.ErrAbortHandler)
	}
}

// post sends JSON to a webhook, and decodes its reply. The timeout counts on the caller's clock.
// Source: k8s.io/apiserver pkg/util/webhook/client.go; the default is in pkg/apis/admissionregistration/v1/defaults.go.
func (a *admission) post(h webhook, sent, reply any) error {
	timeout := time.Duration(min(*cmp.Or(h.TimeoutSeconds, new(int32(10))), 30)) * time.Second
	ctx, cancel := context.WithTimeout(a.ctx, timeout)
	defer cancel()
	address, err := h.address()
	if err != nil {
		return err
	}
	address.RawQuery = "timeout=" + timeout.String()
	body, err := json.Marshal(sent)
	if err != nil {
		return err
	}
	route, err := a.routeTo(h, address)
	if err != nil {
		return &url.Error{Op: "Post", URL: address.String(), Err: err}
	}
	client := http.Client{Transport: route, CheckRedirect: direct.CheckRedirect}
	send := func() (*http.Response, error) {
		req, err := http.NewRequestWithContext(ctx, http.MethodPost, address.String(), bytes.NewReader(body))
		if err != nil {
			return nil, err
		}
		req.Header = http.Header{"Content-Type": {jsonType}, "Accept": {jsonType}, "User-Agent": {"kube-apiserver-admission"}}
		return client.Do(req)
	}
	resp, err := send()
	if errors.Is(err, http.ErrSchemeMismatch) && h.ClientConfig.Service != nil { // a port that the user has named may do without TLS
		address.Scheme = "http"
		resp, err = send()
	}
	if failed := (*net.OpError)(nil); errors.As(err, &failed) && failed.Op == "dial" && h.ClientConfig.Service == nil && a.isInherited(h) {
		return skipped("it came with the scenario, and nothing listens at " + address.Host)
	} else if err != nil {
		return err
	}
	defer resp.Body.Close()
	if body, err = io.ReadAll(io.LimitReader(resp.Body, 2*int64(a.limits.Body))); err != nil {
		return err
	}
	if resp.StatusCode < http.StatusOK || resp.StatusCode > http.StatusPartialContent {
		text := strings.TrimSpace(string(body[:min(len(body), 2048)]))
		return apierrors.NewGenericServerResponse(resp.StatusCode, http.MethodPost, schema.GroupResource{}, "", text, 0, true)
	}
	return json.Unmarshal(body, reply)
}

func (h webhook) address() (*url.URL, error) {
	switch to := h.ClientConfig; {
	case to.Service != nil:
		host := fmt.Sprintf("%s.%s.svc:%d", to.Service.Name, to.Service.Namespace, *cmp.Or(to.Service.Port, new(int32(443))))
		return &url.URL{Scheme: "https", Host: host, Path: cmp.Or(*cmp.Or(to.Service.Path, new("")), "/")}, nil
	case to.URL != nil:
		return url.Parse(*to.URL)
	}
	return nil, errors.New("its clientConfig has neither a url nor a service")
}

// isInherited reports whether a webhook came with the scenario, so that nobody expects it to be served.
func (a *admission) isInherited(h webhook) bool {
	_, created := a.fromClients.Load(h.config)
	return !created && !a.Server.options.Webhooks.Strict
}

// routeTo returns the way to a webhook, or why there is none.
func (a *admission) routeTo(h webhook, address *url.URL) (http.RoundTripper, error) {
	options, to := a.Server.options.Webhooks, h.ClientConfig.Service
	if to == nil {
		host := address.Hostname()
		if host == "localhost" {
			host = "127.0.0.1" // no resolver is asked
		}
		if !options.Loopback {
			return nil, skipped("no URL is dialled here; name a Service in its clientConfig")
		} else if ip, err := netip.ParseAddr(host); err != nil || !ip.IsLoopback() {
			return nil, skipped("sim dials only loopback addresses, and " + words.Quoted(host) + " is none")
		}
		return h.dialling(net.JoinHostPort(host, cmp.Or(address.Port(), map[string]string{"http": "80"}[address.Scheme], "443")))
	}
	service := to.Namespace + "/" + to.Name
	handler, known := a.webhooks.handler(service)
	_, exists := store.Get[*corev1.Service](a.live.Served(a.name).Stored, to.Namespace, to.Name)
	switch port, mapped := options.Ports[service]; {
	case handler != nil:
		return Transport(handler), nil
	case mapped:
		return h.dialling(net.JoinHostPort("127.0.0.1", strconv.Itoa(port)))
	case known || exists && options.Strict:
		return nil, fmt.Errorf("no endpoints available for service %q", to.Name)
	case exists || a.isInherited(h):
		return nil, skipped("no real container runs here; run its server on your computer, and start sim serve with --webhook " + service + "=PORT")
	}
	return nil, fmt.Errorf("service %q not found", to.Name)
}

// dialling returns a transport that connects to one address, whatever the URL, and through no proxy.
func (h webhook) dialling(address string) (http.RoundTripper, error) {
	// A caBundle is mostly filled in by cert-manager, which does not run here. Without one, a server on loopback is believed.
	bundle := h.ClientConfig.CABundle
	config := &tls.Config{RootCAs: x509.NewCertPool(), InsecureSkipVerify: len(bundle) == 0}
	if len(bundle) > 0 && !config.RootCAs.AppendCertsFromPEM(bundle) {
		return nil, errors.New("unable to load root certificates: unable to parse bytes as PEM block")
	}
	return &http.Transport{TLSClientConfig: config, DisableKeepAlives: true, DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, address)
	}}, nil
}
