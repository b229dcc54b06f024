package lesson

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// A lesson's recap must be present and include its final item.
func TestValidateRecap(t *testing.T) {
	recap := Recap{Points: [3]string{"a", "b", "c"}, Kafka39: "d", KRaft: "e"}
	assert.NoError(t, recap.validate())

	const want = "incomplete recap; add ## recap with three items, then **3.9** and **KRaft**"
	assert.EqualError(t, (*Recap)(nil).validate(), want)
	recap.KRaft = ""
	assert.EqualError(t, recap.validate(), want)
}
