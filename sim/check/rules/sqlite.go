package rules

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/controller/lazy"
)

// usesSQLite finds a setting that chooses SQLite: DB_TYPE = sqlite3, DATABASE_URL=sqlite:///data/app.db.
var usesSQLite = lazy.Regexp(`(?:type|driver|engine|dialect|backend|client|connection|url|uri)["']?[ \t]*[:=][ \t]*["']?sqlite3?\b`)

// sqliteOnNFS finds servers that have nothing but NFS for such a database (https://www.sqlite.org/howtocorrupt.html, "Filesystems with broken or missing lock implementations").
func sqliteOnNFS(s *subject) []Spot {
	claims, volumes := s.ownClaims(), s.Spec.Template.Spec.Volumes
	if len(claims) == 0 && !slices.ContainsFunc(volumes, func(v corev1.Volume) bool { return v.NFS != nil }) ||
		slices.ContainsFunc(claims, func(claim *corev1.PersistentVolumeClaim) bool { return !strings.Contains(s.madeBy(claim), "nfs") }) ||
		slices.ContainsFunc(volumes, func(v corev1.Volume) bool {
			return v.HostPath != nil || v.PersistentVolumeClaim != nil && s.Manifests.claim(s.Namespace, v.PersistentVolumeClaim.ClaimName) == nil
		}) || MainContainer(s.Set) == nil || !usesSQLite.MatchString(s.serverTold()+"\n"+s.Manifests.said(s.Set)) {
		return nil
	}
	path := PodSpec + ".volumes"
	if len(s.Spec.VolumeClaimTemplates) > 0 {
		path = "spec.volumeClaimTemplates"
	}
	return one(path, MainContainer(s.Set).Name+" is configured to use SQLite, but its volumes appear to be NFS", "")
}
