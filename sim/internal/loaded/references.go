package loaded

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"statefulsim/controller/api/admission"
	"statefulsim/controller/kubelet"
	"statefulsim/controller/store"
)

// supplyReferences adds what pods need in order to be created and to start, if the dump lacks its kind. What a pod is seen to wait for stays
// missing.
func (l *loader) supplyReferences() {
	listed := map[store.Key]bool{} // the kinds of which a namespace has objects
	for _, obj := range l.all {
		listed[store.Key{Kind: store.KindOf(obj), Namespace: obj.GetNamespace()}] = true
	}
	lacks := func(kind store.Kind, namespace string) bool { // every real namespace has a ConfigMap and a ServiceAccount
		return l.Lacks(kind) || kind != store.Secret && !listed[store.Key{Kind: kind, Namespace: namespace}]
	}
	for _, class := range admission.SystemClasses() {
		supply(l, class)
	}
	for _, pod := range l.pods {
		if name := pod.Spec.PriorityClassName; name != "" && pod.Spec.Priority != nil && l.Lacks(store.PriorityClass) {
			supply(l, &schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: name}, Value: *pod.Spec.Priority, PreemptionPolicy: pod.Spec.PreemptionPolicy})
		}
	}
	awaited, keyless := l.awaited(), map[store.Key]bool{}
	l.supplyNamespace(metav1.NamespaceDefault)
	l.supplyNamespace(corev1.NamespaceNodeLease)
	for _, obj := range slices.Clone(l.all) {
		namespace, spec := obj.GetNamespace(), podSpecOf(obj)
		if l.supplyNamespace(namespace); spec == nil {
			continue
		}
		if spec.PriorityClassName != "" && l.Lacks(store.PriorityClass) {
			supply(l, &schedulingv1.PriorityClass{ObjectMeta: metav1.ObjectMeta{Name: spec.PriorityClassName}})
		}
		account := store.Key{Kind: store.ServiceAccount, Namespace: namespace, Name: cmp.Or(spec.ServiceAccountName, admission.DefaultAccount)}
		if l.byKey[account] == nil && lacks(account.Kind, namespace) {
			supply(l, &corev1.ServiceAccount{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: account.Name}})
		}
		for _, ref := range kubelet.References(spec) {
			key := store.Key{Kind: ref.Kind, Namespace: namespace, Name: ref.Name}
			if l.byKey[key] == nil && lacks(ref.Kind, namespace) && !ref.Optional && !awaited[key] {
				obj := ref.Kind.New()
				obj.SetNamespace(namespace)
				obj.SetName(ref.Name)
				supply(l, obj)
			}
			if keyless[key] = keyless[key] || hasNoKeys(l.byKey[key]); keyless[key] && !ref.Optional && !awaited[key] {
				addKeys(l.byKey[key], ref.Keys)
			}
		}
	}
}

func (l *loader) supplyNamespace(name string) {
	if name != "" && get[*corev1.Namespace](l, "", name) == nil {
		supply(l, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}, Status: corev1.NamespaceStatus{Phase: corev1.NamespaceActive},
			Spec: corev1.NamespaceSpec{Finalizers: []corev1.FinalizerName{corev1.FinalizerKubernetes}}})
	}
}

// awaited returns the Secrets and ConfigMaps that the kubelet names as the reason why a pod does not start.
func (l *loader) awaited() map[store.Key]bool {
	awaited := map[store.Key]bool{}
	for _, pod := range l.pods {
		var messages []string
		for _, status := range statusesOf(pod) {
			if waiting := status.State.Waiting; waiting != nil && waiting.Reason == "CreateContainerConfigError" {
				messages = append(messages, waiting.Message)
			}
		}
		for _, w := range l.warnings[store.KeyOf(pod)] {
			if w.reason == "FailedMount" && active(pod) && !kubelet.HasSandbox(pod) {
				messages = append(messages, w.message)
			}
		}
		for _, message := range messages {
			for _, ref := range kubelet.References(&pod.Spec) {
				absent := strings.Contains(message, strings.ToLower(ref.Kind.String())+" "+strconv.Quote(ref.Name)+" not found")
				if absent || strings.HasSuffix(message, ref.Kind.String()+" "+pod.Namespace+"/"+ref.Name) {
					awaited[store.Key{Kind: ref.Kind, Namespace: pod.Namespace, Name: ref.Name}] = true
				}
			}
		}
	}
	return awaited
}

// hasNoKeys reports whether the dump has only the name of a Secret or a ConfigMap.
func hasNoKeys(obj store.Object) bool {
	switch o := obj.(type) {
	case *corev1.Secret:
		return len(o.Data) == 0
	case *corev1.ConfigMap:
		return len(o.Data)+len(o.BinaryData) == 0
	}
	return false
}

// addKeys adds keys without values. A ConfigMap gets them as binary data, which nothing takes for settings.
func addKeys(obj store.Object, keys []string) {
	var data *map[string][]byte
	switch o := obj.(type) {
	case *corev1.Secret:
		data = &o.Data
	case *corev1.ConfigMap:
		data = &o.BinaryData
	}
	for _, key := range keys {
		if *data == nil {
			*data = map[string][]byte{}
		}
		(*data)[key] = []byte{}
	}
}
