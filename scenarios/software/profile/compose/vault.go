package compose

import (
	"fmt"
	"strings"
)

// vaultCLI names the address if the container does not, because the client's default is https.
func vaultCLI(in struct {
	HasVaultAddr bool
	Port         int64
}) string {
	if in.HasVaultAddr {
		return "vault"
	}
	return fmt.Sprintf("env VAULT_ADDR=http://127.0.0.1:%d vault", in.Port)
}

// vaultMemberID is a shell word for the Raft ID of a runbook's member. Vault writes an ID that it chose into a file.
func vaultMemberID(in struct {
	All                      roles
	NodeID, PodName, DataDir string
}) string {
	if len(in.All["member"]) == 0 {
		return ""
	}
	member := in.All["member"][0]
	if in.NodeID != "" {
		return strings.ReplaceAll(in.NodeID, in.PodName, fmt.Sprint(member["name"]))
	}
	return fmt.Sprintf("$(%s cat %s/node-id)", member["exec"], in.DataDir)
}

type vaultSeal struct {
	Unsealed bool
	Tool     string
}

func vaultFirstStart(in vaultSeal) string {
	if in.Unsealed {
		return ""
	}
	const steps = "someone has to initialise it once (%[1]s operator init) and unseal each pod (%[1]s operator unseal)"
	return fmt.Sprintf(steps, in.Tool)
}

func vaultAfterRestart(in struct{ Tool string }) string {
	return "the new pod is sealed until someone runs " + in.Tool + " operator unseal in it"
}

func vaultNeedsPerson(in vaultSeal) string {
	if in.Unsealed {
		return ""
	}
	return in.Tool + " operator unseal"
}
