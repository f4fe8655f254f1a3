package upstream

import (
	"os"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	extensions "k8s.io/apiextensions-apiserver/pkg/apiserver"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
)

var definitions = apiextensionsv1.Resource("customresourcedefinitions")

// Define serves the version v1 of the CustomResourceDefinition in a file. The definition itself is not listed, and Load keeps it.
func (s *Server) Define(file string) {
	decoder := extensions.Codecs.UniversalDecoder(apiextensionsv1.SchemeGroupVersion)
	d := must(runtime.Decode(decoder, must(os.ReadFile(file)))).(*apiextensionsv1.CustomResourceDefinition)
	d.UID = types.UID(d.Name)
	d.Spec.Versions = slices.DeleteFunc(d.Spec.Versions, func(v apiextensionsv1.CustomResourceDefinitionVersion) bool { return v.Name != "v1" })
	for i := range d.Spec.Versions {
		d.Spec.Versions[i].Storage = true
	}
	d.Spec.Conversion = &apiextensionsv1.CustomResourceConversion{Strategy: apiextensionsv1.NoneConverter}
	d.Status.AcceptedNames = d.Spec.Names
	d.Status.Conditions = []apiextensionsv1.CustomResourceDefinitionCondition{{Type: apiextensionsv1.Established, Status: apiextensionsv1.ConditionTrue}}
	check(s.caches[definitions].Add(d))
}
