package launch

import (
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	"statefulsim/controller/words"
	"statefulsim/scenarios/source"
	"statefulsim/sim/serve"
)

// Unused returns an error unless a new file of that name can be created. option is the flag that named it; "" is no name, and fine.
func Unused(option, name string) error {
	if name == "" {
		return nil
	}
	if _, err := os.Lstat(name); err == nil {
		return fmt.Errorf("%s never overwrites, and %s exists: name another file, or delete it", option, words.Quoted(name))
	}
	probe, err := os.CreateTemp(filepath.Dir(name), ".sim-*.part")
	if err != nil {
		return fmt.Errorf("%s cannot write %s: %w; name another file", option, words.Quoted(name), source.Cause(err))
	}
	return errors.Join(probe.Close(), os.Remove(probe.Name()))
}

// RemoveStale removes a kubeconfig that leads only to a server of ours which no longer listens. It leaves every other file alone.
func RemoveStale(name string) {
	if info, err := os.Lstat(name); err != nil || !info.Mode().IsRegular() {
		return
	}
	text, err := source.LoadFile(name, source.MaxBytes)
	address, ours := serve.OnlyServer(text)
	if err != nil || !ours {
		return
	}
	// The system accepts the connection for a server that is busy or suspended too.
	conn, err := net.DialTimeout("tcp", address.String(), 5*time.Second)
	if err == nil {
		conn.Close()
	} else if errors.Is(err, syscall.ECONNREFUSED) || errors.Is(err, refusedOnWindows) {
		os.Remove(name)
	}
}

// refusedOnWindows is WSAECONNREFUSED.
const refusedOnWindows = syscall.Errno(10061)

// create writes a new file that only the user can read, and leaves it open. Its error is fs.ErrExist if the name is taken, even by a link.
func create(name string, content []byte) (*os.File, error) {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if err != nil {
		return nil, err
	}
	if _, err = file.Write(content); err != nil {
		file.Close()
		os.Remove(name)
		return nil, err
	}
	return file, nil
}

// publish is create for a file that scripts wait for: it gets its name only when it is complete. A link, unlike a rename, replaces nothing.
func publish(name string, content []byte) error {
	write := func(name string) error {
		file, err := create(name, content)
		if err != nil {
			return err
		}
		return file.Close()
	}
	part := filepath.Join(filepath.Dir(name), fmt.Sprintf(".sim-%d.part", os.Getpid()))
	if write(part) == nil {
		defer os.Remove(part)
		if os.Link(part, name) == nil {
			return nil
		}
	}
	return write(name) // the file system has no links, or this fails too and says why
}

// writeKubeconfig writes a kubeconfig to a new file, by default in a temporary directory. It returns the absolute path, and a
// function that removes what it has created.
func writeKubeconfig(name string, text []byte) (path string, remove func(), err error) {
	dir := ""
	if name == "" {
		if dir, err = os.MkdirTemp("", "sim-serve-"); err != nil {
			return "", nil, fmt.Errorf("cannot write the kubeconfig: %w; name a file with --kubeconfig", err)
		}
		name = filepath.Join(dir, "kubeconfig")
	}
	if path, err = filepath.Abs(name); err == nil {
		err = publish(path, text)
	}
	if err != nil {
		os.Remove(dir)
		return "", nil, fmt.Errorf("cannot write the kubeconfig %s: %w", words.Quoted(name), source.Cause(err))
	}
	return path, func() {
		os.Remove(path)
		os.Remove(dir)
	}, nil
}

const howToFind = "set KUBECONFIG as sim serve has printed it, or use --server"

// Find returns a client of the server at a URL or, without one, of the server that a value of KUBECONFIG leads to, with the cluster of its current
// context. It contacts nothing, and never reads the user's default kubeconfig.
func Find(server, kubeconfig string) (c serve.Client, cluster string, err error) {
	if server != "" {
		if u, err := url.Parse(server); err != nil || u.Scheme != "http" || u.Host == "" {
			return c, "", fmt.Errorf("--server takes the address that sim serve has printed, such as http://127.0.0.1:6443, not %s", words.Quoted(server))
		}
		return serve.Client{URL: server}, "", nil
	}
	files := slices.DeleteFunc(filepath.SplitList(kubeconfig), func(name string) bool { return name == "" })
	if len(files) == 0 {
		return c, "", errors.New("which server? KUBECONFIG is not set: " + howToFind)
	}
	text, err := source.LoadFile(files[0], source.MaxBytes) // kubectl takes the current context from the first file too
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return c, "", fmt.Errorf("the kubeconfig %s does not exist, so its server has probably ended: %s", words.Quoted(files[0]), howToFind)
	case err != nil:
		return c, "", fmt.Errorf("the kubeconfig %s cannot be read: %s", words.Quoted(files[0]), howToFind)
	}
	if c, cluster, err = serve.ClientOf(text); err != nil { // the parser's error may quote credentials
		return c, "", fmt.Errorf("%s is not a kubeconfig of sim serve, so nothing was sent: %s", words.Quoted(files[0]), howToFind)
	}
	return c, cluster, nil
}
