package graph

import (
	"strings"

	"k8s.io/apimachinery/pkg/runtime"

	"statefulsim/controller/kinds"
)

// DefinitionLabel names the definition that a CustomResourceDefinition was made from.
const DefinitionLabel = "kro.run/resource-graph-definition-name"

// CRD returns the CustomResourceDefinition of the instances. It has a status, but no scale. kro derives the schema of the status from the
// types of its expressions; here it allows any field, since only the controller writes it.
// Source: graph/crd/crd.go, defaults.go.
func (g *Graph) CRD() Object {
	columns, _ := g.header["additionalPrinterColumns"].([]any)
	if len(columns) == 0 {
		columns = []any{column("State", "string", ".status.state"), column("Ready", "string", readyPath), age()}
	}
	crd := definitionOf(g.Group, g.Version, g.Kind, "Namespaced", g.spec, columns)
	metadata, names := crd["metadata"].(Object), crd["spec"].(Object)["names"].(Object)
	for _, field := range []string{"shortNames", "categories"} {
		if g.header[field] != nil {
			names[field] = g.header[field]
		}
	}
	own, _ := g.header["metadata"].(Object)
	for _, field := range []string{"labels", "annotations"} {
		entries, _ := own[field].(Object)
		for key := range entries {
			Put(metadata, field, key, Text(entries, key))
		}
	}
	Put(metadata, "labels", "kro.run/owned", "true")
	Put(metadata, "labels", DefinitionLabel, g.Name)
	return runtime.DeepCopyJSON(crd)
}

// OwnCRD returns the CustomResourceDefinition of definitions, which comes with kro. Compile checks their fields.
func OwnCRD() Object {
	group, version, _ := strings.Cut(APIVersion, "/")
	crd := definitionOf(group, version, Kind, "Cluster", &Schema{Type: "object"}, []any{column("APIVERSION", "string", ".spec.schema.apiVersion"),
		column("KIND", "string", ".spec.schema.kind"), column("STATE", "string", ".status.state"), column("READY", "string", readyPath), age()})
	crd["spec"].(Object)["names"].(Object)["shortNames"] = []any{"rgd"}
	return crd
}

const readyPath = `.status.conditions[?(@.type=="Ready")].status`

func column(name, typ, path string) Object {
	return Object{"name": name, "type": typ, "jsonPath": path}
}

func age() Object { return column("Age", "date", ".metadata.creationTimestamp") }

func definitionOf(group, version, kind, scope string, spec *Schema, columns []any) Object {
	text, anything := &Schema{Type: "string"}, &Schema{Type: "object"}
	root := &Schema{Type: "object", Properties: map[string]*Schema{
		"apiVersion": text, "kind": text, "metadata": {Type: "object", Properties: map[string]*Schema{}}, "spec": spec, "status": anything}}
	singular, plural := strings.ToLower(kind), kinds.NamesInGraph(Object{"schema": Object{"kind": kind}}).Plural
	return Object{
		"apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
		"metadata": Object{"name": plural + "." + group},
		"spec": Object{
			"group": group, "scope": scope,
			"names": Object{"kind": kind, "listKind": kind + "List", "singular": singular, "plural": plural},
			"versions": []any{Object{"name": version, "served": true, "storage": true, "subresources": Object{"status": Object{}},
				"additionalPrinterColumns": columns, "schema": Object{"openAPIV3Schema": root.openAPI()}}},
		},
	}
}
