package galera

import (
	"strings"

	"statefulsim/scenarios/lang"
)

// Nobody can exec into a container that keeps exiting. These notes say how a person gets a command into its next start.

// howToBegin makes a pod begin a cluster (bitnami/charts: bitnami/mariadb-galera/README.md, Bootstraping a node other than 0).
func (s *Server) howToBegin(pod string, safe bool) string {
	const undo = ", and undo that when the others have joined"
	if !s.bitnami {
		how := "add --wsrep-new-cluster to the server's args for " + pod + " alone (test $HOSTNAME, as all pods share the template), delete the pod" + undo
		if !safe {
			how = "edit grastate.dat " + fromDebugPod(pod) + ", then " + how
		}
		return how
	}
	variables := "MARIADB_GALERA_CLUSTER_BOOTSTRAP=yes"
	values := "galera.bootstrap.forceBootstrap=true, bootstrapFromNode=" + pod[strings.LastIndex(pod, "-")+1:]
	if !safe {
		variables, values = variables+" and MARIADB_GALERA_FORCE_SAFETOBOOTSTRAP=yes", values+", forceSafeToBootstrap=true"
	}
	return "with Bitnami's image, set " + variables + " for " + pod + " alone (in the chart: " + values + "), delete the pod" + undo
}

// howToJoin keeps the member's start script from beginning a cluster.
func (s *Server) howToJoin() string {
	switch {
	case s.begins == lang.BeginsAlone:
		return "its start script joins once DNS has another member, so check the headless Service"
	case s.bitnami:
		return "with Bitnami's image, remove MARIADB_GALERA_CLUSTER_BOOTSTRAP and MARIADB_GALERA_FORCE_SAFETOBOOTSTRAP " +
			"(in the chart: galera.bootstrap.forceBootstrap=false), and delete the pod"
	}
	return "take --wsrep-new-cluster out of the args or the start script, and delete the pod"
}

func fromDebugPod(pod string) string { return "from a debug pod that mounts the claim of " + pod }
