package lang

import (
	"slices"

	"statefulsim/controller/kinds"
)

// Kro is the component that turns instances of ResourceGraphDefinitions into objects. It starts with the first definition.
const Kro = "kro"

// GraphKind is the kind of kro's definitions.
const GraphKind = "ResourceGraphDefinition"

// KroIfUsed returns the component Kro if the scenario has a ResourceGraphDefinition or an instance of a shipped one.
func (s *Scenario) KroIfUsed() []string {
	if slices.ContainsFunc(s.Defined, func(n kinds.Names) bool { return s.forKro(n.Of()) }) {
		return []string{Kro}
	}
	return nil
}

// forKro reports whether a kind is that of definitions or of their instances.
func (s *Scenario) forKro(kind kinds.Kind) bool {
	return s.Derived.Has(kind) || kinds.BuiltIn().Has(kind) && slices.Contains([]string{"kro.run", "mysql.presslabs.org"}, kind.GroupVersion().Group)
}

// WithoutKro makes ordinary manifests of the objects that instances would make, and removes the instances and their definitions. Steps can then
// change these objects without kro setting them back.
func (s *Scenario) WithoutKro() {
	s.Others = slices.DeleteFunc(s.Others, func(m Manifest) bool { return s.forKro(kinds.Of(m.Object)) })
	for _, all := range [][]Manifest{s.Objects, s.Others} {
		for i := range all {
			all[i].MadeBy = ""
		}
	}
}
