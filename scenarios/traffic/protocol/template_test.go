package protocol

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/workload"
)

func TestNamedValuesAreWordsOfRedisAndParametersOfSQL(t *testing.T) {
	names := []string{"uuid", "user"}
	r := &Request{Key: []byte("k"), Named: [][]byte{[]byte("id"), []byte("a b")}}
	command := redisTemplate([]string{"SET", "{tag}{{user}}:{key}", "{uuid}"}, names)
	require.Equal(t, "*3\r\n$3\r\nSET\r\n$12\r\n{tag}{a b}:k\r\n$2\r\nid\r\n", string(command.append(nil, r)))

	op, err := compileSQL(workload.MySQL, workload.Operation{Operation: workload.Statement, Statement: "SELECT '{a}', {user}, {key}"}, names, func(int) string { return "?" })
	require.NoError(t, err)
	require.Equal(t, "SELECT '{a}', ?, ?", op.(*sqlOp).statement)
	require.Equal(t, []part{{fill: 'x', slot: 1}, {fill: 'k'}}, op.(*sqlOp).fills)
}
