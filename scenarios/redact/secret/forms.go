package secret

import (
	"slices"
	"strings"

	"statefulsim/controller/lazy"
)

// tool is a program that takes a password after an option whose name does not say so.
type tool struct {
	names    *lazy.Pattern
	password []string // the next word is one
	attached string   // the rest of the word is one
	login    []string // the next word is USER:PASSWORD
	shortest int      // of an attached one, if the option may as well be something else
	prompts  bool     // --password alone asks for it, so the next word is something else
}

// The options are those of each program's --help.
var tools = []tool{
	{names: lazy.Regexp(`^(mysql|mariadb|mariabackup|xtrabackup|innobackupex)`), attached: "-p", prompts: true},
	{names: lazy.Regexp(`^(psql|pg_\w+)$`), prompts: true},
	{names: lazy.Regexp(`^(mongo|cqlsh$|sshpass$|mydumper$|myloader$|cypher-shell$|rabbitmqadmin$)`), password: []string{"-p"}, attached: "-p"},
	{names: lazy.Regexp(`^(redis|valkey|keydb)-(cli|benchmark)$`), password: []string{"-a", "AUTH", "auth"}},
	{names: lazy.Regexp(`^(sqlcmd|mosquitto_\w+|zip|unzip)$`), password: []string{"-P"}},
	{names: lazy.Regexp(`^(7z[az]?|rar|unrar)$`), attached: "-p"},
	{names: lazy.Regexp(`^(ldap[a-z]+)$`), password: []string{"-w"}},
	{names: lazy.Regexp(`^(vault|bao)$`), password: []string{"login", "unseal"}},
	{names: lazy.Regexp(`^(openssl)$`), password: []string{"-k"}},
	{names: lazy.Regexp(`^(curl|etcdctl|lftp)$`), login: []string{"-u", "--user"}},
}

// loggingIn stands for a program that is not named, but is given a user: scripts collect the options of mysql in a variable.
var loggingIn = tool{attached: "-p", shortest: 4}

// toolBeginnings has the first two letters of the tools' names, by which most words are passed over at once.
const toolBeginnings = "my ma xt in ps pg mo cq ss cy ra re va ke sq ld ba op cu et lf zi un 7z"

func toolNamed(name string) *tool {
	if len(name) < 2 || !strings.Contains(toolBeginnings, name[:2]) || strings.ContainsAny(name, ".") {
		return nil
	}
	for i := range tools {
		if tools[i].names.MatchString(name) {
			return &tools[i]
		}
	}
	return nil
}

// isWordOf reports whether a text has some length, and is no port.
func isWordOf(text string, length int) bool {
	return len(text) >= length && strings.Trim(text, "0123456789") != ""
}

// loginName matches what precedes the password in USER:PASSWORD.
var loginName = lazy.Regexp(`^=?[ \t\x00]*(["']?)[^\s\x00:"']*:`)

// option reads the password after an option of the present tool, and reports whether it was one.
func (f *finder) option(name string, from, to int) bool {
	t, ends := f.tool, endOfWord
	if f.inItem {
		ends = endOfItem
	}
	switch {
	case from > 0 && isName(f.text[from-1]):
		return false
	case slices.Contains(t.password, name) && f.skip(to) > to:
		if !strings.HasPrefix(f.text[f.skip(to):], "-") {
			f.nextWord(to)
		}
	case t.attached != "" && strings.HasPrefix(name, t.attached) && name != "-port" && (t.shortest == 0 || isWordOf(name[len(t.attached):], t.shortest)):
		f.value(from+len(t.attached), Password, ends)
	case slices.Contains(t.login, name):
		if m := loginName.FindStringSubmatch(f.text[to:min(to+200, len(f.text))]); m != nil && m[1] != "" {
			f.quoted(to+len(m[0]), f.text[to+len(m[0]):], m[1], Password)
		} else if m != nil {
			f.value(to+len(m[0]), Password, ends)
		}
	default:
		return false
	}
	return true
}

// form is a notation in which a password has a fixed place.
type form struct {
	hint    string        // a text without it, in lower case, is not searched
	pattern *lazy.Pattern // ends where the password begins, or has it as its group
}

const gap, word = `[ \t\x00]+`, `[^\s\x00]+`

var forms = []form{
	{"://", lazy.Regexp(`://[^\s\x00/:@]*:([^\s\x00"']+)@`)},
	{"@", lazy.Regexp(`https?://([\w.~%+=-]+)@`)},     // a token in place of a user
	{"@tcp(", lazy.Regexp(`\w:([^\s\x00"']+)@tcp\(`)}, // of Go's driver for MySQL
	{"identified", lazy.Regexp(`(?i)identified\s+(?:with\s+\S+\s+)?(?:by|as)\s+(?:password\s+)?`)},
	{"password(", lazy.Regexp(`(?i)password\(`)},
	{"auth-pass", lazy.Regexp(`auth-pass` + gap + word + gap)},                                                             // Sentinel
	{"user", lazy.Regexp(`(?i)\b(?:set)?user` + gap + word + `(?:` + gap + `(?:on|off|[~&+-]` + word + `))+` + gap + `>`)}, // Redis' ACL
	{"rabbitmqctl", lazy.Regexp(`(?:add_user|change_password|authenticate_user)` + gap + word + gap)},
	{"mc", lazy.Regexp(`\bmc` + gap + `(?:alias` + gap + `set|config` + gap + `host` + gap + `add)(?:` + gap + word + `){3}` + gap)},
	{"configure", lazy.Regexp(`configure` + gap + `set` + gap + `\S*(?:secret_access_key|session_token)` + gap)},
	{"pgpass", lazy.Regexp(`(?:[^\s:"']+:){4}`)},
	{"private key", lazy.Regexp(`(?s)PRIVATE KEY-----\s*(.*?)\s*-----END`)},
}

// variableInYAML matches the name of a variable in a manifest that is part of a text, up to its value.
var variableInYAML = lazy.Regexp(`\bname\\?"?: *\\?["']?([\w.-]+)\\?["']?,?\s+\\?"?value\\?"?: *|name":"([\w.-]+)","value":`)

var longWord = lazy.Regexp(`[A-Za-z0-9]{20,}`)

// forms finds what names does not.
func (f *finder) forms() {
	lower := strings.ToLower(f.text)
	for _, form := range forms {
		if !strings.Contains(lower, form.hint) {
			continue
		}
		f.done = 0
		for _, m := range form.pattern.FindAllStringSubmatchIndex(f.text, -1) {
			switch {
			case m[1] < f.done:
			case len(m) > 2:
				f.literal(m[2], m[3], Password, decoded)
			case f.text[m[1]-1] == Between[0]:
				f.value(m[1], Password, endOfItem)
			default:
				f.value(m[1], Password, endOfWord)
			}
		}
	}
	if strings.Contains(f.text, "value") {
		for _, m := range variableInYAML.FindAllStringSubmatchIndex(f.text, -1) {
			if grade := GradeOf(f.text[max(m[2], m[4]):max(m[3], m[5])]); grade != Public {
				f.value(m[1], grade, endOfLine+"}")
			}
		}
	}
	if len(f.text) >= 20 && lower != f.text && !strings.Contains(lower, "base64") { // which may be a script
		for _, at := range longWord.FindAllStringIndex(f.text, -1) {
			if word := f.text[at[0]:at[1]]; len(word) <= 128 && LooksDrawn(word) {
				f.span(at[0], at[1], Password, word)
			}
		}
	}
	if strings.Contains(f.text, "Secret") {
		f.Spans = append(f.Spans, inSecrets(f.text)...)
	}
}
