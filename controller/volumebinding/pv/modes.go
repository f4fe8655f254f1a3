package pv

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// disks is how a driver whose volumes are disks answers a claim that several nodes are to use at once.
type disks struct {
	says    string // the driver's answer to a claim that it refuses. $mode is the access mode, in CSI's words
	readers bool   // it accepts ReadOnlyMany
	raw     bool   // it accepts any mode for a raw block device
	plain   bool   // it is no CSI driver, so that its errors have no code
}

// sharing are the drivers that refuse to create a file system for several nodes. Other drivers are taken to accept what a claim asks for, as that of
// OpenStack Cinder does (kubernetes/cloud-provider-openstack pkg/csi/cinder/controllerserver.go:CreateVolume).
var sharing = map[string]disks{
	// kubernetes-sigs/aws-ebs-csi-driver pkg/driver/controller.go:isValidCapability
	"ebs.csi.aws.com": {says: "Volume capabilities not supported", raw: true},
	// kubernetes-sigs/gcp-compute-persistent-disk-csi-driver pkg/gce-pd-csi-driver/utils.go:validateVolumeCapability
	"pd.csi.storage.gke.io": {says: "VolumeCapabilities is invalid: specified multi writer with mount access type", readers: true, raw: true},
	// kubernetes-sigs/azuredisk-csi-driver pkg/azureutils/azure_disk_utils.go:IsValidVolumeCapabilities
	"disk.csi.azure.com": {says: "mountVolume is not supported for access mode: $mode", raw: true},
	// hetznercloud/csi-driver internal/driver/helper.go:isCapabilitySupported
	"csi.hetzner.cloud": {says: "capability at index 0 is not supported"},
	// ceph/ceph-csi internal/rbd/controllerserver.go:validateVolumeReq
	"rbd.csi.ceph.com": {says: "multi node access modes are only supported on rbd `block` type volumes", readers: true, raw: true},
	// digitalocean/csi-digitalocean driver/controller.go:validateCapabilities
	"dobs.csi.digitalocean.com": {says: "volume capabilities cannot be satisified: unsupported access mode $mode"},
	// linode/linode-blockstorage-csi-driver internal/driver/controllerserver_helper.go:validVolumeCapabilities
	"linodebs.csi.linode.com": {says: "invalid volume capability"},
	// scaleway/scaleway-csi pkg/driver/helpers.go:validateVolumeCapability
	"csi.scaleway.com": {says: `volumeCapabilities not supported: unsupported volume capability at index 0: mode "$mode" not supported`},
	// rancher/local-path-provisioner provisioner.go:provisionFor, which has directories of nodes
	"rancher.io.local-path": {says: "NodePath only supports ReadWriteOnce and ReadWriteOncePod (1.22+) access modes", plain: true},
}

// Shares reports whether a driver creates a volume with the access modes of a claim. The refusal is nil if it does.
func Shares(driver string, claim *corev1.PersistentVolumeClaimSpec) *Refusal {
	d, known := sharing[driver]
	if !known || d.raw && claim.VolumeMode != nil && *claim.VolumeMode == corev1.PersistentVolumeBlock {
		return nil
	}
	code := "InvalidArgument"
	if d.plain {
		code = ""
	}
	for _, mode := range claim.AccessModes {
		switch {
		case mode == corev1.ReadWriteMany:
			return &Refusal{code, strings.ReplaceAll(d.says, "$mode", "MULTI_NODE_MULTI_WRITER")}
		case mode == corev1.ReadOnlyMany && !d.readers:
			return &Refusal{code, strings.ReplaceAll(d.says, "$mode", "MULTI_NODE_READER_ONLY")}
		}
	}
	return nil
}
