package lms

// These tests cover how names and accounts are matched with a roster.

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func findName(r *Roster, text string) []int { return r.FindName(text).Students }

func TestFindByName(t *testing.T) {
	roster := parseRoster(t, "First name,Last name,ID number\nJosé,de la Peña,s1\n三,张,s2\n伟,王,s3\n伟,王,s4\n"+
		"Li,Yang,s5\nYang,Li,s6\n")
	for text, want := range map[string][]int{
		"jose DE LA pena": {0}, "de la Pen\u0303a, José": {0}, "delapeñajosé": {0}, "Ｓ1": {0},
		"张三": {1}, "张　三": {1}, "三 张": {1},
		"王伟": {2, 3}, "王伟（s4）": {3}, "s3 王伟": {2}, "Li Yang": {4}, "Yang Li": {5},
		"s3-王伟": {2}, "王伟－s4": {3}, "s3王伟": {2}, "王伟s4": {3}, "s5_Li Yang": {4}, "s2-王伟": nil, "王伟s33": nil,
		"Peña": nil, "张三 s4": nil, "": nil, "?": nil,
	} {
		assert.Equal(t, want, findName(roster, text), text)
	}
}

func TestFindByAccount(t *testing.T) {
	roster := parseRoster(t, canvasRoster)
	assert.Equal(t, []int{0}, roster.Find(canvasAccounts("kingada_11_1_a.json")[0]), "11 is also Grace's SIS ID")
	assert.Empty(t, roster.Find(canvasAccounts("lovelaceada_13_1_a.json")[0]), "a namesake")
	assert.Equal(t, []int{1}, roster.Find(moodleOwner("Grace Hopper_11_assignsubmission_file/a.json")))
	assert.Equal(t, []int{1}, roster.Find(&Account{Person: Person{"Ada Lovelace", []string{"grace"}}}))

	account := func(id string) *Account {
		return &Account{Person: Person{"Ada King", []string{id}}, Key: blackboardKey + id}
	}
	blackboard := parseRoster(t, "Name,Username,Lab [Total Pts: 5 Score] |7\nAda King,a.king,\nBob,42,\n")
	assert.Empty(t, blackboard.Find(account("aking")))
	assert.Equal(t, []int{1}, blackboard.Find(account("0042")))

	namesakes := parseRoster(t, "Name,Benutzername\nAda King,ak1\nAda King,ak2\n")
	assert.Equal(t, []int{1}, namesakes.Find(&Account{Person: Person{"Ada King", []string{"ak2"}}}))
}

func TestFindByOtherSpelling(t *testing.T) {
	roster := parseRoster(t, "Name,ID\nŁukasz Đào,#0042\nSøren Kjær,7\nIşık Weiß,007\n"+
		"Anna Groß,a\nAnna Gross,b\nVăn Hùng,c\nVăn Hưng,d\n王伟,e\n")
	for text, want := range map[string][]int{
		"Lukasz Dao": {0}, "Soren Kjaer": {1}, "ISIK WEISS": {2},
		"42": {0}, "#042": {0}, "Lukasz Dao 42": {0}, "7": {1}, "007": {2}, "07": {1, 2},
		"Anna Groß": {3}, "Anna Gross": {4}, "văn hưng": {6}, "Van Hung": {5, 6},
		"Wang Wei": nil, "王薇": nil, "0": nil,
	} {
		assert.Equal(t, want, findName(roster, text), text)
	}
}

func TestSpellingsDifferOnOneSideOnly(t *testing.T) {
	roster := parseRoster(t, "Name\nNguyễn Văn Hùng\nLi Nan\nWang Xiaoming\nSeán O'Brien\nJose Núñez\n")
	for text, want := range map[string][]int{
		"Nguyễn Văn Hung": {0}, "Nguyễn Văn Hưng": nil, "Linan": {1}, "Lin An": nil, "An Lin": nil,
		"Xiao Ming Wang": {2}, "Sean OBrien": {3}, "José Núñez": {4}, "José Nunez": nil,
	} {
		assert.Equal(t, want, findName(roster, text), text)
	}
}

func TestFamilyNameFirstDoesNotSwapStudents(t *testing.T) {
	roster := parseRoster(t, "Name;ID\nLi, Yang;1\nYang, Li;2\n")
	for text, want := range map[string][]int{"Li, Yang": {0}, "Yang，Li": {1}, "Li Yang": {0, 1}, "Li Yang 2": {1}} {
		assert.Equal(t, want, findName(roster, text), text)
	}
}

func TestOnlyNamedColumnsMatch(t *testing.T) {
	const list = "Name,ID,Group,Alias\n李娜,1,A,Li Na\n王伟,2,A,\n王伟,3,B,王伟\nBob,4,A,\nRob,5,A,Bob\n"
	for text, want := range map[string][2][]int{ // without and with the columns
		"li na": {nil, {0}}, "Na Li": {nil, {0}}, "王伟 B": {nil, {2}}, "A": {nil, {0, 1, 3, 4}},
		"王伟": {{1, 2}, {1, 2}}, "Bob": {{3}, {3, 4}}, "王伟 2": {{1}, {1}},
	} {
		got := [2][]int{findName(parseRoster(t, list), text), findName(parseRoster(t, list, "alias", "c:C"), text)}
		assert.Equal(t, want, got, text)
	}
}

func TestAliasOutranksNothing(t *testing.T) {
	const list = "Name,ID,Alias\nVăn Hùng,1,Van Hung\nVăn Hưng,2,\nAda King,3,4\nBob Roe,4,King Ada\n"
	roster := parseRoster(t, list, "Alias")
	for text, want := range map[string][]int{
		"Van Hung": {0, 1}, "4": {2, 3}, "King Ada": {2, 3}, "Ada King": {2}, "Văn Hưng": {1},
	} {
		assert.Equal(t, want, findName(roster, text), text)
	}
	assert.Equal(t, []int{2, 3}, roster.Find(&Account{Person: Person{IDs: []string{"4"}}}))
	directory := roster.NewDirectory()
	assert.Equal(t, []int{0, 1}, directory.Namesakes("Van Hung"))
}

func TestFamilyNameAloneIsNoName(t *testing.T) {
	for _, list := range []string{
		"ID,Surname,Prénom\n1,James,Olivia\n2,Carter,James\n", "ID,Surname,First name\n1,James,\n2,Carter,James\n",
	} {
		roster := parseRoster(t, list)
		assert.Empty(t, findName(roster, "James"))
		assert.Equal(t, []int{0}, findName(roster, "James (1)"))
		assert.Equal(t, []int{0}, findName(parseRoster(t, list, "Surname"), "James"))
	}
}

func TestMatchNamesItsColumns(t *testing.T) {
	roster := parseRoster(t, "ID,Last name,First name,Email,Email,\n7,King,Ada,a@x.edu,a@y.org,Addy\n", "F:F")
	assert.Equal(t, []string{"ID", "Last name", "First name", "Email", "F:F"}, roster.Source.Columns)
	for text, want := range map[string][]string{
		"7": {"ID"}, "Ada King 7": {"ID", "Last name", "First name"}, "a@y.org": {"Email"}, "Addy": {"F:F"}, "Bob": nil,
	} {
		assert.Equal(t, want, roster.FindName(text).Columns, text)
	}
}

func TestNumberUnderAnUnknownHeadingNeedsTheName(t *testing.T) {
	const list = "Name,Locker\n王伟,1001\n王伟,1002\n"
	assert.Empty(t, findName(parseRoster(t, list), "1002"))
	assert.Equal(t, []int{1}, findName(parseRoster(t, list), "1002王伟"))
	assert.Equal(t, []int{1}, findName(parseRoster(t, list, "Locker"), "1002"))
	assert.Equal(t, []int{1}, findName(parseRoster(t, "Numéro\n1001\n1002\n"), "1002"))
}

func TestClosest(t *testing.T) {
	candidates := map[int]Outline{}
	for i, name := range []string{"Müller, Zoë", "Grace Brewster Murray Hopper", "李娜", "Zoe Miller", "Alan Turing"} {
		candidates[i] = NewOutline(name)
	}
	for name, want := range map[string][]int{
		"Zoe Mueller": {0, 3}, "Zoe Miler": {3, 0}, "Grace Hopper": {1}, "Alan M. Turing": {4}, "Li Na": {2},
		"Ada Lovelace": nil, "?": nil,
	} {
		assert.Equal(t, want, Closest(name, candidates), name)
	}
}
