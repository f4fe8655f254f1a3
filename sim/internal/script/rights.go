package script

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"

	"statefulsim/sim/trace"
	"statefulsim/volume/files"
)

// isForbidden reports whether a container may not change a file, whatever its image has.
func isForbidden(err error) bool {
	return errors.Is(err, trace.ErrReadOnly) || errors.Is(err, trace.ErrForbidden)
}

// anybody is the owner of a volume whose rights the kubelet or a script has changed.
const anybody = -1

// mayChange returns why the container can neither create nor delete a file, or nil.
func (p *Program) mayChange(file string) error {
	spec, file := p.container(), p.absolute(file)
	if spec == nil || within("/dev", file) {
		return nil
	}
	mount := p.mountOf(file)
	switch {
	case mount.Name == "" && spec.SecurityContext != nil && spec.SecurityContext.ReadOnlyRootFilesystem != nil && *spec.SecurityContext.ReadOnlyRootFilesystem:
		return fmt.Errorf("%w: the container has readOnlyRootFilesystem, and no volume there", trace.ErrReadOnly)
	case mount.Name == "":
		return nil
	case mount.ReadOnly || slices.ContainsFunc(p.Self().Pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name && isReadOnly(&v) }):
		return fmt.Errorf("%w: the volume %s is mounted read-only", trace.ErrReadOnly, mount.Name)
	}
	return p.owns(path.Dir(file), mount)
}

// isReadOnly follows pkg/kubelet/kubelet_pods.go:makeMounts.
func isReadOnly(v *corev1.Volume) bool {
	return v.ConfigMap != nil || v.Secret != nil || v.Projected != nil || v.DownwardAPI != nil ||
		v.PersistentVolumeClaim != nil && v.PersistentVolumeClaim.ReadOnly || v.NFS != nil && v.NFS.ReadOnly
}

// owns returns an error unless the container's user may write in a directory of a volume. Directories have the mode 755: those that scripts make, by the usual
// umask, and the uppermost one of a new disk, which is root's (mke2fs(8)). With an fsGroup the kubelet opens all of them to the pod (pkg/volume/volume_linux.go).
func (p *Program) owns(dir string, mount corev1.VolumeMount) error {
	on, top := p.Mounted(mount.MountPath)
	if p.env.Owners == nil || p.Self().Set.Name != "" { // the image of a database gives the files to its user
		return nil
	}
	if pod := p.Self().Pod.Spec.SecurityContext; pod != nil && pod.FSGroup != nil || p.changesRights() {
		p.env.Owners[top] = anybody
	}
	user, known := p.user()
	if !known || user == 0 || p.env.Owners[top] == anybody {
		return nil
	}
	for within(mount.MountPath, dir) && !p.isDirectory(dir) {
		dir = path.Dir(dir)
	}
	_, real := p.Mounted(dir)
	switch owner, made := p.env.Owners[real]; {
	case made && owner != user:
		return fmt.Errorf("%w: user %d has made the directory %s, and this container runs as user %d", trace.ErrForbidden, owner, dir, user)
	case real == top && on.Begins() != "":
		return fmt.Errorf("%w: a new disk belongs to root, this container runs as user %d, and its pod has no fsGroup", trace.ErrForbidden, user)
	}
	return nil
}

// changesRights reports whether a container of the pod may change who can write. How it does is not simulated.
func (p *Program) changesRights() bool {
	return p.once("rights", func() bool {
		return slices.ContainsFunc(append([]Environment{p.env}, p.beside...), func(e Environment) bool {
			return e.script().Runs("chown", "chmod", "umask", "mkdir -*m*")
		})
	})
}

// user returns as whom the container runs. Docker's official images run a command as root, and Bitnami's as 1001.
func (p *Program) user() (id int64, known bool) {
	self, spec := p.Self(), p.container()
	if spec == nil {
		return 0, false
	}
	own, pod := cmp.Or(spec.SecurityContext, &corev1.SecurityContext{}), cmp.Or(self.Pod.Spec.SecurityContext, &corev1.PodSecurityContext{})
	if told := cmp.Or(own.RunAsUser, pod.RunAsUser); told != nil {
		return *told, true
	}
	if strings.Contains(spec.Image, "bitnami") {
		return 1001, true
	}
	return 0, p.isPlain()
}

// makeDirectory makes a directory and those above it, which then belong to the container's user.
func (p *Program) makeDirectory(dir string) error {
	var missing []string
	for at := p.absolute(dir); at != "/" && !p.Ended() && !p.isDirectory(at); at = path.Dir(at) {
		missing = append(missing, at)
	}
	if len(missing) > 0 {
		if !p.stores(len(missing) * block) {
			return errGivenUp
		}
		if err := p.mayChange(dir); err != nil {
			return err
		}
	}
	_, real := p.Mounted(dir)
	err := plain(files.MkdirAll(real, 0o755))
	if user, known := p.user(); known && err == nil && p.env.Owners != nil {
		for _, made := range missing {
			_, real := p.Mounted(made)
			p.env.Owners[real] = user
		}
	}
	return err
}
