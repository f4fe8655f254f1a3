package software

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// A member begins a new cluster at each start if nothing but the pod's name decides that.
func TestFoundsAgain(t *testing.T) {
	for script, want := range map[string]bool{
		`if [[ $(hostname) == *-0 ]]; then exec mysqld --wsrep-new-cluster; else exec mysqld; fi`:                                                       true,
		`if [ "$POD_INDEX" -eq 0 ]; then ADDRESS="gcomm://"; else ADDRESS="gcomm://db-0.db,db-1.db"; fi; sed -i "s|@|$ADDRESS|" /etc/my.cnf`:            true,
		`if [ ! -f /var/lib/mysql/ibdata1 ]; then initialise || exit 1; fi; case $HOSTNAME in *-0) exec mysqld --wsrep-new-cluster;; esac; exec mysqld`: true,
		`if [ "$HOSTNAME" = db-0 ] && [ ! -d /var/lib/mysql/mysql ]; then args=--wsrep-new-cluster; fi; exec mysqld $args`:                              false,
		`if [ "$HOSTNAME" = db-0 ]; then nc -z db-1.db 4567 || args=--wsrep-new-cluster; fi; exec mysqld $args`:                                         false,
		`[ -f /var/lib/mysql/grastate.dat ] && exec mysqld; exec mysqld --wsrep-new-cluster`:                                                            false,
		`join=$(resolveip -s $SERVICE); if [ -z "$join" ]; then exec mysqld --wsrep_cluster_address=gcomm:// --user=mysql; fi; exec mysqld`:             false,
		`exec mysqld --wsrep_cluster_address="gcomm://$PEERS"`:                                                                                          false,
		`mysqld --wsrep-new-cluster`: true,
	} {
		require.Equal(t, want, FoundsAgain(script), script)
	}
}
