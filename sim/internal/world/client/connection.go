package client

import "cmp"

// Connection is a connection to a pod.
type Connection struct {
	IP     string // the pod's address; "" if there is no connection
	number uint64 // the client's connections, counted from 1
	turned error  // why the pod does not serve the client, or nil
	barred bool   // a NetworkPolicy kept it from opening, so each request tries that again
}

func (c *Client) host() string {
	return c.Spec.Service + "." + c.Spec.Namespace + ".svc." + cmp.Or(c.Spec.Domain, "cluster.local")
}

// connect returns the pod for an address. For the address of a Service it picks an endpoint, as kube-proxy does for
// each new connection.
func (c *Client) connect(ips []string) (string, error) {
	ip := ips[c.in.Dice.Choose("address", c.Spec.Name, len(ips))]
	if service := c.proxy.Service(ip); service != nil {
		var err error
		if ip, err = c.proxy.Endpoint(service, c.in.ClientPort(service), c.Spec.Name); err != nil {
			return "", err
		}
	}
	return c.in.Behind(c.Service(), ip), nil
}

// disconnect drops a connection that failed or was closed, unless there is a newer one.
func (c *Client) disconnect(conn Connection) {
	if c.conn == conn {
		c.conn = Connection{}
	}
}

// mostRedirects is how often an operation goes to another member at once. Members with old news can name each other.
const mostRedirects = 3

// follow connects to the member that another one has named, and repeats an operation there. That does not use up a
// retry.
func (c *Client) follow(op operation, ip string) {
	op.sent++
	op.attempts++
	c.connected++
	conn := Connection{IP: ip, number: c.connected, barred: c.in.Bars(&c.Spec, ip) != nil}
	if c.latest = ip; !c.learn(op.key, conn) {
		c.conn = conn
	}
	c.exchange(op, conn)
}

// KnowsService reports whether the client's kube-proxy has a route for a cluster IP.
func (c *Client) KnowsService(ip string) bool { return c.proxy.Service(ip) != nil }
