package graph

import (
	"embed"
	"fmt"
	"sync"

	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/yaml"
)

//go:embed shipped/*.yaml
var shippedFiles embed.FS

// ShippedGroup is the API group of the definitions that come with the simulator.
const ShippedGroup = "mysql.presslabs.org"

var shipped = sync.OnceValue(func() (all []Object) {
	for _, name := range []string{"mysqlcluster", "mysqlbackup"} {
		var definition Object
		text, err := shippedFiles.ReadFile("shipped/" + name + ".yaml")
		if err == nil {
			err = yaml.Unmarshal(text, &definition)
		}
		if err != nil {
			panic(fmt.Sprintf("graph: the definition %s cannot be read: %v", name, err))
		}
		all = append(all, definition)
	}
	return all
})

// Shipped returns the definitions that come with the simulator: those of MysqlCluster and MysqlBackup.
func Shipped() (all []Object) {
	for _, definition := range shipped() {
		all = append(all, runtime.DeepCopyJSON(definition))
	}
	return all
}

var shippedGraphs = sync.OnceValue(func() map[string]*Graph {
	all := map[string]*Graph{}
	for _, definition := range shipped() {
		g, mistakes := Compile(definition)
		if mistakes != nil {
			panic(fmt.Sprintf("graph: %s: %v", Describe(definition), mistakes))
		}
		all[g.Kind] = g
	}
	return all
})

// ShippedGraph returns the shipped definition of a kind, or nil.
func ShippedGraph(kind string) *Graph { return shippedGraphs()[kind] }

// Idle returns the paths of the fields that an instance sets although its definition describes them as "not simulated".
func (g *Graph) Idle(instance Object) []string { return idle(g.spec, instance["spec"], "spec") }

func idle(s *Schema, v any, path string) (paths []string) {
	if s == nil || v == nil || v == false {
		return nil
	}
	if s.rules["description"] == "not simulated" {
		return []string{path}
	}
	fields, _ := v.(Object)
	for _, name := range keys(fields) {
		paths = append(paths, idle(s.at(name), fields[name], child(path, name))...)
	}
	return paths
}
