package zkensemble

import "testing"

// ForTest starts real ZooKeeper servers and stops them when the test ends. It skips the test under
// -short and fails it if the servers cannot start.
func ForTest(t testing.TB, o Options) *Ensemble {
	t.Helper()
	if testing.Short() {
		t.Skip("needs a real ZooKeeper")
	}
	e, err := Start(o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := e.Stop(); err != nil {
			t.Error(err)
		}
	})
	return e
}
