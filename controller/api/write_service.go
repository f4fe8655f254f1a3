package api

import (
	"cmp"
	"errors"
	"fmt"
	"hash/fnv"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"statefulsim/controller/store"
)

// The node ports of Services. Nothing in the cluster reads them, so only a client's write allocates them.
// Source: pkg/registry/core/service/storage/alloc.go, pkg/registry/core/service/strategy.go.

// The default range of node ports. Its lower band is given out last, since people choose their fixed ports there.
const (
	firstNodePort   = 30000
	firstChosenPort = 30086
	lastNodePort    = 32767
)

// settleService gives a Service its node ports, and checks those that it asks for. old is empty for a new Service.
func (w *writing) settleService(service, old *corev1.Service) error {
	spec := &service.Spec
	spec.Ports = slices.Clone(spec.Ports) // a patched object shares them with the stored one
	keepNodePorts(spec, &old.Spec)
	dropUnfitting(spec, &old.Spec)
	pool := w.nodePorts(service, old)
	errs, err := pool.serve(spec, old.UID == "")
	if err == nil && len(errs) == 0 && checksHealth(spec) && old.Spec.HealthCheckNodePort == 0 {
		err = pool.serveHealthCheck(spec)
	}
	if err != nil {
		return apierrors.NewInternalError(err)
	}
	if len(errs) == 0 {
		errs = validateNodePorts(spec, &old.Spec)
	}
	if len(errs) > 0 {
		return apierrors.NewInvalid(w.GVK.GroupKind(), service.Name, errs)
	}
	return nil
}

func isBalancer(spec *corev1.ServiceSpec) bool { return spec.Type == corev1.ServiceTypeLoadBalancer }

func mayHaveNodePorts(spec *corev1.ServiceSpec) bool {
	return spec.Type == corev1.ServiceTypeNodePort || isBalancer(spec)
}

func getsNodePorts(spec *corev1.ServiceSpec) bool {
	wanted := spec.AllocateLoadBalancerNodePorts
	return spec.Type == corev1.ServiceTypeNodePort || isBalancer(spec) && (wanted == nil || *wanted)
}

func checksHealth(spec *corev1.ServiceSpec) bool {
	return isBalancer(spec) && spec.ExternalTrafficPolicy == corev1.ServiceExternalTrafficPolicyLocal
}

func isExternal(spec *corev1.ServiceSpec) bool {
	return mayHaveNodePorts(spec) || spec.Type == corev1.ServiceTypeClusterIP && len(spec.ExternalIPs) > 0
}

func usesNodePort(spec *corev1.ServiceSpec, number int32) bool {
	return slices.ContainsFunc(spec.Ports, func(p corev1.ServicePort) bool { return p.NodePort == number })
}

// keepNodePorts restores the node ports that an update leaves out. It knows a port by its name.
func keepNodePorts(spec, old *corev1.ServiceSpec) {
	if checksHealth(spec) && checksHealth(old) {
		spec.HealthCheckNodePort = cmp.Or(spec.HealthCheckNodePort, old.HealthCheckNodePort)
	}
	if !getsNodePorts(spec) || !getsNodePorts(old) {
		return
	}
	asked := &corev1.ServiceSpec{Ports: slices.Clone(spec.Ports)}
	for _, was := range old.Ports {
		i := slices.IndexFunc(spec.Ports, func(p corev1.ServicePort) bool { return p.Name == was.Name })
		if i >= 0 && spec.Ports[i].NodePort == 0 && !usesNodePort(asked, was.NodePort) {
			spec.Ports[i].NodePort = was.NodePort
		}
	}
}

// dropUnfitting clears the fields that only the old type of a Service has, unless the update changes them too.
func dropUnfitting(spec, old *corev1.ServiceSpec) {
	isNew := func(p corev1.ServicePort) bool { return p.NodePort != 0 && !usesNodePort(old, p.NodePort) }
	if mayHaveNodePorts(old) && !mayHaveNodePorts(spec) && !slices.ContainsFunc(spec.Ports, isNew) {
		for i := range spec.Ports {
			spec.Ports[i].NodePort = 0
		}
	}
	if checksHealth(old) && !checksHealth(spec) {
		dropUnchanged(&spec.HealthCheckNodePort, old.HealthCheckNodePort)
	}
	if isBalancer(old) && !isBalancer(spec) {
		dropUnchanged(&spec.AllocateLoadBalancerNodePorts, old.AllocateLoadBalancerNodePorts)
		dropUnchanged(&spec.LoadBalancerClass, old.LoadBalancerClass)
	}
	if isExternal(old) && !isExternal(spec) {
		dropUnchanged(&spec.ExternalTrafficPolicy, old.ExternalTrafficPolicy)
	}
}

func dropUnchanged[T any](value *T, old T) {
	if reflect.DeepEqual(*value, old) {
		*value = *new(T)
	}
}

// Source: pkg/apis/core/validation/validation.go:ValidateService.
func validateNodePorts(spec, old *corev1.ServiceSpec) (errs field.ErrorList) {
	for i, port := range spec.Ports {
		same := func(p corev1.ServicePort) bool { return p.NodePort == port.NodePort && p.Protocol == port.Protocol }
		if port.NodePort != 0 && spec.Type == corev1.ServiceTypeClusterIP {
			errs = append(errs, field.Forbidden(nodePortPath(i), "may not be used when `type` is 'ClusterIP'"))
		}
		if port.NodePort != 0 && slices.ContainsFunc(spec.Ports[:i], same) {
			errs = append(errs, field.Duplicate(nodePortPath(i), port.NodePort))
		}
	}
	if checksHealth(spec) && checksHealth(old) && old.HealthCheckNodePort != 0 && spec.HealthCheckNodePort != old.HealthCheckNodePort {
		errs = append(errs, field.Forbidden(field.NewPath("spec", "healthCheckNodePort"), "field is immutable"))
	}
	return errs
}

func nodePortPath(i int) *field.Path {
	return field.NewPath("spec", "ports").Index(i).Child("nodePort")
}

// portPool gives out node ports during one write of a Service.
type portPool struct {
	taken map[int32]bool
	own   *corev1.ServiceSpec // what the Service has had until now
	start int32               // derived from its name, so that one more Service does not change the ports of others
}

func (w *writing) nodePorts(service, old *corev1.Service) *portPool {
	h := fnv.New32a()
	h.Write([]byte(w.Namespace + "/" + cmp.Or(service.Name, service.GenerateName)))
	pool := &portPool{taken: map[int32]bool{}, own: &old.Spec, start: int32(h.Sum32() % (lastNodePort - firstChosenPort + 1))}
	if !mayHaveNodePorts(&service.Spec) {
		return pool
	}
	for other := range store.All[*corev1.Service](w.client.View()) {
		pool.taken[other.Spec.HealthCheckNodePort] = true
		for _, port := range other.Spec.Ports {
			pool.taken[port.NodePort] = true
		}
	}
	return pool
}

// serve takes the node ports that a Service asks for, and then chooses the others. In a new Service, ports that differ only in their protocol share one.
func (p *portPool) serve(spec *corev1.ServiceSpec, isNew bool) (_ field.ErrorList, err error) {
	if !mayHaveNodePorts(spec) {
		return nil, nil
	}
	for i, port := range spec.Ports {
		shared := slices.ContainsFunc(spec.Ports[:i], func(o corev1.ServicePort) bool { return o.NodePort == port.NodePort && (!isNew || o.Port == port.Port) })
		if port.NodePort == 0 || shared || usesNodePort(p.own, port.NodePort) {
			continue
		}
		if err := p.take(port.NodePort); err != nil {
			return field.ErrorList{field.Invalid(nodePortPath(i), port.NodePort, err.Error())}, nil
		}
	}
	for i, port := range spec.Ports {
		if port.NodePort != 0 || !getsNodePorts(spec) {
			continue
		}
		if twin := slices.IndexFunc(spec.Ports, func(o corev1.ServicePort) bool { return o.Port == port.Port && o.NodePort != 0 }); twin >= 0 && isNew {
			spec.Ports[i].NodePort = spec.Ports[twin].NodePort
		} else if spec.Ports[i].NodePort, err = p.next(); err != nil {
			return nil, fmt.Errorf("failed to allocate a nodePort: %w", err)
		}
	}
	return nil, nil
}

func (p *portPool) serveHealthCheck(spec *corev1.ServiceSpec) (err error) {
	if spec.HealthCheckNodePort != 0 {
		if err = p.take(spec.HealthCheckNodePort); err != nil {
			return fmt.Errorf("failed to allocate requested HealthCheck NodePort %d: %w", spec.HealthCheckNodePort, err)
		}
	} else if spec.HealthCheckNodePort, err = p.next(); err != nil {
		return fmt.Errorf("failed to allocate a HealthCheck NodePort: %w", err)
	}
	return nil
}

func (p *portPool) take(number int32) error {
	switch {
	case number < firstNodePort || number > lastNodePort:
		return fmt.Errorf("provided port is not in the valid range. The range of valid ports is %d-%d", firstNodePort, lastNodePort)
	case p.taken[number]:
		return errors.New("provided port is already allocated")
	}
	p.taken[number] = true
	return nil
}

func (p *portPool) next() (int32, error) {
	const upper = lastNodePort - firstChosenPort + 1
	for i := range int32(lastNodePort - firstNodePort + 1) {
		number := firstChosenPort + (p.start+i)%upper
		if i >= upper {
			number = firstNodePort + i - upper
		}
		if !p.taken[number] {
			return number, p.take(number)
		}
	}
	return 0, errors.New("range is full")
}
