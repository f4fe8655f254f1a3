package session

import (
	"errors"
	"fmt"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"k8s.io/apimachinery/pkg/util/mergepatch"
	"k8s.io/apimachinery/pkg/util/strategicpatch"
	kjson "sigs.k8s.io/json"

	"statefulsim/controller/kubectl/cmdline"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/redact"
	"statefulsim/scenarios/source"
	"statefulsim/sim/record"
	"statefulsim/sim/view/describe"
)

// Edit is an object that a user changes in an editor. As in kubectl, the result is a patch, which leaves alone
// whatever else has changed in the meantime.
type Edit struct {
	Object describe.Ref
	Text   string // the object as YAML

	rec *record.Recording
	at  time.Duration
}

// NewEdit begins to edit an object as it is at an instant.
func NewEdit(rec *record.Recording, at time.Duration, object describe.Ref) (*Edit, error) {
	get, err := cmdline.ParseIn("get "+object.String()+" -o yaml", rec.Scenario.Kinds())
	if err != nil {
		return nil, err
	}
	out := describe.Kubectl(rec, at, lang.Kubectl{Do: get})
	return &Edit{Object: object, Text: strings.Join(out.Lines, "\n") + "\n", rec: rec, at: at}, out.Err
}

// Line returns the command that makes the object match an edited text, or "" if the text is empty or means no
// change. The error says why the text is invalid, or why the API server would refuse it.
func (e *Edit) Line(edited string) (string, error) {
	after, err := objectAsJSON(edited)
	if err != nil || after == nil {
		return "", err
	}
	before, err := objectAsJSON(e.Text)
	if err != nil {
		return "", err
	}
	patch, flag, err := e.patch(before, after)
	switch {
	case mergepatch.IsPreconditionFailed(err):
		return "", errors.New("apiVersion, kind, name and namespace cannot change: use apply -f for a new object")
	case err != nil || string(patch) == "{}":
		return "", err
	case e.rec.Scenario.Served && redact.StandIn.MatchString(string(patch)):
		return "", errors.New("this would overwrite a secret with its stand-in: use a real kubectl for this edit")
	}
	quoted := "'" + strings.ReplaceAll(string(patch), "'", `\u0027`) + "'"
	line := "patch " + e.Object.String() + flag + " -p " + quoted
	do, err := cmdline.ParseIn(line, e.rec.Scenario.Kinds())
	if err != nil {
		return "", err
	}
	return line, describe.Kubectl(e.rec, e.at, lang.Kubectl{Do: cmdline.DryRun{Of: do}}).Err
}

// patch returns the difference between two versions of the object, and the flag for its type.
func (e *Edit) patch(before, after []byte) (patch []byte, flag string, err error) {
	same := []mergepatch.PreconditionFunc{
		mergepatch.RequireKeyUnchanged("apiVersion"), mergepatch.RequireKeyUnchanged("kind"),
		mergepatch.RequireMetadataKeyUnchanged("name"), mergepatch.RequireMetadataKeyUnchanged("namespace"),
	}
	kind := e.Object.Kind
	if kind.Custom() || !kind.Registered() {
		patch, err = jsonmergepatch.CreateThreeWayJSONMergePatch(before, after, before, same...)
		return patch, " --type=merge", err
	}
	unknown, err := kjson.UnmarshalStrict(after, kind.New()) // a patch would drop a misspelled field without a word
	if err = errors.Join(append(unknown, err)...); err != nil {
		return nil, "", fmt.Errorf("this is not a valid %s: %w", kind, err)
	}
	patch, err = strategicpatch.CreateTwoWayMergePatch(before, after, kind.New(), same...)
	return patch, "", err
}

// objectAsJSON converts the one object in a YAML text. It returns nil for a text with only comments.
func objectAsJSON(text string) ([]byte, error) {
	var problems []source.Problem
	report := func(p source.Problem) { problems = append(problems, p) }
	switch all := source.ParseDocuments(source.NewText("edit", []byte(text)), text, report); {
	case len(problems) > 0:
		return nil, fmt.Errorf("line %d: %s", problems[0].Pos.Line, problems[0].What)
	case len(all) == 0:
		return nil, nil
	case len(all) > 1 || all[0].Kind != source.Mapping:
		return nil, errors.New("the file must have exactly one object")
	default:
		return all[0].AppendJSON(nil), nil
	}
}
