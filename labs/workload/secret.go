package workload

import (
	"cmp"
	"encoding/base64"
	"regexp"
	"slices"
	"strings"
)

// mask replaces a secret, as in url.URL.Redacted.
const mask = "xxxxx"

var (
	// secretName matches the names of headers, parameters and fields whose values are credentials.
	secretName = regexp.MustCompile(`(?i)authorization|cookie|token($|[^si])|secret|passw(or)?d|passphrase|credential|signature|` +
		`(api|access|private|subscription|functions)[-_]?key|sess(ion)?[-_]?(id|key)|(^|[-_])(auth|jwt|pass|pwd|session|sid|sig)$`)
	scheming = regexp.MustCompile(`^(?i:bearer|basic|token|digest|apikey) +`)
	source   = regexp.MustCompile(`^(json|html|header|cookie)\.`)
	counter  = regexp.MustCompile(`(?i)(token|session)=\d{1,5}$`) // such as a fencing token

	// In each of these, the first group is a name, and the last group that matches is its value.
	userInfo  = regexp.MustCompile(`(://)[^\s/:@"']*:([^\s/"]*)@`)
	parameter = regexp.MustCompile(`(?:^|[?&"'\s])([\w.-]+)=([^\s&"']*[^\s&"',;\\])`)
	jsonField = regexp.MustCompile(`"([\w.-]+)"\s*:\s*"((?:[^"\\\n]|\\.)*)|\\"([\w.-]+)\\"\s*:\s*\\"([^"\\\n]*)`)
	yamlField = regexp.MustCompile(`(?m)(?:^[ \t-]*|[{,"'][ \t]*)([\w-]+)["']?:[ \t]+` +
		`(?:"((?:[^"\\\n]|\\.)*)"|'([^'\n]*)'|((?:\$?\{\w+\}|[^\s"'{}\[\],&*|>#])(?:\$?\{\w+\}|[^\r\n"'{}\],])*))`)
)

// hider returns the replacement for the secret value of a header, parameter or field.
type hider func(name, value string) string

func masked(_, _ string) string { return mask }

// value hides the value if the name is that of a credential. A value with a variable or a placeholder stays, because it
// does not contain the secret.
func (hide hider) value(name, value string) string {
	const longKey = 20 // a shorter key is that of a key-value store
	if !secretName.MatchString(name) && (name != "key" || len(value) < longKey) || value == "" {
		return value
	}
	if strings.Contains(strings.ToLower(name), "cookie") && strings.Contains(value, "=") {
		cookies := strings.Split(value, ";")
		for i, cookie := range cookies {
			if key, content, _ := strings.Cut(cookie, "="); content != "" && !filled.MatchString(content) {
				cookies[i] = key + "=" + hide("cookie_"+strings.TrimSpace(key), content)
			}
		}
		return strings.Join(cookies, ";")
	}
	if filled.MatchString(value) || source.MatchString(value) || counter.MatchString(name+"="+value) {
		return value
	}
	scheme := scheming.FindString(value)
	return scheme + hide(name, value[len(scheme):])
}

// text hides the credentials in URLs, forms, JSON, YAML and lines with headers.
func (hide hider) text(text string) string {
	for _, pattern := range []*regexp.Regexp{userInfo, parameter, jsonField, yamlField} {
		var out strings.Builder
		done := 0
		for _, at := range pattern.FindAllStringSubmatchIndex(text, -1) {
			at = slices.DeleteFunc(at[2:], func(i int) bool { return i < 0 })
			name := text[at[0]:at[1]]
			if pattern == userInfo {
				name = "password"
			}
			out.WriteString(text[done:at[2]] + hide.value(name, text[at[2]:at[3]]))
			done = at[3]
		}
		text = out.String() + text[done:]
	}
	return text
}

func (hide hider) spec(s Spec) Spec {
	s.Inputs = Inputs{}
	return s.rewrite(func(in place, text string) string {
		switch {
		case in.password:
			return hide.value("password", text)
		case secretName.MatchString(in.header):
			return hide.value(in.header, text)
		}
		return hide.text(text)
	})
}

// Redacted returns the Spec for records and output: without its Inputs, and with xxxxx in place of passwords, cookies,
// tokens and API keys, which it recognizes by the names of their headers, parameters and fields.
func (s Spec) Redacted() Spec { return hider(masked).spec(s) }

// WithoutSecrets is like Redacted, but for a file that will be run: each secret becomes an environment variable, such as
// ${ORDER_AUTHORIZATION} for the Authorization header of the workload order.
func (s Spec) WithoutSecrets() Spec {
	values := map[string]string{}
	return hider(func(name, value string) string {
		if strings.HasPrefix(value, "${") {
			return value
		}
		base := strings.Map(func(r rune) rune {
			if r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' {
				return r
			}
			return '_'
		}, strings.ToUpper(s.WithDefaults().Name+"_"+name))
		if base[0] <= '9' {
			base = "_" + base
		}
		for values[base] != "" && values[base] != value {
			base += "_2"
		}
		values[base] = value
		return "${" + base + "}"
	}).spec(s)
}

// Hide returns a text, such as a response or a scenario file, with xxxxx in place of the workloads' secrets, and of
// everything else that Redacted would take for one.
func Hide(text string, specs ...Spec) string {
	const shortestValue, shortestLiteral = 4, 6 // shorter ones occur in any text by chance
	var secrets []string
	for _, s := range specs {
		public := strings.Join(s.Redacted().Target, " ") // such as postgres, if that is also the password
		hider(func(_, value string) string {
			if len(value) >= shortestLiteral && !strings.Contains(public, value) {
				secrets = append(secrets, value)
			}
			return mask
		}).spec(s)
		for _, value := range s.Inputs.Variables {
			if len(value) >= shortestValue {
				secrets = append(secrets, value, escapeURL(value), escapeJSON(value))
			}
		}
		expanded, _ := s.Expand() // without a variable, nothing was sent
		for _, address := range expanded.Target {
			if t, err := ParseTarget(address); err == nil && t.Password != "" {
				secrets = append(secrets, base64.StdEncoding.EncodeToString([]byte(t.User+":"+t.Password)))
			}
		}
	}
	slices.SortFunc(secrets, func(a, b string) int { return cmp.Compare(len(b), len(a)) })
	for _, secret := range secrets {
		text = strings.ReplaceAll(text, secret, mask)
	}
	for _, secret := range secrets {
		text = hideStart(text, secret)
	}
	return hider(masked).text(text)
}

// hideStart masks the start of a secret, which remains if a text was cut off.
func hideStart(text, secret string) string {
	const telling = 8
	if len(secret) <= telling {
		return text
	}
	parts := strings.Split(text, secret[:telling])
	for i := 1; i < len(parts); i++ {
		for rest := secret[telling:]; rest != "" && parts[i] != "" && parts[i][0] == rest[0]; {
			parts[i], rest = parts[i][1:], rest[1:]
		}
	}
	return strings.Join(parts, mask)
}
