package exercise

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// This file tests which options keep their order and which typed answers are accepted.

func TestAreNumbered(t *testing.T) {
	assert.True(t, areNumbered([]string{"broker-0", "broker-1", "broker-10"}))
	assert.False(t, areNumbered([]string{"broker-0", "orders-1"}))
	assert.False(t, areNumbered([]string{"leader", "follower"}))
}

func TestNumbersMayBeLabeled(t *testing.T) {
	key := answerKey{control: textControl, want: "1"}
	for answer, want := range map[string]bool{
		"Broker 1": true, "broker1": true, "epoch 1": true, "broker 11": false, "not broker 1": false,
	} {
		assert.Equal(t, want, key.accepts(answer), answer)
	}
}

func TestAnswersFromChineseInputMethods(t *testing.T) {
	for want, answers := range map[string]map[string]bool{
		"11":       {"１１": true, "Ｂｒｏｋｅｒ　１１": true, "１ １": false, "1个1": false},
		"9":        {"9个": true, "９ 次。": true, "9 个 Broker": true, "9条通知": true, "9万": false, "9个以上": false},
		"-1":       {"－１": true, "１": false},
		"[1,2]":    {"［１，２］": true, "1号、2号": true, "2号、1号": false},
		"orders-0": {"ｏｒｄｅｒｓ－０": true},
	} {
		key := answerKey{control: textControl, want: want}
		for answer, accepted := range answers {
			assert.Equal(t, accepted, key.accepts(answer), answer)
		}
	}
}
