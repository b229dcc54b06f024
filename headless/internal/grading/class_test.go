package grading

// This test makes up classes, and knows who wrote each file.

import (
	"bytes"
	"encoding/csv"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"github.com/xuri/excelize/v2"

	"controllerscope/core/course/exercise"
	"controllerscope/headless/internal/grading/lms"
)

// similarNames has given and family names that are easily confused with each other, or with a heading.
var similarNames = [][2]string{
	{"Li", "Nan"}, {"Lin", "An"}, {"Li", "Yang"}, {"Yang", "Li"}, {"Hùng", "Nguyễn"}, {"Hưng", "Nguyễn"},
	{"Sam", "Carter"}, {"Samuel", "Ortiz"}, {"Sam", "Ortiz"}, {"Sid", "Rao"}, {"Łukasz", "Nowak"},
	{"Xiaoming", "Wang"}, {"Wei", "Wang"}, {"Wei", "Wang"}, {"Ada", "Lovelace"}, {"Dana", "Reyes"},
}

type classmate struct {
	given, family, id string
	typed             string // empty if they submit nothing
	points            int
}

func (c classmate) name() string { return c.given + " " + c.family }

type madeUpClass struct {
	*rand.Rand
	enrolled, outsiders []classmate
}

func oneOf[T any](random *rand.Rand, choices ...T) T { return choices[random.IntN(len(choices))] }

func makeUpClass(seed uint64) madeUpClass {
	c := madeUpClass{Rand: rand.New(rand.NewPCG(seed, 0))}
	var people []classmate
	for i, k := range c.Perm(len(similarNames))[:10] {
		name := similarNames[k]
		people = append(people, classmate{name[0], name[1], fmt.Sprint(202700012340 + i), "", i % 4})
	}
	c.enrolled, c.outsiders = people[:8], people[8:]
	for i, p := range people {
		bare := strings.NewReplacer("ù", "u", "ư", "u", "ễ", "e", "Ł", "L", "Xiaoming", "Xiao Ming").Replace(p.name())
		typed := oneOf(c.Rand, "", p.name(), p.name(), p.id, p.name()+" ("+p.id+")", strings.ToUpper(p.name()), bare,
			p.family+" "+p.given, p.given, p.family, fmt.Sprintf("%02d", 1+c.IntN(9)))
		// Nobody types what identifies someone else, or what someone else has typed.
		isTaken := slices.ContainsFunc(people, func(q classmate) bool { return strings.EqualFold(q.typed, typed) })
		isOthers := slices.ContainsFunc(c.enrolled, func(other classmate) bool {
			isName := strings.EqualFold(typed, other.name()) || strings.EqualFold(typed, other.family+" "+other.given)
			return other.id != p.id && (isName || typed == "Hung Nguyen" && other.family == "Nguyễn")
		})
		if isOwn := i < len(c.enrolled) && typed == p.name(); !isTaken && (isOwn || !isOthers) {
			people[i].typed = typed
		}
	}
	return c
}

// table returns the roster, with title rows, blank rows and columns that identify nobody.
func (c madeUpClass) table() [][]string {
	type column struct {
		heading string
		cell    func(row int) string
	}
	partner := func(row int) classmate { return c.enrolled[row^1] }
	columns := oneOf(c.Rand,
		[]column{{"Name", func(row int) string { return c.enrolled[row].name() }}},
		[]column{
			{"Last name", func(row int) string { return c.enrolled[row].family }},
			{"First name", func(row int) string { return c.enrolled[row].given }},
		})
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
	rows := oneOf(c.Rand, nil, [][]string{{"Class list"}, {}}, [][]string{{"Email", "king@example.edu"}},
		[][]string{{"Course", "CS 101"}, {"Term", "Spring"}})
	for row := -1; row < len(c.enrolled); row++ {
		if row > 0 && c.IntN(4) == 0 {
			rows = append(rows, nil)
		}
		cells := make([]string, len(columns))
		for i, column := range columns {
			if cells[i] = column.heading; row >= 0 {
				cells[i] = column.cell(row)
			}
		}
		rows = append(rows, cells)
	}
	return rows
}

func (c madeUpClass) roster(t *testing.T) string {
	var file bytes.Buffer
	if c.IntN(2) == 0 {
		require.NoError(t, csv.NewWriter(&file).WriteAll(c.table()))
		return file.String()
	}
	book := excelize.NewFile()
	for i, row := range c.table() {
		for k, cell := range row {
			var value any = cell
			if number, err := strconv.Atoi(cell); err == nil {
				value = number
			}
			require.NoError(t, book.SetCellValue("Sheet1", fmt.Sprintf("%c%d", 'A'+k, i+1), value))
		}
	}
	require.NoError(t, book.Write(&file))
	return file.String()
}

func TestScoreLandsInItsAuthorsRowOrNowhere(t *testing.T) {
	skipFailover := func(s *exercise.Submission) { s.Work["failover"].Parts["elect"] = nil }
	editsByPoints := [][]edit{{skipFailover, skipOffline}, {skipFailover}, {skipOffline}, nil}
	for seed := range uint64(40) {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			class := makeUpClass(seed)
			var files []lms.File
			for _, p := range slices.Concat(class.enrolled, class.outsiders) {
				if p.typed != "" {
					files = append(files, submit(t, p.typed, editsByPoints[p.points]...))
				}
			}
			output := format(t, grade(t, testOptions(t, class.roster(t)), files...))
			table := strings.TrimPrefix(string(output[gradebookFile]), "\ufeff")
			gradebook, err := csv.NewReader(strings.NewReader(table)).ReadAll()
			require.NoError(t, err)
			require.Len(t, gradebook, 1+len(class.enrolled), "a row vanished")
			for i, p := range class.enrolled {
				row := gradebook[1+i]
				require.Contains(t, row, p.id)
				hasNamesake := slices.ContainsFunc(class.enrolled, func(other classmate) bool {
					return other.id != p.id && other.name() == p.name()
				})
				if score := row[len(row)-1]; score != "" {
					require.True(t, p.typed != "" && score == strconv.Itoa(p.points), "%+v got another's %s", p, score)
				} else {
					isCertain := strings.Contains(p.typed, p.id) || p.typed == p.name() && !hasNamesake
					require.False(t, isCertain, "%+v has no score", p)
					require.Contains(t, string(output[problemsFile]), ","+p.name()+" ("+p.id+"),")
				}
			}
		})
	}
}
