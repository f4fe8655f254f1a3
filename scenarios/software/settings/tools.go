package settings

import (
	"cmp"
	"os"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// read returns a file. One that only the real container has is a line of Hidden text.
func (s *session) read(name string) File {
	name = s.absolute(name)
	file, unread := s.files.Open(name)
	switch {
	case file != nil:
		return *file
	case strings.HasSuffix(name, "/run/secrets/kubernetes.io/serviceaccount/namespace"):
		return File{Text: s.pod.Namespace}
	case name == "/etc/hostname":
		return File{Text: s.pod.Name + "\n"}
	case unread == inImage && s.imageLacks(name):
	case unread != "" && name != "/dev/null":
		return File{Text: Hidden + "\n"}
	}
	return File{}
}

// ofSystem are the directories with files that any container has.
var ofSystem = []string{"/proc", "/sys", "/dev", "/run", "/var/run"}

// imageLacks reports whether a file outside the volumes has no text: it is temporary, or it is an optional one in a bare image. A script
// shows that a file is optional by testing for it or its directory.
func (s *session) imageLacks(name string) bool {
	in := func(dir string) bool { _, is := below(name, dir); return is }
	if in("/tmp") {
		return true
	}
	optional := slices.Contains(s.choices.met, exists+name) || slices.Contains(s.choices.met, exists+path.Dir(name))
	return optional && s.pod.Images[s.files.container.Name].Bare && path.Dir(name) != "/etc" && !slices.ContainsFunc(ofSystem, in)
}

// render writes the files that a program makes of templates with -template SOURCE:TARGET, as dockerize and bank-vaults do. Their actions
// are Hidden. Sources: jwilder/dockerize: README.md; bank-vaults/bank-vaults: cmd/template/main.go.
func (s *session) render(args []string) {
	actions := `\{\{.*?\}\}|\$\{.*?\}`
	if at := slices.Index(args, "-delims"); at >= 0 && at+1 < len(args) {
		opens, closes, _ := strings.Cut(args[at+1], ":")
		actions = regexp.QuoteMeta(opens) + ".*?" + regexp.QuoteMeta(closes)
	}
	for i := 1; i < len(args); i++ {
		source, target, is := strings.Cut(args[i], ":")
		if file, _ := s.files.Open(s.absolute(source)); is && args[i-1] == "-template" && file != nil {
			if pattern := s.compile("(?s)"+actions, len(file.Text)); pattern != nil {
				s.store(target, File{pattern.ReplaceAllString(file.Text, Hidden), file.From}, false)
			}
		}
	}
}

func (s *session) store(name string, file File, appends bool) {
	if name = s.absolute(name); strings.HasPrefix(name, "/dev/") {
		return
	}
	if appends {
		old := s.read(name)
		file = File{old.Text + file.Text, old.From}
	}
	if file.From == (Origin{}) {
		file.From.Container = s.files.container.Name
	}
	if s.work.Spend(len(file.Text)) {
		s.files.write(name, &file)
	}
}

// input is the text of some files, or else the standard input.
func (s *session) input(files []string) string {
	if len(files) == 0 || files[0] == "-" {
		return s.in
	}
	var text strings.Builder
	for _, name := range s.globbed(files) {
		if file := s.read(name); s.work.Spend(len(file.Text)) {
			text.WriteString(file.Text)
		}
	}
	return text.String()
}

// onFiles follows the programs with which start scripts make configuration, and reports whether the command is one that it can follow.
func (s *session) onFiles(name string, args []string) bool {
	options, operands := split(args)
	switch name {
	case "cat":
		s.print(s.input(operands))
	case "cp", "mv", "ln", "install":
		if len(operands) > 1 {
			s.copy(s.globbed(operands[:len(operands)-1]), operands[len(operands)-1])
		}
	case "rm":
		for _, name := range s.globbed(operands) {
			for _, file := range append(s.files.Below(s.absolute(name)), s.absolute(name)) {
				if is, _ := s.files.Open(file); is != nil {
					s.files.write(file, nil)
				}
			}
		}
	case "touch":
		for _, name := range operands {
			s.store(name, File{}, true)
		}
	case "tee":
		for _, name := range operands {
			s.store(name, File{Text: s.in}, strings.Contains(options, "a"))
		}
		s.print(s.in)
	case "envsubst":
		s.print(os.Expand(s.in, func(name string) string { return scope{session: s}.Get(name).Str }))
	case "template", "dockerize":
		s.render(args)
		return false // it may do more
	case "sed":
		return s.sed(args)
	case "grep":
		return s.grep(options, operands)
	default:
		return s.filter(name, args)
	}
	return true
}

func (s *session) copy(sources []string, target string) {
	into := len(sources) > 1 || strings.HasSuffix(target, "/") || s.files.isDir(s.absolute(target))
	for _, source := range sources {
		if !s.work.SpendEach(len(s.files.files), 64) {
			return
		}
		from, to := s.absolute(source), s.absolute(target)
		if into && !strings.HasSuffix(source, "/.") {
			to = path.Join(to, path.Base(from))
		}
		files := s.files.Below(from)
		for _, file := range files {
			s.store(to+strings.TrimPrefix(file, from), s.read(file), false)
		}
		file, unread := s.files.Open(from)
		switch volume := s.files.place(to).Volume; {
		case file != nil:
			s.store(to, *file, false)
		case files != nil || unread == "":
		case path.Ext(from) != "" && !strings.ContainsAny(from, "*?"):
			s.store(to, s.read(from), false)
		case volume != "":
			s.files.unread[volume] = unread
		}
	}
}

func lines(text string) []string {
	if text == "" {
		return nil
	}
	return strings.Split(strings.TrimSuffix(text, "\n"), "\n")
}

func joined(lines []string) string {
	if len(lines) == 0 {
		return ""
	}
	return strings.Join(lines, "\n") + "\n"
}

// extended turns a basic regular expression into an extended one: their backslashes mean the opposite.
var extended = strings.NewReplacer(`\(`, "(", `\)`, ")", `\{`, "{", `\}`, "}", `\+`, "+", `\?`, "?", `\|`, "|", `\\`, `\\`,
	"(", `\(`, ")", `\)`, "{", `\{`, "}", `\}`, "+", `\+`, "?", `\?`, "|", `\|`)

func (s *session) grep(options string, operands []string) bool {
	if len(operands) == 0 || strings.Trim(options, "qEvoi") != "" {
		return false
	}
	expression, text := operands[0], s.input(operands[1:])
	if !strings.Contains(options, "E") {
		expression = extended.Replace(expression)
	}
	if strings.Contains(options, "i") {
		expression = "(?i)" + expression
	}
	pattern := s.compile(expression, len(text))
	if pattern == nil || !Known(text+expression) {
		return false
	}
	var found []string
	for _, line := range lines(text) {
		if strings.Contains(options, "o") {
			found = append(found, pattern.FindAllString(line, -1)...)
		} else if pattern.MatchString(line) != strings.Contains(options, "v") {
			found = append(found, line)
		}
	}
	if !strings.Contains(options, "q") {
		s.print(joined(found))
	}
	s.answer(found != nil)
	return true
}

// sed follows the commands s and /…/d.
func (s *session) sed(args []string) bool {
	options, operands := split(args)
	count := max(strings.Count(options, "e"), 1)
	if len(operands) < count || strings.Contains(options, "n") {
		return false
	}
	script, files := strings.Join(operands[:count], "\n"), operands[count:]
	if !strings.Contains(options, "i") {
		text, is := s.edit(s.input(files), script, strings.ContainsAny(options, "Er"))
		if is {
			s.print(text)
		}
		return is
	}
	for _, name := range s.globbed(files) {
		file := s.read(name)
		text, is := s.edit(file.Text, script, strings.ContainsAny(options, "Er"))
		if !is {
			text = file.Text + "\n" + Hidden + "\n"
		}
		s.store(name, File{text, file.From}, false)
	}
	return true
}

func (s *session) edit(text, script string, isExtended bool) (_ string, is bool) {
	all := lines(text)
	for script = strings.Trim(script, "; \n"); script != ""; script = strings.TrimLeft(script, "; \n") {
		substitutes := script[0] == 's' && len(script) > 1
		var parts []string
		switch {
		case substitutes:
			parts, script = delimited(script[2:], script[1], 2)
		case script[0] == '/':
			parts, script = delimited(script[1:], '/', 1)
		}
		end := strings.IndexAny(script+";", ";\n")
		flags := strings.TrimSpace(script[:end])
		if script = script[end:]; parts == nil || !substitutes && flags != "d" {
			return "", false
		}
		if !isExtended {
			parts[0] = extended.Replace(parts[0])
		}
		pattern := s.compile(parts[0], len(text))
		if pattern == nil {
			return "", false
		}
		if !substitutes {
			all = slices.DeleteFunc(all, pattern.MatchString)
			continue
		}
		with := replacement.Replace(parts[1])
		for i, line := range all {
			at := pattern.FindStringSubmatchIndex(line)
			switch {
			case at == nil:
			case !s.work.SpendEach(len(line)+1, len(with)/8+1):
				return "", false
			case strings.Contains(flags, "g"):
				all[i] = pattern.ReplaceAllString(line, with)
			default:
				all[i] = line[:at[0]] + string(pattern.ExpandString(nil, with, line, at)) + line[at[1]:]
			}
			if line == Hidden {
				all[i] = Hidden
			}
		}
	}
	return joined(all), true
}

// replacement turns that of sed into one of package regexp.
var replacement = strings.NewReplacer("$", "$$", `\&`, "&", "&", "${0}", `\1`, "${1}", `\2`, "${2}", `\3`, "${3}", `\n`, "\n", `\\`, `\`, `\`, "")

// delimited cuts n parts off a text that each end with a delimiter, which a backslash escapes. parts is nil if there are fewer.
func delimited(text string, delimiter byte, n int) (parts []string, rest string) {
	var part []byte
	for i := 0; i < len(text); i++ {
		switch {
		case text[i] == '\\' && i+1 < len(text):
			if i++; text[i] != delimiter {
				part = append(part, '\\')
			}
			part = append(part, text[i])
		case text[i] != delimiter:
			part = append(part, text[i])
		default:
			if parts, part = append(parts, string(part)), nil; len(parts) == n {
				return parts, text[i+1:]
			}
		}
	}
	return nil, ""
}

// filter follows the programs with which scripts take a pod's name apart.
func (s *session) filter(name string, args []string) bool {
	value := func(option string) string {
		for i, word := range args {
			if rest, is := strings.CutPrefix(word, option); is {
				return cmp.Or(rest, strings.Join(args[i+1:min(i+2, len(args))], ""))
			}
		}
		return ""
	}
	var each func(line string) string
	switch last := strings.Join(args[max(len(args)-1, 0):], ""); {
	case !Known(s.in) || s.in == "":
	case name == "head" && strings.Trim(strings.Join(args, ""), "-n") == "1":
		s.print(joined(lines(s.in)[:1]))
		return true
	case name == "sort" && len(args) == 0:
		s.print(joined(slices.Sorted(slices.Values(lines(s.in)))))
		return true
	case name == "rev":
		each = func(line string) string { r := []rune(line); slices.Reverse(r); return string(r) }
	case name == "tr" && len(args) == 2 && args[0] == "-d" && len(last) == 1:
		each = func(line string) string { return strings.ReplaceAll(line, last, "") }
	case name == "tr" && len(args) == 2 && len(args[0]) == 1 && len(last) == 1:
		each = func(line string) string { return strings.ReplaceAll(line, args[0], last) }
	case name == "cut":
		each = column(value("-f"), cmp.Or(value("-d"), "\t"))
	case name == "awk":
		if field, is := strings.CutPrefix(strings.Trim(strings.ReplaceAll(last, " ", ""), "{;}"), "print$"); is {
			each = column(field, value("-F"))
		}
	}
	if each == nil {
		return false
	}
	for _, line := range lines(s.in) {
		s.print(each(line) + "\n")
	}
	return true
}

// column returns what picks a field of a line: one by its number, those from one on ("2-"), or the last ("NF"). It is nil for anything else.
func column(which, separator string) func(string) string {
	n, err := strconv.Atoi(strings.TrimSuffix(which, "-"))
	if which != "NF" && (err != nil || n < 1) {
		return nil
	}
	return func(line string) string {
		fields := strings.Fields(line)
		if separator != "" {
			fields = strings.Split(line, separator)
		}
		switch {
		case which == "NF":
			fields = fields[max(len(fields)-1, 0):]
		case strings.HasSuffix(which, "-"):
			fields = fields[min(n-1, len(fields)):]
		default:
			fields = fields[min(n-1, len(fields)):min(n, len(fields))]
		}
		return strings.Join(fields, separator)
	}
}
