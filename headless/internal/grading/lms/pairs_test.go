package lms

// These tests cover a typed name and ID that are not both as the roster has them.

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestIDNeedsAWordOfItsOwnersName(t *testing.T) {
	roster := parseRoster(t, "Name,Student ID,Username\nWilliam Thompson,20270108,wt\nEmma Thompson,20270109,emma\n"+
		"Ahmed Ali Hassan,20270113.0,ah\nOmar Hassan,20270114,oh\nAnn B Lee,00420,lee\n李娜,20270116,ln\n")
	for text, want := range map[string][]int{
		"Bill Thompson 20270108": {0}, "20270108 thompson": {0}, "Bill Thompson (20270108)": {0},
		"Bill Thompson wt": {0}, "Bill Thompson ２０２７０１０８": {0}, "Ahmed Hassan 20270113": {2}, "Annie Lee 420": {4},

		"Bill 20270108": nil, "Li Na 20270116": nil, "B Smith 00420": nil, // no word in common
		"Emma Thompson 20270108": nil, "Ahmed Hassan 20270114": nil, // the name fits another row better
		"William Thompson 20270180": nil, "Bill Thompson 120270108": nil, // nobody's ID
		"Ann Marie Lee": nil,
	} {
		assert.Equal(t, want, findName(roster, text), text)
	}
}

func TestAnInitialIsNoSharedWordInAnyAlphabet(t *testing.T) {
	roster := parseRoster(t, "Name,Student ID\nИван П Петров,20270108\nАнна Смирнова,20270109\n")
	assert.Empty(t, findName(roster, "Олег П Сидоров 20270108"))
	assert.Equal(t, []int{0}, findName(roster, "Ваня Петров 20270108"))
}

func TestNameDecidesIfTheRosterHasNoSuchIDs(t *testing.T) {
	for _, list := range []string{
		"Name\nLi Yang\nYang Li\n王伟\n王伟\n",
		"Name,Email\nLi Yang,a@x.edu\nYang Li,b@x.edu\n王伟,c@x.edu\n王伟,d@x.edu\n",
		"Name,Username\nLi Yang,lyang\nYang Li,yli2\n王伟,wang\n王伟,wang2\n",
		"Name,ID\nLi Yang,2.027E+11\nYang Li,2.027E+11\n王伟,2.027E+11\n王伟,2.027E+11\n",
		"Name,Phone\nLi Yang,5550000001\nYang Li,5550000002\n王伟,5550000003\n王伟,5550000004\n",
	} {
		for text, want := range map[string][]int{
			"Li Yang 20270001": {0}, "s1815 Yang Li": {1}, "20270003王伟": {2, 3}, "Li Yang Wu": nil, "Li 20270001": nil,
		} {
			assert.Equal(t, want, findName(parseRoster(t, list), text), "%s in %s", text, list)
		}
	}
	assert.Empty(t, findName(parseRoster(t, "Name,Email\nAda,a@x.edu\n"), "Ada b@x.edu"))
	assert.Empty(t, findName(parseRoster(t, "Name,Nummer\nAda,20270001\n"), "Ada 20270002"))
	assert.Empty(t, findName(parseRoster(t, "Name,ID\nAda,\nBob,2\n"), "Ada 1"), "the class has IDs")
}

func TestSettlingOneFileUnsettlesNoOther(t *testing.T) {
	const list = "Name,Note\nAda,\nBob,subs/Bobby-20270002-hw1.json\n王伟,20270003\n王伟,王伟 20270004\nEve,\n"
	for text, want := range map[string][]int{
		"Ada 20270001": {0}, "Bob 20270002": {1}, "王伟 20270003": {2}, "王伟 20270004": {3},
		"王伟 20270030": nil, "Ada 20270003": nil,
	} {
		assert.Equal(t, want, findName(parseRoster(t, list, "Note"), text), text)
	}
}

func TestIDDecidesIfTheRosterHasNoNames(t *testing.T) {
	roster := parseRoster(t, "Student ID\n1\n2\n")
	assert.Equal(t, []int{1}, findName(roster, "Ada Lovelace 2"))
	assert.Empty(t, findName(roster, "Ada Lovelace 12"))
	assert.Empty(t, roster.Find(moodleOwner("Group 2_7_assignsubmission_file/a.json")))
}

func TestStatisticsAreNotStudents(t *testing.T) {
	roster := parseRoster(t, "ID,Name,Quiz\n,Max points,10\n1,Total,5\n,Ada,6\nTotal,,11\n,Class average:,5.5\n"+
		",Max,6\n,合计,11\n")
	assert.Equal(t, []Person{{"Total", []string{"1"}}, {Name: "Ada"}}, roster.Students)
	assert.Len(t, roster.Source.Skipped, 5)

	roster = parseRoster(t, "Name,Quiz\nMax,5\nAverage,5\nAda,\n")
	gradebook, err := roster.Gradebook(labColumn(t, roster), Scores{MaxPoints: 3, Points: map[int]int{0: 2, 1: 3}})
	require.NoError(t, err)
	assert.Equal(t, "Name,Quiz,Lab\nMax,5,2\nAverage,5,\nAda,,3\n", string(gradebook))
}
