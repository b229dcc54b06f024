package lms

// These tests cover rosters and gradebooks.

import (
	"cmp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/text/encoding/unicode"
)

const canvasRoster = `Student,ID,SIS User ID,SIS Login ID,Section,Quiz (7),Homework (8),Current Score
,,,,,Manual Posting,,
    Points Possible,,,,,5.00,10.00,(read only)
"Lovelace, Ada",11,0042,ada,A,4,,80
"Hopper, Grace",12,11,grace,A,5,EX,100
"Student, Test",99,,f00,A,,,
`

func parseRoster(t *testing.T, text string, matchColumns ...string) *Roster {
	t.Helper()
	roster, err := ReadRoster(strings.NewReader(text), RosterOptions{MatchColumns: matchColumns})
	require.NoError(t, err)
	return roster
}

func TestGradebook(t *testing.T) {
	utf16 := func(text string) string {
		encoded, err := unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text)
		require.NoError(t, err)
		return encoded
	}
	const worksheet = "\ufeffIdentifier;Full name;Grade;Maximum Grade;Last modified (grade)\r\n"
	const comments = "Identifier,Full name,Grade,Maximum grade,Last modified (grade),Feedback comments\n"
	for name, test := range map[string]struct{ title, roster, want string }{
		"Canvas, existing column": {"homework", canvasRoster, `Student,ID,SIS User ID,SIS Login ID,Section,Homework (8)
"    Points Possible",,,,,10.00
"Lovelace, Ada",11,0042,ada,A,6.67
"Hopper, Grace",12,11,grace,A,EX
`},
		"Canvas, new column": {"Lab", canvasRoster, `Student,ID,SIS User ID,SIS Login ID,Section,Lab
"    Points Possible",,,,,3
"Lovelace, Ada",11,0042,ada,A,2
"Hopper, Grace",12,11,grace,A,
`},
		"Moodle": {"Lab",
			worksheet + "Participant 5;Ada Lovelace;;100,00;-\r\n",
			worksheet + "Participant 5;Ada Lovelace;66,67;100,00;-\r\n"},
		"Blackboard": {"Lab",
			utf16("\"Last Name\"\tUsername\tQuiz [Total Pts: 5 Score] |7\tLab [Total Pts: 1,500 Score] |8\n" +
				"张\tzs\t4\t\n"),
			utf16("Last Name\tUsername\tLab [Total Pts: 1,500 Score] |8\n张\tzs\t1000\n")},
		"Blackboard, status": {"Lab",
			"Username,Lab [Punkte: 6 Punktzahl] |8\nada,Bewertung erforderlich\n",
			"Username,Lab [Punkte: 6 Punktzahl] |8\nada,4\n"},
		"Brightspace": {"Lab",
			"Username,Quiz Points Grade <Numeric MaxPoints:5>,Lab Points Grade <Numeric MaxPoints:10 Weight:5>,End\n" +
				"#ada,4,,#\n",
			"Username,Lab Points Grade <Numeric MaxPoints:10 Weight:5>,End\n#ada,6.67,#\n"},
		"Blackboard, translated": {"Lab",
			"Nachname,Benutzername,Quiz [Punkte: 5 Punktzahl] |7,Lab [Punkte: 6 Punktzahl] |8\nKing,ada,1,\n",
			"Nachname,Benutzername,Lab [Punkte: 6 Punktzahl] |8\nKing,ada,4\n"},
		"Moodle, comments": {"Lab",
			comments + "Participant 5,@ada,,3,-,\"Good, -2\n- part 1\"\n",
			comments + "Participant 5,'@ada,2,3,-,\"Good, -2\n- part 1\"\n"},
		"titles": {"Lab", "Spring, 2027, CS1;\n\nEmail;prof@x.edu\nName;ID\nAda;1\n", "Name;ID;Lab\nAda;1;2\n"},
		"title with more headings": {"Lab",
			"Name,Prof. King,Email,king@example.edu\nName,Group\nAda,A\n", "Name,Group,Lab\nAda,A,2\n"},
		"headings above each section": {"Lab",
			"Name,ID\nAda,1\n\nName,ID\nBob,2\n", "Name,ID,Lab\nAda,1,2\nBob,2,\n"},
		"cells like headings": {"Lab",
			"Name,ID,Contact\nAda,1,Email\nStudent,2,\n", "Name,ID,Contact,Lab\nAda,1,Email,2\nStudent,2,,\n"},
		"a name like a heading": {"Lab",
			"First name,Last name\nAda,King\nSid,Roe\n", "First name,Last name,Lab\nAda,King,2\nSid,Roe,\n"},
		"two rows of headings": {"Lab",
			"Name,Homework,\n,Quiz,Lab\nAda,1,\n", "Name,Homework,Lab\n,Quiz,Lab\nAda,1,2\n"},
		"separator line": {"Lab", "sep=;\r\nName\r\nKing, Ada\r\n", "sep=;\r\nName;Lab\r\nKing, Ada;2\r\n"},
		"Macintosh":      {"Lab", "Name\rAda\r", "Name,Lab\nAda,2\n"},
		"ragged rows":    {"作业", "学号,姓名,班级\n007,张三\n,,\n008,李四,二班,\n", "学号,姓名,班级,作业\n007,张三,,2\n008,李四,二班,\n"},
		"formulas":       {"Lab", "Name\n=1+1\na;@b\n＝c\n", "Name,Lab\n'=1+1,2\na;'@b,\n'＝c,\n"},
	} {
		t.Run(name, func(t *testing.T) {
			for _, roster := range []string{test.roster, test.want} { // a gradebook is itself a roster
				r := parseRoster(t, roster)
				column, err := r.Column("", test.title)
				require.NoError(t, err)
				column.Maximum = cmp.Or(column.Maximum, 3)
				got, err := r.Gradebook(column, Scores{MaxPoints: 3, Points: map[int]int{0: 2}})
				require.NoError(t, err)
				assert.Equal(t, test.want, string(got))
			}
		})
	}
}

func TestConflicts(t *testing.T) {
	const canvas = "Student,ID,Lab\nPoints Possible,,10\nAda,1,"
	const blackboard = "Username,Lab [Total Pts: 10 Score] |8\nada,"
	for roster, conflicts := range map[string]map[Conflict][]string{
		canvas: {
			NoConflict: {"", " - ", "6.67", "6,67", "6.6667"},
			OtherScore: {"0", "7", "6.7", "-2", "67%", "2/3"},
			Mark:       {"EX", "N/A", "5 (late)", "✓"},
		},
		blackboard: {
			NoConflict: {"Needs Grading", "Bewertung erforderlich"},
			OtherScore: {"7", "Needs Grading(7.00)"},
			Mark:       {"Exempt", "B+"},
		},
	} {
		for want, cells := range conflicts {
			for _, cell := range cells {
				r := parseRoster(t, roster+`"`+cell+`"`)
				column, err := r.Column("", "Lab")
				require.NoError(t, err)
				_, got := r.Conflict(column, 0, 2, 3)
				assert.Equal(t, want, got, cell)
			}
		}
	}
}

func TestDecimalSeparator(t *testing.T) {
	for roster, want := range map[string]string{
		"Name;ID\nAda;1":                             "6,67",
		"Name;Born\nAda;5.1.07":                      "6,67",
		"Name;Quiz\nAda;8.5":                         "6.67",
		"Name;Quiz;Version\nAda;8,5;1.2":             "6,67",
		"Name;Quiz;Lab\nAda;8,5;7.5":                 "6.67",
		"Name;ID;Quiz\nPoints Possible;;5.00\nAda;1": "6.67",
		"Name,Groups\nAda,\"1,2\"":                   "6.67",
		"Name\tLab\nAda\t7,5":                        "6,67",
	} {
		column, err := parseRoster(t, roster).Column("", "Lab")
		require.NoError(t, err)
		column.Maximum = 10
		assert.Equal(t, want, column.Format(2, 3), roster)
	}
}

func TestIdentityColumns(t *testing.T) {
	for roster, want := range map[string]Person{
		"Name;Vorname;Matrikelnummer\nNúñez;José;00412901": {"José Núñez", []string{"00412901"}},
		"Name;Vorname\nMartin;Martin":                      {Name: "Martin Martin"},
		"Name,First name\nAda King,Ada":                    {Name: "Ada King"},
		"序号,学生学号,学生姓名\n1,20270002,张三":                      {"张三", []string{"20270002"}},
		"Matrikelnummer\n412901":                           {"412901", []string{"412901"}},
		"Email,prof@x.edu\n\nName,Group\nAda,A":            {Name: "Ada"},
		"Name,Prof. King\nNo.,Name,Group\n1,Ada,A":         {Name: "Ada"},
		"Name,Role,\nAda,Student,repeats":                  {Name: "Ada"},
		"Name,Year\nAda,2027\nBob,2027":                    {Name: "Ada"},
	} {
		assert.Equal(t, want, parseRoster(t, roster).Students[0], roster)
	}
}

func TestWorksheetStatus(t *testing.T) {
	for status, want := range map[string][]bool{ // late, draft
		"Submitted for grading - 2 hours late - Graded": {true, false},
		"Zur Bewertung abgegeben - 2 Stunden später":    {true, false},
		"已提交请评分 - 迟2 小时 5 分钟":                           {true, false},
		"已经提交 - 2 小时之后":                                 {true, false},
		"Draft (not submitted) - 1 day late":            {true, true},
		"Entwurf (nicht abgegeben)":                     {false, true},
		"草稿（未提交）":                                       {false, true},
		"Submitted - Extension granted until: 5 May":    {false, false},
	} {
		r := parseRoster(t, "标识符,全名,状态,成绩,最高分\n参与人5,Ada,"+status+",,100\n")
		assert.Equal(t, want, []bool{r.IsLate(0), r.IsDraft(0)}, status)
	}
}

func TestColumnAndScale(t *testing.T) {
	for heading, maximum := range map[string]float64{
		"lab":                                    0,
		"Lab (12)":                               0,
		"Assignment: Lab (Real)":                 0,
		"作业：Lab（分数）":                             0,
		"Lab [Total Pts: 12.5 Score] |8":         12.5,
		"Lab [Total Pts: 20 Percentage] |8":      0,
		"Lab Points Grade":                       0,
		"Lab Points Grade <Numeric MaxPoints:7>": 7,
	} {
		got, err := parseRoster(t, "Name,Lab 2,"+heading+"\nAda\n").Column("", "Lab")
		require.NoError(t, err)
		assert.Equal(t, Column{Heading: heading, Maximum: maximum, index: 2}, got)
	}
}

func TestWorksheetInAnyLanguage(t *testing.T) {
	for grade, text := range map[string]string{
		"Note": "Identifiant,Nom complet,Courriel,Statut,Note,Note maximale,Modifiable,Modification (note)\n" +
			`Participant5,Ada Lovelace,ada@x.edu,Remis,"20,00","20,00",Oui,-`,
		"評点": "ID,フルネーム,メール,状態,評点,最大評点,ワークフロー,変更可,最終更新日時 (提出),最終更新日時 (評定)\n" +
			"参加者5,Ada Lovelace,ada@x.edu,提出済み,,20,未評定,Yes,-,-",
	} {
		roster := parseRoster(t, text)
		assert.Equal(t, []Person{{"Ada Lovelace", []string{"ada@x.edu"}}}, roster.Students)
		assert.Equal(t, []int{0}, roster.Find(moodleOwner("Ada King_5_assignsubmission_file/a.json")))
		column, err := roster.Column("", "Lab")
		require.NoError(t, err)
		assert.Equal(t, []any{grade, 20.0}, []any{column.Heading, column.Maximum})
	}
	anonymous := parseRoster(t, "Identifier,Status,Group,Grade,Maximum grade\nParticipant 5,Submitted,A,,10\n")
	assert.Equal(t, "Participant 5", anonymous.Students[0].Name)
	assert.Nil(t, parseRoster(t, "ID,Name,Year,Credits,Grade,Quiz (10)\nstu5,Ada,2026,3.00,,\n").worksheet)
}

func TestGradebookRejectsUnsuitableColumns(t *testing.T) {
	roster := parseRoster(t, "Name,Lab (1),Lab (2)\nAda\n")
	_, err := roster.Column("", "Lab")
	assert.EqualError(t, err,
		`columns "Lab (1)" and "Lab (2)" match "Lab" (choose one with --column B:B or --column C:C)`)
	for choice, want := range map[string]string{
		"Name": "identifies students", "A:A": "identifies students", "E:E": "after the last is --column D:D",
	} {
		_, err = roster.Column(choice, "Lab")
		assert.ErrorContains(t, err, want)
	}
	_, err = parseRoster(t, "Identifier,Status,Grade,Maximum grade\nParticipant 5,,,10\n").Column("E:E", "Lab")
	assert.ErrorContains(t, err, "only in column C:C")
}

func TestColumnByLetter(t *testing.T) {
	for _, test := range []struct{ choice, name, want string }{
		{"c:c", "Score (C:C)", "Name,Score,Score,,\nAda,1,2,,\nBob,,,7,\n"},
		{"$C：$C", "Score (C:C)", "Name,Score,Score,,\nAda,1,2,,\nBob,,,7,\n"},
		{"D:D", "D:D", "Name,Score,Score,,\nAda,1,,2,\nBob,,,7,\n"},
		{"E:E", "Lab (E:E)", "Name,Score,Score,,Lab\nAda,1,,,2\nBob,,,7,\n"},
		{"F:F", "Lab (F:F)", "Name,Score,Score,,,Lab\nAda,1,,,,2\nBob,,,7,,\n"},
	} {
		r := parseRoster(t, "Name,Score,Score,,\nAda,1,,,\nBob,,,7,\n")
		column, err := r.Column(test.choice, "Lab")
		require.NoError(t, err)
		column.Maximum = 3
		got, err := r.Gradebook(column, Scores{MaxPoints: 3, Points: map[int]int{0: 2}})
		require.NoError(t, err)
		assert.Equal(t, []string{test.name, test.want}, []string{column.Name(), string(got)})
	}
}

func TestInvalidRosters(t *testing.T) {
	for text, want := range map[string]string{
		"":                         "empty",
		"Ada\nGrace\n":             "no heading",
		"Ada,s1001\nGrace,s1002\n": "no heading",
		"List\n\nName\nA, B\n":     "row 4 has more cells than the headings in row 3",
		"学号,姓名,成绩,学号,姓名\n1,A,,2,B\n": `row 1 has the heading "学号" more than once`,
		"Name\n":                "no students",
		"Name\nLovelace, Ada\n": "row 2 has more cells",
		"Name\n\"Ada\n":         "line 2",
		"Name\n\xd5\xc5\n":      "CSV UTF-8",
	} {
		_, err := ReadRoster(strings.NewReader(text), RosterOptions{})
		assert.ErrorContains(t, err, want)
	}
}
