package diagram

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

// Broker 2 leads only orders-1, but its failure also shrinks the ISR of orders-0, which is the last write.
func TestLookupsIncludeAWriteToASimilarZnode(t *testing.T) {
	const shown, written = "/brokers/topics/orders/partitions/1/state", "/brokers/topics/orders/partitions/0/state"
	recorded := play(t, withOrders, "broker kill 2; run", 0).Trace()
	last := -1
	for _, event := range slices.Backward(recorded.Events) {
		if len(writesOf(event)) > 0 {
			last = event.Index
			break
		}
	}
	show := Show{Znodes: words(shown), Partitions: words("orders-1")}
	assert.Equal(t, []Lookup{{Path: shown}, {Path: written}}, builderFor(t, recorded, "en").Lookups(last-1, last, show))
}
