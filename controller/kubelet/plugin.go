package kubelet

import (
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/volumebinding/pv"
)

// Server is a Process that can run without answering calls.
type Server interface {
	// Answers reports whether the process has opened its socket, and whether calls to it get no answer.
	Answers() (listens, hangs bool)
}

// PluginDown is a volume that is not mounted or unmounted, because the node plugin of its driver is down.
type PluginDown struct {
	Plugin         *pv.NodePlugin
	Driver, Volume string
	Unmounts       bool
	Registered     bool // the kubelet knows the driver's socket
	Hangs          bool
}

// String returns the kubelet's message (pkg/volume/csi/csi_attacher.go:MountDevice, csi_mounter.go:TearDownAt,
// csi_client.go:newCsiDriverClient).
func (d PluginDown) String() string {
	operation, noClient, failed := "MountVolume.MountDevice", "kubernetes.io/csi: attacher.MountDevice failed to create newCsiDriverClient: ", ""
	if d.Unmounts {
		const call = "kubernetes.io/csi: Unmounter.TearDownAt failed"
		operation, noClient, failed = "UnmountVolume.TearDown", call+" to get CSI client: ", call+": "
	}
	why := noClient + "driver name " + d.Driver + " not found in the list of registered CSI drivers"
	switch {
	case d.Hangs:
		why = failed + "rpc error: code = DeadlineExceeded desc = context deadline exceeded"
	case d.Registered:
		why = failed + `rpc error: code = Unavailable desc = connection error: desc = "transport: Error while dialing: dial unix ` +
			d.Plugin.Socket(d.Driver) + `: connect: connection refused"`
	}
	return fmt.Sprintf("%s failed for volume %q : %s", operation, d.Volume, why)
}

// notePlugin remembers a node plugin. Its volumes need it also after its pod has gone.
func (k *Kubelet) notePlugin(p *pv.NodePlugin) {
	if p != nil && !slices.ContainsFunc(k.plugins, func(known *pv.NodePlugin) bool { return *known == *p }) {
		k.plugins = append(k.plugins, p)
	}
}

// pluginDown returns why a driver cannot be called on this node, or nil. A driver whose plugin is not among the manifests always can.
func (k *Kubelet) pluginDown(driver string) *PluginDown {
	down := &PluginDown{Driver: driver}
	for _, p := range k.plugins {
		if p.Serves(driver) {
			down.Plugin = p
		}
	}
	if down.Plugin == nil && driver != "" && k.cfg.MissingPlugin != nil {
		down.Plugin = k.cfg.MissingPlugin(driver)
	}
	if down.Plugin == nil {
		return nil
	}
	for _, w := range k.workers {
		if !w.plugin.Serves(driver) {
			continue
		}
		listens, hangs := w.container(w.plugin.Container).answers()
		registered := listens
		if w.plugin.Registrar != "" {
			registered, _ = w.container(w.plugin.Registrar).answers()
		}
		if registered && listens && !hangs {
			return nil
		}
		down.Registered, down.Hangs = down.Registered || registered, down.Hangs || registered && listens
	}
	return down
}

func (c *container) answers() (listens, hangs bool) {
	if server, is := c.process.(Server); is {
		return server.Answers()
	}
	return c.process != nil, false
}

// callPlugin reports whether the node plugin mounts or unmounts a volume now. If not, it schedules the next attempt. A failed unmount has
// no Event, only a line in the kubelet's log (pkg/volume/util/operationexecutor/operation_generator.go:GenerateUnmountVolumeFunc).
func (w *worker) callPlugin(now time.Time, v *podVolume) bool {
	down := w.kubelet.pluginDown(v.driver)
	if down == nil {
		return true
	}
	down.Volume, down.Unmounts = v.pv, w.stage == unmounting
	switch v.calling = down.Hangs && !v.calling; {
	case v.calling:
		v.until = now.Add(csiTimeout)
	case down.Unmounts:
		w.kubelet.node.Note(w.pod, "UnmountFailed", "Volume", *down)
		v.until = v.remount.after(now)
	default:
		w.kubelet.node.Event(w.pod, corev1.EventTypeWarning, "FailedMount", *down)
		v.until = v.remount.after(now)
	}
	w.due(now, v.until)
	return false
}

// adoptWaitForPlugin lets an adopted pod wait for a node plugin that is down. That explains why the pod has not started, or why it is still
// there although it was deleted and has ended.
func (w *worker) adoptWaitForPlugin(now time.Time) {
	grace := w.pod.DeletionGracePeriodSeconds
	unmounts := w.stage == ended && grace != nil && *grace > 0 // the kubelet's last request sets it to 0
	waits := func(v *podVolume) bool {
		w.lookUp(v, w.kubelet.cache)
		return w.kubelet.pluginDown(v.driver) != nil
	}
	if !(unmounts || w.stuck && w.stage == mounting) || !slices.ContainsFunc(w.volumes, waits) {
		return
	}
	if w.stuck = false; unmounts {
		w.stage = running // so that its volumes are taken as mounted
		w.adoptVolumes(now)
		w.stage = unmounting
	}
}
