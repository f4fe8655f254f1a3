package scenarios

import (
	"io"

	"statefulsim/controller/lazy"
	"statefulsim/scenarios/objects"
	"statefulsim/scenarios/source"
)

// GiveManifests reads manifests from files, pipes, directories as "kubectl apply -f" does (with recursive, their subdirectories too), and
// stdin for "-".
func GiveManifests(names []string, recursive bool, stdin io.Reader) (*Given, error) {
	return objects.Read(names, recursive, stdin, embeddedNames())
}

// GiveManifestsWith is GiveManifests with another reader for the files that are found in directories.
func GiveManifestsWith(found objects.FileReader, names []string, recursive bool, stdin io.Reader) (*Given, error) {
	return objects.ReadWith(found, names, recursive, stdin, embeddedNames())
}

// hasRules tells the files with rules from the others of a directory.
var hasRules = lazy.Regexp(`(?m)^groups:|^\{?\s*"groups"\s*:|kind"?:\s*["']?PrometheusRule(List)?["']?\s*(,|#|$)`)

// GiveAlerts reads files of alerting rules as GiveManifests reads manifests, and the file of an Alertmanager configuration unless that is "".
// Add them to a scenario with s.Alerts = s.Alerts.With(given). The error has type Problems.
func GiveAlerts(rules []string, alertmanager string, stdin io.Reader) (given Alerts, err error) {
	read, err := objects.Read(rules, false, stdin, nil)
	if err != nil {
		return Alerts{}, err
	}
	for _, f := range read.Files {
		if !f.Found || hasRules.Match(source.ToUTF8(f.Data)) {
			given.Rules = append(given.Rules, AlertsFile{Name: f.Name, Data: f.Data})
		}
	}
	if len(rules) > 0 && len(given.Rules) == 0 {
		return Alerts{}, Problems{{Pos: Pos{File: rules[0]}, What: "no file in this directory has alerting rules", Cure: "kubectl get prometheusrules -A -o yaml > rules.yaml"}}
	}
	if alertmanager == "" {
		return given, nil
	}
	if read, err = objects.Read([]string{alertmanager}, false, stdin, nil); err != nil {
		return Alerts{}, err
	}
	if read.Files[0].Found {
		return Alerts{}, Problems{{Pos: Pos{File: alertmanager}, What: "this is a directory", Cure: "name the file with Alertmanager's configuration"}}
	}
	given.Alertmanager = &AlertsFile{Name: read.Files[0].Name, Data: read.Files[0].Data, Private: true}
	return given, nil
}
