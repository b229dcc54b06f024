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
	report, reportErr := r.htmlReport()
	gradebook, gradebookErr := r.gradebook()
	scores, scoresErr := r.scoreTable()
	problems, problemsErr := r.problemTable()
	record, recordErr := r.newRecord().comments()
	output := Output{
		reportFile:    append(report, record...),
		gradebookFile: gradebook,
		scoresFile:    scores,
		problemsFile:  problems,
	}
	workbook, workbookErr := r.workbook()
	if workbook != nil {
		output[workbookFile] = workbook
	}
	feedbackErr := r.addFeedback(output)
	return output, locale.Join(reportErr, recordErr, gradebookErr, scoresErr, problemsErr, feedbackErr, workbookErr)
}

// addFeedback adds the feedback for every student who has a file: as text, for Gradescope, and in an archive for
// Moodle if any student has an account there.
func (r *Results) addFeedback(output Output) error {
	roster := r.options.Roster
	names := fileNames{}
	byAccount := map[string][]byte{} // by lms.Account.Key
	for i, s := range r.Students {
		if len(s.uploads) == 0 {
			continue
		}
		name := names.next(s.Label())
		feedback := r.feedback(s)
		output[feedbackFolder+"/"+name+".txt"] = feedback
		output[gradescopeFolder+"/"+name+"/results.json"] = r.gradescope(s, s.problems)

		// The student's account may be known from the roster, or from the files that they uploaded.
		if roster != nil && i < len(roster.Students) {
			byAccount[roster.AccountKey(i)] = feedback
		}
		for _, u := range s.uploads {
			if u.Owner != nil {
				byAccount[u.Owner.Key] = feedback
			}
		}
	}
	archive, err := lms.MoodleFeedback(byAccount)
	if archive != nil {
		output[moodleFile] = archive
	}
	return err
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
