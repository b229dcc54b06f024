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
		{"Nom,Groupe\nAda,A\nSid,B\nBob,C", RosterOptions{HeaderRow: 1, MatchColumns: []string{"Nom"}}, "Ada Sid Bob"},
		{"Nom,Rôle\n\nAda,Student\nBob,Invité", RosterOptions{HeaderRow: 1, MatchColumns: []string{"Nom"}}, "Ada Bob"},
		{"Nom,Rôle\n\nAda,Student\nBob,Student", RosterOptions{HeaderRow: 1, MatchColumns: []string{"Nom"}}, "Ada Bob"},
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
	skipped := []Row{{1, "CS1, Fall"}, {5, "Mean, 7"}, {6, "Name, Note, Quiz"}}
	assert.Equal(t, Source{HeaderRow: 3, Columns: []string{"Name"}, Skipped: skipped},
		parseRoster(t, "CS1,Fall\n\nName,Note,Quiz\nAda\n,Mean,7\nName,Note,Quiz\nBob").Source)
	assert.Equal(t, []Row{{2, "Manual Posting"}, {6, "Student, Test, 99, f00, A"}},
		parseRoster(t, canvasRoster).Source.Skipped)
}

func TestInvalidRosterOptions(t *testing.T) {
	for want, options := range map[string]RosterOptions{
		"row 2, which --header-row names, is empty": {HeaderRow: 2},
		"row 9, which --header-row names, is empty": {HeaderRow: 9},
		`row 1 has no heading "Alias"`:              {MatchColumns: []string{"Alias"}},
		"there is no column D:D":                    {MatchColumns: []string{"D:D"}},
		`the heading "Note" more than once`:         {MatchColumns: []string{"note"}},
	} {
		_, err := ReadRoster(strings.NewReader("Name,Note,Note\n\nAda,a,b\n"), options)
		assert.ErrorContains(t, err, want)
	}
}

func TestHeadingOfKnownHeadings(t *testing.T) {
	for want, cells := range map[kind][]string{
		fullName:   {"姓名 Name", "姓名Name", "Name (姓名)", "学生/Student Name", "Họ và tên", "이름"},
		identifier: {"学号/工号", "学号\nStudent No.", "学号 Student ID", "Email ID", "Student #"},
		lastName:   {"姓 Last name"},
		email:      {"邮箱 E-mail"},
		unknown:    {"", "Father's Name", "Group ID", "学号(必填)", "Name/ID", "First name Last name", "Sid Name", "idid"},
	} {
		for _, cell := range cells {
			assert.Equal(t, want, kindOf(cell), cell)
		}
	}
}

func TestRepeatedHeading(t *testing.T) {
	for _, roster := range []string{
		"Name,Quiz,Name\nAda,5,ADA\nBob,6,", "Name,Email,Email\nAda,a@x.edu,a@y.org\nBob,b@x.edu,b@y.org",
	} {
		assert.Equal(t, "Ada Bob", namesIn(parseRoster(t, roster)), roster)
	}
	for _, roster := range []string{
		"Name,Quiz,Name\nAda,5,Ada\n,,Bob", "Name,ID,Partner,ID\nAda,1,Bob,2", "Email,Quiz,Email\na@x.edu,5,b@x.edu",
	} {
		_, err := ReadRoster(strings.NewReader(roster), RosterOptions{})
		assert.ErrorContains(t, err, "more than once", roster)
	}
}

func TestHeadingsFarDownNeedTheirRow(t *testing.T) {
	_, err := ReadRoster(strings.NewReader(strings.Repeat("Note,\n", 25)+"Name,ID,Quiz\nAda,1,5"), RosterOptions{})
	assert.ErrorContains(t, err, "--header-row N")
}
