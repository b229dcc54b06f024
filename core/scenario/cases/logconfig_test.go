package cases

import "testing"

// A broker keeps a topic's config only while it has a log of the topic, so a missed notification
// affects only existing logs. The recording purge-missed-by-paused-broker shows the same on Kafka.
func TestTopicConfigFollowsLocalLogs(t *testing.T) {
	cluster(t, 2).play(`
		topic create hosted [1] config retention.ms=3000
		topic create elsewhere [0]
		until idle
		config set topics/elsewhere retention.ms=3000
		until idle
		expect config[1].topics.hosted[retention.ms] = 3000
		expect not exists(config[1].topics.elsewhere)

		skew 0 +20m
		hold client.1
		config set topics/hosted retention.ms=7000
		config set topics/elsewhere retention.ms=7000
		until idle
		release client.1
		until idle
		reassign elsewhere-0 [1]
		until idle
		expect config[1].topics.hosted[retention.ms] = 3000
		expect config[1].topics.elsewhere[retention.ms] = 7000
		expect not exists(config[0].topics.elsewhere)`)
}
