package lms

// This file recognizes the rows in which an instructor keeps statistics instead of a student.

import (
	"regexp"
	"slices"
)

var (
	// statistic matches a row's caption, after normalizeHeading.
	statistic = regexp.MustCompile(`^(` +
		`(class|course|section|grand|sub)?(totals?|sum|average|avg|mean|median)(points|scores?|marks|grade)?|` +
		`(max|min|maximum|minimum|highest|lowest|full|possible)(points|pts|scores?|marks|grade|possible)|` +
		`maximum|minimum|highest|lowest|count|outof|pointspossible|pointsavailable|totalpossible|weights?|` +
		`(total|numberof)students|standarddeviation|std|stdd?ev|summe|gesamt|durchschnitt|mittelwert|` +
		`(班级|全班)?(合计|合計|总计|總計|小计|总分|平均|平均分|平均值|平均成绩|最高分|最低分|满分|中位数|标准差|及格率|总?人数)` +
		`)$`)
	statisticOrName = []string{"max", "min"}
)

// isStatistics reports whether a row has only captions such as "Total" where a student's name and ID would be.
func (r *Roster) isStatistics(labels []label) bool {
	for _, l := range labels {
		if !r.isCaption(l.text) {
			return false
		}
	}
	return len(labels) > 0
}

// isCaption reports whether a cell names a statistic.
func (r *Roster) isCaption(cell string) bool {
	caption := normalizeHeading(cell)
	if statistic.MatchString(caption) {
		return true
	}
	// "Max" and "Min" are names too. They are taken for captions only if the roster has IDs, because a student's row
	// would then have an ID as well, which is not a caption.
	return len(r.idColumns) > 0 && slices.Contains(statisticOrName, caption)
}
