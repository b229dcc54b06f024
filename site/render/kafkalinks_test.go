//go:build slow

package render

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestKafkaURLsPointAtDeclarations(t *testing.T) {
	const file = "https://github.com/apache/kafka/blob/2.8.2/core/src/main/scala/kafka/controller/KafkaController.scala"
	require.Equal(t, file+"#L1560", KafkaURL("KafkaController.processBrokerChange"))
	require.Equal(t, file+"#L1560", stepSourceURL("KafkaController.processBrokerChange"))

	require.Empty(t, KafkaURL("KafkaController.unlisted"))
	require.Equal(t, file+"#L71", stepSourceURL("KafkaController.unlisted"))
	require.Empty(t, stepSourceURL("Unlisted.elect"))
	require.Empty(t, stepSourceURL(""))
}
