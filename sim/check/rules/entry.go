package rules

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// ofEntry is in each remark that tells one entry of a list from the whole list. A reader who confuses the two drops the volume with the data.
const ofEntry = "keep the other"

// mountedIn is the field of a pod with which one of its containers mounts a volume, as YAML that says what else stays.
func mountedIn(c *corev1.Container, volume, at string) string {
	does := "add this entry"
	if i := slices.IndexFunc(c.VolumeMounts, func(m corev1.VolumeMount) bool { return m.MountPath == at }); i >= 0 {
		does = "in place of the entry " + c.VolumeMounts[i].Name
	}
	return fmt.Sprintf("containers:\n  - name: %s    # change this one, and %s fields\n    volumeMounts:    # %s entries\n      - {name: %s, mountPath: %s}    # %s", c.Name, ofEntry, ofEntry, volume, at, does)
}

// unremarked is YAML without what it says to its reader, but for what keeps them from dropping entries.
func unremarked(fields string) string {
	return remark.ReplaceAllStringFunc(fields, func(says string) string {
		if strings.Contains(says, ofEntry) || strings.Contains(says, " entry") {
			return says
		}
		return ""
	})
}
