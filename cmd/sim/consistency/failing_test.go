package consistency

// stillFailing has the clauses that sim violates on the sample of the default seed, each with the reason.
// Remove a line when sim is fixed.
var stillFailing = map[string]string{
	"TestDamage/named/one-node": "sim check does not say that all pods are pinned to one node",
	"TestDamage/worse/one-node": "pinning all pods to one node counts as SAME",
}
