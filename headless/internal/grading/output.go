package grading

// This file lays out the output folder.

import (
	"fmt"
	"regexp"
	"strings"

	"controllerscope/core/locale"
	"controllerscope/headless/internal/grading/lms"
)

const (
	reportFile       = "report.html"
	gradebookFile    = "gradebook.csv"
	workbookFile     = "gradebook.xlsx"
	scoresFile       = "scores.csv"
	problemsFile     = "problems.csv"
	feedbackFolder   = "feedback"
	moodleFile       = feedbackFolder + "/moodle.zip"
	gradescopeFolder = "gradescope"
)

// Output holds the contents of the output files by slash-separated path.
type Output map[string][]byte

// Output formats all output files.
func (r *Results) Output() (Output, error) {
	output := Output{}
	var errs [6]error
	output[reportFile], errs[0] = r.htmlReport()
	output[reportFile] = append(output[reportFile], r.scaleLine()...)
	output[gradebookFile], errs[1] = r.gradebook()
	output[scoresFile], errs[2] = r.scoreTable()
	output[problemsFile], errs[3] = r.problemTable()
	if output[workbookFile], errs[5] = r.workbook(); output[workbookFile] == nil {
		delete(output, workbookFile)
	}
	names, byAccount := fileNames{}, map[string][]byte{}
	roster := r.options.Roster
	for i, s := range r.Students {
		if len(s.uploads) > 0 {
			name, feedback := names.next(s.Label()), r.feedback(s)
			output[feedbackFolder+"/"+name+".txt"] = feedback
			output[gradescopeFolder+"/"+name+"/results.json"] = r.gradescope(s, s.problems)
			if roster != nil && i < len(roster.Students) {
				byAccount[roster.AccountKey(i)] = feedback
			}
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
	return output, locale.Join(errs[:]...)
}

// Gradebooks returns the names of the files that have the roster with its scores.
func (o Output) Gradebooks() []string {
	if o[workbookFile] == nil {
		return []string{gradebookFile}
	}
	return []string{workbookFile, gradebookFile}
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
	f[name]++
	if f[name] > 1 || reservedFileName.MatchString(name) {
		return fmt.Sprintf("%s_%d", name, f[name])
	}
	return name
}
