package secret

import (
	"slices"
	"strings"

	"statefulsim/controller/lazy"
)

// mask replaces a credential, as in net/url.URL.Redacted.
const mask = "xxxxx"

// These patterns are used instead of net/url, because a URL that does not parse is the one most likely to be printed.
var (
	// userinfo matches the user and password after a scheme. A password may have an unescaped slash, but a port is not a password.
	userinfo = lazy.Regexp(`://([^\s"/?#]+|[^\s"/?#:@\[]*:\d*[^\s"/?#\d][^\s"]*)@`)
	// bareLogin matches USER:PASSWORD@HOST without a scheme, which git and kustomize accept.
	bareLogin = lazy.Regexp(`[\w.%+-]+:[^\s"/:]+@([\w-]+\.[\w.-]+)`)
	// withQuery matches the rest of a URL that has a host, and a query or a fragment.
	withQuery = lazy.Regexp(`(://|\w\.[a-z]+[/:])[^\s"?#]*[?#][^\s"]*`)
	// parameter matches NAME=VALUE in a query or a fragment, without the punctuation of the sentence around the URL.
	parameter = lazy.Regexp(`[?&#][\w.%\[\]-]+=[^\s"&#]*[^\s"&#'.,:;)>` + "`]")
)

// publicParameters select a revision or a page. Any other parameter may be a token or a signature.
var publicParameters = []string{"ref", "version", "timeout", "submodules", "depth", "limit"}

// MaskURLs masks the credentials of every URL in a text: the user, which is often a token, the password, and query values.
func MaskURLs(text string) string {
	text = userinfo.ReplaceAllStringFunc(text, func(found string) string {
		if found == "://git@" { // the SSH user of every git host
			return found
		}
		return "://" + mask + "@"
	})
	text = bareLogin.ReplaceAllString(text, mask+"@$1")
	return withQuery.ReplaceAllStringFunc(text, maskParameters)
}

func maskParameters(url string) string {
	return parameter.ReplaceAllStringFunc(url, func(found string) string {
		name, _, _ := strings.Cut(found, "=")
		if slices.Contains(publicParameters, name[1:]) {
			return found
		}
		return name + "=" + mask
	})
}
