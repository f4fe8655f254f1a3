package cluster

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"

	"statefulsim/controller/addon/kro"
	"statefulsim/controller/store"
	"statefulsim/scenarios/software/login"
	"statefulsim/sim/internal/script"
)

// firstUsers are the users of a database at its first start, and the claims that have its data.
type firstUsers struct {
	users  []login.User
	claims []types.UID
}

// keepUsers notes the users of a database that an instance of kro has made. An image reads its variables for passwords only if the data
// directory is empty (docker-library/mysql: docker-entrypoint.sh), and replicas copy the users. So these last as long as one of the claims does.
func (p *Process) keepUsers() {
	s, c := p.Sandbox, p.cluster()
	if !p.ServesAddress() || s.owner == nil || s.owner.Labels[kro.InstanceLabel] == "" {
		return
	}
	own, has := store.Get[*corev1.PersistentVolumeClaim](c.Store.View(), s.Pod.Namespace, s.claim())
	if !has {
		return
	}
	key, left := store.KeyOf(s.owner), false
	first := c.firstUsers[key]
	for claim := range store.In[*corev1.PersistentVolumeClaim](c.Store.View(), key.Namespace) {
		left = left || slices.Contains(first.claims, claim.UID)
	}
	if !left {
		first = firstUsers{users: s.toldAccounts().Users}
	}
	if !slices.Contains(first.claims, own.UID) {
		first.claims = append(first.claims, own.UID)
	}
	if c.firstUsers == nil {
		c.firstUsers = map[store.Key]firstUsers{}
	}
	c.firstUsers[key] = first
}

// withFirstUsers returns the accounts of a server with the passwords that its data has.
func (s *Sandbox) withFirstUsers(told script.Accounts) script.Accounts {
	if s.owner == nil {
		return told
	}
	if first := s.Machine.Cluster.firstUsers[store.KeyOf(s.owner)].users; first != nil && told.Users != nil && !slices.Equal(first, told.Users) {
		told.Users, told.Older = first, true
	}
	return told
}
