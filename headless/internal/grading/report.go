package grading

// This file computes class statistics and renders them as a self-contained HTML page.

import (
	"bytes"
	_ "embed"
	"html/template"
	"regexp"
	"slices"
)

//go:embed report.html
var reportTemplate string

type reportPage struct {
	*Results
	Language              string
	Graded                int
	InGradebook, Enrolled int // only with a roster
	Mean, Median          float64
	Histogram             []bucket
	Exercises             []exerciseSummary
	MostMissed            []*questionSummary
	SkippedParts          []partSummary
}

// bucket counts the scores in a range of ten percentage points.
type bucket struct {
	From, Count int
	Height      int // in percent of the tallest bucket
}

type exerciseSummary struct {
	Number                      int
	Title                       string
	Started, Perfect, MaxPoints int
	Mean, FirstMean             float64 // over all graded students
}

func (r *Results) htmlReport() ([]byte, error) {
	graded := r.graded()
	page := reportPage{Results: r, Language: r.options.Language, Graded: len(graded)}
	if roster := r.options.Roster; roster != nil {
		page.InGradebook, _ = r.countScores()
		page.Enrolled = len(roster.Students)
	}
	if len(graded) > 0 {
		page.Mean, page.Median = meanAndMedian(graded)
		page.Histogram = histogram(graded)
		page.Exercises = r.summarizeExercises()
		page.MostMissed = r.mostMissed()
		page.SkippedParts = r.skippedParts()
	}
	functions := template.FuncMap{"text": r.text, "percent": percent, "code": formatCode}
	var html bytes.Buffer
	err := template.Must(template.New("").Funcs(functions).Parse(reportTemplate)).Execute(&html, page)
	return html.Bytes(), err
}

func (r *Results) graded() []*Student {
	return slices.DeleteFunc(slices.Clone(r.Students), func(s *Student) bool { return s.Status != Graded })
}

func meanAndMedian(graded []*Student) (mean, median float64) {
	var points []int
	sum := 0
	for _, s := range graded {
		points = append(points, *s.Points)
		sum += *s.Points
	}
	slices.Sort(points)
	n := len(points)
	return float64(sum) / float64(n), float64(points[(n-1)/2]+points[n/2]) / 2
}

func histogram(graded []*Student) []bucket {
	var counts [10]int
	for _, s := range graded {
		counts[min(percent(*s.Points, s.MaxPoints)/10, len(counts)-1)]++
	}
	var buckets []bucket
	for i, count := range counts {
		buckets = append(buckets, bucket{From: 10 * i, Count: count, Height: percent(count, slices.Max(counts[:]))})
	}
	return buckets
}

func (r *Results) summarizeExercises() []exerciseSummary {
	var summaries []exerciseSummary
	graded := r.graded()
	for i, e := range r.exercises {
		summary := exerciseSummary{Number: i + 1, Title: r.exerciseTitle(i), MaxPoints: e.Points()}
		sum, firstSum := 0, 0
		for _, s := range graded {
			score := s.Exercises[i]
			sum += score.Points
			firstSum += score.firstPoints
			if score.parts != nil {
				summary.Started++
			}
			if score.Points == score.MaxPoints {
				summary.Perfect++
			}
		}
		summary.Mean = float64(sum) / float64(len(graded))
		summary.FirstMean = float64(firstSum) / float64(len(graded))
		summaries = append(summaries, summary)
	}
	return summaries
}

// percent rounds to the nearest integer.
func percent(part, whole int) int { return (100*part + whole/2) / max(whole, 1) }

var codeSpan = regexp.MustCompile("`([^`]+)`")

// formatCode converts Markdown to HTML whose only markup is code spans.
func formatCode(markdown string) template.HTML {
	return template.HTML(codeSpan.ReplaceAllString(template.HTMLEscapeString(plainText(markdown)), "<code>$1</code>"))
}
