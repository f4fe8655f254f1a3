package printers

import (
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"regexp"
	"strings"
	"testing"
	"time"

	volumesnapshotv1 "github.com/kubernetes-csi/external-snapshotter/client/v8/apis/volumesnapshot/v1"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

var printColumn = regexp.MustCompile(`\+kubebuilder:printcolumn:name="([^"]+)",type="?\w+"?,JSONPath="?` + "`?" + `\.([\w.]+)`)

// The columns are those of the CustomResourceDefinitions, which are generated from comments above the types. Velero's are not in this
// module: conformance/apiserver compares their tables.
func TestCustomColumns(t *testing.T) {
	for _, kind := range kinds.All() {
		if !kind.Custom() || kind.GroupVersion().Group == "velero.io" {
			continue
		}
		goType := reflect.TypeOf(kind.New()).Elem()
		dir, err := exec.Command("go", "list", "-find", "-f", "{{.Dir}}", goType.PkgPath()).Output()
		require.NoError(t, err)
		files, err := filepath.Glob(filepath.Join(strings.TrimSpace(string(dir)), "*types.go"))
		require.NoError(t, err)
		var want []column
		declared := false
		for _, file := range files {
			source, err := os.ReadFile(file)
			require.NoError(t, err)
			before, _, here := strings.Cut(string(source), "\ntype "+goType.Name()+" struct {")
			if !here {
				continue
			}
			declared = true
			for _, m := range printColumn.FindAllStringSubmatch(before[strings.LastIndex(before, "\n}\n")+1:], -1) {
				want = append(want, column{strings.ToUpper(m[1]), m[2]})
			}
		}
		require.True(t, declared, kind)
		require.Equal(t, want, custom[kind], kind.String())
	}
}

func TestCustomCells(t *testing.T) {
	now := time.Unix(10000, 0)
	claim := "data"
	snapshot := &volumesnapshotv1.VolumeSnapshot{
		ObjectMeta: metav1.ObjectMeta{Name: "s", CreationTimestamp: metav1.NewTime(now.Add(-time.Hour))},
		Spec:       volumesnapshotv1.VolumeSnapshotSpec{Source: volumesnapshotv1.VolumeSnapshotSource{PersistentVolumeClaimName: &claim}},
	}
	require.Equal(t, [][]string{{"s", "", "data", "", "", "", "", "", "60m"}}, Rows([]store.Object{snapshot}, true, now))
	snapshot.Status = &volumesnapshotv1.VolumeSnapshotStatus{
		ReadyToUse: new(false), RestoreSize: new(resource.MustParse("2Gi")), CreationTime: new(metav1.NewTime(now.Add(-time.Minute)))}
	require.Equal(t, [][]string{{"s", "false", "data", "", "2Gi", "", "", "60s", "60m"}}, Rows([]store.Object{snapshot}, true, now))
	content := &volumesnapshotv1.VolumeSnapshotContent{ObjectMeta: metav1.ObjectMeta{Name: "c", CreationTimestamp: metav1.NewTime(now)},
		Status: &volumesnapshotv1.VolumeSnapshotContentStatus{RestoreSize: new(int64(1 << 31))}}
	require.Equal(t, "2147483648", Rows([]store.Object{content}, true, now)[0][2])
}
