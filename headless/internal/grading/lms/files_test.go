package lms

// These tests cover the layouts of LMS exports, and hostile files in them.

import (
	"archive/zip"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

type contents = map[string]string

// zipOf returns an archive. A file called link.json becomes a symbolic link.
func zipOf(t *testing.T, files contents) string {
	var archive strings.Builder
	writer := zip.NewWriter(&archive)
	for name, text := range files {
		header := &zip.FileHeader{Name: name, Method: zip.Deflate}
		if name == "link.json" {
			header.SetMode(fs.ModeSymlink)
		}
		file, err := writer.CreateHeader(header)
		require.NoError(t, err)
		_, err = io.WriteString(file, text)
		require.NoError(t, err)
	}
	require.NoError(t, writer.Close())
	return archive.String()
}

// canvasClass has the accounts that these tests give files to.
const canvasClass = "Student,ID,SIS Login ID\nEve,1,\nZoe,2,\nAda,11,\n张三,12,\nEve,13,\n"

func readZip(t *testing.T, roster string, files contents) []File {
	var reader Reader
	if roster != "" {
		reader.Roster = parseRoster(t, roster)
	}
	t.Chdir(t.TempDir())
	require.NoError(t, os.WriteFile("x.zip", []byte(zipOf(t, files)), 0o600))
	found, err := reader.Read("x.zip")
	require.NoError(t, err)
	return found
}

func describeOwner(file File) string {
	if file.Owner == nil {
		return "<nil>"
	}
	return fmt.Sprintf("&{%v %s}", file.Owner.Person, file.Owner.Key)
}

// Each JSON file contains the owner that it should get.
func TestLayouts(t *testing.T) {
	const attempt = "_attempt_2026-09-01-12-00-00"
	for name, files := range map[string]contents{
		"plain": {"./ada-week-1.json": "<nil>", `week\grace.JSON.txt`: "<nil>", "ada_11_501_a.json": "<nil>"},
		"Canvas": {
			"lovelaceada_11_501_a-1.json": "&{{lovelaceada []} canvas:11}",

			"张三_LATE_12_502_a.zip": zipOf(t, contents{"ada_11_1_a.json": "&{{张三 []} canvas:12}"}),

			"de_la_ada_LATE_11_12_13_a.json": "&{{de_la_ada []} canvas:11}",
			"ada_99_11_504_a.json":           "&{{ada_99 []} canvas:11}",
			"dropped_99_505_a.json":          "&{{dropped []} canvas:99}",
			"Ada_11_506_a.json":              "<nil>",
			"ada_011_507_a.json":             "<nil>",

			"eve_13_503_Ada_5_assignsubmission_file_.json": "&{{eve []} canvas:13}",
		},
		"Moodle": {
			"Ada Lovelace_5_assignsubmission_file_/a.json":                   "&{{Ada Lovelace []} moodle:5}",
			"三 张_6_assignsubmission_file_a.json":                             "&{{三 张 []} moodle:6}",
			"Eve_7_assignsubmission_file/Ada_5_assignsubmission_file/a.json": "&{{Eve []} moodle:7}",
		},
		"Blackboard": {
			"Lab_1_a_l" + attempt + ".txt":                      "Name: Ada Lovelace (a_l)\r\nAssignment: Lab_1\r\n",
			"Lab_1_a_l" + attempt + "_a.json":                   "&{{Ada Lovelace [a_l]} blackboard:a_l}",
			"gradebook_CS1_Lab_2026-09-02-08-00-00/b.json":      "<nil>",
			"Lab_1_42" + attempt + "_ada" + attempt + "_a.json": "&{{42 [42]} blackboard:42}",
		},
		"Gradescope": {
			"export/submission_metadata.yml": "---\nsubmission_1:\n  :submitters:\n  - :name: Ada Lovelace\n" +
				"    :sid: '007'\n    :email: ada@x.edu\n  :created_at: 2026-09-01 12:00:00 Z\n",
			"export/submission_1/a.json":              "&{{Ada Lovelace [ada@x.edu 007]} gradescope:ada@x.edu}",
			"export/submission_2/submission_1/a.json": "&{{submission_2 []} gradescope:submission_2}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			count := len(files)
			files["__MACOSX/a.json"], files[".DS_Store"], files["folder/"] = "", "", ""
			found := readZip(t, map[string]string{"Canvas": canvasClass}[name], files)
			assert.Len(t, found, count)
			for _, file := range found {
				if isJSON(file.Path) {
					assert.Equal(t, string(file.Data), describeOwner(file), file.Path)
				} else {
					assert.ErrorIs(t, file.Err, ErrIgnored)
				}
			}
		})
	}
}

func TestMoodleGroupsOwnNothing(t *testing.T) {
	const (
		named     = "Identifier,Full name,Grade,Maximum grade\nParticipant 5,Seán O'Brien,,10\nParticipant 6,Tex,,10\n"
		anonymous = "Identifier,Status,Group,Grade,Maximum grade\nParticipant 5,Submitted,Team A,,10\n"
		plainList = "Name\nSeán O'Brien\n"
	)
	for _, test := range []struct {
		roster, folder string
		isOwned        bool
	}{
		{named, "Seán OBrien_5", true},
		{named, "Team A-Seán OBrien_5", true}, // as older releases name a group's members
		{named, "Participant_5", true},
		{named, "Team A_5", false},
		{named, "Team A_9", false},
		{anonymous, "Participant_5", true},
		{anonymous, "Team A_5", false},
		{plainList, "Seán OBrien_5", true},
		{plainList, "Team A_5", false},
		{"Name,Group\nAda,Team A\n", "Team A_5", false},
	} {
		file := readZip(t, test.roster, contents{test.folder + "_assignsubmission_file/a.json": "{}"})[0]
		assert.Equal(t, []bool{test.isOwned, !test.isOwned}, []bool{file.Owner != nil, file.IsInGroupFolder()}, test)
	}

	// One participant's folder shows that the others are too, although a name has changed.
	found := readZip(t, named, contents{"Sean King_5_assignsubmission_/a": "", "Tex_6_assignsubmission_/a": ""})
	assert.Equal(t, "&{{Sean King []} moodle:5}", describeOwner(found[0]))
}

func TestNoNameHidesASubmission(t *testing.T) {
	const big5 = "\xa5\\.json" // 功.json, whose second byte is a backslash
	got := contents{}
	for _, file := range readZip(t, "", contents{
		big5: "{}", ".json": "{}", ". Ada/a.json": "\ufeff\n{}", "a.txt": "{}",
		".a.zip":   zipOf(t, contents{"a.json": "{}"}),
		"._a.json": "\x00\x05\x16\x07", "__MACOSX/._a.zip": "\x00\x05\x16\x07", ".git/HEAD": "ref", "a.pdf": "%PDF",
	}) {
		got[strings.TrimPrefix(file.Path, "x.zip/")] = fmt.Sprint(file.Err, " ", file.IsIncidental)
	}
	assert.Equal(t, contents{
		big5: "<nil> false", ".a.zip/a.json": "<nil> false",
		".json": "<nil> true", ". Ada/a.json": "<nil> true", "a.txt": "<nil> true",
		"a.pdf": ErrIgnored.Error() + " false",
	}, got)
}

func TestHostileArchive(t *testing.T) {
	huge, many := strings.Repeat(" ", maxArchiveBytes+1), contents{}
	for i := range maxArchiveFiles + 1 {
		many[fmt.Sprint(i, ".json")] = ""
	}
	got := contents{}
	for _, file := range readZip(t, "", contents{
		"../up.json": "", `..\windows.json`: "", "/root.json": "", "link.json": "/etc/passwd",
		"huge.json": huge, "bomb.zip": zipOf(t, contents{"a.json": huge}), "many.zip": zipOf(t, many),
		"deep.zip": zipOf(t, contents{"a.zip": ""}), "broken.zip": "PK", "valid.json": "{}",
	}) {
		got[strings.TrimPrefix(file.Path, "x.zip/")] = fmt.Sprint(file.Err)
	}
	assert.Equal(t, contents{
		"../up.json":      errPathEscape.Error(),
		"../windows.json": errPathEscape.Error(),
		"/root.json":      errPathEscape.Error(),
		"link.json":       errNotRegular.Error(),
		"huge.json":       "the file is larger than 1 MiB, which is the limit for a submission",
		"bomb.zip":        errArchiveSize.Error(),
		"many.zip":        errArchiveSize.Error(),
		"deep.zip/a.zip":  errNested.Error(),
		"broken.zip":      "the zip archive is truncated or damaged",
		"valid.json":      "<nil>",
	}, got)
}

func TestMemoryIsLimitedPerStudent(t *testing.T) {
	files := contents{"zoe_2_1_a.json": "{}"}
	for i := range 17 {
		files[fmt.Sprintf("eve_1_%d_a.json", i)] = strings.Repeat(" ", 1<<20)
	}
	found := readZip(t, canvasClass, files)
	assert.ErrorIs(t, found[16].Err, errTooMuchData)
	assert.Equal(t, "{}", string(found[17].Data))
}

func TestFolder(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, name := range []string{"a/ada.json", "grades/results.json", ".git/config"} {
		require.NoError(t, os.MkdirAll(filepath.Dir(name), 0o700))
		require.NoError(t, os.WriteFile(name, []byte("{}"), 0o600))
	}
	require.NoError(t, os.WriteFile(".git/config", []byte("[core]"), 0o600))
	require.NoError(t, os.Symlink("a/ada.json", "eve.json"))
	require.NoError(t, os.Symlink(".", "loop"))
	found, err := Reader{Skip: func(path string) bool { return path == "grades" }}.Read(".")
	require.NoError(t, err)
	assert.Equal(t, []File{
		{Path: "a/ada.json", Data: []byte("{}")},
		{Path: "eve.json", Err: errNotRegular},
		{Path: "loop", Err: errNotRegular},
	}, found)
}
