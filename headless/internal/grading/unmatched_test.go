package grading

// These tests cover what is said about a file that matches no row, and about the students who may have written it.

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"controllerscope/core/course/exercise"
	"controllerscope/headless/internal/grading/lms"
	"controllerscope/headless/internal/terminal"
)

func printed(results *Results) string {
	var out strings.Builder
	results.Print(&out, terminal.Style{})
	return out.String()
}

func TestMistypedIDSuggestsBothRows(t *testing.T) {
	options := testOptions(t, "Name,ID\nAda King,11\nBob Roe,12\nEve Poe,13\nMax Fox,14\nTom Weiss,15\n")
	results := grade(t, options, submit(t, "Ada King 12"), submit(t, "Eve Poe 31"),
		lms.File{Path: "Tom-Weiss-week-1.rar", Err: lms.ErrIgnored})
	assert.Equal(t, map[string]string{
		"Ada King (11)": "- unconfirmed", "Bob Roe (12)": "- unconfirmed", "Ada King 12": "3 not-on-roster",
		"Eve Poe (13)": "- unconfirmed", "Eve Poe 31": "3 not-on-roster",
		"Max Fox (14)": "- missing", "Tom Weiss (15)": "- unconfirmed",
	}, outcomes(results))
	out := printed(results)
	assert.Contains(t, out, "The ID “12” belongs to Bob Roe (12). The name fits Ada King (11).")
	assert.Contains(t, out, "The roster does not have the ID “31”. The name fits Eve Poe (13).")
	assert.Contains(t, out, "0 of 5 students have a score in the gradebook, 7 problems")
	assert.NotContains(t, format(t, results), "feedback/bob-roe-12.txt")
}

func TestNamesDecideIfTheClassTypesAnotherKindOfID(t *testing.T) {
	for roster, ids := range map[string][]string{
		"ID,Name\n1,Ada\n2,Bob\n3,Eve\n": {"20270001", "20270002", "20270003"},
		"Name\nAda\nBob\nEve\n":          {"aking", "broe", "epoe"},
	} {
		files := []lms.File{submit(t, "Ada "+ids[0]), submit(t, "Bob "+ids[1]), submit(t, "Eve "+ids[2])}
		results := grade(t, testOptions(t, roster), files...)
		assert.Regexp(t, `matched by name\.\s+3 of 3 students have a score in the gradebook, 0 problems`,
			printed(results))
		assert.Contains(t, printed(grade(t, testOptions(t, roster), files[:2]...)), "0 of 3 students")
	}

	const roster = "ID,Name,Nummer\n1,Ada,20270001\n"
	file := submit(t, "Ada 20270001")
	assert.Contains(t, printed(grade(t, testOptions(t, roster), file)), `--match-column Nummer`)
	assert.Empty(t, grade(t, testOptions(t, roster, "Nummer"), file).Problems)
}

func TestNicknameWithARelativesIDIsAmbiguous(t *testing.T) {
	options := testOptions(t, "Name,ID\nRobert Smith,101\nAnna Smith,102\nTom Smith,350\n")
	results := grade(t, options, submit(t, "Bob Smith 102", skipOffline), submit(t, "Anna Smith 102"))
	assert.Equal(t, map[string]string{
		"Robert Smith (101)": "- unconfirmed", "Anna Smith (102)": "3", "Tom Smith (350)": "- missing",
		"Bob Smith 102": "2 ambiguous",
	}, outcomes(results))

	results = grade(t, options, submit(t, "Bob Smith 101", skipOffline), submit(t, "Anna Smith 102"))
	assert.Equal(t, "2", outcomes(results)["Robert Smith (101)"])
	assert.Equal(t, []string{"Robert Smith (101): Bob Smith 101.json was matched by the ID in “Bob Smith 101”."},
		results.Notes)
}

func TestUploaderMayTypeAnIDThatTheLMSLacks(t *testing.T) {
	options := testOptions(t, "")
	results := grade(t, options, uploadedBy("Ada King", submit(t, "Ada King 11")),
		uploadedBy("Bob Roe", submit(t, "Ada King 11")), uploadedBy("Eve Ann Poe", submit(t, "Eve Poe 13")))
	assert.Equal(t, map[string]string{"Ada King": "3", "Bob Roe": "- wrong-student", "Eve Ann Poe": "3"},
		outcomes(results))

	options.Autograder, options.Class = true, new("fall")
	for typed, want := range map[string]string{
		"李娜 20270001": "3", "李娜 lina": "3", "Lina 7": "3", "Bob Roe 12": "- wrong-student",
	} {
		file := uploadedBy("李娜", submit(t, typed))
		file.Owner.IDs = []string{"7"}
		assert.Equal(t, want, outcomes(grade(t, options, file))["李娜"], typed)
	}
}

func TestOtherNameSaysWhetherTheFileCounts(t *testing.T) {
	nickname := uploadedBy("Ada", submit(t, "Addie", skipOffline))
	assert.Contains(t, printed(grade(t, testOptions(t, ""), nickname)), "counts for its uploader")
	assert.NotContains(t, printed(grade(t, testOptions(t, ""), nickname, uploadedBy("Ada", submit(t, "Ada")))),
		"counts for its uploader")
}

func TestFileWithoutWorkIsReported(t *testing.T) {
	skipAll := func(s *exercise.Submission) { s.Work["failover"].Parts["elect"] = nil }
	options, blank := testOptions(t, "Name\nAda\n"), named("1", submit(t, "Ada", skipOffline, skipAll))
	assert.Equal(t, map[string]string{"Ada": "0 empty"}, outcomes(grade(t, options, blank)))
	assert.Equal(t, map[string]string{"Ada": "3"}, outcomes(grade(t, options, blank, submit(t, "Ada"))))
	wrong := submit(t, "Ada", skipOffline, onlyLeader("9"))
	assert.Equal(t, map[string]string{"Ada": "0"}, outcomes(grade(t, options, wrong)))
}
