// This file tests broker registrations with unusable listeners. The first two failures were
// observed on Kafka 2.8.2. They loop until an operator intervenes, so the number of rounds depends
// on timing and cannot be checked against a recording.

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

func TestRegistrationWithoutHostBlocksChannelsUntilFailover(t *testing.T) {
	startCluster(t, 1).run(`
		zk create /brokers/ids/5 {"version":4,"jmx_port":-1,"endpoints":["PLAINTEXT://:9"]}
		clock 1s
		zk delete /brokers/ids/5
		zk create /brokers/topics/t {"version":1,"partitions":{"0":[0]}}
		clock 2s
		expect exists(zk[/brokers/topics/t/partitions/0/state])
		expect not exists(broker[0].log[t-0])
		zk delete /controller
		until idle
		expect exists(broker[0].log[t-0])`)
}

func TestListenerWithoutHostAdvertisesHostName(t *testing.T) {
	startScript(t, `
		cluster brokers=0 listeners=PLAINTEXT://:9092
		broker start 0
		until idle
		expect zk[/brokers/ids/0].data.host = broker0`)
}
