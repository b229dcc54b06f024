# Chinese explanations of the known Kafka defects (core/scenario/fuzz), by name.
lost-reply-of-partition-state: 控制器创建分区的 state 节点，应答丢失。KafkaZkClient.retryRequestsUntilConnected 重发，第二次得到 NODEEXISTS，而 PartitionStateMachine.initializeLeaderAndIsrForPartitions 把它当作状态转移失败。对这个控制器来说，该分区一直没有 Leader，直到另一个控制器读到该节点。
lost-reply-of-alter-isr: 控制器写入 Leader 提议的 ISR，应答丢失。第二次得到 BADVERSION，KafkaController.processAlterIsr 不再重读就回答 INVALID_UPDATE_VERSION。控制器与 Leader 都继续使用旧的 ISR 与 zkVersion。
log-not-created-when-the-session-ends: Broker 在 ZooKeeper 会话结束时得知一个新分区，读不到主题配置，于是没有创建日志；ReplicaManager.becomeLeaderOrFollower 把该分区标为离线，此后对它一律回答 KAFKA_STORAGE_ERROR（StopReplica 也不例外），直到进程重新启动。
deletion-during-reassignment: 正在重分配的主题本应暂缓删除，但检查只看已排队的主题，而它是之后才排队的：删除立即开始，其分区仍算作正在重分配，直到另一个控制器上任；其间自动平衡被关闭。
reassignment-of-a-partition-never-led: 对从未有过 Leader 的分区做重分配：Leader 纪元无法提升，请求得到 UNKNOWN_SERVER_ERROR，但分配方案已经写入。等分区有了第一个 Leader，所有目标副本都已在 ISR 中，于是再没有 ISR 变化来完成这次重分配，直到另一个控制器上任。
election-storm-of-a-partition-never-led: 同上一条，随后在该分区仍没有 Leader 时另一个控制器上任：要继续重分配，它必须提升一个根本不存在的 Leader 纪元，因此无法上任，只好放弃；下一个也一样，循环往复，直到该分区有一个副本存活。
batch-left-filled: 控制器在状态机填充请求批次时失去角色：状态机停在原处，批次没有清空。同一进程再次成为控制器时，该状态机拒绝每一个批次，直到进程结束。
