package lms

// These tests cover which rows of a roster are its header and its students.

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func namesIn(r *Roster) string {
	var names []string
	for _, p := range r.Students {
		names = append(names, p.Name)
	}
	return strings.Join(names, " ")
}

func TestNoStudentVanishes(t *testing.T) {
	for roster, want := range map[string]string{
		"Name,Nickname\nAda,\n\nSiddharth,Sid\nBob,":              "Ada Siddharth Bob",
		"Name,,Nickname\nAda\nSiddharth,A,Sid":                    "Ada Siddharth",
		"Name,Group\nSid,A\nBob,B":                                "Sid Bob",
		"Name,Email\nAda,email\nBob,b@x.edu":                      "Ada Bob",
		"Student,Role\nAda,Student\nBob,Student":                  "Ada Bob",
		"Name,ID,Quiz\nPoints Possible,,10\nAda,,7\nBob,1002,":    "Ada Bob",
		"Student,ID,SIS Login ID\nPoints Possible\nAda\nBob,1":    "Ada Bob",
		"学号,姓名\nStudent ID,Name\n1,Ada":                           "Ada",
		"Student #,Student,Group\n1001,Ada,A":                     "Ada",
		"Course,CS1\nEmail,king@x.edu\nTerm,Fall\nName,ID\nAda,1": "Ada",
		"Name,Prof. King\nEmail,king@x.edu\n\nName,ID\nAda,1":     "Ada",
	} {
		assert.Equal(t, want, namesIn(parseRoster(t, roster)), roster)
	}
}

func TestUnclearHeaderIsAskedFor(t *testing.T) {
	for _, test := range []struct {
		roster  string
		options RosterOptions
		want    string
	}{
		{"Name,Nickname,Role\nAda,,\nSiddharth,Sid,Student", RosterOptions{HeaderRow: 1}, "Ada Siddharth"},
		{"Name,Group\nName,A\nBob,B", RosterOptions{HeaderRow: 1}, "Name Bob"},
		{"Name,Prof. King\nCourse,CS1\nName,ID\nAda,1", RosterOptions{HeaderRow: 3}, "Ada"},
		{"Nom,Groupe\nAda,A\nSid,B\nBob,C", RosterOptions{1, []string{"Nom"}}, "Ada Sid Bob"},
		{"Nom,Rôle\n\nAda,Student\nBob,Invité", RosterOptions{1, []string{"Nom"}}, "Ada Bob"},
		{"Nom,Rôle\n\nAda,Student\nBob,Student", RosterOptions{1, []string{"Nom"}}, "Ada Bob"},
	} {
		_, err := ReadRoster(strings.NewReader(test.roster), RosterOptions{})
		assert.ErrorContains(t, err, "--header-row N", test.roster)
		r, err := ReadRoster(strings.NewReader(test.roster), test.options)
		require.NoError(t, err)
		assert.Equal(t, test.want, namesIn(r))
	}
	r, err := ReadRoster(strings.NewReader(strings.Repeat("a, b\n", 30)+"Name;ID\nAda;1"), RosterOptions{HeaderRow: 31})
	require.NoError(t, err)
	assert.Equal(t, "Ada", namesIn(r))
}

func TestSkippedRowsAreListed(t *testing.T) {
	skipped := []SkippedRow{{1, "CS1, Fall"}, {5, "Mean, 7"}, {6, "Name, Note, Quiz"}}
	assert.Equal(t, Source{HeaderRow: 3, Skipped: skipped},
		parseRoster(t, "CS1,Fall\n\nName,Note,Quiz\nAda\n,Mean,7\nName,Note,Quiz\nBob").Source)
	assert.Equal(t, []SkippedRow{{2, "Manual Posting"}, {6, "Student, Test, 99, f00, A"}},
		parseRoster(t, canvasRoster).Source.Skipped)
}

func TestInvalidRosterOptions(t *testing.T) {
	for want, options := range map[string]RosterOptions{
		"row 2, which --header-row names, is empty": {HeaderRow: 2},
		"row 9, which --header-row names, is empty": {HeaderRow: 9},
		`row 1 has no heading "Alias"`:              {MatchColumns: []string{"Alias"}},
		`the heading "Note" more than once`:         {MatchColumns: []string{"note"}},
	} {
		_, err := ReadRoster(strings.NewReader("Name,Note,Note\n\nAda\n"), options)
		assert.ErrorContains(t, err, want)
	}
}
