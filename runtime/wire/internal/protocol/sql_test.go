package protocol

import (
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
		{"hunter", "QUERY", "QUERY"},
		{"", "QUERY", "QUERY"},
	} {
		require.Equal(t, c.postgres, postgresDialect.verb([]byte(c.text)).String(), c.text)
		require.Equal(t, c.mysql, mysqlDialect.verb([]byte(c.text)).String(), c.text)
	}
}
