package discovery

import (
	"path"
	"reflect"
	"slices"
	"strings"
	"sync"
)

// Kubernetes writes some facts about its types in comments, which reflection cannot see. Most follow from the tags of the fields. This file has
// those that do not. Source: api/openapi-spec/swagger.json of Kubernetes 1.37.

// markedName returns the name under which this file has a struct: "core.Pod".
func markedName(t reflect.Type) string { return path.Base(path.Dir(t.PkgPath())) + "." + t.Name() }

// listTypes has "atomic", "set", or the keys of a list that is a map.
var listTypes = map[string]string{
	"admissionregistration.ValidatingAdmissionPolicyBindingSpec.validationActions": "set",
	"admissionregistration.ValidatingAdmissionPolicyStatus.conditions":             "type",
	"apiextensions.CustomResourceDefinitionStatus.conditions":                      "type",
	"batch.JobStatus.conditions":                                                   "atomic",
	"batch.PodFailurePolicyOnExitCodesRequirement.values":                          "set",
	"batch.UncountedTerminatedPods.failed":                                         "set",
	"batch.UncountedTerminatedPods.succeeded":                                      "set",
	"certificates.CertificateSigningRequestStatus.conditions":                      "type",
	"core.Container.ports":                                                         "containerPort protocol",
	"core.ContainerRestartRuleOnExitCodes.values":                                  "set",
	"core.EphemeralContainerCommon.ports":                                          "containerPort protocol",
	"core.NodeAllocatableResourceClaimStatus.containers":                           "set",
	"core.NodePodPreemptionPolicy.disableResizePreemption":                         "set",
	"core.PodSpec.topologySpreadConstraints":                                       "topologyKey whenUnsatisfiable",
	"core.PodStatus.hostIPs":                                                       "atomic",
	"core.PodStatus.volumeHealth":                                                  "name",
	"core.PodVolumeHealth.healthConditions":                                        "status reason",
	"core.ResourceRequirements.claims":                                             "name",
	"core.ResourceStatus.resources":                                                "resourceID",
	"core.ServiceSpec.ports":                                                       "port protocol",
	"core.VolumeHealthStatus.healthConditions":                                     "status reason",
	"core.VolumeMount.bindMountOptions":                                            "set",
	"discovery.Endpoint.addresses":                                                 "set",
	"storage.CSIDriverSpec.volumeLifecycleModes":                                   "set",
}

// atomic reports whether server-side apply replaces a struct or a map as a whole.
var atomic = listed(`
	admissionregistration.MatchResources admissionregistration.NamedRuleWithOperations admissionregistration.ParamKind
	admissionregistration.ParamRef admissionregistration.Variable core.ConfigMapKeySelector core.EndpointAddress core.EndpointPort
	core.EvictionResponder core.FileKeySelector core.LocalObjectReference core.NodeSelector core.NodeSelectorTerm core.ObjectFieldSelector
	core.ObjectReference core.ResourceFieldSelector core.ScopeSelector core.SecretKeySelector core.SecretReference core.TopologySelectorTerm
	core.TypedLocalObjectReference discovery.EndpointPort meta.LabelSelector meta.OwnerReference networking.ServiceBackendPort rbac.RoleRef
	rbac.Subject core.PodSpec.nodeSelector core.ReplicationControllerSpec.selector core.ServiceSpec.selector node.Scheduling.nodeSelector`)

// unlikeItsTag reports whether a field is required although it has omitempty, or optional although it has not.
var unlikeItsTag = listed(`
	admissionregistration.ValidatingAdmissionPolicyBinding.spec admissionregistration.ValidatingAdmissionPolicyBindingSpec.policyName
	admissionregistration.ValidatingAdmissionPolicyBindingSpec.validationActions apiextensions.CustomResourceDefinitionStatus.acceptedNames
	apiextensions.CustomResourceDefinitionStatus.conditions apiextensions.CustomResourceDefinitionStatus.storedVersions
	apps.ControllerRevision.revision apps.DaemonSet.spec apps.DaemonSetCondition.status apps.DaemonSetCondition.type apps.Deployment.spec
	apps.DeploymentCondition.status apps.DeploymentCondition.type apps.ReplicaSet.spec apps.ReplicaSetCondition.status
	apps.ReplicaSetCondition.type apps.StatefulSet.spec apps.StatefulSetCondition.status apps.StatefulSetCondition.type
	apps.StatefulSetOrdinals.start apps.StatefulSetSpec.serviceName apps.StatefulSetStatus.availableReplicas authentication.TokenRequest.spec
	authentication.TokenRequestSpec.audiences authentication.TokenRequestSpec.boundObjectRef authentication.TokenRequestSpec.expirationSeconds
	authentication.TokenRequestStatus.expirationTimestamp authentication.TokenRequestStatus.token authentication.TokenReviewSpec.token
	autoscaling.HorizontalPodAutoscaler.spec autoscaling.HorizontalPodAutoscalerStatus.currentMetrics batch.CronJob.spec
	batch.PodFailurePolicyOnPodConditionsPattern.status core.AzureFilePersistentVolumeSource.secretNamespace core.ContainerImage.names
	core.ContainerRestartRule.action core.ContainerRestartRuleOnExitCodes.operator core.Event.reportingComponent core.Event.reportingInstance
	core.GRPCAction.service core.ImageVolumeStatus.imageRef core.NodeRuntimeHandler.name core.PodCertificateProjection.keyType
	core.PodCertificateProjection.signerName core.ProjectedVolumeSource.sources core.TypedLocalObjectReference.apiGroup
	core.TypedObjectReference.apiGroup discovery.EndpointSlice.endpoints discovery.EndpointSlice.ports events.Event.metadata
	networking.IPAddress.spec networking.IPAddressSpec.parentRef networking.IngressClassParametersReference.scope
	networking.NetworkPolicySpec.podSelector networking.ParentReference.name networking.ParentReference.resource
	policy.PodDisruptionBudgetStatus.currentHealthy policy.PodDisruptionBudgetStatus.desiredHealthy
	policy.PodDisruptionBudgetStatus.disruptionsAllowed policy.PodDisruptionBudgetStatus.expectedPods rbac.ClusterRole.rules rbac.Role.rules
	rbac.RoleRef.apiGroup scheduling.PriorityClass.value storage.CSINodeDriver.topologyKeys`)

func listed(names string) func(name string) bool {
	all := sync.OnceValue(func() []string { return strings.Fields(names) })
	return func(name string) bool { return slices.Contains(all(), name) }
}
