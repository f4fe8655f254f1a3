package printers

import (
	"cmp"
	"encoding/json"
	"net"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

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

// aged returns columns between a name and an age.
func aged[T store.Object](cells func(obj T) []string, titles ...string) Columns {
	return typed(func(obj T, now time.Time) []string {
		return slices.Concat([]string{obj.GetName()}, cells(obj), []string{age(obj.GetCreationTimestamp(), now)})
	}, 0, slices.Concat([]string{"NAME"}, titles, []string{"AGE"})...)
}

func endpointsColumns() Columns { return aged(endpointsCells, "ENDPOINTS") }

func eventColumns() Columns {
	return typed(eventCells, 3,
		"LAST SEEN", "TYPE", "REASON", "OBJECT", "SUBOBJECT", "SOURCE", "MESSAGE", "FIRST SEEN", "COUNT", "NAME")
}

func eventCells(e *corev1.Event, now time.Time) []string {
	first := cmp.Or(e.FirstTimestamp, metav1.Time(e.EventTime))
	last, times := cmp.Or(e.LastTimestamp, first), max(e.Count, 1)
	if e.Series != nil {
		last, times = metav1.Time(e.Series.LastObservedTime), e.Series.Count
	}
	about := strings.TrimSuffix(strings.ToLower(e.InvolvedObject.Kind)+"/"+e.InvolvedObject.Name, "/")
	source := strings.TrimSuffix(cmp.Or(e.Source.Component, e.ReportingController)+", "+cmp.Or(e.Source.Host, e.ReportingInstance), ", ")
	return []string{age(last, now), e.Type, e.Reason, about, e.InvolvedObject.FieldPath, source, strings.TrimSpace(e.Message), age(first, now), count(times), e.Name}
}

//lint:ignore SA1019 Kubernetes still serves Endpoints.
func endpointsCells(e *corev1.Endpoints) []string {
	if len(e.Subsets) == 0 {
		return []string{"<none>"}
	}
	var all []string
	for _, subset := range e.Subsets {
		for _, port := range subset.Ports {
			for _, address := range subset.Addresses {
				all = append(all, net.JoinHostPort(address.IP, count(port.Port)))
			}
		}
		if len(subset.Ports) == 0 {
			for _, address := range subset.Addresses {
				all = append(all, address.IP)
			}
		}
	}
	if len(all) == 0 {
		return []string{""}
	}
	return []string{firstThree(all)}
}
