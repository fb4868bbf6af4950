package workload

import (
	"encoding/base64"
	"strings"

	"github.com/ddsctl/ddsctl/lib/redact"
)

func masked(_, _ string) string { return redact.Mask }

// withCredentials returns the Spec without its Inputs, and with replacements for the credentials in its text.
func (s Spec) withCredentials(replace func(name, value string) string) Spec {
	s.Inputs = Inputs{}
	return s.rewrite(func(in place, text string) string {
		switch {
		case in.password:
			return redact.RewriteValue("password", text, replace)
		case redact.IsSecretName(in.header):
			return redact.RewriteValue(in.header, text, replace)
		}
		return redact.Rewrite(text, replace)
	})
}

// Redacted returns the Spec for records and output: without its Inputs, and with xxxxx in place of passwords, cookies,
// tokens and API keys, which it recognizes by the names of their headers, parameters and fields.
func (s Spec) Redacted() Spec { return s.withCredentials(masked) }

// WithoutSecrets is like Redacted, but for a file that will be run: each secret becomes an environment variable, such as
// ${ORDER_AUTHORIZATION} for the Authorization header of the workload order.
func (s Spec) WithoutSecrets() Spec {
	values := map[string]string{}
	return s.withCredentials(func(name, value string) string {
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
	})
}

// AddSecrets tells a filter the secrets of the workload: its credentials, the values of its variables, and the
// passwords in its rows.
func (s Spec) AddSecrets(to *redact.Filter) {
	to.AddPublic(s.Name)
	for _, value := range s.Inputs.Variables {
		to.AddSecret(value)
	}

	expanded, _ := s.Expand() // without a variable, nothing was sent
	expanded.withCredentials(func(_, value string) string {
		to.AddSecret(value)
		return value
	})

	for _, address := range expanded.Target {
		if t, err := ParseTarget(address); err == nil && t.User+t.Password != "" {
			to.AddSecret(base64.StdEncoding.EncodeToString([]byte(t.User + ":" + t.Password)))
			to.AddPublic(string(t.Protocol))
			to.AddSetting("url", address)
		}
	}
	s.Inputs.addPasswords(to)
}

// addPasswords adds the cells of the columns that are named like credentials.
func (in Inputs) addPasswords(to *redact.Filter) {
	if in.CSV == "" {
		return
	}
	t, err := tableOf(in.CSV)
	if err != nil { // then no row was sent
		return
	}

	var columns []int
	for i, name := range t.columns {
		if redact.IsSecretName(name) {
			columns = append(columns, i)
		}
	}

	for row, err := range t.rows() {
		if err != nil || columns == nil {
			return
		}
		for _, i := range columns {
			if i < len(row.Cells) {
				to.AddSecret(row.Cells[i])
			}
		}
	}
}

// Hide returns a text, such as a response, without the secrets of some workloads. It is for code that has no lab, and
// so no filter.
func Hide(text string, specs ...Spec) string {
	var secrets redact.Filter
	for _, s := range specs {
		for _, value := range s.Inputs.Variables {
			secrets.AddPrivate(value)
		}

		s.CSV, s.Inputs.CSV = "", "" // the sender of a request knows its row
		s.AddSecrets(&secrets)
	}
	return secrets.Text(text)
}
