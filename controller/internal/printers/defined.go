package printers

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"statefulsim/controller/internal/jsonpath"
	"statefulsim/controller/kinds"
	"statefulsim/controller/store"
)

// ColumnsIn is ColumnsOf, but also knows definitions and the kinds that they define. Any of the columns of such a kind may be for -o wide, so
// the caller says whether it shows those.
// Source: k8s.io/apiextensions-apiserver pkg/apiserver/helpers.go:getColumnsForVersion, pkg/registry/customresource/tableconvertor.
func ColumnsIn(view *store.View, kind store.Kind, wide bool) Columns {
	if kind == kinds.Definitions {
		return Columns{[]string{"NAME", "SCOPE", "VERSIONS", "CREATED AT", "GROUP", "KIND", "SHORTNAMES", "ESTABLISHED"}, 4, definitionCells}
	}
	if columns, has := untypedColumns(kind, wide); has {
		return columns
	}
	d, _ := view.Definition(kind)
	version, _ := d.Preferred()
	if len(version.Columns) == 0 {
		return ColumnsOf(kind)
	}
	titles, shown := []string{"NAME"}, []map[string]any{}
	for _, c := range version.Columns {
		column, _ := c.(map[string]any)
		if priority, _ := number(column["priority"]); wide || priority == 0 {
			titles, shown = append(titles, strings.ToUpper(fmt.Sprint(column["name"]))), append(shown, column)
		}
	}
	return Columns{Titles: titles, cells: func(obj store.Object, now time.Time) []string {
		content, _ := store.Document(obj) // it came from JSON
		cells := []string{obj.GetName()}
		for _, column := range shown {
			cells = append(cells, cell(jsonpath.First(content, fmt.Sprint(column["jsonPath"])), column["type"], now))
		}
		return cells
	}}
}

// cell formats a value for a column of some type. A missing value, or one of another type, leaves the cell empty.
func cell(value, of any, now time.Time) string {
	text, isText := value.(string)
	n, isNumber := number(value)
	switch _, isBool := value.(bool); {
	case value == nil:
	case of == "string" && isText:
		return text
	case of == "string", of == "boolean" && isBool:
		written, _ := json.Marshal(value)
		return string(written)
	case of == "integer" && isNumber:
		return strconv.FormatInt(int64(n), 10)
	case of == "number" && isNumber:
		return fmt.Sprint(value)
	case of == "date" && isText:
		var at metav1.Time
		if at.UnmarshalQueryParameter(text) != nil {
			return "<invalid>"
		}
		return age(at, now)
	}
	return ""
}

func number(value any) (float64, bool) {
	if whole, is := value.(int64); is {
		return float64(whole), true
	}
	n, is := value.(float64)
	return n, is
}

// definitionCells returns the cells of a CustomResourceDefinition.
// Source: k8s.io/apiextensions-apiserver pkg/registry/customresourcedefinition/tableconvertor.
func definitionCells(obj store.Object, _ time.Time) []string {
	content, _ := store.Document(obj)
	d := store.DefinitionOf(&unstructured.Unstructured{Object: content})
	var versions []string
	for _, v := range d.Versions() {
		switch {
		case v.Served && v.Storage:
			versions = append(versions, v.Name+"(storage)")
		case v.Served:
			versions = append(versions, v.Name)
		}
	}
	slices.Sort(versions)
	scope, _ := jsonpath.First(content, ".spec.scope").(string)
	return []string{obj.GetName(), scope, strings.Join(versions, ","), obj.GetCreationTimestamp().UTC().Format(time.RFC3339),
		d.Group, d.Kind, strings.Join(d.Short, ","), strconv.FormatBool(d.Holds("Established"))}
}
