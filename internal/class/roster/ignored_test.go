package roster_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/internal/class/roster"
	"github.com/ddsctl/ddsctl/lib/hint"
)

func TestHeadingsThatAreNotKnownAreNamed(t *testing.T) {
	const rows = "\nAda,Alder,0000420,s000@example.org,Group A\nGrace,Birch,0000421,s001@example.org,Group B\n"

	const italian = "\ufeffNome,Cognome,Codice identificativo,Indirizzo email,Gruppi"
	list, notes, err := roster.ReadWithNotes([]byte(italian + rows))
	require.NoError(t, err)
	require.Len(t, list, 2)
	require.Len(t, notes, 1)
	require.Contains(t, notes[0], `these columns were ignored: "Codice identificativo";`)

	list, notes, err = roster.ReadWithNotes([]byte("Nome,Cognome,Student number,Indirizzo email,Gruppi" + rows))
	require.NoError(t, err)
	require.Equal(t, "0000420", list[0].Number, "the advice works")
	require.Empty(t, notes)

	_, err = roster.Read([]byte("\ufeffKřestní jméno,Příjmení,ID,E-mailová adresa,Skupiny" + rows))
	require.ErrorContains(t, err, `"Křestní jméno", "Příjmení", "ID", "E-mailová adresa", "Skupiny"`)
	require.Contains(t, hint.Of(err), "rename them")
}
