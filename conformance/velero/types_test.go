// Package velero compares the simulator's types for velero.io/v1 with Velero's own.
package velero

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	theirs "github.com/vmware-tanzu/velero/pkg/apis/velero/v1"

	ours "statefulsim/controller/addon/velero/v1"
)

// shape lists the fields of a type at every depth, in their order, with their types and tags.
func shape(at string, t reflect.Type) (lines []string) {
	for t.Kind() == reflect.Pointer || t.Kind() == reflect.Slice || t.Kind() == reflect.Map {
		t = t.Elem()
	}
	if t.Kind() != reflect.Struct || strings.HasPrefix(t.PkgPath(), "k8s.io/") {
		return []string{at + " " + t.Kind().String()}
	}
	for field := range t.Fields() {
		lines = append(lines, fmt.Sprint(at, ".", field.Name, " ", field.Type, " ", field.Tag))
		lines = append(lines, shape(at+"."+field.Name, field.Type)...)
	}
	return lines
}

func TestTheTypesAreThoseOfVelero(t *testing.T) {
	for _, pair := range [][2]any{
		{theirs.Backup{}, ours.Backup{}}, {theirs.Restore{}, ours.Restore{}},
		{theirs.Schedule{}, ours.Schedule{}}, {theirs.BackupStorageLocation{}, ours.BackupStorageLocation{}},
	} {
		want, got := shape("", reflect.TypeOf(pair[0])), shape("", reflect.TypeOf(pair[1]))
		if !slices.Equal(want, got) {
			t.Errorf("%T is\n%s\n\nwant\n%s", pair[1], strings.Join(got, "\n"), strings.Join(want, "\n"))
		}
	}
}
