package class

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestAnAssignmentIsMigratedOnceAndKeepsItsExercises(t *testing.T) {
	names := []string{"etcd-locks", "sharding-proxy", "sharding-proxy/key-too-specific"}
	stored := Assignment{Exercises: names, Edition: 2}

	now := stored.Migrated()

	require.True(t, now.Includes("etcd-locks", "ever-two"), "it is from edition 2")
	require.False(t, now.Includes("etcd-locks", "need-an-election"), "it is from edition 3")
	require.True(t, now.Includes("sharding-proxy", "key-too-specific"), "it is named")
	require.Equal(t, now, now.Migrated())
}

func TestOnlyARecordWithoutItsTimeOfStorageIsTrusted(t *testing.T) {
	at := time.Unix(1000, 0)
	require.True(t, Record{Received: at}.Migrated().Trusted)
	require.False(t, Record{Received: at, Stored: at}.Migrated().Trusted)
}
