package spelling

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestDistance(t *testing.T) {
	for pair, want := range map[[2]string]int{
		{"", ""}: 0, {"", "abc"}: 3, {"abc", ""}: 3, {"kitten", "sitting"}: 3, {"isr", "irs"}: 1, {"abcd", "badc"}: 2,
	} {
		assert.Equal(t, want, Distance(pair[0], pair[1]), pair)
	}
}

func TestHint(t *testing.T) {
	names := []string{"context", "controller", "leader_epoch", "up"}
	for word, want := range map[string]string{
		"contxt":      "did you mean context?",
		"ctx":         "did you mean context?",
		"ctl":         "did you mean controller?",
		"LeaderEpoch": "did you mean leader_epoch?",
		"epoch":       "did you mean leader_epoch?",
		"upp":         "did you mean up?",
		"x":           "expected context, controller, leader_epoch or up",
		"":            "expected context, controller, leader_epoch or up",
	} {
		assert.Equal(t, want, Hint(word, names).Error(), word)
	}
	hint := Hint("BrokerResumed", []string{"BrokerRegistered", "ResumeBroker"})
	assert.Equal(t, "did you mean ResumeBroker?", hint.Error())
	assert.Equal(t, "是不是想输入 ResumeBroker？", hint.Text("zh"))
}
