// This file tests a broker registration with an unusable listener. The failure was observed on Kafka
// 2.8.2. It loops until an operator intervenes, so the number of rounds depends on timing and cannot
// be checked against a recording.

package cases

import "testing"

func TestFailoverFailsWhileRegistrationLacksListener(t *testing.T) {
	c := startCluster(t, 1)
	c.allowedViolations = []string{"context-equals-zookeeper /brokers/ids/5"} // registered, but never live
	c.run(`
		zk create /brokers/ids/5 {"version":4,"jmx_port":-1,"endpoints":["SSL://h:9"]}
		until idle
		expect not context[0].liveBrokers[5]
		zk delete /controller
		until event.name = FailoverFailed
		until event.name = ControllerElected
		until event.name = FailoverFailed
		zk delete /brokers/ids/5
		until idle
		topic create t [0]
		until idle
		expect exists(broker[0].log[t-0])`)
}
