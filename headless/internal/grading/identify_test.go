package grading

// These tests cover which row of the roster a file belongs to.

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/course/exercise"
	"controllerscope/headless/internal/grading/lms"
	"controllerscope/headless/internal/terminal"
)

func TestRosterMatching(t *testing.T) {
	options := testOptions(t, "Name;ID\nLovelace, Ada;1\n王伟;2\n王伟;3\nGrace Hopper;4\nAlan Turing;5\n")
	results := grade(t, options,
		submit(t, "ada lovelace"), submit(t, "ada lovelace"),
		submit(t, "王伟"), submit(t, "王伟 3"),
		submit(t, "Grace Hopper"), submit(t, "4"),
		submit(t, "Alan"))
	assert.Equal(t, map[string]string{
		"Lovelace, Ada (1)": "3",
		"王伟 (2)":            "- unconfirmed",
		"王伟 (3)":            "3",
		"王伟":                "3 ambiguous",
		"Grace Hopper (4)":  "- duplicate duplicate",
		"Alan Turing (5)":   "- unconfirmed",
		"Alan":              "3 not-on-roster",
	}, outcomes(results))
	gradebook, err := results.gradebook()
	require.NoError(t, err)
	assert.Equal(t, "Name;ID;Week 1\nLovelace, Ada;1;3\n王伟;2;\n王伟;3;3\nGrace Hopper;4;\nAlan Turing;5;\n",
		string(gradebook))
}

func TestNotOnRosterSuggestsStudentsWithoutAFile(t *testing.T) {
	options := testOptions(t, "Name,ID\nZoë Müller,1\nZoe Miller,2\nAlan Turing,3\n")
	problems := grade(t, options, submit(t, "Zoe Mueller"), submit(t, "Zoe Miller")).Problems
	assert.Regexp(t,
		`without a file: Zoë Müller \(1\)\. .* put “Zoe Mueller.json \(week-1\)” in a new column`, problems[2].Message)
}

func TestAnotherColumnIsSuggestedOnce(t *testing.T) {
	const roster = "Name,Tutor,Pinyin\n李娜,Li Na,Li Na\nAda,Li Na,\n王伟,Li Na,Wang Wei\n"
	files := []lms.File{submit(t, "Li Na"), submit(t, "Ada"), submit(t, "Wang Wei")}
	results := grade(t, testOptions(t, roster), files...)
	assert.Equal(t, "3 not-on-roster", outcomes(results)["Li Na"])
	assert.Contains(t, results.Problems[2].Message, "“Pinyin” has “Li Na” in the row of 李娜.")
	var out strings.Builder
	results.Print(&out, terminal.Style{})
	assert.Equal(t, 1, strings.Count(out.String(), "--match-column"))
	assert.Regexp(t, ` 2 files .* --match-column Pinyin(?s:.*)Columns that identify students: “Name”\n`, out.String())

	results = grade(t, testOptions(t, roster, "Pinyin"), files...)
	assert.Equal(t, map[string]string{"李娜": "3", "Ada": "3", "王伟": "3"}, outcomes(results))
	assert.Equal(t, "Pinyin", results.Students[0].Sources[0].MatchedBy)
}

func TestMatchColumnTakesNoUploadersName(t *testing.T) {
	var files []lms.File
	for _, id := range []string{"1", "2"} {
		files = append(files, uploadedBy(id, submit(t, "王伟")))
	}
	results := grade(t, testOptions(t, "ID,Name,Alias\n1,王伟,\n2,王伟,王伟\n", "Alias"), files...)
	assert.Equal(t, map[string]string{"王伟 (1)": "3", "王伟 (2)": "3"}, outcomes(results))
}

func TestFileFromBeforeACorrectionIsTheSameStudents(t *testing.T) {
	corrected := func(original, name string, edits ...edit) lms.File {
		rename := func(s *exercise.Submission) { s.OriginalName, s.Student = original, name }
		file := submit(t, original, append(edits, rename)...)
		file.Path = name + ".json"
		return file
	}
	results := grade(t, testOptions(t, "Name\nAda\nBob\nEve\nMax\nZoe\nSam\n"),
		submit(t, "Sam", skipOffline), corrected("Sam", "Sammy"),
		submit(t, "Adda", skipOffline), corrected("Adda", "Ada"),
		submit(t, "Bob"), corrected("Bob", "Eve"),
		submit(t, "Kim"), corrected("Kim", "Max"), corrected("Kim", "Zoe"))
	assert.Equal(t, map[string]string{
		"Ada": "- renamed duplicate duplicate", "Sam": "- renamed duplicate duplicate",
		"Bob": "3", "Eve": "- wrong-student",
		"Kim": "3 not-on-roster", "Max": "- wrong-student", "Zoe": "- wrong-student",
	}, outcomes(results))

	results = grade(t, testOptions(t, ""), submit(t, "Adda", skipOffline), corrected("Adda", "Ada"))
	assert.Equal(t, map[string]string{"Ada": "- renamed duplicate duplicate"}, outcomes(results))
	assert.Contains(t, results.Problems[2].Message, "under the name “Adda”, earns 2/3, compared with 3/3")

	otherClass := func(s *exercise.Submission) { s.Class = "spring" }
	results = grade(t, testOptions(t, "Name\nAda\n"), submit(t, "Adda"), corrected("Adda", "Ada", otherClass))
	assert.Equal(t, map[string]string{"Ada": "- wrong-variant duplicate"}, outcomes(results),
		"only a file in their own name can count")
}

func TestNamesakesAreSettledByPath(t *testing.T) {
	files := []lms.File{
		named("in/王伟-week-1.json", submit(t, "王伟", skipOffline)), named("in/王伟.json", submit(t, "王伟")),
	}
	results := grade(t, testOptions(t, "ID,Name,File\n1,王伟,王伟\n2,王伟,\n", "File"), files...)
	require.Len(t, results.Students, 4)
	assert.Regexp(t, `王伟 \(1\); 王伟 \(2\)\. .* put “in/王伟-week-1.json” .* earns 2/3\.$`, results.Problems[2].Message)
	assert.Regexp(t, `put “in/王伟.json \(week-1\)” .* earns 3/3\.$`, results.Problems[3].Message)

	for cell, want := range map[string]string{
		"in/王伟.json (week-1)": "3", "in/王伟.json": "3",
		"in/王伟.json (week-2)": "- unconfirmed", "王伟.json": "- unconfirmed",
	} {
		roster := "ID,Name,File\n1,王伟," + cell + "\n2,王伟,in/王伟-week-1.json\n"
		got := outcomes(grade(t, testOptions(t, roster, "File"), files...))
		assert.Equal(t, []string{want, "2"}, []string{got["王伟 (1)"], got["王伟 (2)"]}, cell)
	}
}

func TestPathOutranksWhatIsTyped(t *testing.T) {
	const roster = "Name,ID,File\nZoé,29,Zo\u00e9.json\nChloe,30,\n"
	files := []lms.File{named("Zoe\u0301.json", submit(t, "30", skipOffline)), submit(t, "Chloe (30)")}
	results := grade(t, testOptions(t, roster), files...)
	assert.Equal(t, "- duplicate duplicate", outcomes(results)["Chloe (30)"])
	assert.Contains(t, string(format(t, results)[scoresFile]),
		",Chloe (30).json | Zoe\u0301.json,Chloe (30) | 30,Name + ID | ID\n")

	results = grade(t, testOptions(t, roster, "File"), files...)
	assert.Equal(t, map[string]string{"Zoé (29)": "2", "Chloe (30)": "3"}, outcomes(results))
	assert.Equal(t, []Source{{"Zoe\u0301.json", "30", "file path"}}, results.Students[0].Sources)
}

func TestPathSettlesAnAccount(t *testing.T) {
	receipt := uploadedBy("Ada", lms.File{Path: "0.txt", Err: lms.ErrIgnored})
	files := []lms.File{receipt, uploadedBy("Ada", named("a-week-1.json", submit(t, "Ada")))}
	const roster = "Name,ID,File\nAda,1,\nAda,2,Ada/a-week-1.json\n"
	assert.Contains(t, grade(t, testOptions(t, roster), files...).Problems[2].Message, "put “Ada/a-week-1.json”")
	assert.Equal(t, map[string]string{"Ada (1)": "- missing", "Ada (2)": "3"},
		outcomes(grade(t, testOptions(t, roster, "File"), files...)))
}

func TestUnmatchedFilesShowTheirOwnScores(t *testing.T) {
	halfway, finished := named("1", submit(t, "Ada", skipOffline)), named("2", submit(t, "Ada"))
	problems := grade(t, testOptions(t, "Name\nBob\n"), halfway, finished).Problems
	assert.Regexp(t, `Another file has the same name.* earns 2/3\.$`, problems[1].Message)
	assert.Regexp(t, `Another file has the same name.* earns 3/3\.$`, problems[2].Message)

	files := []lms.File{uploadedBy("Ada", halfway), uploadedBy("Ada", finished)}
	ambiguous := grade(t, testOptions(t, "Name,ID\nAda,1\nAda,2\n"), files...).Problems[2]
	assert.Equal(t, "Ada/1", ambiguous.File)
	assert.NotContains(t, ambiguous.Message, "3/3")
}

func TestFamilyNamesAreSuggestedOnlyIfTheyAreWhole(t *testing.T) {
	for roster, want := range map[string]bool{"Surname\nVan Dyke\n李娜\n": true, "Surname\nVan Dyke\n李\n": false} {
		problems := grade(t, testOptions(t, roster), submit(t, "Van Dyke")).Problems
		assert.Equal(t, want, strings.Contains(problems[len(problems)-1].Message, `--match-column Surname`), roster)
	}
}
