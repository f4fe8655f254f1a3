//go:build e2e

package e2e

import (
	"flag"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/onsi/ginkgo/v2"
	"github.com/onsi/ginkgo/v2/types"
	"github.com/onsi/gomega"
	_ "k8s.io/kubernetes/test/e2e/apps" // registers the specs
	"k8s.io/kubernetes/test/e2e/framework"
)

// specVariable makes this program run the spec of that name instead of the tests. Ginkgo runs one suite in a process, so each spec gets its own.
const specVariable = "SIM_E2E_SPEC"

func TestMain(m *testing.M) {
	if spec := os.Getenv(specVariable); spec != "" {
		os.Exit(runSpec(spec, os.Args[1:]))
	}
	os.Exit(m.Run())
}

// specs returns the names of all specs of test/e2e/apps/statefulset.go.
func specs() (names []string) {
	for _, spec := range ginkgo.PreviewSpecs("specs").SpecReports {
		if strings.HasSuffix(spec.LeafNodeLocation.FileName, "apps/statefulset.go") {
			names = append(names, spec.FullText())
		}
	}
	slices.Sort(names)
	return names
}

// runSpec runs one spec with the flags of upstream's framework. It returns 0 only if the spec passed: one that skips itself has not.
func runSpec(name string, args []string) int {
	flags := flag.NewFlagSet("e2e", flag.ExitOnError)
	framework.RegisterCommonFlags(flags)
	framework.RegisterClusterFlags(flags)
	if flags.Parse(args) != nil || framework.TestContext.KubeConfig == "" {
		fmt.Println("--kubeconfig is missing") // the framework would look for a cluster by itself
		return 2
	}
	framework.AfterReadingAllFlags(&framework.TestContext)
	gomega.RegisterFailHandler(framework.Fail)

	passed := 0
	ginkgo.ReportAfterSuite("count", func(report ginkgo.Report) {
		passed = report.SpecReports.WithLeafNodeType(types.NodeTypeIt).CountWithState(types.SpecStatePassed)
	})
	suite, reporter := framework.CreateGinkgoConfig()
	suite.FocusStrings, suite.SkipStrings = []string{regexp.QuoteMeta(name) + "$"}, nil
	suite.Timeout, suite.GracePeriod = 7*time.Minute, 5*time.Second
	reporter.NoColor, reporter.SilenceSkips, reporter.Verbose = true, true, true
	if !ginkgo.RunSpecs(unheard{}, "Kubernetes", suite, reporter) || passed != 1 {
		fmt.Printf("%d specs passed instead of one\n", passed)
		return 1
	}
	return 0
}

// unheard takes Ginkgo's notice of a failure, which RunSpecs also returns.
type unheard struct{}

func (unheard) Fail() {}
