// Command kubectl is Kubernetes' own kubectl, from the module k8s.io/kubectl, without the plugins that log in to clouds.
package main

import (
	"k8s.io/kubectl/pkg/cmd"
	"k8s.io/kubectl/pkg/cmd/util"
)

func main() {
	kubectl := cmd.NewDefaultKubectlCommand()
	kubectl.SilenceErrors, kubectl.SilenceUsage = true, true
	util.CheckErr(kubectl.Execute())
}
