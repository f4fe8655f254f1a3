package inventory

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/runtime/schema"

	"statefulsim/controller/addon/kro/graph"
	"statefulsim/controller/addon/propagation/federation"
	"statefulsim/controller/kinds"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/operated"
)

// OfKind classifies a kind without looking at an object. A custom kind is unknown unless this file lists it.
func OfKind(apiVersion, kind string) Reason {
	group := schema.FromAPIVersionAndKind(apiVersion, kind).Group
	// The group of a custom resource has a dot. Without one, this is built in, or the file of another tool.
	isCustom := strings.Contains(group, ".") && !slices.Contains(kinds.Groups(), group)
	switch {
	case observers.has(group, kind):
		return Observer
	case isSimulated(apiVersion, group, kind):
		return Modelled
	case !isCustom || supporting.has(group, kind):
		return Supporting
	}
	return UnknownKind
}

func isSimulated(apiVersion, group, kind string) bool {
	_, registered := kinds.For(apiVersion, kind)
	isAddon := slices.ContainsFunc(kinds.BuiltIn(), func(n kinds.Names) bool {
		return n.Group == group && n.Kind == kind
	})
	isOperated := slices.ContainsFunc(operated.Operators, func(o *operated.Operator) bool {
		return o.Group == group && (o.Kind == kind || slices.Contains(o.Companions, kind))
	})
	isShipped := group == graph.ShippedGroup && kind == "MysqlCluster"
	isRead := federation.ToolOf(apiVersion, kind) != "" || lang.ForPrometheus(apiVersion, kind)
	return registered || isAddon || isOperated || isShipped || isRead
}

// kindSet has kinds by their API groups, separated by spaces.
type kindSet map[string]string

// every stands for all kinds of a group.
const every = "*"

func (s kindSet) has(group, kind string) bool {
	return s[group] == every || slices.Contains(strings.Fields(s[group]), kind)
}

// observers cannot affect a database, even when they change. The servers of the same groups hold data.
var observers = kindSet{
	"monitoring.coreos.com":        "ServiceMonitor PodMonitor Probe ScrapeConfig AlertmanagerConfig",
	"monitoring.googleapis.com":    every,
	"operator.victoriametrics.com": "VMServiceScrape VMPodScrape VMNodeScrape VMStaticScrape VMProbe VMRule",
	"grafana.integreatly.org":      "GrafanaDashboard GrafanaDatasource GrafanaFolder GrafanaAlertRuleGroup",
	"monitoring.grafana.com":       "PodLogs",
	"telemetry.istio.io":           every,
	"backstage.io":                 every,

	"notification.toolkit.fluxcd.io": every,
}

// supporting kinds are about matters that no result covers. A change to one can still break a database.
var supporting = kindSet{
	// Certificates, secrets and access rights.
	"cert-manager.io":                every,
	"trust.cert-manager.io":          every,
	"external-secrets.io":            every,
	"generators.external-secrets.io": every,
	"secrets-store.csi.x-k8s.io":     every,
	"secrets.hashicorp.com":          every,
	"onepassword.com":                every,
	"bitnami.com":                    "SealedSecret",
	"security.openshift.io":          every,
	"authorization.openshift.io":     every,

	// Traffic from outside the cluster.
	"gateway.networking.k8s.io": every,
	"gateway.envoyproxy.io":     every,
	"traefik.io":                every,
	"traefik.containo.us":       every,
	"projectcontour.io":         every,
	"configuration.konghq.com":  every,
	"route.openshift.io":        every,
	"externaldns.k8s.io":        every,
	"metallb.io":                every,
	"elbv2.k8s.aws":             every,
	"networking.istio.io":       "Gateway VirtualService DestinationRule ServiceEntry",
	"networking.gke.io":         "ManagedCertificate FrontendConfig HealthCheckPolicy GCPBackendPolicy",
	"cloud.google.com":          "BackendConfig",
	"cilium.io":                 "CiliumLoadBalancerIPPool CiliumL2AnnouncementPolicy",

	// Where manifests and images come from.
	"source.toolkit.fluxcd.io":    every,
	"source.extensions.fluxcd.io": every,
	"image.toolkit.fluxcd.io":     every,
	"kustomize.config.k8s.io":     every,
	"image.openshift.io":          every,
	"build.openshift.io":          every,
	"kind.x-k8s.io":               every,
	"argoproj.io":                 "AppProject AnalysisTemplate",
	"keda.sh":                     "TriggerAuthentication ClusterTriggerAuthentication",

	// Users, clients and backups of the databases whose operators are simulated.
	"postgresql.cnpg.io":    "Backup Database Pooler ImageCatalog ClusterImageCatalog Publication Subscription",
	"barmancloud.cnpg.io":   "ObjectStore",
	"kafka.strimzi.io":      "KafkaUser KafkaConnect KafkaConnector KafkaBridge",
	"rabbitmq.com":          "User Permission TopicPermission Exchange Binding",
	"pxc.percona.com":       "PerconaXtraDBClusterBackup",
	"kibana.k8s.elastic.co": every,
}

// controllers run the pods of a template without a PVC for each. The template decides whether they hold data.
var controllers = kindSet{
	"":                  "Pod ReplicationController",
	"apps":              "Deployment ReplicaSet DaemonSet",
	"extensions":        "Deployment ReplicaSet DaemonSet",
	"apps.openshift.io": "DeploymentConfig",
	"argoproj.io":       "Rollout",
}

// autoscalers act only on the workload that they name.
var autoscalers = kindSet{"autoscaling.k8s.io": "VerticalPodAutoscaler", "keda.sh": "ScaledObject"}
