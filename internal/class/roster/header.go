package roster

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/ddsctl/ddsctl/lib/lazyre"
)

// role is what a column contains.
type role int

const (
	name   role = iota // a full name, or the part of it that no other column has
	full               // a full name
	first              // given names
	infix              // for example "van der"
	last               // family names
	number             // the university's ID of a student
	anyID              // "ID": Canvas's own in its files, and otherwise the number if there is no better column
	login              // an account in a learning platform
	canvasID
	classID // the ID in the class that has exported the list
	email
	group
)

// headings are the known headings, without spaces, accents and punctuation. English, German, French, Spanish, Italian,
// Portuguese, Dutch, Polish, Swedish and Turkish; Moodle, Canvas, Blackboard, Brightspace, HIS and CAMPUSonline.
//
//nolint:misspell // words of other languages
var headings = func() map[string]role {
	all := map[string]role{}
	for r, list := range map[role]string{
		name: "name nom nombre nome naam student namn",
		full: `fullname studentname nameofstudent displayname vollstandigername vollername nomcomplet nometprenom nomprenom prenomnom nombrecompleto
			nombreyapellidos apellidosynombre apellidosnombre nomecompleto nomecognome cognomenome nachnamevorname namevorname vornamenachname vornamename
			lastnamefirstname firstnamelastname etudiant estudiante alumno studierender studierende studentin volledigenaam adsoyad imienazwisko imieinazwisko`,
		first: `firstname firstnames firstnameofstudent givenname givennames forename forenames vorname vornamen rufname prenom prenoms nombres
			nombredepila voornaam imie imiona fornamn ad adi firstnameandmiddlename`,
		infix: "tussenvoegsel tussenvoegsels namensvorsatz vorsatzwort",
		last: `lastname lastnames familyname familynames familynameofstudent surname surnames nachname nachnamen familienname familienodernachname
			nomdefamille nomusuel apellido apellidos primerapellido cognome sobrenome apelido apelidos achternaam nazwisko efternamn soyad soyadi`,
		number: `number studentnumber studentno studentnr studentid studentidnumber studentidno idnumber universityid campusid registrationnumber registrationnumberofstudent
			matriculationnumber matriculationno matriculation matrikelnummer matrikelnr matrikelno matrikel matrnr matrnummer mtknr mnr idnummer sisuserid sisid studentsisid orgdefinedid
			numerodetudiant numeroetudiant noetudiant netudiant numetudiant codeetudiant matricule numerodidentification numerodematricule ine
			numerodeid numerodealumno numerodeestudiante numerodematricula numeromatricula matricula nmatricula expediente numerodeexpediente nia legajo codigo
			matricola numeromatricola numerodiscente numeroestudante numerodeestudante studentnummer leerlingnummer numeralbumu nralbumu indeks ogrencino ogrencinumarasi`,
		anyID: "id", canvasID: "canvasid canvasuserid",
		login: `userid username user login loginid loginname sisloginid benutzername benutzerkennung kennung anmeldename identifiant nomdutilisateur usuario
			nombredeusuario nomeutente gebruikersnaam`,
		email: `email emails emailaddress emailaddresses emailaddressofstudent mail mailaddress emailadresse mailadresse emailadressen unimail universityemail schoolemail
			institutionalemail adressemail adresseemail adressedecourriel courriel adresseelectronique correo correoelectronico direcciondecorreo
			direcciondecorreoelectronico emailinstitucional indirizzoemail posta enderecodeemail emailadres epost epostadress eposta adresemail`,
		group: `group groups groupname section sections sectionname tutorial tutorialgroup labgroup class gruppe gruppen gruppenname ubung ubungsgruppe ubungsgruppen
			tutorium parallelgruppe groupe groupes groupetd groupedetd grupo grupos grupodepracticas seccion comision turma gruppo gruppi groep groepen grupa grupp grup sube`,
	} {
		for h := range strings.FieldsSeq(list) {
			all[h] = r
		}
	}
	return all
}()

// parts are looked for in headings that are not known, such as "Matrikelnummer (Uni)" or "Nachname/Familienname".
var parts = []struct {
	text string
	role role
}{
	{"matrikel", number}, {"studentnumber", number}, {"studentid", number}, {"registrationnumber", number}, {"vorname", first}, {"firstname", first}, {"givenname", first},
	{"nachname", last}, {"familienname", last}, {"lastname", last}, {"familyname", last}, {"surname", last}, {"email", email},
}

const maxHeading = 40 // letters; a longer text is a title

// meaning returns what a column with this heading contains.
func meaning(heading string) (role, bool) {
	if r, ok := headings[heading]; ok || len(heading) > maxHeading {
		return r, ok
	}
	found := map[role]bool{}
	for _, p := range parts {
		if strings.Contains(heading, p.text) {
			found[p.role] = true
		}
	}
	if found[first] && found[last] && len(found) == 2 {
		return full, true
	}
	for r := range found {
		return r, len(found) == 1
	}
	return 0, false
}

// plain returns a heading without spaces, accents and punctuation, in lower case.
func plain(heading string) string {
	return strings.Map(func(r rune) rune {
		r = unicode.ToLower(r)
		switch {
		case r == 'ł':
			return 'l'
		case r == 'ı':
			return 'i'
		case unicode.IsMark(r) || !unicode.IsLetter(r) && !unicode.IsDigit(r):
			return -1
		}
		return r
	}, norm.NFKD.String(heading))
}

// layout is where a table has its columns.
type layout struct {
	table
	header  int  // index of the row with the headings, or -1
	known   int  // number of columns with a known heading
	canvas  bool // Canvas has written the table
	columns map[role][]int
	// headings are in plain form. Those of columns with marks are "".
	headings []string
}

// width returns the number of headings.
func (l *layout) width() int {
	if l.header < 0 {
		return 1
	}
	return len(l.rows[l.header].cells)
}

// maxAbove is how many rows a title may have above the headings.
const maxAbove = 60

// findLayout finds the row with the headings: the one with most known headings that include a name. It returns nil if
// there is none.
func findLayout(t table) (best *layout) {
	for i := range t.rows[:min(len(t.rows), maxAbove)] {
		l := layoutAt(t, i)
		named := len(l.columns[full])+len(l.columns[last])+len(l.columns[first]) > 0
		if named && (best == nil || l.known > best.known) {
			best = l
		}
	}
	return best
}

// layoutAt returns the layout of a table whose headings are in the given row.
func layoutAt(t table, header int) *layout {
	var texts []string
	for _, cell := range t.rows[header].cells {
		texts = append(texts, plain(cell))
	}
	l := &layout{table: t, header: header, canvas: fromCanvas(texts, t.rows[header+1:]), columns: map[role][]int{}}
	l.hideMarks(texts)
	l.headings = texts
	vague := map[role][]int{} // used only if no other column has the role
	for at, text := range texts {
		r, ok := meaning(text)
		if !ok {
			continue
		}
		l.known++
		_, exact := headings[text]
		switch {
		case l.canvas && text == "id", text == "studentid" && slices.Contains(texts, "studentsisid"):
			r = canvasID
		case l.canvas && text == "userid":
			r = number
		case text == "student" && slices.Contains(texts, "name"):
			r = classID
		case !exact || text == "number":
			vague[r] = append(vague[r], at)
			continue
		}
		l.columns[r] = append(l.columns[r], at)
	}
	// "Number" may count the rows, so it gives way to "Matrikelnummer (Uni)", too.
	if columns := vague[number]; len(columns) > 1 && texts[columns[0]] == "number" {
		vague[number] = columns[1:]
	}
	for r, columns := range vague {
		if len(l.columns[r]) == 0 {
			l.columns[r] = columns
		}
	}
	l.settle()
	return l
}

// fromCanvas reports whether a table has the headings of Canvas, or its row with the possible points.
func fromCanvas(texts []string, below []row) bool {
	own := []string{"sisuserid", "sisloginid", "sisid", "studentsisid", "canvasuserid"}
	return slices.ContainsFunc(texts, func(text string) bool { return slices.Contains(own, text) }) ||
		len(pointsPossible(below).cells) > 0
}

// pointsPossible returns the row in which Canvas writes the maximum of each assignment, or an empty row.
func pointsPossible(below []row) row {
	for _, r := range below[:min(len(below), 2)] {
		if plain(r.at(0)) == "pointspossible" {
			return r
		}
	}
	return row{}
}

// ofPoints matches the end of a lab's heading in the export for Moodle.
var ofPoints = lazyre.New(`\(of \d+\)$`)

// hideMarks removes the headings of the columns with marks in a gradebook: a lab can have any name, also "email".
func (l *layout) hideMarks(texts []string) {
	if from, to := slices.Index(texts, "of"), slices.Index(texts, "doubtfulpoints"); from >= 0 && to > from {
		clear(texts[from:to])
	}
	if section := slices.Index(texts, "section"); l.canvas && section >= 0 && slices.Contains(texts[:section], "id") {
		points := pointsPossible(l.rows[l.header+1:])
		for at := section + 1; at < len(texts); at++ {
			if _, exact := headings[texts[at]]; !exact || points.at(at) != "" { // the lecturer may have added a column
				texts[at] = ""
			}
		}
	}
	for at, cell := range l.rows[l.header].cells {
		if ofPoints.MatchString(cell) {
			texts[at] = ""
		}
	}
}

// settle decides what a column with the heading "Name" contains: in German, "Name" beside "Vorname" is the family name,
// and in Spanish, "Nombre" beside "Apellidos" is the given name.
func (l *layout) settle() {
	if len(l.columns[name]) == 0 {
		return
	}
	as := full
	switch {
	case len(l.columns[last]) > 0 && len(l.columns[first]) == 0:
		as = first
	case len(l.columns[first]) > 0 && len(l.columns[last]) == 0:
		as = last
	}
	l.columns[as] = append(l.columns[as], l.columns[name]...)
	delete(l.columns, name)
}
