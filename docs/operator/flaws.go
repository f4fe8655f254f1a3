package main

// Flaw is a deliberate bug, of a kind that simtest's Search finds. No undisturbed test sees any of them.
type Flaw string

// The flaws, named like the disturbances that bring them out.
const (
	FlawCrash  Flaw = "crash"  // it makes the ConfigMap only together with the Secret
	FlawError  Flaw = "error"  // it takes an error for proof that nothing was created, and cleans up
	FlawStale  Flaw = "stale"  // it believes its cache that a MysqlCluster is being deleted
	FlawUnseen Flaw = "unseen" // it adds one pod for each new size that it sees
	FlawChange Flaw = "change" // it adds annotations to the Service, and never removes any
)
