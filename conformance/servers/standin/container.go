package standin

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"

	corev1 "k8s.io/api/core/v1"
)

// enterRoot makes the files of a container in the folder $1: the machine's programs, which it cannot change, and nothing else of it.
const enterRoot = `cd "$1"; hostname "$2"; servers=$3; shift 3
mount --bind root root; mkdir -p root/dev root/sys root/proc root/tmp root/run root/var/tmp root/old "root$servers"
for d in usr etc; do mkdir -p root/$d new/$d work/$d; mount -t overlay none -o userxattr,lowerdir=/$d,upperdir=new/$d,workdir=work/$d root/$d; done
for d in bin sbin lib lib64; do ln -s usr/$d root/$d; done
mount --rbind /dev root/dev; mount --rbind /sys root/sys; mount -t proc proc root/proc; mount --bind -o ro "$servers" "root$servers"
cp -r --remove-destination files/. root; cat users >>root/etc/passwd
while [ "$1" != -- ]; do
	if [ -d "$1" ]; then mkdir -p "root$2"; else mkdir -p "root${2%/*}"; touch "root$2"; fi
	mount --bind -o "$3" "$1" "root$2"; shift 3
done
mkdir -p "root$2"; pivot_root root root/old; cd "$2"; umount -l /old; touch /.entered; shift 2; exec "$@"`

// command returns the process of a container.
func (p *pod) command(k *container, dir string) (*exec.Cmd, error) {
	variables := p.variables(k)
	k.env = nil
	for _, name := range slices.Sorted(maps.Keys(variables)) {
		k.env = append(k.env, name+"="+variables[name])
	}
	line := slices.Concat(k.Command, k.Args)
	for i := range line {
		line[i] = expand(line[i], variables)
	}
	if k.Command == nil {
		if line == nil {
			line = k.image.Args
		}
		line = slices.Concat(k.image.Entrypoint, line)
	}
	if len(line) == 0 || slices.Contains(k.image.Lacks, filepath.Base(line[0])) {
		return nil, fmt.Errorf("the image %s cannot run %q", k.Image, line)
	}
	name := cmp.Or(p.spec.Spec.Hostname, p.spec.Name)
	names := name
	if p.spec.Spec.Subdomain != "" {
		names = name + "." + p.spec.Spec.Subdomain + "." + p.c.domain() + " " + name
	}
	files := map[string]string{"/etc/hosts": "127.0.0.1 localhost\n" + p.ip + " " + names + "\n", "/etc/resolv.conf": p.c.resolver(), "/etc/hostname": name + "\n"}
	maps.Copy(files, k.image.Files)
	err := errors.Join(write(dir+"/files", files), os.Mkdir(dir+"/root", 0o755), write(dir, map[string]string{"users": fmt.Sprintf("app:x:%d:0::/tmp:/bin/sh\n", p.user(k))}))
	// Not dash, which drops variables with dots in their names.
	args := []string{"-t", strconv.Itoa(p.sandbox), "-n", "-i", "/bin/bash", "-ec", enterRoot, "sh", dir, name, installed()}
	for _, m := range k.VolumeMounts {
		source, mode, failed := p.volume(m.Name)
		if source = filepath.Join(source, m.SubPath); mode == "rw" {
			os.MkdirAll(source, 0o755)
		}
		args, err = append(args, source, m.MountPath, mode), errors.Join(err, failed)
	}
	cmd := exec.Command("nsenter", slices.Concat(args, []string{"--", k.workingDir()}, p.asUser(k), line)...)
	cmd.Env, cmd.SysProcAttr = k.env, &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNS | syscall.CLONE_NEWPID | syscall.CLONE_NEWUTS}
	return cmd, err
}

func (k *container) workingDir() string { return cmp.Or(k.WorkingDir, k.image.Dir, "/") }

func (p *pod) user(k *container) int64 {
	own, all := cmp.Or(k.SecurityContext, &corev1.SecurityContext{}), cmp.Or(p.spec.Spec.SecurityContext, &corev1.PodSecurityContext{})
	return *cmp.Or(own.RunAsUser, all.RunAsUser, &k.image.User)
}

// asUser begins a command line. The user is only another name for the test's own, so it owns all files.
func (p *pod) asUser(k *container) []string {
	user := strconv.FormatInt(p.user(k), 10)
	return []string{"/usr/bin/unshare", "--map-user", user, "--map-group", user, "--"}
}

// entry is a process that runs a command in a container.
type entry struct{ Args, Env []string }

func (p *pod) enter(k *container, command []string) entry {
	return entry{slices.Concat([]string{"nsenter", "-t", strconv.Itoa(k.pid), "-n", "-i", "-m", "-u", "-p", "--", "/usr/bin/env", "-C", k.workingDir()},
		p.asUser(k), command), k.env}
}

func write(dir string, files map[string]string) (err error) {
	for name, text := range files {
		name = filepath.Join(dir, name)
		err = errors.Join(err, os.MkdirAll(filepath.Dir(name), 0o755), os.WriteFile(name, []byte(text), 0o755))
	}
	return errors.Join(err, os.MkdirAll(dir, 0o755))
}

// volume returns the folder of one, and how it is mounted.
func (p *pod) volume(name string) (dir, mode string, err error) {
	at := slices.IndexFunc(p.spec.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == name })
	if at < 0 {
		return "", "", fmt.Errorf("it has no volume %s", name)
	}
	switch v, dir := p.spec.Spec.Volumes[at], filepath.Join(p.dir, name); {
	case v.PersistentVolumeClaim != nil:
		return p.c.Volume(v.PersistentVolumeClaim.ClaimName), "rw", nil
	case v.ConfigMap != nil:
		return dir, "ro", write(dir, p.c.data("configmaps", v.ConfigMap.Name))
	case v.Secret != nil:
		return dir, "ro", write(dir, p.c.data("secrets", v.Secret.SecretName))
	default:
		return dir, "rw", nil
	}
}

func (c *Cluster) data(resource, name string) map[string]string {
	all := map[string]string{}
	switch o := c.objects[key{resource, name}].(type) {
	case *corev1.ConfigMap:
		return o.Data
	case *corev1.Secret:
		for name, value := range o.Data {
			all[name] = string(value)
		}
	}
	return all
}

func (p *pod) variables(k *container) map[string]string {
	path := "/usr/local/bin:/usr/bin:/usr/sbin"
	for _, server := range slices.Backward(k.image.Servers) {
		path = Installed(server) + "/bin:" + path
	}
	all := map[string]string{"PATH": path, "HOME": "/tmp", "LANG": "C.UTF-8", "HOSTNAME": cmp.Or(p.spec.Spec.Hostname, p.spec.Name)}
	for _, pair := range k.image.Env {
		name, value, _ := strings.Cut(pair, "=")
		all[name] = value
	}
	for _, from := range k.EnvFrom {
		if from.ConfigMapRef != nil {
			maps.Copy(all, p.c.data("configmaps", from.ConfigMapRef.Name))
		} else {
			maps.Copy(all, p.c.data("secrets", from.SecretRef.Name))
		}
	}
	fields := map[string]string{"metadata.name": p.spec.Name, "metadata.namespace": p.c.Namespace, "status.podIP": p.ip}
	for name, value := range p.spec.Labels {
		fields["metadata.labels['"+name+"']"] = value
	}
	for _, v := range k.Env {
		switch from := v.ValueFrom; {
		case from == nil:
			all[v.Name] = expand(v.Value, all)
		case from.FieldRef != nil:
			all[v.Name] = fields[from.FieldRef.FieldPath]
		case from.SecretKeyRef != nil:
			all[v.Name] = p.c.data("secrets", from.SecretKeyRef.Name)[from.SecretKeyRef.Key]
		case from.ConfigMapKeyRef != nil:
			all[v.Name] = p.c.data("configmaps", from.ConfigMapKeyRef.Name)[from.ConfigMapKeyRef.Key]
		}
	}
	return all
}

var reference = regexp.MustCompile(`\$\$|\$\(\w+\)`)

// expand replaces $(NAME) as the kubelet does.
func expand(text string, variables map[string]string) string {
	return reference.ReplaceAllStringFunc(text, func(found string) string {
		if found == "$$" {
			return "$"
		}
		if value, is := variables[strings.Trim(found, "$()")]; is {
			return value
		}
		return found
	})
}
