package velero

import (
	"crypto/sha256"
	"fmt"
)

// labelValue fits a name into the 63 bytes of a label: a longer one ends in six digits of its hash. Source: pkg/label/label.go:GetValidName.
func labelValue(name string) string {
	if len(name) <= 63 {
		return name
	}
	sum := sha256.Sum256([]byte(name))
	return fmt.Sprintf("%s%x", name[:57], sum[:3])
}
