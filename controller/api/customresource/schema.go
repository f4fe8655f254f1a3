//go:build !slim

// Package customresource prunes, defaults and validates custom resources with the API server's own packages. It stands apart from package
// store because those are large: only sim/internal/cluster imports it.
//
// Source: k8s.io/apiextensions-apiserver pkg/apiserver/customresource_handler.go:getOrCreateServingInfoFor, pkg/registry/customresource.
package customresource

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"strings"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structural "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel/model"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/objectmeta"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"k8s.io/apiserver/pkg/cel/common"

	"statefulsim/controller/store"
)

// schema implements store.Schema.
type schema struct {
	structure     *structural.Structural
	whole, status validation.SchemaValidator // status is nil if the schema has none
	rules         func() *cel.Validator      // compiled when first needed; it returns nil if there are none
}

// Compile compiles an openAPIV3Schema, or says why it is not a structural schema. at is its path in the definition.
func Compile(openAPI map[string]any, at *field.Path) (store.Schema, field.ErrorList) {
	props, err := internal(openAPI)
	s := &schema{}
	if err == nil {
		s.structure, err = structural.NewStructural(props)
	}
	if err == nil {
		if errs := structural.ValidateStructural(at, s.structure); len(errs) > 0 {
			return nil, errs
		}
		err = s.prepare(props)
	}
	if err != nil {
		return nil, field.ErrorList{field.Invalid(at, "", err.Error())}
	}
	return s, nil
}

// internal converts a schema to the type that the API server works with.
func internal(openAPI map[string]any) (*apiextensions.JSONSchemaProps, error) {
	text, err := json.Marshal(openAPI)
	if err != nil {
		return nil, err
	}
	var written apiextensionsv1.JSONSchemaProps
	if err := json.Unmarshal(text, &written); err != nil {
		return nil, err
	}
	props := &apiextensions.JSONSchemaProps{}
	return props, apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(&written, props, nil)
}

func (s *schema) prepare(props *apiextensions.JSONSchemaProps) (err error) {
	s.structure = s.structure.DeepCopy() // it shares its defaults with props
	if err = defaulting.PruneDefaults(s.structure); err != nil {
		return err
	}
	s.rules = sync.OnceValue(func() *cel.Validator { return cel.NewValidator(s.structure, true, celconfig.PerCallLimit) })
	s.whole, _, err = validation.NewSchemaValidator(props)
	if status, has := props.Properties["status"]; has && err == nil {
		s.status, _, err = validation.NewSchemaValidator(&status)
	}
	return err
}

// Coerce removes unknown fields, returns their paths, and sets the defaults.
func (s *schema) Coerce(content map[string]any) ([]string, error) {
	unknown := pruning.PruneWithOptions(content, s.structure, true, structural.UnknownFieldPathOptions{TrackUnknownFieldPaths: true})
	defaulting.PruneNonNullableNullsWithoutDefaults(content, s.structure)
	wrong, inMetadata := objectmeta.CoerceWithOptions(nil, content, s.structure, true, objectmeta.CoerceOptions{ReturnUnknownFieldPaths: true})
	if wrong != nil {
		return nil, wrong
	}
	defaulting.Default(content, s.structure)
	return append(inMetadata, unknown...), nil
}

// Validate checks types and limits, then the types of lists, then the rules in CEL. An update may keep a value that has become invalid.
func (s *schema) Validate(content, old map[string]any, status bool) field.ErrorList {
	var before any // nil, not an empty map
	var pair *common.CorrelatedObject
	var options []cel.Option
	if old != nil {
		before, pair = old, common.NewCorrelatedObject(content, old, &model.Structural{Structural: s.structure})
		options = append(options, cel.WithRatcheting(pair))
	}
	errs := sorted(s.openAPI(content, old, pair, status))
	if old == nil || len(listtype.ValidateListSetsAndMaps(nil, s.structure, old)) == 0 {
		errs = append(errs, sorted(listtype.ValidateListSetsAndMaps(nil, s.structure, content))...)
	}
	switch {
	case s.rules() == nil:
		return errs
	case slices.ContainsFunc(errs, blocksRules):
		return append(errs, field.Invalid(nil, nil, "some validation rules were not checked because the object was invalid; correct the existing errors to complete validation"))
	}
	broken, _ := s.rules().Validate(context.Background(), nil, s.structure, content, before, celconfig.RuntimeCELCostBudget, options...)
	return append(errs, sorted(broken)...)
}

// openAPI checks types and limits.
func (s *schema) openAPI(content, old map[string]any, pair *common.CorrelatedObject, status bool) (errs field.ErrorList) {
	switch value, has := content["status"]; {
	case status && has:
		return validation.ValidateCustomResourceUpdate(field.NewPath("status"), value, old["status"], s.status, validation.WithRatcheting(pair.Key("status")))
	case status:
		return nil
	case old == nil:
		errs = validation.ValidateCustomResource(nil, content, s.whole)
	default:
		errs = validation.ValidateCustomResourceUpdate(nil, content, old, s.whole, validation.WithRatcheting(pair))
	}
	return append(errs, objectmeta.Validate(context.Background(), nil, content, s.structure, false)...)
}

// blocksRules reports whether the rules cannot be evaluated because of an error (strategy.go:hasBlockingErr).
func blocksRules(err *field.Error) bool {
	return slices.Contains([]field.ErrorType{field.ErrorTypeNotSupported, field.ErrorTypeRequired, field.ErrorTypeTooLong, field.ErrorTypeTooMany, field.ErrorTypeTypeInvalid}, err.Type)
}

// sorted puts errors into a fixed order. The API server finds them in the order of its maps.
func sorted(errs field.ErrorList) field.ErrorList {
	slices.SortFunc(errs, func(a, b *field.Error) int {
		return cmp.Or(strings.Compare(a.Field, b.Field), strings.Compare(a.Error(), b.Error()))
	})
	return errs
}
