package main

import "strings"

// This file maps Kafka class names to their source files on GitHub.

// kafkaSource links to the Kafka 2.8.2 source file that declares a class.
type kafkaSource struct {
	Path string `json:"path"`
	URL  string `json:"url"`
}

const kafkaRepositoryURL = "https://github.com/apache/kafka/blob/2.8.2/"

// kafkaCoreFiles maps classes to their files under core/src/main/scala/kafka, without the
// extension.
var kafkaCoreFiles = map[string]string{
	"KafkaController":                      "controller/KafkaController",
	"ControllerContext":                    "controller/ControllerContext",
	"ControllerEventManager":               "controller/ControllerEventManager",
	"ControllerEventThread":                "controller/ControllerEventManager",
	"ControllerChannelManager":             "controller/ControllerChannelManager",
	"RequestSendThread":                    "controller/ControllerChannelManager",
	"AbstractControllerBrokerRequestBatch": "controller/ControllerChannelManager",
	"PartitionStateMachine":                "controller/PartitionStateMachine",
	"ZkPartitionStateMachine":              "controller/PartitionStateMachine",
	"ReplicaStateMachine":                  "controller/ReplicaStateMachine",
	"ZkReplicaStateMachine":                "controller/ReplicaStateMachine",
	"TopicDeletionManager":                 "controller/TopicDeletionManager",
	"Election":                             "controller/Election",
	"ZooKeeperClient":                      "zookeeper/ZooKeeperClient",
	"ZooKeeperClientWatcher":               "zookeeper/ZooKeeperClient",
	"KafkaZkClient":                        "zk/KafkaZkClient",
	"AdminZkClient":                        "zk/AdminZkClient",
	"KafkaApis":                            "server/KafkaApis",
	"KafkaServer":                          "server/KafkaServer",
	"ReplicaManager":                       "server/ReplicaManager",
	"MetadataCache":                        "server/MetadataCache",
	"ConfigHandler":                        "server/ConfigHandler",
	"DynamicConfigManager":                 "server/DynamicConfigManager",
	"DynamicBrokerConfig":                  "server/DynamicBrokerConfig",
	"ReplicaFetcherThread":                 "server/ReplicaFetcherThread",
	"ZkNodeChangeNotificationListener":     "common/ZkNodeChangeNotificationListener",
	"Partition":                            "cluster/Partition",
	"LogManager":                           "log/LogManager",
	"KafkaScheduler":                       "utils/KafkaScheduler",
}

// kafkaOtherFiles maps the remaining classes to their full paths.
var kafkaOtherFiles = map[string]string{
	"ControllerIntegrationTest": "core/src/test/scala/unit/kafka/controller/ControllerIntegrationTest.scala",
	"BrokerState":               "metadata/src/main/java/org/apache/kafka/metadata/BrokerState.java",
	"NetworkClient":             "clients/src/main/java/org/apache/kafka/clients/NetworkClient.java",
	"KafkaAdminClient":          "clients/src/main/java/org/apache/kafka/clients/admin/KafkaAdminClient.java",
}

// findKafkaSource returns the source file for a name such as "KafkaController.elect". It reports
// false if the class is unknown.
func findKafkaSource(method string) (kafkaSource, bool) {
	class, _, _ := strings.Cut(method, ".")
	path := kafkaOtherFiles[class]
	if file := kafkaCoreFiles[class]; file != "" {
		path = "core/src/main/scala/kafka/" + file + ".scala"
	}
	return kafkaSource{path, kafkaRepositoryURL + path}, path != ""
}
