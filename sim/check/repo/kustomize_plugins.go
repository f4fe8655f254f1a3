package repo

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"strings"

	"statefulsim/scenarios/source"
)

// stagePlugins replaces the generators, transformers and validators of a kustomization by files that sim writes, and
// returns their configs. A config can name files and URLs, so kustomize must not get one that sim has not read.
func (s *stage) stagePlugins(dir string, k tree) (configs []any, err error) {
	for _, key := range pluginKeys {
		var entries []any
		for _, entry := range listOf(k[key]) {
			if remote.MatchString(textOf(entry)) { // which is only still there with Download
				entries = append(entries, entry)
				continue
			}
			found, err := s.pluginConfigs(dir, textOf(entry))
			if err != nil {
				return nil, err
			}
			for _, n := range found {
				if kind := n.TextAt("kind"); n.TextAt("apiVersion") != "builtin" {
					s.skip(&Skip{Why: "a plugin of kustomize is not run", Detail: kind, Fix: "build it yourself: … | sim check -",
						Harmless: strings.EqualFold(kind, "ksops")}) // which decrypts Secrets
					continue
				}
				name, config := fmt.Sprintf("sim-plugin-%d.yaml", len(configs)), treeOf(n)
				entries, configs = append(entries, name), append(configs, config)
				if err := put(staged(s.dir, filepath.Join(dir, name)), encodeJSON(config)); err != nil {
					return nil, err
				}
			}
		}
		if listOf(k[key]) != nil {
			k[key] = entries
		}
	}
	return configs, nil
}

// pluginConfigs returns the configs in an entry, which is their text, a file, or a kustomization that builds them.
func (s *stage) pluginConfigs(dir, entry string) ([]*source.Node, error) {
	if inline := parse("", []byte(entry)).verbatim().objects(); inline != nil {
		return inline, nil
	}
	name := filepath.Join(dir, entry)
	if s.admitBase(name); !s.isDir(name) {
		s.read = append(s.read, name)
		f := s.file(name).verbatim()
		if f.err == nil && len(f.objects()) < len(f.documents) {
			return nil, errors.New(s.shown(name) + " has a config without apiVersion or kind")
		}
		return f.objects(), f.err
	}
	printAll := tree{"commonAnnotations": tree{"config.kubernetes.io/local-config": "false"}}
	text, err := s.stageAndBuild(name, s.building, printAll) // kustomize does not print a local config
	f := parse(s.shown(name), text).verbatim()
	return f.objects(), cmp.Or(err, f.err)
}
