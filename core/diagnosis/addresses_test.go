package diagnosis

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestNonroutableAddressIsAProblemEvenOnOneMachine(t *testing.T) {
	for host := range strings.FieldsSeq("0 00 0.0 0.0.0 0.0.0.0 000.0.0.0 0x0 :: ::0 0:0:0:0:0:0:0:0 ::%1 " +
		"::ffff:0.0.0.0 ::ffff:0:0 9092 224.0.0.1 ff02::1 255.255.255.255") {
		for _, cluster := range []*fixture{base(), brokers(1)} {
			report := cluster.register(1, "PLAINTEXT", host, "").diagnose(t)
			assert.Equal(t, HasProblems, report.Status, host)
			require.Len(t, report.Findings, 1, host)
			assert.Equal(t, "Broker 1 advertises an address that no other machine can use", report.Findings[0].Title)
			assert.Equal(t, []string{"/brokers/ids/1"}, report.Findings[0].Evidence)
		}
	}
}

func TestLoopbackIsARisk(t *testing.T) {
	for host := range strings.FieldsSeq("LOCALHOST localhost. localhost.localdomain localhost6 kafka.localhost " +
		"ip6-loopback 127.1 127.0.1 127.255.0.9 127.000.000.001 2130706433 0x7f000001 0x7f.1 017700000001 " +
		"0:0:0:0:0:0:0:1 ::1%lo ::ffff:127.0.0.1 ::ffff:7f00:1") {
		assert.Equal(t, "loopbackAddress[4]", outlineRisks(base().register(4, "PLAINTEXT", host, "").diagnose(t)), host)

		local := brokers(1).register(1, "PLAINTEXT", host, "").register(2, "PLAINTEXT", "localhost", "")
		assert.Equal(t, "loopbackAddress[1 2]", outlineRisks(local.diagnose(t)), host)
	}
}

func TestOtherHostsAreUsable(t *testing.T) {
	for host := range strings.FieldsSeq("127.example.com 0.kafka kafka-0 localhost.example.com notlocalhost " +
		"10.0.0.0 10.1 128.0.0.1 0177.0.0.1 127.0.0.1.example 2001:db8::1 ::ffff:10.0.0.1") {
		assert.Equal(t, "No problems found.", base().register(4, "PLAINTEXT", host, "").diagnose(t).Headline, host)
	}
}

func TestCommandsAvoidANonroutableAddress(t *testing.T) {
	report := base().register(1, "PLAINTEXT", "0", "").register(2, "PLAINTEXT", "b.example", "").
		add("t", ids{1, 2}, 1, 1).diagnose(t)
	assert.Contains(t, report.Findings[0].Commands[0], "--bootstrap-server b.example:9092")
}
