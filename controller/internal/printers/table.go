//go:build !slim

package printers

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/internal/jsonpath"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// Table returns objects as the API's Table, without the objects in the rows. Those of a built-in kind that is not simulated must have their Go
// type. declared has the additionalPrinterColumns of a custom kind.
func Table(kind store.Kind, declared []any, objects []store.Object, list bool, now time.Time) *metav1.Table {
	if len(declared) > 0 {
		return declaredTable(declared, objects, now)
	}
	columns := servedColumns(kind)
	return columns.table(columns.Rows(objects, list, now))
}

// SubresourceTable is Table for an object that is not stored, such as a Scale.
func SubresourceTable(obj store.Object, now time.Time) *metav1.Table {
	scale, is := obj.(*autoscalingv1.Scale)
	if !is {
		return createdAt.table([][]string{createdAt.cells(obj, now)})
	}
	return Columns{Titles: []string{"NAME", "DESIRED", "AVAILABLE", "AGE"}}.table([][]string{
		{scale.Name, count(scale.Spec.Replicas), count(scale.Status.Replicas), age(scale.CreationTimestamp, now)}})
}

// createdAt are the columns of a built-in kind without a printer. Source: k8s.io/apiserver pkg/registry/rest/table.go.
var createdAt = Columns{Titles: []string{"NAME", "CREATED AT"}, cells: func(obj store.Object, _ time.Time) []string {
	return []string{obj.GetName(), obj.GetCreationTimestamp().UTC().Format(time.RFC3339)}
}}

func servedColumns(kind store.Kind) Columns {
	if kind == kinds.Definitions {
		return ColumnsIn(nil, kind, true)
	}
	if columns, has := unplayedColumns(kind.FullName()); has {
		return columns
	}
	return ColumnsOf(kind)
}

func (columns Columns) table(rows [][]string) *metav1.Table {
	table := &metav1.Table{Rows: make([]metav1.TableRow, len(rows))}
	for i := range columns.Titles {
		table.ColumnDefinitions = append(table.ColumnDefinitions, columns.definition(i))
	}
	for i, row := range rows {
		table.Rows[i].Cells = make([]any, len(row))
		for j, text := range row {
			table.Rows[i].Cells[j] = typedCell(text, columns.cellType(j))
		}
	}
	return table
}

// spellings has the names of columns that are not just their capitalized words.
const spellings = "IP,Cluster-IP,External-IP,Internal-IP,OS-Image,Kernel-Version,Container-Runtime,Pod-Selector,Global-Default,PV,MinPods,MaxPods," +
	"StorageClass,VolumeAttributesClass,VolumeMode,ReclaimPolicy,VolumeBindingMode,AllowVolumeExpansion,PreemptionPolicy,AddressType,AttachRequired," +
	"PodInfoOnMount,StorageCapacity,TokenRequests,RequiresRepublish,ServiceAccounts,SignerName,RequestedDuration,DriverName,StorageClassName,ParamKind," +
	"PolicyName,ParamRef,CIDRs,ParentRef,ShortNames,ReadyToUse,SourcePVC,SourceSnapshotContent,RestoreSize,SnapshotClass,SnapshotContent,CreationTime," +
	"DeletionPolicy,VolumeSnapshotClass,VolumeSnapshot,VolumeSnapshotNamespace,VolumeGroupSnapshotClass,VolumeGroupSnapshotContent," +
	"VolumeGroupSnapshotNamespace,VolumeGroupSnapshot,LastBackup"

// spelled returns a title as the API writes it. kubectl turns it into capitals again.
func spelled(title string) string {
	for name := range strings.SplitSeq(spellings, ",") {
		if strings.EqualFold(name, title) {
			return name
		}
	}
	words := strings.Fields(title)
	for i, word := range words {
		words[i] = word[:1] + strings.ToLower(word[1:])
	}
	return strings.Join(words, " ")
}

func (columns Columns) definition(i int) metav1.TableColumnDefinition {
	title := columns.Titles[i]
	d := metav1.TableColumnDefinition{Name: spelled(title), Type: columns.cellType(i)}
	if title == "NAME" {
		d.Format = "name"
	}
	if i >= len(columns.Titles)-columns.Wide || title == "SUBOBJECT" || title == "SOURCE" { // only Events have wide columns in the middle
		d.Priority = 1
	}
	if columns.declaredAsText(title) {
		d.Type = "string"
	}
	return d
}

// declaredAsText reports whether Kubernetes declares a column as a string although its cells are numbers or booleans.
func (columns Columns) declaredAsText(title string) bool {
	switch title {
	case "UP-TO-DATE", "AVAILABLE":
		return !slices.Contains(columns.Titles, "DESIRED")
	case "DATA", "MAXPODS", "REPLICAS", "REVISION", "COUNT", "ALLOWVOLUMEEXPANSION":
		return true
	}
	return false
}

func (columns Columns) cellType(i int) string {
	switch columns.Titles[i] {
	case "READY":
		if slices.Contains(columns.Titles, "DESIRED") {
			return "integer"
		}
	case "DESIRED", "CURRENT", "UP-TO-DATE", "AVAILABLE", "ALLOWED DISRUPTIONS", "ACTIVE", "VALUE", "DRIVERS", "WEBHOOKS", "VALIDATIONS", "MUTATIONS",
		"DATA", "MAXPODS", "REPLICAS", "REVISION", "COUNT":
		return "integer"
	case "SUSPEND", "GLOBAL-DEFAULT", "ATTACHED", "ATTACHREQUIRED", "PODINFOONMOUNT", "STORAGECAPACITY", "REQUIRESREPUBLISH", "ALLOWVOLUMEEXPANSION",
		"READYTOUSE":
		return "boolean"
	case "CREATED AT":
		return "date"
	}
	return "string"
}

// typedCell returns the text of a cell as a value of its column's type, if it is one.
func typedCell(text, of string) any {
	switch of {
	case "integer":
		if n, err := strconv.ParseInt(text, 10, 64); err == nil {
			return n
		}
	case "number":
		if n, err := strconv.ParseFloat(text, 64); err == nil {
			return n
		}
	case "boolean":
		if text == "true" || text == "false" {
			return text == "true"
		}
	}
	return text
}

// declaredTable returns the Table of a custom kind. A cell without a value is null.
// Source: k8s.io/apiextensions-apiserver pkg/registry/customresource/tableconvertor/tableconvertor.go.
func declaredTable(declared []any, objects []store.Object, now time.Time) *metav1.Table {
	table := &metav1.Table{ColumnDefinitions: []metav1.TableColumnDefinition{{Name: "Name", Type: "string", Format: "name"}}, Rows: make([]metav1.TableRow, len(objects))}
	for i, obj := range objects {
		table.Rows[i].Cells = []any{obj.GetName()}
	}
	for _, c := range declared {
		column, _ := c.(map[string]any)
		text := func(key string) string { s, _ := column[key].(string); return s }
		priority, _ := number(column["priority"])
		d := metav1.TableColumnDefinition{Name: text("name"), Type: text("type"), Format: text("format"), Description: text("description"), Priority: int32(priority)}
		if d.Description == "" {
			d.Description = fmt.Sprintf("Custom resource definition column (in JSONPath format): %s", text("jsonPath"))
		}
		table.ColumnDefinitions = append(table.ColumnDefinitions, d)
		for i, obj := range objects {
			table.Rows[i].Cells = append(table.Rows[i].Cells, declaredCell(obj, text("jsonPath"), d.Type, now))
		}
	}
	return table
}

func declaredCell(obj store.Object, path, of string, now time.Time) any {
	u, is := obj.(*unstructured.Unstructured)
	if !is {
		return nil
	}
	value := jsonpath.First(u.Object, path)
	if text := cell(value, of, now); text != "" || value == "" && of == "string" {
		return typedCell(text, of)
	}
	return nil
}
