package lang

import (
	"encoding/json"
	"fmt"
	"strings"
)

// Schema returns the JSON schema of a scenario file, which editors use for completion and checks. It is less strict than the reader: it does
// not check whether names exist, or which keys can be combined.
func Schema() []byte {
	root := ScenarioForm.schema()
	root.Dialect, root.Title = "https://json-schema.org/draft/2020-12/schema", "A scenario of sim"
	root.Definitions = definitions()
	out, err := json.MarshalIndent(root, "", "  ")
	if err != nil {
		panic(err) // the forms are constant
	}
	return append(out, '\n')
}

func definitions() map[string]*JSONSchema {
	all := map[string]*JSONSchema{
		"kubernetes": KubernetesForm.schema(), "cluster": ClusterForm.schema(), "dnsCache": DNSForm.schema(), "machine": MachineForm.schema(),
		"node": NodeForm.schema(), "client": ClientForm.schema(), "process": ProcessForm.schema(), "step": StepForm.schema(),
		"site": SiteForm.schema(), "link": LinkForm.schema(), "request": RequestForm.schema(),
		"processPart": ProcessForm.loose(), "drillPart": DrillForm.loose(),
		"expectation": ExpectationForm.schema(), "latencies": latenciesForm().schema(), "drill": DrillForm.schema(), "runbook": RunbookForm.schema(), "variant": variantSchema(),
		"dropped": {Type: "object", Required: []string{"name", "drop"}, Description: "Removes the entry with this name."},
	}
	for name, form := range lessonForms {
		all[name] = form.schema()
	}
	for i := range actionKinds {
		all[actionKinds[i].Key] = actionKinds[i].form().schema()
	}
	return all
}

// schema returns the JSON schema of a mapping.
func (s *Form) schema() *JSONSchema {
	is := &JSONSchema{Type: "object", Properties: properties{}, Others: false, Required: s.required}
	for _, f := range s.Fields {
		described := *f.Schema
		described.Description = f.doc
		is.Properties = append(is.Properties, Entry{Name: f.Name, Schema: &described})
	}
	return is
}

// variantSchema returns the schema of a variant: a scenario in which every key is optional, and whose lists may remove entries.
func variantSchema() *JSONSchema {
	is := (&Form{Fields: without(ScenarioForm.Fields, "name", "matrix", "variants", "lesson")}).loose()
	for _, list := range AppendedLists {
		if property := is.Properties.get(list); property.Items != nil { // alerts allows any mapping as it is
			property.Items = either(property.Items, refTo("dropped"))
		}
	}
	is.Properties.get("runs").Others = either(aProcess, refTo("processPart"))
	drill := is.Properties.get("drill")
	*drill = *refTo("drillPart")
	drill.Description = "The parts of the drill that differ."
	return is
}

// loose returns the schema of a mapping that is merged into another one, so that every key is optional.
func (s *Form) loose() *JSONSchema {
	is := s.schema()
	is.Required = nil
	return is
}

func without(fields []Entry, names ...string) (left []Entry) {
	for _, f := range fields {
		if !strings.Contains(" "+strings.Join(names, " ")+" ", " "+f.Name+" ") {
			left = append(left, f)
		}
	}
	return left
}

// latenciesForm has a key for every hop.
func latenciesForm() *Form {
	s := &Form{What: "the table of latencies"}
	bounds := func(low, high string) *JSONSchema {
		return (&Form{Fields: []Entry{{low, "The lower value.", aDuration}, {high, "The upper value.", aDuration}}, required: []string{low, high}}).schema()
	}
	for _, h := range hops {
		s.Fields = append(s.Fields, Entry{h.Name, h.Doc + " The default is " + h.Default.String() + ".", either(aDuration, bounds("min", "max"), bounds("median", "p99"))})
	}
	return s
}

// The types of values. A variable is allowed in place of any value that is not a text.
var (
	anything     = &JSONSchema{}
	aText        = &JSONSchema{Type: "string"}
	aVariable    = &JSONSchema{Type: "string", Pattern: `\$\{`}
	aStepName    = &JSONSchema{Type: "string", Pattern: `^([a-z0-9]([-a-z0-9]*[a-z0-9])?|step [0-9]+(\.[0-9]+)+|order [0-9]+)$|\$\{`}
	aName        = &JSONSchema{Type: "string", Pattern: `^[a-z0-9]([-a-z0-9]*[a-z0-9])?$|\$\{`}
	aNodeName    = &JSONSchema{Type: "string", Pattern: `^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$|\$\{`}
	aCondition   = &JSONSchema{Type: "string"}
	aDuration    = &JSONSchema{Type: "string", Pattern: `^([0-9]+(\.[0-9]*)?(ns|us|µs|ms|s|m|h))+$|\$\{`}
	aBoolean     = either(&JSONSchema{Type: "boolean"}, aVariable)
	aNumber      = either(&JSONSchema{Type: "number"}, aVariable)
	aQuantity    = either(aText, &JSONSchema{Type: "number"})
	aVersion     = oneOf(Versions...)
	aManifest    = either(aText, &JSONSchema{Type: "object"})
	aListOfRules = either(listOf(aManifest), aText, &JSONSchema{Type: "object"})
	aProcess     = oneOf(ProcessNames()...)
)

func either(some ...*JSONSchema) *JSONSchema { return &JSONSchema{AnyOf: some} }

func oneOf(words ...string) *JSONSchema {
	return either(&JSONSchema{Type: "string", Enum: words}, aVariable)
}

func whole(least, most int64) *JSONSchema {
	return either(&JSONSchema{Type: "integer", Minimum: number(least), Maximum: number(most)}, aVariable)
}

func number(n int64) json.Number { return json.Number(fmt.Sprint(n)) }

func listOf(items *JSONSchema) *JSONSchema {
	return &JSONSchema{Type: "array", Items: items}
}

func mappingOf(values *JSONSchema) *JSONSchema {
	return &JSONSchema{Type: "object", Others: values}
}

func refTo(definition string) *JSONSchema {
	return &JSONSchema{Ref: "#/$defs/" + definition}
}

// fieldSchema returns the schema of an action's field.
func fieldSchema(f Field) *JSONSchema {
	switch {
	case len(f.OneOf) > 0:
		return oneOf(f.OneOf...)
	case f.Type == "component":
		return oneOf(append(Components(), DatabaseOperator, LifecycleOperator, Kro)...)
	case f.Type == "duration":
		return aDuration
	case f.Type == "probability":
		return aNumber
	case f.Type == "boolean":
		return aBoolean
	case f.Type == "number":
		return whole(0, MaxClusterNodes)
	case f.Type == "bytes":
		return aQuantity
	}
	return aText
}

// sentence turns a clause into a sentence.
func sentence(clause string) string {
	return strings.ToUpper(clause[:1]) + clause[1:] + "."
}
