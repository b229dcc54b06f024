# Pseudocode for Kafka's main methods, shown in the inspector. `at` lists the keys of the trace
# messages that highlight a line. Method and znode names are not translated.
- kafka: KafkaController.elect
  lines:
    - {en: "id = read /controller", zh: "id = 读取 /controller", at: [zk.get, controller.known]}
    - {en: "if somebody holds it: remember who, return", zh: "若已有人持有：记住是谁，返回", at: [elect.taken]}
    - {en: "try one multi:", zh: "尝试一个 multi：", at: [zk.multi]}
    - {en: "  create /controller (ephemeral)", zh: "  创建 /controller（临时节点）"}
    - {en: "  set /controller_epoch = epoch + 1, if its version is as read", zh: "  设置 /controller_epoch = epoch + 1，若版本与读到的相同"}
    - {en: "it worked: this broker is the controller", zh: "成功：本 Broker 成为控制器", at: [elect.won]}
    - {en: "  onControllerFailover()", zh: "  onControllerFailover()", at: [failover.ready]}
    - {en: "NODEEXISTS: read the holder; another one? then", zh: "NODEEXISTS：读取持有者；若是别人，"}
    - {en: "  maybeResign(): lost", zh: "  maybeResign()：落选", at: [elect.lost, elect.lostToNobody]}
    - {en: "any other error: triggerControllerMove()", zh: "其他错误：triggerControllerMove()", at: [elect.failed]}
- kafka: KafkaController.onControllerFailover
  lines:
    - {en: "register the handlers of lists and of /admin", zh: "注册各列表和 /admin 的处理器", at: [zkclient.handler.register]}
    - {en: "delete old log-dir and ISR notifications", zh: "删除旧的日志目录和 ISR 通知"}
    - {en: "initializeControllerContext():", zh: "initializeControllerContext()："}
    - {en: "  live brokers with their epochs", zh: "  存活 Broker 及其纪元", at: [failover.brokers]}
    - {en: "  all topics, watching the list", zh: "  全部主题，并监听列表", at: [failover.topics]}
    - {en: "  their assignments and ids", zh: "  它们的分配和 id", at: [failover.assignments, topics.ids]}
    - {en: "  leaders and ISRs of all partitions", zh: "  所有分区的 Leader 与 ISR", at: [context.leadership]}
    - {en: "  a channel to each live broker", zh: "  给每个存活 Broker 一条通道", at: [channel.open, failover.context]}
    - {en: "topicDeletionManager.init()", zh: "topicDeletionManager.init()", at: [deletion.init]}
    - {en: "UpdateMetadata without partitions: who lives", zh: "不含分区的 UpdateMetadata：谁存活"}
    - {en: "replicaStateMachine.startup()", zh: "replicaStateMachine.startup()", at: [rsm.startup]}
    - {en: "partitionStateMachine.startup()", zh: "partitionStateMachine.startup()", at: [psm.startup]}
    - {en: "now in office", zh: "正式上任", at: [failover.ready]}
    - {en: "resume reassignments, deletions, preferred elections", zh: "继续重分配、删除、优先副本选举", at: [preferred.pending]}
    - {en: "start the timer of auto-rebalance", zh: "启动自动平衡定时器", at: [world.timer.set]}
- kafka: KafkaController.onControllerResignation
  lines:
    - {en: "unregister the handlers", zh: "注销处理器", at: [resign.begin, zkclient.handler.unregister]}
    - {en: "shut down the scheduler and both machines", zh: "关闭调度器和两个状态机"}
    - {en: "close the channels to all brokers", zh: "关闭到所有 Broker 的通道", at: [channel.close]}
    - {en: "forget everything that was read", zh: "忘记读到的一切", at: [resign.done]}
    - {en: "metrics go to zero", zh: "指标归零", at: [resign.metrics]}
- kafka: KafkaController.processBrokerChange
  lines:
    - {en: "current = children of /brokers/ids, and each registration", zh: "current = /brokers/ids 的子节点及每个注册", at: [zk.children, zk.get]}
    - {en: "new     = current - live", zh: "new     = current - live", at: [brokers.changed]}
    - {en: "dead    = live - current", zh: "dead    = live - current", at: [brokers.changed]}
    - {en: "bounced = in both, and the czxid is newer than the cached epoch", zh: "bounced = 两者都有，且 czxid 比缓存的纪元新", at: [brokers.changed]}
    - {en: "new: open a channel, bounced: close and open, dead: close", zh: "new：开通道；bounced：关闭再开；dead：关闭", at: [channel.open, channel.close]}
    - {en: "if new: add to live, onBrokerStartup(new)", zh: "若有 new：加入 live，onBrokerStartup(new)", at: [brokers.addLive]}
    - {en: "if bounced: remove, onBrokerFailure(bounced),", zh: "若有 bounced：移除，onBrokerFailure(bounced)，", at: [brokers.removeLive]}
    - {en: "            add, onBrokerStartup(bounced)", zh: "            加入，onBrokerStartup(bounced)", at: [brokers.addLive]}
    - {en: "if dead: remove, onBrokerFailure(dead)", zh: "若有 dead：移除，onBrokerFailure(dead)", at: [brokers.removeLive]}
- kafka: KafkaController.onBrokerFailure
  lines:
    - {en: "forget their offline log directories", zh: "忘记它们的离线日志目录", at: [brokers.forgetOfflineDirs]}
    - {en: "they are no longer shutting down", zh: "它们不再处于关闭中", at: [brokers.shutDown]}
    - {en: "onReplicasBecomeOffline(replicas on them):", zh: "onReplicasBecomeOffline(其上的副本)：", at: [replicas.offline]}
    - {en: "  partitions whose leader is not live -> OfflinePartition", zh: "  Leader 不存活的分区 → OfflinePartition"}
    - {en: "  elect for New and Offline partitions", zh: "  为 New 和 Offline 分区选举", at: [election.chosen]}
    - {en: "  replicas -> OfflineReplica, out of the ISRs", zh: "  副本 → OfflineReplica，移出 ISR", at: [rsm.shrinkIsr, rsm.notInIsr]}
    - {en: "  no leader lost: UpdateMetadata without partitions", zh: "  没有失去 Leader：不含分区的 UpdateMetadata"}
    - {en: "unregister their BrokerModifications handlers", zh: "注销它们的 BrokerModifications 处理器", at: [zkclient.handler.unregister]}
- kafka: KafkaController.onBrokerStartup
  lines:
    - {en: "1 forget their offline log directories", zh: "1 忘记它们的离线日志目录"}
    - {en: "2 to the others: UpdateMetadata without partitions", zh: "2 给其他 Broker：不含分区的 UpdateMetadata", at: [batch.add]}
    - {en: "  to them: UpdateMetadata with all partitions", zh: "  给它们：含全部分区的 UpdateMetadata", at: [batch.add]}
    - {en: "3 their replicas -> OnlineReplica", zh: "3 它们的副本 → OnlineReplica"}
    - {en: "4 elect for New and Offline partitions", zh: "4 为 New 和 Offline 分区选举"}
    - {en: "5 resume reassignments to them", zh: "5 继续向它们的重分配", at: [reassign.check]}
    - {en: "6 resume deletions of topics with a replica there", zh: "6 继续删除在那里有副本的主题", at: [deletion.resume]}
    - {en: "7 register BrokerModifications handlers", zh: "7 注册 BrokerModifications 处理器", at: [zkclient.handler.register]}
- kafka: KafkaController.processTopicChange
  lines:
    - {en: "topics = children of /brokers/topics", zh: "topics = /brokers/topics 的子节点", at: [zk.children]}
    - {en: "new = topics - known; deleted = known - topics", zh: "new = topics - 已知；deleted = 已知 - topics", at: [topics.changed]}
    - {en: "watch each new one; read its assignment and id", zh: "监听每个新主题；读取分配和 id", at: [zkclient.handler.register, zk.get, topics.ids]}
    - {en: "forget the deleted ones", zh: "忘记已删除的", at: [topics.removed]}
    - {en: "put the assignments into the context", zh: "把分配放入上下文", at: [topics.assigned]}
    - {en: "onNewPartitionCreation: all New, then all Online", zh: "onNewPartitionCreation：先全部 New，再全部 Online"}
- kafka: ZkPartitionStateMachine.handleStateChanges
  lines:
    - {en: "newBatch()", zh: "newBatch()"}
    - {en: "unknown partitions are NonExistent", zh: "未知分区为 NonExistent", at: [psm.known]}
    - {en: "refuse illegal moves", zh: "拒绝非法转移", at: [psm.invalid]}
    - {en: "New, Offline, NonExistent: set the state, in memory", zh: "New、Offline、NonExistent：只改内存中的状态", at: [psm.move]}
    - {en: "Online, from New: leader = first live replica, ISR = all live", zh: "Online，从 New：Leader = 首个存活副本，ISR = 全部存活", at: [psm.first, psm.noLiveReplica]}
    - {en: "  create partitions, N, state", zh: "  创建 partitions、N、state", at: [zk.multi, zk.create]}
    - {en: "Online, from Online or Offline: read the state,", zh: "Online，从 Online 或 Offline：读取状态，", at: [zk.get]}
    - {en: "  elect by the strategy, write it if the version is as read", zh: "  按策略选举，版本未变则写入", at: [election.chosen, zk.multi]}
    - {en: "  remember leader and ISR; add LeaderAndIsr to the batch", zh: "  记住 Leader 与 ISR；LeaderAndIsr 加入批次", at: [psm.stored]}
    - {en: "sendRequestsToBrokers(controller epoch)", zh: "sendRequestsToBrokers(控制器纪元)", at: [batch.send, batch.notLive]}
- kafka: ZkReplicaStateMachine.handleStateChanges
  lines:
    - {en: "for each broker: newBatch()", zh: "对每个 Broker：newBatch()"}
    - {en: "unknown replicas are NonExistent; refuse illegal moves", zh: "未知副本为 NonExistent；拒绝非法转移", at: [rsm.known, rsm.invalid, rsm.leaderCannotBeNew]}
    - {en: "New: LeaderAndIsr to it, if there is a leader", zh: "New：有 Leader 时发 LeaderAndIsr", at: [rsm.move]}
    - {en: "Online: LeaderAndIsr with the present leader", zh: "Online：发含当前 Leader 的 LeaderAndIsr", at: [rsm.move, batch.add]}
    - {en: "Offline: StopReplica without delete;", zh: "Offline：不删除的 StopReplica；", at: [batch.add, rsm.move]}
    - {en: "  read the states, take the broker out of the ISRs", zh: "  读取状态，把该 Broker 移出 ISR", at: [zk.get, rsm.shrinkIsr, rsm.notInIsr]}
    - {en: "  write them; LeaderAndIsr to the replicas left", zh: "  写入；给留下的副本发 LeaderAndIsr", at: [zk.multi, rsm.stored]}
    - {en: "DeletionStarted: StopReplica with delete", zh: "DeletionStarted：带删除的 StopReplica", at: [batch.add, rsm.move]}
    - {en: "Successful, Ineligible: set the state", zh: "Successful、Ineligible：只改状态", at: [rsm.move]}
    - {en: "NonExistent: forget the replica", zh: "NonExistent：忘记该副本", at: [rsm.move]}
    - {en: "sendRequestsToBrokers(controller epoch)", zh: "sendRequestsToBrokers(控制器纪元)", at: [batch.send, batch.notLive]}
- kafka: TopicDeletionManager.resumeDeletions
  lines:
    - {en: "for each topic to be deleted:", zh: "对每个待删除的主题：", at: [deletion.asked, deletion.queue, deletion.resume]}
    - {en: "  all replicas Successful: completeDeleteTopic", zh: "  副本全部 Successful：completeDeleteTopic"}
    - {en: "    replicas -> NonExistent; delete topic, config, marker", zh: "    副本 → NonExistent；删除主题、config、标记", at: [zk.multi, deletion.done]}
    - {en: "  none Started, some Ineligible: those -> Offline, for a retry", zh: "  无 Started 而有 Ineligible：转为 Offline 以便重试"}
    - {en: "  not held back, none Started: onTopicDeletion", zh: "  未暂缓且无 Started：onTopicDeletion", at: [deletion.start]}
    - {en: "    partitions -> Offline -> NonExistent", zh: "    分区 → Offline → NonExistent", at: [psm.move]}
    - {en: "    UpdateMetadata with leader -2: brokers forget them", zh: "    Leader 为 -2 的 UpdateMetadata：Broker 忘记它们"}
    - {en: "    dead replicas -> Ineligible, hold the topic back", zh: "    下线的副本 → Ineligible，主题暂缓", at: [deletion.hold]}
    - {en: "    live replicas -> Offline, then DeletionStarted", zh: "    存活的副本 → Offline，再 DeletionStarted"}
- kafka: ZkNodeChangeNotificationListener.processNotifications
  lines:
    - {en: "take one request for a pass; more of them are one", zh: "取出一个处理请求；多个合为一个", at: [dynconfig.ask, dynconfig.take]}
    - {en: "names = children of /config/changes, sorted; watched again", zh: "names = /config/changes 的子节点，排序；重新监听", at: [zk.children]}
    - {en: "now = the clock", zh: "now = 当前时钟", at: [dynconfig.pass]}
    - {en: "for each name: number > lastExecutedChange?", zh: "对每个名字：序号 > lastExecutedChange？"}
    - {en: "  read it, hand it to the handler: it reads the config", zh: "  读取并交给处理器：它读取配置", at: [zk.get, dynconfig.apply, dynconfig.noLog]}
    - {en: "  an error is logged, no more", zh: "  出错只写日志", at: [dynconfig.notice.failed, dynconfig.notice.absent]}
    - {en: "  lastExecutedChange = number", zh: "  lastExecutedChange = 序号", at: [dynconfig.notice.done]}
    - {en: "purgeObsoleteNotifications(now, names)", zh: "purgeObsoleteNotifications(now, names)", at: [dynconfig.pass.done]}
- kafka: ZkNodeChangeNotificationListener.purgeObsoleteNotifications
  lines:
    - {en: "for each name:", zh: "对每个名字："}
    - {en: "  read it once more, for its ctime", zh: "  再读一次，取 ctime"}
    - {en: "  gone or without data: leave it", zh: "  不存在或没有数据：不管"}
    - {en: "  now - ctime > 15 min: delete it, done or not", zh: "  now - ctime > 15 分钟：删除，不论是否执行过", at: [dynconfig.notice.purge, zk.delete]}
