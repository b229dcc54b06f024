// Package cases checks a whole simulated cluster against the behavior of Apache Kafka 2.8.2. It
// contains only tests, which come from two sources.
//
// Most restate an integration test of Apache Kafka 2.8.2 (https://github.com/apache/kafka,
// copyright The Apache Software Foundation, Apache License 2.0) as a script, and name the original
// in their comment. Restated tests that do not need a cluster are in the packages they exercise.
//
// The incident tests replay situations reported in Kafka's JIRA. Each YAML file in testdata lists
// the steps of one incident with the znode writes, requests and state changes expected from them.
//
// # Scripts and Go tests
//
// A case that the script language can express is a text file in a folder of testdata, which starts
// with a comment that says what it shows and where it comes from. TestScripts finds these files, and
// the command line narrates them:
//
//	controllerscope run -f core/scenario/cases/testdata/controller/first-broker.txt
//
// A case is written in Go if it sends a request that no command can, inspects a whole response,
// counts events, loops over many variants, or tolerates a violation that Kafka 2.8.2 also has.
//
// # Not modeled
//
// These Kafka tests have no counterpart, because they cover features outside the simulation:
//
//   - Log segments, checkpoint files and the log cleaner:
//     DynamicConfigChangeTest.testDynamicTopicConfigChange,
//     DeleteTopicTest.testDeleteTopicWithCleaner, and ServerShutdownTest's testCleanShutdown and
//     testCleanShutdownAfterFailedStartupDueToCorruptLogs.
//   - Moving a replica between log directories: ReassignPartitionsIntegrationTest's
//     testLogDirReassignment and testAlterLogDirReassignmentThrottle.
//   - Replication quota managers (the throttled replica lists are only validated and parsed):
//     AdminZkClientTest.testTopicConfigChange.
//   - The metrics registry: ControllerEventManagerTest.testMetricsCleanedOnClose.
//   - JVM threads and DNS: ServerShutdownTest's testCleanShutdownWithDeleteTopicEnabled and
//     testCleanShutdownAfterFailedStartup.
//   - The Netty client socket: KafkaZkClientTest.testConnectionViaNettyClient.
//   - Consumer offsets in ZooKeeper (before 0.9): KafkaZkClientTest's testSetAndGetConsumerOffset,
//     testGetConsumerOffsetNoData and testConsumerOffsetPath.
//   - Stored ACLs, znode ACLs and delegation tokens: KafkaZkClientTest's testAclManagementMethods,
//     testAclMethods, testCreateTokenChangeNotification and testDelegationTokenMethods.
package cases
