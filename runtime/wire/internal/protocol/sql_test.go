package protocol

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestTheOperationOfSQLIsItsVerb(t *testing.T) {
	for _, c := range []struct{ text, postgres, mysql string }{
		{"select 'hunter'", "SELECT", "SELECT"},
		{" -- delete\n/* drop */ ((Select 1))", "SELECT", "SELECT"},
		{"/* a /* b */ drop */ insert", "INSERT", "DROP"},
		{"# note\nupdate t", "QUERY", "UPDATE"},
		{"/*!40101 SET NAMES utf8 */", "QUERY", "SET"},
		{`WITH a(x) AS (SELECT ')'), "b)" AS (DELETE FROM t) insert INTO u`, "INSERT", "INSERT"},
		{"WITH a AS (SELECT $1), merge AS (SELECT 2) UPDATE t", "UPDATE", "UPDATE"},
		{"WITH a AS (SELECT $$) DELETE $$) SELECT 1", "WITH", "WITH"},
		{`WITH a AS (SELECT '\') DELETE ') SELECT 1`, "WITH", "WITH"},
		{"WITH a AS (SELECT", "WITH", "WITH"},
		{"SET STATEMENT max_statement_time=5, a='for drop' FOR insert into t", "SET", "INSERT"},
		{"SET STATEMENT max_statement_time=5", "SET", "SET"},
		{"SET a = (SELECT b FROM c FOR UPDATE)", "SET", "SET"},
		{"hunter", "QUERY", "QUERY"},
		{"", "QUERY", "QUERY"},
	} {
		require.Equal(t, c.postgres, postgresDialect.verb([]byte(c.text)).String(), c.text)
		require.Equal(t, c.mysql, mysqlDialect.verb([]byte(c.text)).String(), c.text)
	}
}

func TestTheNameOfSQLIsItsVerbAndItsTable(t *testing.T) {
	columns := strings.Repeat("a_long_column, ", 300)
	for text, want := range map[string]string{
		"select * from orders where a = 'hunter'":                    "SELECT orders",
		`SELECT "a"."b" FROM "public"."Orders" JOIN c`:               "SELECT Orders",
		"SELECT 'from hunter' /* from hunter */ FROM `wp`.`options`": "SELECT options",
		"SELECT " + columns + "b FROM wide":                          "SELECT wide",
		"SELECT (SELECT a FROM b) FROM c":                            "SELECT c",
		"SELECT count(*) FROM (SELECT a FROM b) AS c":                "SELECT b",
		"SELECT EXISTS(SELECT 1 FROM b)":                             "SELECT b",
		`SELECT trim('a' FROM "hunter") FROM b`:                      "SELECT b",
		`SELECT a IS DISTINCT FROM "hunter" FROM b`:                  "SELECT b",
		"SELECT GET_LOCK('hunter', 1)":                               "SELECT get_lock()",
		`SELECT "hunter"`:                                            "SELECT (no table)",
		"SELECT 1; SELECT a FROM b":                                  "SELECT (no table)",
		`SELECT 'it\'s from hunter' FROM b`:                          "SELECT (unknown table)",
		"SELECT a FROM 'hunter'":                                     "SELECT (unknown table)",
		"SELECT " + columns + columns:                                "SELECT (unknown table)",
		"INSERT IGNORE INTO orders(a) VALUES ('hunter')":             "INSERT orders",
		"WITH a AS (SELECT b FROM c) UPDATE ONLY d SET e = 1":        "UPDATE d",
		"DELETE FROM jobs_2027 WHERE a IN (SELECT b FROM c)":         "DELETE jobs_2027",
		"CALL charge('hunter')":                                      "CALL charge",
		"SET password = hunter":                                      "",
		"COMMIT":                                                     "",
	} {
		for _, d := range []dialect{postgresDialect, mysqlDialect} {
			require.Equal(t, want, d.statement([]byte(text)).name, text)
		}
	}
}

func TestAQueryNamesItsLaterStatements(t *testing.T) {
	want := []Request{{Operation: "INSERT", Name: "INSERT t"}, {Operation: "COMMIT"}}
	require.Equal(t, want, postgresDialect.query([]byte("begin; insert into t values ('a; drop'); commit;\x00")).Later)
}
