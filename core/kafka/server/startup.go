package server

import (
	"fmt"
	"slices"
	"strings"

	"controllerscope/core/kafka"
	"controllerscope/core/kafka/dynconfig"
	"controllerscope/core/kafka/zkdata"
)

// The broker startup sequence, which sends the same ZooKeeper requests as Kafka, in the same order.

// startup runs the startup phases in order. If one fails, the server shuts down and exits. It
// mirrors KafkaServer.startup.
func (s *Server) startup() {
	err := s.settingsErr
	phases := []func() error{
		s.connect,
		s.initFeatures,
		s.readClusterID,
		s.readDynamicConfig,
		s.recoverLogs,
		s.startBroker,
		s.startController,
		s.startCoordinators,
		s.startConfig,
	}
	for _, phase := range phases {
		if err != nil {
			break
		}
		err = phase()
	}
	s.starting = false
	if err != nil {
		s.shutdown()
		s.markExited(err.Error())
		return
	}
	s.startupComplete = true
	s.setState(Running)
	s.startProcessingRequests()
}

// connect opens the ZooKeeper session and creates the top-level paths. It mirrors
// KafkaServer.initZkClient.
func (s *Server) connect() error {
	if err := s.zk.Connect(); err != nil {
		return err
	}
	return s.zk.CreateTopLevelPaths()
}

func (s *Server) initFeatures() error {
	if s.settings.protocol < kafka.V2_7_IV0 {
		return nil
	}
	s.featuresUp = true
	ms := s.settings.connectTimeoutMS
	if ms == 0 {
		ms = int64(s.settings.sessionTimeoutMS)
	}
	return s.features.start(ms)
}

// readClusterID reads or generates the cluster ID, like KafkaServer.getOrGenerateClusterId. It
// fails if meta.properties shows that the logs belong to another cluster.
func (s *Server) readClusterID() error {
	id, found, err := s.zk.GetClusterID()
	if err == nil && !found {
		id, err = s.zk.CreateOrGetClusterID(s.env.NewUUID().String())
	}
	if err != nil {
		return err
	}
	if stored := s.config.Disk.ClusterID; stored != "" && stored != id {
		return fmt.Errorf("the cluster id %s doesn't match the stored cluster id %s in "+
			"meta.properties: the broker is trying to join the wrong cluster", id, stored)
	}
	s.clusterID = id
	return nil
}

// readDynamicConfig loads the cluster-wide and per-broker configs. It mirrors
// DynamicBrokerConfig.initialize.
func (s *Server) readDynamicConfig() error {
	clusterWide, err := s.zk.GetEntityConfigs(zkdata.ConfigTypeBrokers, zkdata.DefaultEntity)
	if err != nil {
		return err
	}
	perBroker, err := s.zk.GetEntityConfigs(zkdata.ConfigTypeBrokers, s.id)
	if err == nil {
		perBroker, err = s.reencodePasswords(perBroker)
	}
	if err != nil {
		return err
	}
	return s.initDynamicConfig(clusterWide, perBroker)
}

// reencodePasswords re-encrypts the per-broker passwords with the current secret and stores them,
// if password.encoder.old.secret is set. It mirrors DynamicBrokerConfig.maybeReEncodePasswords.
func (s *Server) reencodePasswords(perBroker map[string]string) (map[string]string, error) {
	old := s.passwordEncoder("password.encoder.old.secret")
	if old == nil {
		return perBroker, nil
	}
	perBroker, found, err := old.Reencode(perBroker, s.passwords)
	if err != nil || !found {
		return perBroker, err
	}
	if err := s.zk.SetOrCreateEntityConfigs(zkdata.ConfigTypeBrokers, s.id, perBroker); err != nil {
		return nil, err
	}
	return perBroker, s.zk.CreateConfigChangeNotification(zkdata.ConfigTypeBrokers + "/" + s.id)
}

// recoverLogs enters RECOVERY, even after a clean shutdown, and reads each topic's config in turn.
// An invalid one fails the startup, even on a broker without a log of that topic. It mirrors
// LogManager.startup.
func (s *Server) recoverLogs() error {
	s.setState(Recovery)
	topics, err := s.zk.GetAllTopicsInCluster(false)
	if err != nil {
		return err
	}
	for _, topic := range s.settings.order.NameSet(topics) {
		config, err := s.readTopicConfig(topic)
		if err != nil {
			return err
		}
		if err := dynconfig.ValidateStored(zkdata.ConfigTypeTopics, topic, config); err != nil {
			return err
		}
	}
	return nil
}

// startBroker starts the replica manager and registers the broker.
func (s *Server) startBroker() error {
	s.broker.Start()
	s.brokerUp = true
	if err := s.checkEndpoints(s.info.Endpoints); err != nil {
		return err
	}
	if s.config.ControllerOnly {
		return s.checkIDUnused()
	}
	if _, err := s.register(); err != nil {
		return err
	}
	s.config.Disk.ClusterID = s.clusterID // checkpointBrokerMetadata
	return nil
}

// checkIDUnused detects the duplicate ID that registering would have detected.
func (s *Server) checkIDUnused() error {
	found, err := s.zk.PathExists(zkdata.BrokerIDPath(s.config.ID))
	if found {
		return fmt.Errorf("broker %d is already registered; choose another ID or, after a crash, "+
			"wait for the old ZooKeeper session to expire", s.config.ID)
	}
	return err
}

// checkEndpoints fails if another registered broker advertises one of the addresses. It mirrors
// KafkaServer.createBrokerInfo.
func (s *Server) checkEndpoints(endpoints []kafka.Endpoint) error {
	others, err := s.zk.GetAllBrokersInCluster()
	if err != nil {
		return err
	}
	own := addresses(endpoints)
	for _, other := range others {
		if other.ID == s.config.ID {
			continue
		}
		common := slices.DeleteFunc(addresses(other.Endpoints), func(a string) bool { return !slices.Contains(own, a) })
		if len(common) > 0 {
			return fmt.Errorf("configured end points %s in advertised listeners are already registered by broker %d",
				strings.Join(common, ","), other.ID)
		}
	}
	return nil
}

func addresses(endpoints []kafka.Endpoint) []string {
	out := make([]string, len(endpoints))
	for i, e := range endpoints {
		out[i] = fmt.Sprintf("%s:%d", e.Host, e.Port)
	}
	return out
}

func (s *Server) startController() error {
	s.controllerUp = true
	s.controller.Startup()
	return nil
}

// startCoordinators sends the ZooKeeper requests that the group and transaction coordinators send
// at startup. The coordinators are not otherwise modeled.
func (s *Server) startCoordinators() error {
	if _, _, err := s.zk.GetTopicPartitionCount(kafka.GroupTopic); err != nil {
		return err
	}
	if _, err := s.zk.NewProducerIDBlock(s.config.ID); err != nil {
		return err
	}
	_, _, err := s.zk.GetTopicPartitionCount(kafka.TransactionTopic)
	return err
}

// startConfig starts the listeners for ACL, delegation token and config change notifications.
func (s *Server) startConfig() error {
	s.configUp = true
	for _, c := range s.changeListeners {
		if err := c.Startup(); err != nil {
			return err
		}
	}
	return s.configManager.Startup()
}
