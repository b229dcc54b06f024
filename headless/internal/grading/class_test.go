package grading

// This test makes up classes, grades them for two weeks, and knows who wrote each file.

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"controllerscope/headless/internal/grading/lms"
	"controllerscope/headless/testkit/testsize"
)

// similarNames has given and family names that are easily confused with each other, or with a heading.
var similarNames = [][2]string{
	{"Li", "Nan"}, {"Lin", "An"}, {"Li", "Yang"}, {"Yang", "Li"}, {"Hùng", "Nguyễn"}, {"Hưng", "Nguyễn"},
	{"Sam", "Carter"}, {"Samuel", "Ortiz"}, {"Sam", "Ortiz"}, {"Sid", "Rao"}, {"Łukasz", "Nowak"},
	{"Xiaoming", "Wang"}, {"Ada", "Lovelace"}, {"Dana", "Reyes"},
}

type classmate struct{ given, family, id string }

func (c classmate) name() string { return c.given + " " + c.family }

func (c classmate) nickname() string { return c.given + "y " + c.family }

func (c classmate) unknownID() string { return c.id[:len(c.id)-1] }

type madeUpClass struct {
	*rand.Rand
	enrolled, outsiders []classmate
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

func makeUpClass(seed uint64) madeUpClass {
	c := madeUpClass{Rand: rand.New(rand.NewPCG(seed, 0))}
	people := []classmate{{"Wei", "Wang", "202700012338"}, {"Wei", "Wang", "202700012339"}}
	for i, k := range c.Perm(len(similarNames))[:8] {
		people = append(people, classmate{similarNames[k][0], similarNames[k][1], fmt.Sprint(202700012340 + i)})
	}
	c.enrolled, c.outsiders = people[:8], people[8:]
	c.Shuffle(len(c.enrolled), func(i, k int) { people[i], people[k] = people[k], people[i] })
	return c
}

// mistypedID returns nobody's ID, or a classmate's that differs in one digit. That is not one whose name the grader
// could take for p's: a namesake's or, if p is not on the roster, that of someone who shares a word with them.
func (c madeUpClass) mistypedID(p classmate) string {
	other := oneOf(c.Rand, c.enrolled...)
	isInOthers := func(word string) bool { return word == other.given || word == other.family }
	isNamesake := isInOthers(p.given) && isInOthers(p.family)
	isAlike := isInOthers(p.given) || isInOthers(p.family)
	if other.unknownID() != p.unknownID() || isNamesake || isAlike && !slices.Contains(c.enrolled, p) {
		return p.unknownID()
	}
	return other.id
}

// hasRelative reports whether someone else in the class has p's family name, in either place.
func (c madeUpClass) hasRelative(p classmate) bool {
	return slices.ContainsFunc(c.enrolled, func(other classmate) bool {
		return other != p && (other.family == p.family || other.given == p.family)
	})
}

// typedName returns what someone types this week, or "" if they submit nothing. That may fit their namesakes too, but
// never someone else instead of them, which no grader could tell.
func (c madeUpClass) typedName(p classmate) string {
	bare := strings.NewReplacer("ù", "u", "ư", "u", "ễ", "e", "Ł", "L", "Xiaoming", "Xiao Ming").Replace(p.name())
	typed := oneOf(c.Rand, "", p.name(), p.name(), p.id, p.name()+" ("+p.id+")", strings.ToUpper(p.name()), bare,
		p.family+" "+p.given, p.given, p.family, fmt.Sprintf("%02d", 1+c.IntN(9)),
		p.name()+" "+p.id, p.nickname()+" "+p.id, p.name()+" "+c.mistypedID(p), p.nickname()+" "+c.mistypedID(p))
	isOthers := slices.ContainsFunc(c.enrolled, func(other classmate) bool {
		isName := strings.EqualFold(typed, other.name()) || strings.EqualFold(typed, other.family+" "+other.given)
		return other.name() != p.name() && (isName || typed == "Hung Nguyen" && other.family == "Nguyễn")
	})
	if isOthers && (typed != p.name() || !slices.Contains(c.enrolled, p)) {
		return ""
	}
	return typed
}

// madeUpFile is a submission, with the truth about it.
type madeUpFile struct {
	lms.File
	author classmate
	typed  string
	points int
}

// submit returns a week's folder, in which some have a halfway file too, and some have renamed theirs.
func (c madeUpClass) submit(t *testing.T, assignment string) (files []madeUpFile) {
	course, people, uses := testOptions(t, "").Course, slices.Concat(c.enrolled, c.outsiders), map[string]int{}
	for _, i := range c.Perm(len(people)) {
		typed := c.typedName(people[i])
		for range oneOf(c.Rand, 1, 1, 2) * min(len(typed), 1) {
			s, points := solve(t, course, assignment, "fall", typed), 0
			for _, id := range course.Assignment(assignment).Exercises {
				if c.IntN(2) == 0 {
					points += course.Exercise(id).Points()
				} else {
					s.Work[id] = course.Exercise(id).Variant("fall", typed).EmptyWork()
				}
			}
			name := oneOf(c.Rand, typed+"-"+assignment, typed, "homework")
			uses[name]++
			if uses[name] > 1 {
				name += fmt.Sprintf(" (%d)", uses[name]-1)
			}
			file := lms.File{Path: "submissions/" + name + ".json", Data: s.JSON()}
			files = append(files, madeUpFile{file, people[i], typed, points})
		}
	}
	return files
}

// table returns the roster, with columns that identify nobody.
func (c madeUpClass) table() (rows [][]string) {
	type column struct {
		heading string
		cell    func(row int) string
	}
	partner := func(row int) classmate { return c.enrolled[row^1] }
	name := func(row int) string { return c.enrolled[row].name() }
	family := func(row int) string { return c.enrolled[row].family }
	given := func(row int) string { return c.enrolled[row].given }
	columns := oneOf(c.Rand, []column{{"Name", name}}, []column{{"姓名 Name", name}},
		[]column{{"Last name", family}, {"First name", given}}, []column{{"Surname", family}, {"Forename", given}})
	columns = append(columns, column{"Student ID", func(row int) string { return c.enrolled[row].id }})
	for _, extra := range []column{
		{"No.", func(row int) string { return strconv.Itoa(row + 1) }},
		{"Lab partner", func(row int) string { return partner(row).given }},
		{"Nickname", func(row int) string { return map[bool]string{true: "Sid"}[row == 5] }},
		{"Tutor", func(row int) string { return c.outsiders[min(row, 1)].name() }},
	} {
		if c.IntN(2) == 0 {
			columns = slices.Insert(columns, c.IntN(len(columns)+1), extra)
		}
	}
	// One of the namesakes has their name as an alias.
	namesake := slices.IndexFunc(c.enrolled, func(p classmate) bool { return p.name() == "Wei Wang" })
	alias := oneOf(c.Rand, "Wei Wang", "Wang Wei")
	columns = append(columns, column{"Alias", func(row int) string { return map[int]string{namesake: alias}[row] }})
	for row := -1; row < len(c.enrolled); row++ {
		cells := make([]string, len(columns))
		for i, column := range columns {
			cells[i] = column.heading
			if row >= 0 {
				cells[i] = column.cell(row)
			}
		}
		rows = append(rows, cells)
	}
	return rows
}

// save returns a table as a CSV file or a workbook, with title rows and blank rows.
func (c madeUpClass) save(t *testing.T, table [][]string) string {
	rows := oneOf(c.Rand, nil, [][]string{{"Class list"}, {}}, [][]string{{"Email", "king@example.edu"}},
		[][]string{{"Course", "CS 101"}, {"Term", "Spring"}})
	for i, row := range table {
		if i > 1 && c.IntN(4) == 0 {
			rows = append(rows, nil)
		}
		rows = append(rows, row)
	}
	var file bytes.Buffer
	if c.IntN(2) == 0 {
		require.NoError(t, csv.NewWriter(&file).WriteAll(rows))
		return file.String()
	}
	book := excelize.NewFile()
	for i, row := range rows {
		for k, cell := range row {
			var value any = cell
			if number, err := strconv.Atoi(cell); err == nil {
				value = number
			}
			address, err := excelize.CoordinatesToCellName(k+1, i+1)
			require.NoError(t, err)
			require.NoError(t, book.SetCellValue("Sheet1", address, value))
		}
	}
	require.NoError(t, book.Write(&file))
	return file.String()
}

// instructor keeps one roster, knows who wrote each file, and does just what the messages say.
type instructor struct {
	madeUpClass
	roster       [][]string
	matchColumns []string
	files        []madeUpFile // this week's
}

func (in *instructor) file(path string) madeUpFile {
	return in.files[slices.IndexFunc(in.files, func(f madeUpFile) bool { return f.Path == path })]
}

var cellToPut = regexp.MustCompile(`put “([^”]+)” in a new column`)

// follow reports whether there was any advice to follow.
func (in *instructor) follow(results *Results) (hasFollowed bool) {
	var discarded []string
	for _, s := range results.Students {
		for _, p := range s.problems {
			if p.Kind == Missing || p.Kind == Unconfirmed {
				continue
			}
			author, advice := in.file(p.File).author, cellToPut.FindStringSubmatch(p.Message)
			row := slices.Index(in.enrolled, author)
			switch {
			case p.Kind == Duplicate && author.id == s.ID:
				if strings.Contains(p.Message, "keep only the one") && p.File != s.Sources[0].File {
					discarded = append(discarded, p.File)
				}
			case row >= 0 && advice != nil:
				heading := fmt.Sprint("File ", len(in.matchColumns))
				for i := range in.roster {
					in.roster[i] = append(in.roster[i], map[int]string{0: heading, 1 + row: advice[1]}[i])
				}
				in.matchColumns, hasFollowed = append(in.matchColumns, heading), true
			}
		}
	}
	in.files = slices.DeleteFunc(in.files, func(f madeUpFile) bool { return slices.Contains(discarded, f.Path) })
	return hasFollowed || discarded != nil
}

// grade checks that every score in the gradebook is from a file of its student's, and returns the scores by ID.
func (in *instructor) grade(t *testing.T, assignment string) (*Results, map[string]string) {
	var files []lms.File
	for _, f := range in.files {
		files = append(files, f.File)
	}
	options := testOptions(t, in.save(t, in.roster), in.matchColumns...)
	options.Assignment = assignment
	options.Class = new("fall")
	results := grade(t, options, files...)
	output, scores := format(t, results), map[string]string{}
	table := strings.TrimPrefix(string(output[gradebookFile]), "\ufeff")
	gradebook, err := csv.NewReader(strings.NewReader(table)).ReadAll()
	require.NoError(t, err)
	require.Len(t, gradebook, 1+len(in.enrolled), "a row vanished")
	for i, p := range in.enrolled {
		row := gradebook[1+i]
		require.Contains(t, row, p.id)
		if scores[p.id] = row[len(row)-1]; scores[p.id] == "" {
			require.Contains(t, string(output[problemsFile]), ","+p.name()+" ("+p.id+"),")
			continue
		}
		source := in.file(results.Students[i].Sources[0].File)
		require.Equal(t, p, source.author, "the score of %s", source.Path)
		require.Equal(t, strconv.Itoa(source.points), scores[p.id])
	}
	return results, scores
}

func TestScoreLandsInItsAuthorsRowOrNowhere(t *testing.T) {
	if testing.Short() {
		t.Skip("grades dozens of classes")
	}
	for seed := range testsize.Pick[uint64](10, 40, 400) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			class := makeUpClass(seed)
			in := instructor{madeUpClass: class, roster: class.table(), matchColumns: []string{"Alias"}}
			for _, assignment := range []string{"week-1", "week-2"} {
				in.files = class.submit(t, assignment)
				results, scores := in.grade(t, assignment)
				for i, p := range class.enrolled {
					isCertain := func(f madeUpFile) bool {
						isOwnName := f.typed == p.name() && p.given != "Wei"
						mayBeRelative := strings.HasPrefix(f.typed, p.nickname()) && class.hasRelative(p)
						return f.author == p && (isOwnName || strings.Contains(f.typed, p.id) && !mayBeRelative)
					}
					if slices.ContainsFunc(in.files, isCertain) {
						require.Contains(t, []Status{Graded, Duplicate}, results.Students[i].Status, "%+v", p)
					}
				}
				for round := 0; in.follow(results); round++ {
					require.Less(t, round, 3, "the advice leads nowhere")
					results, scores = in.grade(t, assignment)
				}
				for _, f := range in.files {
					require.True(t, scores[f.author.id] != "" || slices.Contains(class.outsiders, f.author),
						"no advice has led to a score for %s: %v", f.Path, results.Problems)
				}
			}
		})
	}
}
