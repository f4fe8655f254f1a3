package validate

import (
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	apivalidation "k8s.io/apimachinery/pkg/api/validation"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/api/admission"
)

// PriorityClass reserves the highest priorities, and names that begin with "system-", for Kubernetes.
// Source: pkg/apis/scheduling/validation/validation.go:ValidatePriorityClass.
func PriorityClass(class *schedulingv1.PriorityClass) field.ErrorList {
	var errs field.ErrorList
	switch {
	case strings.HasPrefix(class.Name, "system-"):
		if problem := unlikeSystemClass(class); problem != "" {
			errs = append(errs, field.Forbidden(field.NewPath("metadata", "name"),
				"priority class names with 'system-' prefix are reserved for system use only. error: "+problem))
		}
	case class.Value > admission.HighestUserPriority:
		errs = append(errs, field.Forbidden(field.NewPath("value"),
			fmt.Sprintf("maximum allowed value of a user defined priority is %v", admission.HighestUserPriority)))
	}
	if class.PreemptionPolicy != nil {
		errs = append(errs, OneOf(*class.PreemptionPolicy, field.NewPath("preemptionPolicy"),
			[]corev1.PreemptionPolicy{corev1.PreemptLowerPriority, corev1.PreemptNever})...)
	}
	return errs
}

// unlikeSystemClass returns how a class differs from the system's own class with that name, or "".
// Source: pkg/apis/scheduling/v1/helpers.go:IsKnownSystemPriorityClass.
func unlikeSystemClass(class *schedulingv1.PriorityClass) string {
	for _, own := range admission.SystemClasses() {
		switch {
		case own.Name != class.Name:
		case own.Value != class.Value:
			return fmt.Sprintf("value of %v PriorityClass must be %v", own.Name, own.Value)
		case class.GlobalDefault:
			return fmt.Sprintf("globalDefault of %v PriorityClass must be false", own.Name)
		default:
			return ""
		}
	}
	return class.Name + " is not a known system priority class"
}

// Source: pkg/apis/scheduling/validation/validation.go:ValidatePriorityClassUpdate.
func PriorityClassUpdate(class, old *schedulingv1.PriorityClass) field.ErrorList {
	var errs field.ErrorList
	if class.Value != old.Value {
		errs = append(errs, field.Forbidden(field.NewPath("value"), "may not be changed in an update."))
	}
	return append(errs, apivalidation.ValidateImmutableField(class.PreemptionPolicy, old.PreemptionPolicy, field.NewPath("preemptionPolicy"))...)
}
