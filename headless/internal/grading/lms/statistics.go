package lms

// This file recognizes the rows in which an instructor keeps statistics instead of a student.

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// statistic matches a row's caption, in the form of headings.
	statistic = regexp.MustCompile(`^(` +
		`(class|course|section|grand|sub)?(totals?|sum|average|avg|mean|median)(points|scores?|marks|grade)?|` +
		`(max|min|maximum|minimum|highest|lowest|full|possible)(points|pts|scores?|marks|grade|possible)|` +
		`maximum|minimum|highest|lowest|count|outof|pointspossible|pointsavailable|totalpossible|weights?|` +
		`(total|numberof)students|standarddeviation|std|stdd?ev|summe|gesamt|durchschnitt|mittelwert|` +
		`(班级|全班)?(合计|合計|总计|總計|小计|总分|平均|平均分|平均值|平均成绩|最高分|最低分|满分|中位数|标准差|及格率|总?人数)` +
		`)$`)
	statisticOrName = []string{"max", "min"}
)

// isStatistics reports whether a row has no ID, and a caption such as "Total" where a student's name or ID would be.
func (r *Roster) isStatistics(labels []label) bool {
	for _, l := range labels {
		caption := strings.Join(headingWords(l.text), "")
		// A student called Max would have an ID, if the others do.
		if !statistic.MatchString(caption) && (len(r.idColumns) == 0 || !slices.Contains(statisticOrName, caption)) {
			return false
		}
	}
	return len(labels) > 0
}
