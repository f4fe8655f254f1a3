package sim_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const module = "statefulsim/"

// mayImport lists the packages of this module that each package may import; "…" stands for any name.
var mayImport = map[string][]string{
	"cmd/sim":                    {"sim/ui/sandbox", "sim/ui/inputs", "sim/ui/inputs/kind", "sim/whatif/capture", "sim/whatif/workloads", "sim/whatif/ask", "sim/whatif/upgrade", "sim/whatif/failures", "sim/ui/reference", "sim/why/diagnose", "sim/view/reproduce", "sim/ui/validate", "sim/ui/web", "sim/ui/web/wasm", "sim/serve", "sim/serve/launch", "sim/serve/search", "sim/alerts", "sim/alerts/…", "sim/check/against", "sim/ui/workshop", "sim/ui/workshop/…", "tui/learn", "tui/internal/film", "sim/view/describe", "sim", "sim/check", "sim/engine", "sim/explore", "sim/rehearse", "sim/view/report", "sim/view/report/html", "sim/view/story", "sim/why", "tui", "scenarios", "scenarios/…", "sim/why/cure", "sim/check/confined", "sim/check/origin", "sim/check/repo", "sim/check/survey", "sim/ui/session"},
	"tui":                        {"sim/ui/workshop/oncall", "sim/view/describe", "sim/view/story/diagram", "sim/ui/sandbox", "sim/view/narration", "sim/ui/session", "tui/internal/film", "sim/view/requests", "sim/view/story", "sim/why", "scenarios", "scenarios/…", "sim/ui/command", "sim/view/inspect", "sim/trace", "sim/record"},
	"sim/view/story":             {"sim/record", "sim/invariants", "sim/trace", "scenarios", "scenarios/…", "controller/store", "controller/condition", "controller/endpoints", "controller/identity", "controller/volumebinding/pv"},
	"sim/check":                  {"sim/view/limits", "sim/view/narration", "sim/internal/kubecmd", "sim/internal/jobs", "sim/alerts", "sim/alerts/…", "sim/view/story", "sim/internal/workload", "controller/kubelet", "sim/view/requests", "sim", "sim/invariants", "sim/trace", "sim/internal/format/junit", "sim/why", "scenarios", "scenarios/…", "controller/condition", "controller/store", "sim/check/rules", "sim/check/software", "sim/why/cure", "controller/identity", "sim/internal/format/markdown", "sim/internal/format/sarif", "sim/check/origin", "sim/check/internal/reach", "sim/internal/propose", "sim/record"},
	"sim/why":                    {"sim/view/story", "controller/volumebinding/pv", "controller/condition", "controller/identity", "controller/store", "sim/internal/kubecmd", "sim/internal/snapshot", "sim/invariants", "sim/record", "sim/view/requests", "sim/trace", "scenarios/…", "sim/why/internal/…"},
	"sim/explore":                {"sim/explore/schedule", "sim/alerts", "sim/alerts/verdict", "sim/rehearse", "sim/invariants", "sim/view/requests", "sim", "sim/engine", "sim/trace", "scenarios", "scenarios/…", "controller/identity"},
	"sim/explore/schedule":       {"sim/engine", "scenarios", "scenarios/…", "controller/identity"},
	"sim/view/report":            {"sim/view/limits", "sim/alerts/verdict", "sim/why", "sim/view/narration", "sim/internal/jobs", "sim/view/inspect", "sim/view/requests", "controller/identity", "sim/record", "sim/invariants", "sim/trace", "sim/internal/format/junit", "sim/view/story", "scenarios", "scenarios/…", "sim/internal/format/markdown", "controller/store"},
	"sim/view/report/html":       {"sim/view/story/diagram", "sim/view/narration", "sim/view/inspect", "sim/view/requests", "sim/record", "sim/invariants", "sim/trace", "sim/view/report", "sim/view/story", "sim/why", "scenarios", "scenarios/…"},
	"sim":                        {"sim/internal/apiserver", "sim/internal/kubecmd", "sim/internal/loaded", "sim/whatif/workloads", "sim/alerts/verdict", "sim/internal/cluster", "sim/engine", "sim/invariants", "sim/internal/core", "sim/trace", "sim/internal/workload", "sim/internal/database/…", "controller/…", "controller/…/…", "volume", "network", "raftnode", "scenarios", "scenarios/…", "sim/internal/kubeevents", "sim/record"},
	"sim/internal/loaded":        {"sim/record", "scenarios/lang", "controller/…", "controller/…/…"},
	"sim/internal/cluster":       {"sim/internal/apiserver", "sim/internal/loaded", "sim/whatif/workloads", "sim/record", "sim/engine", "sim/internal/core", "sim/trace", "sim/internal/workload", "sim/internal/database/…", "controller/…", "controller/…/…", "volume", "volume/files", "network", "raftnode", "scenarios", "scenarios/…", "sim/internal/script"},
	"sim/engine/defect":          {"volume", "controller/words"},
	"sim/engine":                 {},
	"cmd/web":                    {"sim/ui/web/worker"},
	"sim/trace":                  {"controller/kubectl/cmdline"},
	"sim/internal/kubecmd":       {"controller/identity", "controller/kubectl/cmdline", "controller/store", "scenarios/lang", "sim/trace"},
	"sim/internal/core":          {"sim/engine", "sim/trace", "scenarios"},
	"sim/internal/workload":      {"scenarios/software/settings", "sim/engine", "sim/trace", "scenarios", "controller/store", "volume", "sim/record"},
	"sim/internal/database/…":    {"scenarios/software/settings", "scenarios/software/profile", "sim/internal/kubecmd", "sim/internal/core", "sim/engine", "sim/trace", "sim/internal/workload", "sim/internal/database/member", "sim/internal/database/mysqld", "sim/internal/database/release", "raftnode", "volume", "volume/files", "scenarios", "scenarios/lang", "controller/words", "controller/store", "controller/condition", "controller/identity"},
	"sim/invariants":             {"controller/store", "controller/identity"},
	"raftnode":                   {"volume/files"},
	"network":                    {},
	"volume":                     {"volume/files"},
	"volume/files":               {},
	"scenarios":                  {"scenarios/…", "scenarios/internal/variants"},
	"controller/…":               {"controller/store", "controller/condition", "controller/identity"},
	"sim/ui/session":             {"sim/view/limits", "sim/view/narration", "sim/ui/command", "sim/view/describe", "sim/view/inspect", "sim/view/story", "sim/trace", "sim/why", "scenarios", "scenarios/…", "sim/record"},
	"sim/serve":                  {"sim", "sim/ui/command", "sim/view/inspect", "sim/view/narration", "sim/ui/session", "sim/view/story", "sim/trace", "sim/why", "scenarios", "scenarios/…", "controller/api", "controller/api/…", "controller/store", "controller/condition", "sim/internal/kubeevents"},
	"sim/ui/web":                 {"sim/ui/web/…", "sim/ui/workshop/site", "sim/view/report/html", "scenarios", "scenarios/…", "sim/ui/web/internal/manual"},
	"sim/ui/web/internal/manual": {"sim/ui/reference", "docs", "sim/check", "sim/ui/validate", "scenarios", "scenarios/lang/parser"},
	"sim/ui/web/wasm":            {"sim/view/reproduce", "scenarios/source", "controller/words"},
	"sim/ui/web/worker":          {"sim", "sim/…", "sim/…/…", "scenarios", "scenarios/…"},
	"sim/serve/search":           {"scenarios/source", "sim", "sim/serve", "controller/api", "controller/condition", "controller/kinds", "controller/store", "controller/words"},
	"sim/simtest":                {"sim", "sim/serve/search", "sim/engine", "sim/explore/schedule", "sim/view/narration", "sim/serve", "sim/view/story", "sim/trace", "scenarios", "scenarios/…", "controller/identity", "controller/store"},
	"sim/ui/command":             {"controller/identity", "sim", "sim/view/describe", "sim/trace", "sim/view/inspect", "sim/view/story", "scenarios", "scenarios/…", "sim/record"},
	"sim/view/inspect":           {"sim/view/requests", "sim/record", "sim/view/story", "sim/trace", "scenarios", "scenarios/…"},
	"sim/view/narration":         {"sim/internal/snapshot", "sim/view/limits", "sim/alerts/verdict", "controller/addon/kro", "sim/record", "sim/internal/workload", "sim/view/inspect", "sim/invariants", "sim/internal/jobs", "sim/view/requests", "sim/view/story", "sim/trace", "sim/why", "scenarios", "scenarios/…", "controller/store", "controller/condition", "controller/identity", "controller/kubectl", "controller/kubelet"},
	"sim/why/diagnose":           {"sim/view/limits", "sim", "sim/rehearse", "sim/why", "controller/words", "scenarios", "scenarios/lang", "sim/record", "sim/whatif/workloads", "sim/internal/snapshot"},
	"sim/whatif/ask":             {"sim/internal/kubecmd", "sim/view/limits", "sim", "sim/internal/loaded", "sim/whatif", "sim/whatif/workloads", "sim/ui/command", "sim/view/story", "sim/record", "sim/trace", "sim/view/jsonout", "scenarios", "scenarios/…", "controller/store", "controller/kubectl"},
	"sim/whatif":                 {"sim", "sim/trace", "sim/whatif/workloads", "scenarios", "scenarios/…", "controller/store", "controller/condition", "controller/volumebinding/pv"},
	"sim/whatif/harm":            {"sim/whatif/workloads", "sim", "sim/whatif", "sim/internal/kubecmd", "scenarios", "scenarios/…", "controller/store", "controller/condition", "controller/scheduler", "controller/volumebinding/pv"},
	"sim/whatif/failures":        {"sim/view/limits", "sim/internal/loaded", "sim/record", "sim/whatif/workloads", "sim", "sim/whatif/harm", "sim/whatif", "sim/view/jsonout", "sim/internal/kubecmd", "sim/internal/format/markdown", "scenarios", "scenarios/…", "controller/store", "controller/condition", "controller/scheduler", "controller/volumebinding/pv"},
	"sim/whatif/upgrade":         {"sim/view/limits", "sim", "sim/whatif/harm", "sim/whatif", "sim/whatif/workloads", "sim/internal/kubecmd", "scenarios", "scenarios/…", "controller/store", "controller/condition", "controller/volumebinding/pv"},
	"sim/ui/sandbox":             {"scenarios", "scenarios/…"},
	"sim/ui/inputs":              {"sim", "sim/check", "sim/check/…", "sim/ui/inputs/kind", "sim/ui/sandbox", "sim/ui/validate", "scenarios", "scenarios/…"},
	"sim/ui/inputs/kind":         {"scenarios", "scenarios/…"},
	"sim/view/reproduce":         {"scenarios", "controller/kubectl/cmdline", "scenarios/redact/secret"},
	"sim/ui/validate":            {"sim", "sim/alerts", "sim/internal/cluster", "scenarios", "scenarios/lang", "scenarios/lang/printer", "controller/words"},
	"sim/view/requests":          {"sim/record", "sim/invariants"},
	"sim/serve/launch":           {"sim/ui/inputs/kind", "sim/serve/search", "controller/api", "sim", "sim/record", "sim/internal/jobs", "sim/serve", "sim/view/story", "sim/trace", "scenarios", "scenarios/…"},
	"sim/internal/jobs":          {"sim/record", "sim/trace"},
	"sim/view/limits":            {"sim/internal/snapshot", "sim/record", "sim/trace", "scenarios/lang", "scenarios/software/profile", "scenarios/software/settings", "scenarios/software/waits", "controller/store", "controller/words", "controller/identity", "volume", "sim/internal/database/release"},
	"sim/view/describe":          {"sim", "sim/view/inspect", "sim/internal/snapshot", "sim/view/story", "sim/trace", "controller/words", "controller/kubectl", "controller/store", "sim/internal/kubeevents", "sim/record", "sim/internal/apiserver", "controller/kubectl/cmdline", "scenarios/lang", "scenarios/redact"},
	"sim/internal/snapshot":      {"controller/kinds", "controller/kubelet", "sim/record", "sim/trace", "scenarios", "scenarios/lang", "controller/store", "controller/condition", "controller/identity"},
	"sim/rehearse":               {"sim/view/story", "sim/view/limits", "volume", "sim/alerts/verdict", "sim", "sim/internal/jobs", "sim/why", "sim/invariants", "sim/trace", "scenarios", "scenarios/…", "controller/store"},
	"sim/why/cure":               {"sim/internal/kubecmd", "controller/addon/kro", "sim", "sim/internal/jobs", "sim/invariants", "sim/view/requests", "sim/internal/snapshot", "sim/why", "sim/trace", "scenarios", "scenarios/…", "controller/store", "controller/condition", "controller/identity", "controller/kubectl", "controller/addon/snapshot"},
	"sim/ui/workshop":            {"sim/alerts", "sim", "sim/view/narration", "sim/view/story", "sim/trace", "sim/check", "sim/check/rules", "sim/check/software", "sim/explore", "sim/view/requests", "scenarios", "scenarios/…"},
	"sim/ui/workshop/…":          {"sim/alerts", "sim/view/narration", "sim/ui/workshop", "sim/ui/workshop/…", "sim", "sim/view/report", "sim/view/report/html", "sim/view/story", "sim/view/inspect", "sim/view/requests", "scenarios", "scenarios/…"},
	"sim/ui/workshop/oncall":     {"controller/condition", "controller/store", "scenarios", "scenarios/…", "sim/ui/command", "sim/view/describe", "sim/view/inspect", "sim/invariants", "sim/view/narration", "sim/record", "sim/view/requests", "sim/ui/session", "sim/view/story", "sim/trace"},
	"tui/learn":                  {"sim/view/narration", "tui", "sim/ui/workshop", "sim", "sim/view/story", "scenarios", "scenarios/…"},
	"sim/whatif/workloads":       {"controller/slim", "sim/internal/workload", "sim/check/rules", "sim/check/software", "scenarios", "scenarios/…", "controller/condition", "controller/identity"},
	"sim/check/rules":            {"sim/internal/kubecmd", "controller/store", "sim/internal/workload", "sim/internal/database/galera", "sim/internal/database/partitions/slots", "sim/check/software", "sim/trace", "scenarios", "scenarios/…", "controller/identity", "controller/volumebinding/pv"},

	"sim/ui/reference":                   {"sim/invariants", "sim/check", "sim/check/rules", "sim/check/software", "sim/alerts/ksm", "sim/alerts/scrape", "scenarios/…", "controller/kinds", "controller/kubectl/cmdline", "controller/words"},
	"sim/check/software":                 {"scenarios", "scenarios/lang", "scenarios/software/profile", "scenarios/software/settings"},
	"sim/check/against":                  {"sim/check/confined", "sim/internal/kubecmd", "sim/check", "sim/check/origin", "sim/check/internal/reach", "sim/check/rules", "sim/internal/format/junit", "sim/internal/format/markdown", "sim/internal/format/sarif", "sim/trace", "controller/identity", "controller/store", "scenarios", "scenarios/…"},
	"sim/alerts":                         {"sim/alerts/…", "sim", "sim/internal/jobs", "sim/view/story", "sim/trace", "sim/invariants", "scenarios", "scenarios/…", "controller/store", "controller/store/validate", "controller/condition", "controller/identity", "sim/alerts/internal/paging"},
	"sim/internal/propose":               {"sim/alerts/verdict", "scenarios/source", "controller/words"},
	"sim/alerts/promtool":                {"sim/alerts/verdict", "sim", "sim/alerts", "sim/alerts/rules", "sim/alerts/series", "scenarios", "controller/words"},
	"sim/alerts/verdict":                 {},
	"sim/alerts/internal/paging":         {"scenarios/source", "controller/words"},
	"sim/simtest/heavy":                  {}, // marks tests
	"sim/alerts/series":                  {},
	"sim/alerts/ksm":                     {"controller/store", "controller/store/validate", "controller/words"},
	"sim/alerts/scrape":                  {"sim/alerts/ksm", "sim/alerts/series", "sim/alerts/internal/exporter", "sim", "sim/engine", "sim/view/story", "sim/trace", "scenarios", "scenarios/…", "controller/kubelet", "controller/store", "controller/condition", "controller/identity"},
	"sim/alerts/internal/exporter":       {"sim/internal/cluster", "scenarios/software/settings", "sim/internal/workload", "sim/trace", "scenarios/lang", "controller/identity"},
	"sim/alerts/rules":                   {"sim/alerts/series", "scenarios/source", "controller/words"},
	"sim/check/repo":                     {"sim/check/confined", "sim/check/origin", "scenarios/…", "controller/kinds", "controller/addon/kro/graph", "controller/words"},
	"sim/check/confined":                 {"scenarios"},
	"sim/check/survey":                   {"controller/words", "sim/check", "sim/check/origin", "sim/check/repo", "sim/internal/format/…", "sim/trace", "scenarios/source"},
	"sim/check/origin":                   {"sim/check/confined", "sim/internal/format/sarif", "scenarios", "scenarios/source"},
	"sim/check/internal/reach":           {"sim/trace", "scenarios", "scenarios/surroundings"},
	"sim/internal/format/markdown":       {"controller/words"},
	"sim/internal/format/sarif":          {"sim/internal/format/markdown", "controller/words"},
	"sim/internal/format/junit":          {},
	"sim/internal/browser":               {"sim/simtest/heavy"}, // shared by the tests of pages
	"sim/internal/database/member/lab":   {"scenarios/software/settings", "sim/engine", "sim/invariants", "sim/trace", "sim/internal/workload", "scenarios", "controller/store"},
	"sim/internal/database/lifecycle":    {"sim/trace", "sim/internal/workload", "scenarios/lang", "scenarios/operated", "controller/words", "controller/store", "controller/condition", "controller/identity", "sim/record"},
	"sim/internal/database/sentinel":     {"scenarios/software/settings", "sim/trace", "sim/internal/workload", "sim/internal/database/member", "sim/internal/database/single", "scenarios/lang"}, // its servers keep their data as single ones do
	"sim/internal/database/partitions":   {"sim/internal/workload", "sim/internal/database/partitions/…", "scenarios/lang"},
	"sim/internal/database/partitions/…": {"scenarios/software/settings", "controller/kinds", "sim/internal/kubecmd", "sim/engine", "sim/trace", "sim/internal/workload", "sim/internal/database/member", "sim/internal/database/single", "sim/internal/database/partitions/…", "scenarios", "scenarios/lang", "controller/words", "controller/identity", "controller/store", "volume"},
	"sim/internal/database/shards":       {"sim/trace", "sim/internal/workload", "sim/internal/database/member", "sim/internal/database/partitions/…", "scenarios/lang"},
	"sim/internal/database/release":      {"sim/trace"},
	"sim/internal/script":                {"sim/trace", "sim/internal/workload", "sim/internal/database/release", "scenarios/software/shell", "controller/words", "controller/store", "volume", "volume/files", "raftnode"},
	"controller/store":                   {"controller/kinds", "controller/api/admission", "controller/store/validate"},
	"controller/store/validate":          {"controller/kinds", "controller/api/admission"},
	"controller/cronjob":                 {"controller/store", "controller/store/validate", "controller/condition", "controller/identity"}, // the server and the controller read schedules alike
	"controller/api/admission":           {},
	"controller/api":                     {"controller/api/managed", "controller/store", "controller/store/validate", "controller/internal/printers", "controller/condition", "controller/identity", "controller/kinds", "controller/kubectl/cmdline", "controller/internal/jsonpath"},
	"controller/api/discovery":           {"controller/api", "controller/store", "controller/kinds"},

	"controller/resourcequota": {"controller/store", "controller/api/admission"},
	"controller/condition":     {},
	"controller/identity":      {},
	"scenarios/lang/chaosmesh": {"scenarios", "scenarios/…"},
	"scenarios/internal/edit":  {},
	"scenarios/lang/beside":    {"scenarios/internal/variants", "scenarios/lang", "scenarios/lang/parser", "scenarios/surroundings"},
	"scenarios/lang/fork":      {"scenarios"},
	"scenarios/library":        {"scenarios", "scenarios/lang", "controller/imageref", "controller/words"},
	"scenarios/lessons":        {"scenarios", "scenarios/…"},
	"sim/internal/apiserver":   {"controller/…", "scenarios/lang"},
	"sim/internal/kubeevents":  {"sim/trace"},
	"sim/record":               {"controller/words", "controller/store", "network", "scenarios/lang", "sim/alerts/verdict", "sim/invariants", "sim/trace", "scenarios/condition", "scenarios/condition"},

	// The pictures ask the StatefulSet controller what it would do.
	"sim/view/story/diagram": {"controller/condition", "controller/identity", "controller/statefulset", "controller/store",
		"controller/store/validate", "sim/internal/jobs", "sim/internal/snapshot", "sim/internal/apiserver",
		"sim/invariants", "sim/record", "sim/view/story", "sim/trace", "scenarios/…"},

	// The rules of sim why, from the bottom up.
	"sim/why/internal/stuck":     {"controller/condition", "controller/identity", "controller/kubelet", "controller/store", "controller/volumebinding/pv", "sim/view/inspect", "sim/internal/kubecmd", "sim/internal/snapshot", "sim/invariants", "sim/record", "sim/view/requests", "sim/view/story", "sim/trace", "scenarios/…"},
	"sim/why/internal/nodes":     {"controller/condition", "controller/identity", "controller/scheduler", "controller/store", "controller/volumebinding/pv", "sim/view/inspect", "sim/internal/kubecmd", "sim/internal/snapshot", "sim/record", "sim/trace", "sim/why/internal/stuck", "scenarios/…"},
	"sim/why/internal/storage":   {"controller/kubelet", "controller/condition", "controller/identity", "controller/addon/kro", "controller/addon/snapshot", "controller/store", "controller/volumebinding/pv", "sim/view/inspect", "sim/internal/kubecmd", "sim/internal/snapshot", "sim/record", "sim/view/requests", "sim/trace", "sim/why/internal/nodes", "sim/why/internal/stuck", "volume", "scenarios/…"},
	"sim/why/internal/backups":   {"controller/condition", "controller/identity", "controller/addon/snapshot", "controller/store", "controller/addon/velero", "controller/volumebinding/pv", "sim/internal/database/release", "sim/internal/jobs", "sim/internal/kubecmd", "sim/internal/snapshot", "sim/invariants", "sim/record", "sim/view/requests", "sim/view/story", "sim/trace", "sim/why/internal/storage", "sim/why/internal/stuck", "volume", "scenarios/…"},
	"sim/why/internal/pods":      {"sim/view/story", "controller/condition", "controller/identity", "controller/addon/kro", "controller/kubelet", "controller/store", "sim/view/inspect", "sim/internal/kubecmd", "sim/internal/snapshot", "sim/record", "sim/trace", "sim/why/internal/backups", "sim/why/internal/nodes", "sim/why/internal/storage", "sim/why/internal/stuck", "scenarios/…"},
	"sim/why/internal/databases": {"controller/condition", "controller/identity", "controller/store", "sim/view/inspect", "sim/internal/database/release", "sim/internal/kubecmd", "sim/internal/snapshot", "sim/invariants", "sim/record", "sim/view/requests", "sim/view/story", "sim/trace", "sim/why/internal/backups", "sim/why/internal/nodes", "sim/why/internal/pods", "sim/why/internal/storage", "sim/why/internal/stuck", "scenarios/…"},
	"sim/why/internal/network":   {"controller/condition", "controller/identity", "controller/kubelet", "controller/store", "sim/internal/kubecmd", "sim/internal/snapshot", "sim/record", "sim/view/requests", "sim/trace", "sim/why/internal/backups", "sim/why/internal/databases", "sim/why/internal/nodes", "sim/why/internal/pods", "sim/why/internal/storage", "sim/why/internal/stuck", "scenarios/…"},

	// The language, from the bottom up.
	"controller/kinds":                        {},
	"controller/addon/propagation/federation": {"controller/kinds", "controller/words"},
	"controller/words":                        {},
	"controller/slim":                         {},
	"controller/internal/jsonpath":            {"controller/words"},
	"controller/kubectl/cmdline":              {"controller/internal/jsonpath", "controller/kinds", "controller/words"},
	"scenarios/redact/secret":                 {},
	"scenarios/source":                        {"scenarios/redact/secret", "controller/words"},
	"scenarios/redact":                        {"controller/kubectl/cmdline", "scenarios/redact/secret", "scenarios/source"},
	"scenarios/condition":                     {"scenarios/source", "controller/words"},
	"scenarios/software/settings":             {"scenarios/software/shell"},
	"scenarios/software/profile":              {"scenarios/source", "scenarios/software/settings", "scenarios/lang", "scenarios/software/shell", "controller/words"},
	"scenarios/software/shell":                {},
	"controller/addon/kro/graph":              {"controller/kinds", "controller/words"},
	"scenarios/software/waits":                {"scenarios/software/settings", "scenarios/software/shell", "scenarios/lang"},
	"scenarios/operated":                      {"scenarios/source", "controller/words"},
	"scenarios/objects/dumpfile/dumptest":     {"scenarios/lang", "controller/kinds"},
	"sim/whatif/capture":                      {"scenarios/…"},
	"scenarios/objects/dumpfile":              {"controller/kubectl/cmdline", "controller/kinds", "controller/words", "scenarios/lang", "scenarios/redact", "scenarios/source"},
	"scenarios/lang":                          {"scenarios/redact", "scenarios/operated", "controller/kinds", "scenarios/software/shell", "scenarios/condition", "controller/kubectl/cmdline", "scenarios/source", "controller/words"},
	"scenarios/objects/policy":                {"controller/kinds", "scenarios/lang", "scenarios/source", "controller/words"},
	"scenarios/internal/variants":             {"scenarios/redact/secret", "scenarios/lang", "scenarios/source", "controller/words"},
	"scenarios/objects":                       {"scenarios/redact", "controller/addon/kro/graph", "controller/addon/propagation/federation", "scenarios/operated", "scenarios/internal/edit", "controller/kinds", "scenarios/internal/variants", "scenarios/lang", "controller/kubectl/cmdline", "scenarios/source", "controller/words"},
	"scenarios/lang/parser":                   {"controller/slim", "scenarios/objects/dumpfile", "scenarios/redact", "controller/addon/kro/graph", "controller/addon/propagation/federation", "controller/kinds", "scenarios/objects", "scenarios/internal/variants", "scenarios/lang", "scenarios/condition", "controller/kubectl/cmdline", "scenarios/source", "controller/words"},
	"scenarios/lang/printer":                  {"controller/slim", "scenarios/objects/dumpfile", "scenarios/redact", "controller/kinds", "scenarios/lang", "scenarios/source"},
	"scenarios/surroundings":                  {"controller/kinds", "scenarios/software/waits", "scenarios/lang/parser", "scenarios/lang/printer", "scenarios/objects", "scenarios/lang", "scenarios/source", "controller/words"},
}

// exceptions are imports within one entry of mayImport: an outer package may import an inner one.
var exceptions = map[string][]string{
	"controller/statefulset":            {},
	"controller/api/managed":            {"controller/store", "controller/kinds"},
	"controller/addon/kro":              {"controller/store", "controller/addon/kro/graph", "controller/kinds", "controller/words"},
	"controller/statefulset/reconcile":  {"controller/statefulset", "controller/store"},
	"controller/attachdetach":           {"controller/volumebinding/pv", "controller/internal/csi", "controller/store", "controller/condition"},
	"controller/kubelet":                {"controller/scheduler", "controller/volumebinding/pv", "controller/store", "controller/condition"},
	"controller/volumebinding":          {"controller/volumebinding/pv", "controller/internal/csi", "controller/store"},
	"controller/volumebinding/pv":       {"controller/store"},
	"controller/workload":               {"controller/volumebinding/pv", "controller/store", "controller/condition"},
	"controller/resize":                 {"controller/volumebinding/pv", "controller/internal/csi", "controller/store", "controller/condition"},
	"controller/addon/snapshot":         {"controller/volumebinding/pv", "controller/internal/csi", "controller/store"},
	"controller/addon/snapshot/sidecar": {"controller/addon/snapshot", "controller/volumebinding/pv", "controller/internal/csi", "controller/store"},
	"controller/kubectl":                {"controller/internal/printers", "controller/store", "controller/condition", "controller/internal/jsonpath", "controller/kinds", "controller/kubectl/cmdline", "controller/slim"},
	"controller/api/customresource":     {"controller/store", "controller/slim"},
	"controller/api/definitions":        {"controller/store", "controller/kinds"},
	"controller/addon/clusterset":       {"controller/endpoints", "controller/store", "controller/kinds"},
	"controller/addon/propagation":      {"controller/store", "controller/addon/propagation/federation", "controller/kinds"},
	"controller/internal/printers":      {"controller/store", "controller/internal/jsonpath", "controller/kinds", "controller/condition"},
	"controller/addon/velero":           {"controller/store", "controller/store/validate", "controller/condition", "controller/volumebinding/pv", "controller/kinds"},
	"controller/addon/velero/v1":        {},
	"controller/internal/csi":           {},                   // shared by the sidecars of a CSI driver
	"controller/internal/rig":           {"controller/store"}, // shared by the tests of controllers
	"controller/addon/autoscaler":       {"controller/scheduler", "controller/store", "controller/condition"},
	"controller/scheduler":              {"controller/volumebinding/pv", "controller/store", "controller/condition"},
}

// belowTheLanguage are the packages of Kubernetes that the language is made of. Whoever may import all of the language may import these.
var belowTheLanguage = []string{"controller/kinds", "controller/kubectl/cmdline", "controller/addon/kro/graph", "controller/addon/propagation/federation", "controller/words", "controller/slim"}

// waits lists the packages that may start goroutines or wait on time.
var waits = map[string]bool{"raftnode": true, "sim/engine": true, "sim/explore": true, "sim/serve": true, "sim/serve/launch": true, "sim/simtest": true, "cmd/sim": true,
	"sim/whatif/capture": true}

func TestImports(t *testing.T) {
	eachFile(t, func(pkg, file string, parsed *ast.File) {
		for _, spec := range parsed.Imports {
			name, err := strconv.Unquote(spec.Path.Value)
			require.NoError(t, err)
			if name == "testing" {
				require.Contains(t, []string{"sim/engine", "sim/simtest"}, pkg, "%s imports testing outside tests", file)
			}
			if own, ok := strings.CutPrefix(name, module); ok {
				assert.True(t, allowed(pkg, own), "%s imports %s", file, own)
			}
		}
	})
}

// The table says what a package may import by itself. These hold for all that it brings with it.
func TestWhatPackagesDependOn(t *testing.T) {
	imports := map[string][]string{}
	eachFile(t, func(pkg, _ string, parsed *ast.File) {
		for _, spec := range parsed.Imports {
			if own, ok := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), module); ok {
				imports[pkg] = append(imports[pkg], own)
			}
		}
	})
	dependencies := func(pkg string) []string {
		all := []string{pkg}
		for i := 0; i < len(all); i++ {
			for _, next := range imports[all[i]] {
				if !slices.Contains(all, next) {
					all = append(all, next)
				}
			}
		}
		return all[1:]
	}
	// Every database needs workload, so none of them comes with a view either.
	engine := []string{"sim", "sim/engine", "sim/internal/cluster", "sim/internal/workload", "raftnode"}
	const parser, kubectl = "scenarios/lang/parser", "controller/kubectl"
	for view, without := range map[string][]string{
		"sim/view/story": {parser, kubectl}, "sim/view/inspect": {parser, kubectl}, "sim/why": {parser, kubectl}, "sim/view/narration": {parser, kubectl},
		"sim/view/report": {parser, kubectl}, "sim/view/report/html": {parser, kubectl}, "sim/view/describe": {parser}, "sim/ui/session": nil, "tui": nil,
	} {
		all := dependencies(view)
		require.Contains(t, all, "sim/record", view)
		for _, other := range slices.Concat(engine, without) {
			assert.NotContains(t, all, other, view)
		}
	}
	// Package why needs more, since it asks the controllers for their own rules, and so do the views that import it.
	for _, view := range []string{"sim/view/story", "sim/view/inspect"} {
		assert.LessOrEqual(t, len(dependencies(view)), 27, "%s depends on %v", view, dependencies(view))
	}
	for pkg := range imports {
		if strings.HasPrefix(pkg, "controller/") {
			for _, other := range dependencies(pkg) {
				assert.True(t, strings.HasPrefix(other, "controller/"), "%s depends on %s", pkg, other)
			}
		}
	}
}

func allowed(pkg, imported string) bool {
	if imported == "controller/lazy" || pkg == "cmd/sim" && imported == "cmd/sim/internal/heap" { // for a quick start
		return true
	}
	if imported == "controller/imageref" { // it imports nothing, and images are named at every level
		return true
	}
	if imported == "controller/addon/velero/v1" { // API types, like those of k8s.io/api
		return true
	}
	if imported == "sim/view/jsonout" || imported == "sim/engine/defect" { // for all that write results
		return strings.HasPrefix(pkg, "sim/") || pkg == "sim" || pkg == "cmd/sim"
	}
	table, ok := exceptions[pkg]
	if !ok {
		table = mayImport[pkg]
	}
	if table == nil {
		for pattern, list := range mayImport {
			if matches(pattern, pkg) {
				table = list
			}
		}
	}
	for _, pattern := range table {
		if matches(pattern, imported) || pattern == "scenarios/…" && slices.Contains(belowTheLanguage, imported) {
			return true
		}
	}
	return false
}

func matches(pattern, name string) bool {
	ok, err := path.Match(strings.ReplaceAll(pattern, "…", "*"), name)
	return err == nil && ok
}

// Only the packages in waits start goroutines or wait on time.
func TestOnlyRaftAndEngineWait(t *testing.T) {
	eachFile(t, func(pkg, file string, parsed *ast.File) {
		if waits[pkg] {
			return
		}
		ast.Inspect(parsed, func(n ast.Node) bool {
			if _, ok := n.(*ast.GoStmt); ok {
				t.Errorf("%s starts a goroutine", file)
			}
			call, ok := n.(*ast.SelectorExpr)
			if !ok {
				return true
			}
			if x, ok := call.X.(*ast.Ident); ok && x.Name == "time" {
				switch call.Sel.Name {
				case "Sleep", "After", "AfterFunc", "NewTimer", "NewTicker", "Tick":
					t.Errorf("%s waits: time.%s", file, call.Sel.Name)
				case "Now", "Since", "Until":
					if file != filepath.Join("sim", "run.go") { // it measures the wall time
						t.Errorf("%s reads the clock: time.%s", file, call.Sel.Name)
					}
				}
			}
			return true
		})
	})
}

// ownJSON lists the files that encode JSON which is no result for other programs, with what it is.
var ownJSON = map[string]string{
	"sim/whatif/capture/tree.go":  "objects",
	"sim/view/jsonout/jsonout.go": "the results themselves", "sim/explore/fleet.go": "answers of workers", "sim/serve/client.go": "requests",
	"sim/why/internal/backups/rerun.go": "a patch", "sim/ui/workshop/drills.go": "manifests", "sim/ui/web/internal/manual/scenarios.go": "a link",
}

// Results are written by package jsonout, so that no list is null.
func TestResultsAreWrittenInOnePlace(t *testing.T) {
	eachFile(t, func(pkg, file string, parsed *ast.File) {
		if !strings.HasPrefix(pkg, "sim") && pkg != "cmd/sim" || ownJSON[filepath.ToSlash(file)] != "" {
			return
		}
		for n := range ast.Preorder(parsed) {
			if call, ok := n.(*ast.SelectorExpr); ok && types.ExprString(call) == "json.NewEncoder" {
				t.Errorf("%s encodes JSON by itself: use package jsonout", file)
			}
		}
	})
}

// eachFile calls f for every Go file of the module that is not a test.
func eachFile(t *testing.T, f func(pkg, file string, parsed *ast.File)) {
	t.Helper()
	files, err := parsedFiles()
	require.NoError(t, err)
	require.Greater(t, len(files), 50)
	for _, file := range slices.Sorted(maps.Keys(files)) {
		f(path.Dir(file), filepath.FromSlash(file), files[file])
	}
}

var parsedFiles = sync.OnceValues(func() (map[string]*ast.File, error) {
	root, files := os.DirFS(".."), map[string]*ast.File{}
	return files, fs.WalkDir(root, ".", func(file string, d fs.DirEntry, err error) error {
		if err == nil && d.IsDir() && file != "." {
			if _, err := fs.Stat(root, path.Join(file, "go.mod")); err == nil {
				return fs.SkipDir // a separate module
			}
		}
		if err != nil || d.IsDir() || !strings.HasSuffix(file, ".go") || strings.HasSuffix(file, "_test.go") {
			return err
		}
		source, err := fs.ReadFile(root, file)
		if err == nil {
			files[file], err = parser.ParseFile(token.NewFileSet(), file, source, parser.SkipObjectResolution)
		}
		return err
	})
})
