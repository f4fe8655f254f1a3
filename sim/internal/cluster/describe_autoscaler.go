package cluster

import (
	autoscalingv2 "k8s.io/api/autoscaling/v2"
)

// autoscaler adds changes in the status of a HorizontalPodAutoscaler, except for its metrics, which change all the time.
func (d *differences) autoscaler(was, is *autoscalingv2.HorizontalPodAutoscalerStatus) {
	d.changed("current", was.CurrentReplicas, is.CurrentReplicas)
	d.changed("desired", was.DesiredReplicas, is.DesiredReplicas)
	for _, now := range is.Conditions {
		before := ""
		for _, c := range was.Conditions {
			if c.Type == now.Type {
				before = string(c.Status) + " " + c.Reason
			}
		}
		d.changed(string(now.Type), before, string(now.Status)+" "+now.Reason)
	}
}
