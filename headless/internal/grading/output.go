package grading

// This file lays out the output folder and replaces its contents safely.

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"controllerscope/headless/internal/grading/lms"
)

const (
	reportFile       = "report.html"
	gradebookFile    = "gradebook.csv"
	scoresFile       = "scores.csv"
	problemsFile     = "problems.csv"
	feedbackFolder   = "feedback"
	moodleFile       = feedbackFolder + "/moodle.zip"
	gradescopeFolder = "gradescope"

	// generatorTag in the report shows that a folder holds the output of an earlier run.
	generatorTag = `<meta name="generator" content="controllerscope grade">`
)

// OutputPaths returns the files and folders that Output.Write replaces in dir.
func OutputPaths(dir string) []string {
	paths := []string{reportFile, gradebookFile, scoresFile, problemsFile, feedbackFolder, gradescopeFolder}
	for i, name := range paths {
		paths[i] = filepath.Join(dir, name)
	}
	return paths
}

// CheckOutput fails if writing to dir would replace anything but the output of an earlier run.
func CheckOutput(dir string) error {
	report, err := os.ReadFile(filepath.Join(dir, reportFile))
	if err == nil && bytes.Contains(report, []byte(generatorTag)) {
		return nil
	}
	for _, path := range OutputPaths(dir) {
		if _, err := os.Lstat(path); !errors.Is(err, fs.ErrNotExist) {
			return cmp.Or(err, fmt.Errorf("would overwrite %s; choose another folder", path))
		}
	}
	return nil
}

// Output holds the contents of the output files by slash-separated path.
type Output map[string][]byte

// Output formats all output files.
func (r *Results) Output() (Output, error) {
	output := Output{}
	var errs [5]error
	output[reportFile], errs[0] = r.htmlReport()
	output[gradebookFile], errs[1] = r.gradebook()
	output[scoresFile], errs[2] = r.scoreTable()
	output[problemsFile], errs[3] = r.problemTable()
	names, byAccount := fileNames{}, map[string][]byte{}
	for _, s := range r.Students {
		if s.Status != Missing {
			name, feedback := names.next(s.Label()), r.feedback(s)
			output[feedbackFolder+"/"+name+".txt"] = feedback
			output[gradescopeFolder+"/"+name+"/results.json"] = r.gradescope(s, s.problems)
			for _, u := range s.uploads {
				if u.Owner != nil {
					byAccount[u.Owner.Key] = feedback
				}
			}
		}
	}
	if output[moodleFile], errs[4] = lms.MoodleFeedback(byAccount); output[moodleFile] == nil {
		delete(output, moodleFile)
	}
	return output, errors.Join(errs[:]...)
}

var (
	unsafeInFileName = regexp.MustCompile(`[^\pL\pN]+`)
	reservedFileName = regexp.MustCompile(`^(con|prn|aux|nul|(com|lpt)\pN|)$`) // Windows devices, or empty
)

// fileNames hands out portable, distinct file names. It counts the uses of each.
type fileNames map[string]int

func (f fileNames) next(label string) string {
	name := unsafeInFileName.ReplaceAllString(strings.ToLower(label), "-")
	name = strings.Trim(fmt.Sprintf("%.60s", name), "-")
	if f[name]++; f[name] > 1 || reservedFileName.MatchString(name) {
		return fmt.Sprintf("%s_%d", name, f[name])
	}
	return name
}

// Write saves the files in dir, readable only by the user. It writes all of them before it renames
// any into place, so a full disk leaves the previous output intact.
func (o Output) Write(dir string) error {
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	staging, err := os.MkdirTemp(dir, ".grade-")
	if err != nil {
		return err
	}
	defer os.RemoveAll(staging)
	for name, data := range o {
		file := filepath.Join(staging, name)
		if err := cmp.Or(os.MkdirAll(filepath.Dir(file), 0o700), os.WriteFile(file, data, 0o600)); err != nil {
			return err
		}
	}
	for _, target := range OutputPaths(dir) {
		if err := replace(target, filepath.Join(staging, filepath.Base(target))); err != nil {
			return err
		}
	}
	return nil
}

// replace renames staged, if it exists, to target. A folder is moved aside first, so that no stale
// feedback survives in it.
func replace(target, staged string) error {
	if info, err := os.Lstat(target); err == nil && info.IsDir() {
		if err := os.Rename(target, staged+".old"); err != nil {
			return err
		}
	}
	if err := os.Rename(staged, target); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return nil
}
