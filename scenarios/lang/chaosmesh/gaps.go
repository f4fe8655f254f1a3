package chaosmesh

import (
	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios"
)

// inexpressible records a gap for an action without an equivalent in Chaos Mesh.
func (x *export) inexpressible(p *placed) {
	switch a := p.Do.(type) {
	case scenarios.Hang:
		x.gap(p, "Chaos Mesh cannot suspend a process", "send it SIGSTOP on its node, and SIGCONT at the end; crictl inspect shows its pid")
	case scenarios.SlowStart:
		x.gap(p, "Chaos Mesh cannot delay the start of a process", "add an init container that sleeps for "+length(a.By))
	case scenarios.FailProbe:
		x.gap(p, "Chaos Mesh does not support probes", "change the probe in the template, or let an HTTPChaos abort the path of an httpGet probe")
	case scenarios.SlowProbe:
		x.gap(p, "Chaos Mesh does not support probes", "let an HTTPChaos delay the path of an httpGet probe by "+length(a.By))
	case scenarios.FailPull:
		x.gap(p, "Chaos Mesh cannot make image pulls fail", "use kubectl set image with a tag that the registry does not have")
	case scenarios.Evict:
		x.gap(p, "pod-kill deletes a pod without checking disruption budgets", x.kubectl("create")+" --raw /api/v1/namespaces/"+x.namespace()+
			"/pods/POD/eviction -f FILE, where POD is "+a.Target.Text+" and FILE contains a policy/v1 Eviction for it")
	case scenarios.NodePressureEvict:
		x.gap(p, "Chaos Mesh cannot cause node pressure", "use up the node's "+a.Resource+" with pods that have no limits")
	case scenarios.Crash:
		x.gap(p, "Chaos Mesh can power off a machine only through its cloud, by instance ID", "AWSChaos ec2-stop, GCPChaos node-stop or "+
			"AzureChaos vm-stop")
	case scenarios.Reboot:
		x.gap(p, "Chaos Mesh can restart a machine only through its cloud, by instance ID", "AWSChaos ec2-restart, GCPChaos node-reset "+
			"or AzureChaos vm-restart")
	case scenarios.PowerOff:
		x.gap(p, "Chaos Mesh can stop a machine only through its cloud, by instance ID", "AWSChaos ec2-stop, GCPChaos node-stop or AzureChaos vm-stop")
	case scenarios.DeleteMachine, scenarios.Reclaim:
		x.gap(p, "Chaos Mesh cannot delete machines", "delete the instance in its cloud; for spot instances, AWS FIS has "+
			"send-spot-instance-interruptions")
	case scenarios.Autoscale:
		x.gap(p, "an autoscaler is not a fault", "install the cluster autoscaler, with "+a.String())
	case scenarios.JoinNode:
		x.gap(p, "Chaos Mesh cannot add machines", "add one node to the node pool")
	case scenarios.ReplaceNodes:
		x.gap(p, "Chaos Mesh cannot replace machines", "upgrade the node pool")
	case scenarios.RestartKubelet:
		x.gap(p, "Chaos Mesh can restart the kubelet only with chaosd on the machine", "run systemctl restart kubelet on "+a.Target.Text)
	case scenarios.Hold:
		x.gap(p, "Chaos Mesh can drop and delay packets, but not hold them back", "use a partition, if the senders retry")
	case scenarios.ObjectStore:
		x.gap(p, "the object store is outside the cluster", "take the permission to write from the credentials, or use a NetworkChaos partition with its address as externalTargets")
	case scenarios.DropTable:
		x.gap(p, "this is a command of the database", "run DROP TABLE in "+a.Target.Text)
	case scenarios.Admin:
		x.gap(p, "this is a command of the database", "run "+a.Command+" in "+a.Target.Text)
	case scenarios.Storage:
		x.gap(p, "Chaos Mesh cannot make storage operations fail", "scale the CSI driver's controller to 0 replicas, which makes them hang")
	case scenarios.Stop:
		x.gap(p, controlPlane, "move the manifest of "+a.Component+" out of /etc/kubernetes/manifests, or scale it to 0 replicas")
	case scenarios.Slow:
		x.gap(p, controlPlane, "use a NetworkChaos delay of "+length(a.By)+" on the pods of "+a.Component+", unless they use the host network")
	case scenarios.Stale:
		x.gap(p, "Chaos Mesh cannot stop watches", "there is no equivalent")
	case scenarios.Timers:
		x.gap(p, "Chaos Mesh cannot control the timers of a process", "configure a different election timeout for each peer of "+
			""+a.Set+", if the database allows it")
	case scenarios.TransferLeadership:
		x.gap(p, "this is a command of the database or its operator", "use that command to hand over to "+a.Target.Text)
	default:
		x.gap(p, "there is no known Chaos Mesh experiment for this", "use the tools of the affected program")
	}
}

const controlPlane = "how the control plane runs depends on the cluster, and Chaos Mesh often cannot access it"

// kubectl returns a command with some arguments. For a real cluster it names the context and the namespace default; kubectl lets the same
// flags among the arguments override these.
func (x *export) kubectl(arguments string) string {
	if context := x.scenario.CommandContext(); context != "" {
		return cmdline.Program(context) + " -n default " + arguments
	}
	return "kubectl " + arguments
}
