package prose

import (
	"go/ast"
	"go/types"
	"regexp"
	"strings"
)

// The beginnings of the comments that the package's documentation describes.
const (
	notOurs    = "// Not our prose:"
	anyWording = "// Any wording will do:"
)

var (
	// Fields that have names or code. Where a phrase stands in for a name ("a pod of db"), it finds nothing, however it is worded.
	names = regexp.MustCompile(`^(?i:Name|Set|Pod|Namespace|Kind|Preset|Role|Line|Command|YAML|Args|Image|Key|Path)$`)
	// These read languages that users write. What we write in them is code.
	languages = regexp.MustCompile(`^(scenarios/(secret|redact|shell|fork)/|scenarios/source/(build|decoder|documents|list|manifest|node|outline|printer|text|variable)\.go|scenarios/lang/(target|action_string)\.go|` +
		`sim/ui/command/(parse|request|target|complete|fault|clusters)\.go|controller/kubectl/cmdline/)`)
	// These escape any text, or match it for their callers.
	typesetters = regexp.MustCompile(`^(sim/internal/format|controller/lazy)/`)
	// The rules build the YAML of their advice, comments included, by editing text.
	recipes = regexp.MustCompile(`^sim/check/rules/`)
)

// reader is a place that looks for words in a sentence of ours.
type reader struct {
	place, code string
	way         []string
}

// marked returns the places to which the comments with a beginning refer.
func (p *program) marked(beginning string) map[string]bool {
	places := map[string]bool{}
	for _, file := range p.files {
		for _, group := range file.Comments {
			for _, comment := range group.List {
				if strings.HasPrefix(comment.Text, beginning) {
					places[p.place(comment.Pos())] = true
					if p.aloneOnItsLine(file, comment) {
						places[p.place(group.End()+1)] = true
					}
				}
			}
		}
	}
	return places
}

func (p *program) aloneOnItsLine(file *ast.File, comment *ast.Comment) bool {
	start := p.fset.File(comment.Pos()).LineStart(p.fset.Position(comment.Pos()).Line)
	for n := range ast.Preorder(file) {
		if _, is := n.(*ast.CommentGroup); !is && n.Pos() >= start && n.Pos() < comment.Pos() {
			return false
		}
	}
	return true
}

// isCode reports whether the text in a node is a name, code, or another program's words.
func (f *flow) isCode(n node) bool {
	if o, is := n.(types.Object); is && !f.own(o) {
		return o.Name() != "Message" // the other fields of Kubernetes' objects have what users write
	}
	if field, is := n.(*types.Var); is && field.IsField() && names.MatchString(field.Name()) {
		return true
	}
	_, written := n.(*ast.BasicLit)
	return f.foreign[f.place(position(n))] || !written && languages.MatchString(f.file(position(n)))
}

func (f *flow) readers() (all []reader) {
	reached, harmless := f.spread(), f.marked(anyWording)
	for _, file := range f.files {
		if name := f.file(file.Pos()); languages.MatchString(name) || typesetters.MatchString(name) || recipes.MatchString(name) {
			continue
		}
		for n := range ast.Preorder(file) {
			for _, text := range f.reads(n) {
				for _, from := range f.nodes(text) {
					if place := f.place(n.Pos()); reached[from] != nil && !harmless[place] && !f.foreign[place] {
						all = append(all, reader{place, types.ExprString(text), f.way(reached[from])})
						break
					}
				}
			}
		}
	}
	return all
}
