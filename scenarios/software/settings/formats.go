package settings

import (
	"encoding/xml"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"github.com/BurntSushi/toml"
	"github.com/hashicorp/hcl"
	"github.com/hashicorp/hcl/hcl/ast"
	"go.yaml.in/yaml/v3"
)

// emit takes one setting of a file. The key has the names of the blocks around it, and an empty block has an empty value.
type emit func(key, value string, line int)

// parsers are those of the formats of configuration files.
var parsers = map[string]func(text string, add emit) error{
	"properties": parseProperties, "ini": parseINI, "words": parseWords, "braces": parseBraces,
	"yaml": parseYAML, "json": parseYAML, "hcl": parseHCL, "xml": parseXML, "toml": parseTOML,
}

// Formats returns the names of the formats.
func Formats() []string { return slices.Sorted(maps.Keys(parsers)) }

func unquoted(value string) string {
	if n := len(value); n > 1 && value[0] == value[n-1] && (value[0] == '"' || value[0] == '\'') {
		return value[1 : n-1]
	}
	return value
}

// eachLine calls read with the lines that are neither empty nor comments, and joins those that end with a backslash.
func eachLine(text string, read func(line string, number int)) {
	pending := ""
	for i, line := range strings.Split(text, "\n") {
		line = strings.TrimSpace(line)
		if start, continued := strings.CutSuffix(line, `\`); continued && !strings.HasPrefix(line, "#") {
			pending += start
		} else if line, pending = pending+line, ""; line != "" && line[0] != '#' && line[0] != ';' {
			read(line, i+1)
		}
	}
}

// pair splits "key = value", "key: value" and "key value".
func pair(line string) (key, value string) {
	at := strings.IndexAny(line+" ", "=: \t")
	value = strings.TrimLeft(line[at:], " \t")
	if value != "" && (value[0] == '=' || value[0] == ':') {
		value = strings.TrimSpace(value[1:])
	}
	return line[:at], value
}

// parseProperties reads Java's properties.
func parseProperties(text string, add emit) error {
	eachLine(text, func(line string, number int) {
		key, value := pair(line)
		add(key, value, number)
	})
	return nil
}

// parseINI also reads files without sections, such as postgresql.conf and rabbitmq.conf. A key without a value is switched on.
func parseINI(text string, add emit) error {
	section := ""
	eachLine(text, func(line string, number int) {
		if line[0] == '[' {
			section, _, _ = strings.Cut(line[1:], "]")
			return
		}
		key, value := pair(line)
		if key == line {
			value = "true"
		}
		if value != "" && (value[0] == '"' || value[0] == '\'') {
			value, _, _ = strings.Cut(value[1:], value[:1])
		} else {
			value, _, _ = strings.Cut(value, "#")
		}
		if line[0] != '!' { // a directive belongs to no section
			key = section + "." + key
		}
		add(key, strings.TrimSpace(value), number)
	})
	return nil
}

// parseWords reads files like redis.conf: a name and its arguments in each line.
func parseWords(text string, add emit) error {
	eachLine(text, func(line string, number int) {
		words := strings.Fields(line)
		for i := range words {
			words[i] = unquoted(words[i])
		}
		add(words[0], strings.Join(words[1:], " "), number)
	})
	return nil
}

// parseBraces reads the syntax of NATS, which allows JSON, and also bare words, = for :, and no commas.
func parseBraces(text string, add emit) error {
	type level struct {
		key  string
		list bool
	}
	stack, key := []level{{}}, ""
	for number, line := range strings.Split(text, "\n") {
		for line = strings.TrimSpace(line); line != "" && line[0] != '#' && !strings.HasPrefix(line, "//"); line = strings.TrimLeft(line, " \t") {
			top, n := stack[len(stack)-1], 1
			switch c := line[0]; {
			case c == '{' || c == '[':
				stack, key = append(stack, level{top.key + "." + key, c == '['}), ""
				if c == '{' {
					add(stack[len(stack)-1].key, "", number+1)
				}
				if len(stack) > 100 {
					return errors.New("it is nested too deeply")
				}
			case c == '}' || c == ']':
				stack = stack[:max(len(stack)-1, 1)]
			case strings.IndexByte(",;:=", c) >= 0:
			default:
				isValue := key != "" || top.list
				if n = wordLength(line, isValue); isValue {
					add(top.key+"."+key, unquoted(line[:n]), number+1)
					key = ""
				} else {
					key = unquoted(line[:n])
				}
			}
			line = line[n:]
		}
	}
	return nil
}

func wordLength(line string, isValue bool) int {
	if line[0] == '"' || line[0] == '\'' {
		return min(strings.IndexByte(line[1:]+line[:1], line[0])+2, len(line))
	}
	if isValue {
		return strings.IndexAny(line+" ", " \t,;]}")
	}
	return strings.IndexAny(line+" ", " \t:={[")
}

func parseYAML(text string, add emit) error {
	var root yaml.Node
	if err := yaml.Unmarshal([]byte(text), &root); err != nil {
		return err
	}
	left := 100_000 // aliases can multiply the nodes
	var walk func(key string, n *yaml.Node)
	walk = func(key string, n *yaml.Node) {
		switch left--; {
		case left < 0:
		case n.Kind == yaml.AliasNode:
			walk(key, n.Alias)
		case n.Tag == "!!null":
			add(key, "", n.Line)
		case len(n.Content) == 0:
			add(key, n.Value, n.Line)
		case n.Kind == yaml.MappingNode:
			for pair := range slices.Chunk(n.Content, 2) {
				if len(key) < 1000 {
					walk(key+"."+strings.TrimPrefix(pair[0].Value, "<<"), pair[1])
				}
			}
		default:
			for _, item := range n.Content {
				walk(key, item)
			}
		}
	}
	walk("", &root)
	return nil
}

// parseHCL reads HCL, or the same as JSON, with the parser that Vault and Consul use.
func parseHCL(text string, add emit) (err error) {
	defer func() {
		if recover() != nil { // package hcl panics at some literals
			err = errors.New("it is not valid HCL")
		}
	}()
	if strings.Count(text, "{")+strings.Count(text, "[") > 10_000 {
		return errors.New("it has too many blocks")
	}
	file, err := hcl.Parse(strings.ReplaceAll(text, "= "+Hidden, `= "`+Hidden+`"`))
	if err != nil {
		return err
	}
	var walk func(key string, n ast.Node)
	walk = func(key string, n ast.Node) {
		switch n := n.(type) {
		case *ast.ObjectList:
			for _, item := range n.Items {
				name := key
				for _, part := range item.Keys {
					name += "." + unquoted(part.Token.Text)
				}
				walk(name, item.Val)
			}
		case *ast.ObjectType:
			if walk(key, n.List); len(n.List.Items) == 0 {
				add(key, "", n.Pos().Line)
			}
		case *ast.ListType:
			for _, item := range n.List {
				walk(key, item)
			}
		case *ast.LiteralType:
			add(key, unquoted(n.Token.Text), n.Pos().Line)
		}
	}
	walk("", file.Node)
	return nil
}

// parseXML leaves the name of the root out of the keys. Attributes count as children.
func parseXML(text string, add emit) error {
	decoder := xml.NewDecoder(strings.NewReader(text))
	var names []string
	value, leaf := "", false
	for len(names) < 100 {
		token, err := decoder.Token()
		if errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return err
		}
		line, _ := decoder.InputPos()
		switch t := token.(type) {
		case xml.StartElement:
			names, value, leaf = append(names, t.Name.Local), "", true
			for _, a := range t.Attr {
				add(strings.Join(names[1:], ".")+"."+a.Name.Local, a.Value, line)
			}
		case xml.CharData:
			value += string(t)
		case xml.EndElement:
			if leaf {
				add(strings.Join(names[1:], "."), strings.TrimSpace(value), line)
			}
			names, leaf = names[:len(names)-1], false
		}
	}
	return errors.New("it is nested too deeply")
}

func parseTOML(text string, add emit) error {
	var root map[string]any
	if _, err := toml.Decode(text, &root); err != nil {
		return err
	}
	var walk func(key string, value any)
	walk = func(key string, value any) {
		switch value := value.(type) {
		case map[string]any:
			for _, name := range slices.Sorted(maps.Keys(value)) {
				walk(key+"."+name, value[name])
			}
		case []map[string]any:
			for _, item := range value {
				walk(key, item)
			}
		case []any:
			for _, item := range value {
				walk(key, item)
			}
		default:
			add(key, fmt.Sprint(value), 0)
		}
	}
	walk("", root)
	return nil
}
