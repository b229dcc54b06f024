package need

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
)

// spy records the first verdict on a test.
type spy struct {
	testing.TB
	verdicts []string
}

func (s *spy) Skip(...any)          { s.verdicts = append(s.verdicts, "skip") }
func (s *spy) Skipf(string, ...any) { s.Skip() }
func (s *spy) Fatal(...any)         { s.verdicts = append(s.verdicts, "fail") }

func TestOnlyARequiredToolFailsATest(t *testing.T) {
	if testing.Short() {
		t.Skip("-short skips every test that needs a tool")
	}
	verdict := func(mode string, err error) string {
		t.Setenv(variable, mode)
		s := &spy{TB: t}
		Tool(s, func() error { return err })
		return append(s.verdicts, "run")[0]
	}
	missing := errors.New("missing")
	assert.Equal(t, []string{"skip", "skip"}, []string{verdict("", nil), verdict("", missing)})
	assert.Equal(t, []string{"run", "skip"}, []string{verdict("optional", nil), verdict("optional", missing)})
	assert.Equal(t, []string{"run", "fail"}, []string{verdict("required", nil), verdict("required", missing)})
}
