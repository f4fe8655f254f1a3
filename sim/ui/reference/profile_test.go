package reference

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"os"
	"path/filepath"
	"reflect"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"statefulsim/scenarios/software/profile"
)

// The keys of profiles are explained by the comments of the types that they are read into.
func TestProfileKeys(t *testing.T) {
	comments := map[string]string{} // by Type, and by Type.Field
	for _, dir := range []string{"profile", "settings"} {
		names, _ := filepath.Glob("../../../scenarios/software/" + dir + "/*.go")
		for _, name := range names {
			file, err := parser.ParseFile(token.NewFileSet(), name, nil, parser.ParseComments)
			require.NoError(t, err)
			for _, d := range file.Decls {
				noteComments(d, comments)
			}
		}
	}
	want := "# Written by TestProfileKeys with -update.\nkeys:\n  about: The keys of a profile's file.\n"
	var walk func(of reflect.Type, prefix string)
	walk = func(of reflect.Type, prefix string) {
		for _, field := range reflect.VisibleFields(of) {
			key, _, _ := strings.Cut(field.Tag.Get("yaml"), ",")
			if key == "" || key == "-" {
				continue
			}
			owner, inner := of, field.Type
			if len(field.Index) > 1 {
				owner = of.Field(field.Index[0]).Type
			}
			for inner.Kind() == reflect.Slice || inner.Kind() == reflect.Map || inner.Kind() == reflect.Pointer {
				inner = inner.Elem()
			}
			text := comments[owner.Name()+"."+field.Name]
			if text == "" && inner.Kind() == reflect.Struct {
				text = comments[inner.Name()]
			}
			require.NotEmpty(t, text, "%s%s needs a comment at its field: sim explain shows that", prefix, key)
			want += fmt.Sprintf("  %s%s: %q\n", prefix, key, paragraphs(text)[0])
			if inner.Kind() == reflect.Struct && (inner.Name() != "Example" || prefix == "modes.") {
				walk(inner, prefix+key+".")
			}
		}
	}
	walk(reflect.TypeFor[profile.Profile](), "")
	const name = "data/profile-keys.yaml"
	if *update {
		require.NoError(t, os.WriteFile(name, []byte(want), 0o644))
	}
	has, err := os.ReadFile(name)
	require.NoError(t, err)
	require.Equal(t, want, string(has), "run the test with -update")
}

func noteComments(d ast.Decl, comments map[string]string) {
	line := func(c *ast.CommentGroup) string { return strings.Join(strings.Fields(c.Text()), " ") }
	types, is := d.(*ast.GenDecl)
	if !is || types.Tok != token.TYPE {
		return
	}
	spec := types.Specs[0].(*ast.TypeSpec)
	comments[spec.Name.Name] = line(types.Doc)
	if fields, is := spec.Type.(*ast.StructType); is {
		for _, field := range fields.Fields.List {
			for _, name := range field.Names {
				comments[spec.Name.Name+"."+name.Name] = cmp.Or(line(field.Comment), strings.TrimPrefix(line(field.Doc), name.Name+" has "))
			}
		}
	}
}
