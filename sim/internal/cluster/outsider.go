package cluster

// A program without a pod, such as an operator under test, counts as a neighbour of the control plane.

// Addresses returns the answer that such a program gets from CoreDNS for a full name: see records.
func (c *Cluster) Addresses(name string) (ips []string, answered bool, err error) {
	ips, err, answered = c.records(c.controlPlane, name)
	return ips, answered, err
}

// CutOff reports whether the network loses the messages between the pod and such a program, in at least one direction.
func (s *Sandbox) CutOff() bool {
	c := s.Machine.Cluster
	_, there := c.Network.Cuts(s.Place, c.controlPlane)
	_, back := c.Network.Cuts(c.controlPlane, s.Place)
	return there || back
}
