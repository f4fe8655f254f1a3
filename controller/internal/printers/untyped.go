package printers

import (
	"encoding/json"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/store"
)

// untypedColumns returns the columns of Events and Endpoints, which a store holds without their Go types.
func untypedColumns(kind store.Kind, wide bool) (Columns, bool) {
	switch kind.FullName() {
	case "Endpoints":
		//lint:ignore SA1019 Kubernetes still serves Endpoints.
		return endpointsColumns().decoding(&corev1.Endpoints{}), true
	case "Event":
		all := eventColumns().decoding(&corev1.Event{})
		if wide {
			return all, true
		}
		from, to := slices.Index(all.Titles, "SUBOBJECT"), slices.Index(all.Titles, "MESSAGE")
		narrow := func(row []string) []string { return slices.Concat(row[:from], row[to:]) }
		cells := func(obj store.Object, now time.Time) []string { return narrow(all.cells(obj, now)) }
		return Columns{narrow(all.Titles), all.Wide, cells}, true
	}
	return Columns{}, false
}

// decoding returns columns that first convert each object to the type of empty.
func (columns Columns) decoding(empty store.Object) Columns {
	return Columns{columns.Titles, columns.Wide, func(obj store.Object, now time.Time) []string {
		decoded := empty.DeepCopyObject().(store.Object)
		text, _ := json.Marshal(obj)      // it came from JSON
		_ = json.Unmarshal(text, decoded) // a field of the wrong type stays empty
		return columns.cells(decoded, now)
	}}
}
