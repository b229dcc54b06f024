package modelcheck

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"controllerscope/core/locale"
)

func rowsOf(t *testing.T, result Result) []Row {
	catalog, err := locale.Load("en")
	require.NoError(t, err)
	rows := result.Rows(catalog)
	require.NotRegexp(t, `modelcheck\.|scene\.|\{[a-z]+\}`, fmt.Sprint(rows, result.Summary(catalog)))
	return rows
}

// checkRows finds the violation again, from the rows alone.
func checkRows(t *testing.T, source string, result Result) {
	var controllers []string // their roles in the latest row, which end in their epochs
	var decisions []int64    // the history of /decision
	var isIdle, isShared bool
	holders, highest, faults, rows := map[string]string{}, "", 0, rowsOf(t, result)
	for i, row := range rows {
		if row.Call != "" {
			call := "zk." + result.Steps[i-1].Op.Kind.String()
			assert.Contains(t, strings.Split(source, "\n")[row.Line-1], call, "the line is not that of a helper")
			assert.Contains(t, []int{0, row.Line}, rows[i-1].Brokers[row.Actor].Line, "a broker goes on where it was")
		}
		if row.Kind == "fault" {
			faults++
		}
		controllers, isIdle = nil, true
		for _, b := range row.Brokers {
			isIdle = isIdle && b.Line == 0 && !strings.Contains(fmt.Sprint(b.Facts), "Queued")
			if b.State == "controller" {
				isShared = isShared || holders[b.Role] != "" && holders[b.Role] != b.Name
				controllers, holders[b.Role], highest = append(controllers, b.Role), b.Name, max(highest, b.Role)
			}
		}
		for _, znode := range row.Znodes {
			if epoch := epochOfDecision([]byte(znode.Value)); epoch != noEpoch {
				decisions = append(decisions, epoch)
			}
		}
	}
	assert.Equal(t, result.Bounds.Faults, faults)
	assert.True(t, map[Violation]bool{
		TwoControllers: len(controllers) == 2,
		NoController:   isIdle && len(controllers) == 0,
		Zombie:         isIdle && len(controllers) == 2,
		SharedEpoch:    isShared,
		OldEpoch:       isIdle && len(controllers) == 1 && controllers[0] < highest,
		StaleDecision:  !slices.IsSorted(decisions),
		LostDecision:   isIdle && len(controllers) == 1 && decisions == nil,
		Polling:        !isIdle,
		NeverIdle:      !isIdle,
	}[result.Violation])
}

func TestRowsShowTheRaceForTheEpoch(t *testing.T) {
	rows := rowsOf(t, Check(programs(t, "wrong")["epoch-race"], Stages, nil))
	var got []string
	for _, row := range rows {
		if strings.Contains(row.Call, "/controller_epoch") {
			got = append(got, fmt.Sprint(row.Actor, ": ", row.Call, " → ", row.Response, " ", row.Notes))
		} else if row.Kind == "fault" {
			got = append(got, row.Title, row.Brokers[0].Position, fmt.Sprint(row.Brokers[1].Events))
		}
	}
	assert.Equal(t, []string{
		`0: get /controller_epoch → "0" v0 []`,
		"Fault: an operator deletes /controller", "At line 20, in on_session", "[NodeDeleted]",
		`1: get /controller_epoch → "0" v0 []`,
		`0: set /controller_epoch "1" v0 → OK v1 [Controller epoch 1]`,
		`1: set /controller_epoch "1" v0 → BadVersion []`,
	}, got)
	assert.Equal(t, []ZnodeCell{
		{Path: "/controller", Value: `"1" v0 · owned by broker 1 · watched by brokers 0, 1`},
		{Path: "/controller_epoch", Value: `"1" v1`},
	}, rows[len(rows)-1].Znodes)
}

func TestHeadingAndAdviceFitTheViolation(t *testing.T) {
	for name, want := range map[string][2]string{
		"epoch-race":        {"no controller", "Which result made it give up"},
		"exists-is-loss":    {"no controller", "Which result made it give up"},
		"late-watch":        {"no controller", "What is it waiting for"},
		"check-then-create": {"two controllers at once", "convinced each of them"},
		"no-resign":         {"two controllers remain", "the one that was replaced"},
		"epoch-no-version":  {"two brokers share an epoch", "got that number"},
		"epoch-separate":    {"the controller has an old epoch", "order in which they got their epochs"},
		"unfenced":          {"an old decision replaces a newer one", "Look at the last write"},
		"never-writes":      {"the controller's decision is not stored", "Did its write succeed"},
		"polling":           {"a handler makes too many calls", "set a watch and return"},
		"fenced-deletes":    {"the cluster does not become idle", "steps that repeat"},
	} {
		rows := rowsOf(t, Check(programs(t, "wrong")[name], Stages, nil))
		assert.Equal(t, "Violation: "+want[0], rows[len(rows)-1].Title, name)
		assert.Contains(t, rows[len(rows)-1].Text, want[1], name)
	}
}

func TestBrokerStopsAtTheLineThatFails(t *testing.T) {
	for _, first := range []string{"pass", "zk.get('/c')"} {
		rows := rowsOf(t, Check("def on_session(me):\n "+first+"\n 1 // 0", 1, nil))
		assert.Equal(t, "At line 3, in on_session", rows[len(rows)-1].Brokers[0].Position)
	}
}
