package v1

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func TestACopySharesNothing(t *testing.T) {
	made := func() *Backup {
		return &Backup{
			ObjectMeta: metav1.ObjectMeta{Labels: map[string]string{"a": "b"}, Finalizers: []string{}},
			Spec: BackupSpec{
				Metadata: Metadata{Labels: map[string]string{"a": "b"}},
				Hooks:    BackupHooks{Resources: []BackupResourceHookSpec{{PreHooks: []BackupResourceHook{{Exec: &ExecHook{Command: []string{"sync"}}}}}}},
			},
			Status: BackupStatus{Expiration: &metav1.Time{Time: time.Unix(1, 2)}},
		}
	}
	original := made()
	own := original.DeepCopy()
	require.Equal(t, made(), own)
	own.Labels["a"], own.Spec.Labels["a"], own.Spec.Hooks.Resources[0].PreHooks[0].Exec.Command[0] = "", "", ""
	own.Status.Expiration.Time = time.Time{}
	require.Equal(t, made(), original)
	require.Nil(t, (*Backup)(nil).DeepCopy())
}
