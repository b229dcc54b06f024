# The Common questions page. Word a question as people ask it, and answer it in two or three sentences, unless it
# takes more to state the conditions of an action or an outcome.

- title: {en: The controller, zh: Controller}
  questions:
    - id: role
      step: 00-intro#controller
      question:
        en: What does the controller do?
        zh: Controller 的作用是什么？
      answer:
        en: >-
          It tracks which brokers are alive, elects a leader for each partition, and tells the brokers. It is also
          responsible for setting up and deleting topics, and for moving replicas. Producers and consumers never send
          records through it.
        zh: 它跟踪哪些 Broker 存活，为每个分区选举 Leader，并通知各个 Broker。Topic 的初始化和删除、副本迁移也由它负责。生产和消费的消息都不经过它。
    - id: how-many
      step: 03-election#winner
      question:
        en: How many controllers are there in a cluster?
        zh: 一个集群有几个 Controller？
      answer:
        en: >-
          One is active, however many brokers there are. It is not a separate or dedicated server: any broker can take
          the job, and goes on serving its own partitions. Only KRaft has a fixed group of controllers, usually three
          or five.
        zh: 不管有多少个 Broker，在任的 Controller 只有一个。它不是单独部署的服务：任何 Broker 都能兼任，同时照常处理自己的分区。只有 KRaft 才有一组固定的 Controller，通常是三个或五个。
    - id: which-broker
      step: 00-intro#controller
      question:
        en: How do I find which broker is the controller?
        zh: 如何查看当前哪个 Broker 是 Controller？
      answer:
        en: >-
          Run the command `zookeeper-shell.sh HOST:2181 get /controller`, which prints the active controller's broker
          ID. You can also check which broker's `ActiveControllerCount` metric is 1.
        zh: 执行命令 `zookeeper-shell.sh HOST:2181 get /controller`，输出中就有它的 Broker ID。也可以看哪个 Broker 的 `ActiveControllerCount` 指标为 1。
    - id: versus-leader
      step: 00-intro#decide
      question:
        en: What is the difference between the controller, a leader and a group coordinator?
        zh: Controller、Leader 和 Group Coordinator 有什么区别？
      answer:
        en: >-
          Each partition has a leader, which serves its writes, and the cluster's one controller chooses those
          leaders. A group coordinator is the broker that manages one consumer group's members, rebalances and
          offsets. One broker can have all three roles, and none of them is ZooKeeper's own leader.
        zh: 每个分区有一个 Leader 负责写入，这些 Leader 由集群唯一的 Controller 选出。Group Coordinator 则管理某个消费者组的成员、再平衡和 offset。一个 Broker 可以身兼三职，它们都与 ZooKeeper 自己的 Leader 无关。
    - id: election
      step: 03-election#race
      question:
        en: How is the controller elected?
        zh: Controller 是怎么选举出来的？
      answer:
        en: >-
          The brokers race to create the ephemeral znode `/controller`, and the first one wins. They don't vote, so a
          cluster needs neither a majority nor an odd number of brokers.
        zh: 各个 Broker 抢先创建临时节点 `/controller`，先到者当选。Broker 之间不投票，所以既不要求过半存活，也不要求数量是奇数。
    - id: controller-dies
      step: 03-election#gap
      question:
        en: What happens when the controller dies or goes down?
        zh: Controller 宕机会影响生产和消费吗？
      answer:
        en: >-
          If the controller fails, its ZooKeeper session ends and another broker takes over, so it is not a single point
          of failure. While the controller is down, producers and consumers can still use partitions with no replica on
          its broker. But no leader or ISR can change, so the others may have to wait, including those of
          `__consumer_offsets`, where consumer groups commit their offsets.
        zh: 它的 ZooKeeper 会话结束后，另一个 Broker 就会接任，所以它不是单点故障。在此期间，在宕机 Broker 上没有副本的分区照常工作。但 Leader 和 ISR 都无法变更，其余分区可能只好等待，包括消费者组用来提交 offset 的 `__consumer_offsets`。
    - id: two-controllers
      step: 03-election#overlap
      question:
        en: Can there be two active controllers at the same time?
        zh: 会同时出现两个 Controller（脑裂）吗？
      answer:
        en: >-
          A controller that loses its session in a long GC pause or a network partition still believes that it is
          active, so `ActiveControllerCount` can add up to 2. The controller epoch limits this split brain: ZooKeeper
          refuses the old one's writes, and brokers that have heard from the new one reject its requests.
        zh: 因长时间 GC 停顿或网络分区而丢失会话的 Controller 仍以为自己在任，所以 `ActiveControllerCount` 之和可能是 2。Controller epoch 用来限制脑裂的危害：ZooKeeper 拒绝它的写入，收到过新 Controller 请求的 Broker 也会拒绝它。
    - id: move-controller
      step: 03-election#forced
      question:
        en: Can I choose the controller, or force it to change?
        zh: 能指定 Controller，或者手动切换吗？
      answer:
        en: >-
          No setting pins the controller to a specific broker, or keeps a broker from becoming it. Deleting
          `/controller` manually starts an election without a restart, but any broker can win, including the same one.
        zh: 没有配置能指定由谁担任 Controller，也不能禁止某个 Broker 竞选。删除 `/controller` 可以不重启就强制重新选举，但任何 Broker 都可能当选，包括原来那个。
    - id: keeps-changing
      step: 03-election#timeout
      question:
        en: Why do brokers lose their ZooKeeper sessions while they are running?
        zh: Broker 没宕机，ZooKeeper 会话为什么会过期？
      answer:
        en: >-
          A session expires when ZooKeeper hears nothing for `zookeeper.session.timeout.ms`, usually because of a
          garbage collection pause, the network or an overloaded ZooKeeper. The broker is treated as dead until it
          registers again, so leaders and the controller keep changing. A longer timeout tolerates more, but detects
          real crashes later.
        zh: ZooKeeper 超过 `zookeeper.session.timeout.ms` 没收到心跳，会话就会过期，常见原因是 GC 停顿、网络抖动或 ZooKeeper 过载。重新注册之前，Broker 会被当作已宕机，于是 Leader 和 Controller 频繁切换。调大超时更能容忍抖动，但发现真正的宕机也更慢。
    - id: slow-failover
      step: 05-failover#partitions
      question:
        en: Why is controller failover slow with many partitions?
        zh: 分区太多时，Controller 切换为什么很慢？
      answer:
        en: >-
          A new controller starts with an empty cache, and reads every partition's state from ZooKeeper before it
          elects any leader. That time grows with the number of partitions, which limits the size of a cluster. It is
          one reason why KRaft replaced ZooKeeper.
        zh: 新 Controller 的缓存是空的，要先从 ZooKeeper 读出每个分区的状态，才能选举 Leader。耗时随分区数增长，限制了集群的规模。这也是 KRaft 取代 ZooKeeper 的原因之一。
    - id: stuck-controller
      step: 06-event-queue#gives-up
      question:
        en: Why isn't a stuck controller replaced?
        zh: Controller 卡住了，为什么没有自动切换？
      answer:
        en: >-
          The controller handles events on a single thread, while another thread sends its heartbeats to ZooKeeper. If
          only the first one hangs, the session stays alive and there is no election. The sign is a growing
          `EventQueueSize`.
        zh: Controller 用单线程处理事件，向 ZooKeeper 发心跳的却是另一个线程。只有前者卡住时，会话依然有效，也就不会选举。迹象是 `EventQueueSize` 不断积压。

- title: {en: ZooKeeper, zh: ZooKeeper}
  questions:
    - id: zookeeper-role
      step: 00-intro#zookeeper
      question:
        en: Why does Kafka need ZooKeeper, and what does it store there?
        zh: Kafka 为什么需要 ZooKeeper？里面存了什么？
      answer:
        en: >-
          Kafka uses ZooKeeper to track live brokers and elect the controller. It stores metadata there: topics,
          assignments, leaders, ISRs, configs and ACLs. Records and consumer offsets stay on the brokers, and today's
          clients never connect to ZooKeeper.
        zh: Kafka 用 ZooKeeper 跟踪存活的 Broker、选举 Controller，并存储元数据：Topic、副本分配、Leader、ISR、配置和 ACL。消息和消费 offset 都保存在 Broker 上，如今的客户端也不连接 ZooKeeper。
    - id: without-zookeeper
      step: 18-zookeeper-down#writes-continue
      question:
        en: Can clients still produce and consume if ZooKeeper goes down?
        zh: ZooKeeper 挂了，还能生产和消费吗？
      answer:
        en: >-
          Yes, as long as nothing else fails, because brokers keep their roles while ZooKeeper is unavailable. But no
          leader can be elected, no ISR can change, no topic can be created and no broker can start until its quorum
          is back.
        zh: 只要没有别的故障就可以，因为 ZooKeeper 不可用时 Broker 会保持现有角色。但在它恢复之前，无法选举 Leader、变更 ISR、创建 Topic，Broker 也无法启动。

- title: {en: Brokers, zh: Broker}
  questions:
    - id: detection
      step: 08-states#dead
      question:
        en: How does Kafka detect a dead broker, and how long does it take?
        zh: Kafka 如何感知 Broker 宕机？需要多久？
      answer:
        en: >-
          The broker's heartbeats stop, and ZooKeeper deletes its registration after the session timeout, 18 seconds
          by default. A watch notifies the controller, which elects new leaders. In a small cluster, the timeout is
          nearly all of the failover time.
        zh: Broker 的心跳停止后，ZooKeeper 等到会话超时（默认 18 秒）就删除它的注册节点。Controller 通过 watch 得知，随即选举新 Leader。在小集群中，故障转移的时间几乎都花在等待超时上。
    - id: maintenance
      step: 12-shutdown#cost
      question:
        en: Is there downtime when I take a broker down for maintenance?
        zh: 停一台 Broker 做维护或升级，会影响业务吗？
      answer:
        en: >-
          If you stop the node with SIGTERM, for patching or an upgrade, it first hands over its leaders, and
          producers only retry briefly. That takes another in-sync replica for every partition, and enough of them for
          `min.insync.replicas`. After `kill -9`, writes wait for the session timeout.
        zh: 用 SIGTERM 优雅停止时，Broker 会先迁走 Leader，生产者只需短暂重试。前提是每个分区都还有别的同步副本，且数量满足 `min.insync.replicas`。如果用 `kill -9`，写入就要中断到会话超时。
    - id: rolling-restart
      step: 12-shutdown#controller-last
      question:
        en: In what order do brokers go in a rolling restart?
        zh: 滚动重启应该按什么顺序？
      answer:
        en: >-
          They go one at a time, each after the previous one has rejoined all its ISRs. The controller goes last, so
          that it moves only once.
        zh: 一次一台，等上一台重新进入所有 ISR 后再重启下一台。Controller 放在最后，这样它只切换一次。
    - id: already-registered
      step: 02-startup#too-soon
      question:
        en: Why won't a broker start, with its ID already registered?
        zh: Broker 启动失败，提示节点已存在，是怎么回事？
      answer:
        en: >-
          After a crash, the old session owns the znode under `/brokers/ids` until it expires, so a quick restart
          fails with `NodeExistsException`. If the error outlasts the session timeout, look for a running broker with
          the same `broker.id`.
        zh: 宕机后，旧会话在过期之前仍持有 `/brokers/ids` 下的节点，所以立即重启会报 `NodeExistsException`。如果过了会话超时仍然报错，应检查是否有运行中的 Broker 使用了重复的 `broker.id`。
    - id: broker-returns
      step: 09-broker-joins#preferred
      question:
        en: Why is a broker not the leader of any partition after a restart?
        zh: Broker 恢复后，为什么 Leader 没有切回来？
      answer:
        en: >-
          A restarted broker returns as a follower, and must catch up and rejoin the ISR, so leadership is unbalanced
          for a while. By default, the controller checks every five minutes, and moves leaders back to their preferred
          replicas if a broker's imbalance is over 10% and no reassignment is in progress.
        zh: 重启后的 Broker 先当 Follower，追平数据才能回到 ISR，所以 Leader 分布会暂时不均衡。Controller 默认每五分钟检查一次，某个 Broker 的不均衡比例超过 10%，且没有正在进行的重分配时，就把 Leader 还给优先副本。
    - id: new-broker
      step: 14-reassignment#empty-broker
      question:
        en: Does the controller move partitions to a newly added broker, or off a dead one?
        zh: 扩容或缩容 Broker 后，分区会自动迁移吗？
      answer:
        en: >-
          No: a new broker gets none of the existing partitions, and a dead broker's replicas are not recreated
          elsewhere. Rebalancing data, decommissioning a broker and changing the replication factor all take a
          reassignment.
        zh: 不会：新增的 Broker 分不到已有分区，宕机 Broker 的副本也不会在别处补齐。均衡数据、下线 Broker、增加副本数，都要通过分区重分配完成。

- title: {en: What clients see when a broker fails, zh: Broker 故障时客户端看到的现象}
  questions:
    - id: producer-stalls
      step: 12-shutdown#kill
      question:
        en: Why does my producer hang or time out when a broker dies?
        zh: Broker 宕机后，生产者为什么会卡住或超时？
      answer:
        en: >-
          A crashed broker stays the leader of its partitions until its ZooKeeper session expires, 18 seconds by
          default. The producer retries until there is a new leader. A send fails with a `TimeoutException` if that
          takes longer than `delivery.timeout.ms`, two minutes by default. It fails in the same way if it has to wait
          longer than `max.block.ms`, one minute by default, for metadata or for space in the producer's buffer.
        zh: 宕机的 Broker 在 ZooKeeper 会话过期前（默认 18 秒）仍是其分区的 Leader。生产者会不断重试，直到选出新 Leader。如果等待超过 `delivery.timeout.ms`（默认两分钟），发送就会以 `TimeoutException` 失败。等待元数据或缓冲区空间超过 `max.block.ms`（默认一分钟）时也是如此。
    - id: follower-dies
      step: 08-states#shrink
      question:
        en: Why do my writes stall when the dead broker was only a follower?
        zh: 宕机的只是 Follower，为什么写入也会卡住？
      answer:
        en: >-
          With `acks=all`, the leader waits for every replica in the ISR, and the dead follower stays in it until its
          session expires. Consumers wait too, because they can read only what the whole ISR has.
        zh: 使用 `acks=all` 时，Leader 要等 ISR 中的所有副本，而宕机的 Follower 在会话过期前仍在 ISR 中。消费者也得等，因为它只能读到 ISR 所有成员都有的消息。
    - id: not-enough-replicas
      step: 17-lost-write#min-isr
      question:
        en: Why do I get NotEnoughReplicasException while the leader is up?
        zh: Leader 还在，为什么报 NotEnoughReplicasException？
      answer:
        en: >-
          Followers have died or fallen behind, so the ISR is smaller than `min.insync.replicas`, and the leader rejects
          writes with `acks=all`. They succeed again once enough followers have caught up and the controller has added
          them to the ISR. If the minimum equals the replication factor, every broker restart causes this.
        zh: 有 Follower 宕机或落后，ISR 的副本数少于 `min.insync.replicas`，Leader 因此拒绝 `acks=all` 的写入。等足够多的 Follower 追平，并由 Controller 加回 ISR 后，写入即可恢复。如果该值等于副本因子，每次重启 Broker 都会出现这个错误。
    - id: consumer-stops
      step: 08-states#election-fails
      question:
        en: Why does my consumer stop when one broker dies, although the topic is replicated?
        zh: Topic 有多个副本，为什么一个 Broker 宕机，消费者就停了？
      answer:
        en: >-
          A consumer group also needs its coordinator, which is the leader of one partition of `__consumer_offsets`. If
          that topic has a single replica, as it does with the sample `server.properties`, the controller has no other
          replica to elect, and the group waits for the broker to return. Changing `offsets.topic.replication.factor`
          later has no effect: it takes a reassignment to add replicas, which can finish only while that broker is up.
        zh: 消费者组还需要 Group Coordinator，也就是 `__consumer_offsets` 某个分区的 Leader。如果这个 Topic 只有一个副本（示例 `server.properties` 就是这样配置的），Controller 就没有其他副本可选，消费者组只能等这个 Broker 恢复。事后修改 `offsets.topic.replication.factor` 不起作用，增加副本要靠重分配，而且这个 Broker 在线时才能完成。
    - id: broker-hangs
      step: 08-states#dead
      question:
        en: Why is there no failover when a broker hangs and my requests time out?
        zh: Broker 卡死、请求一直超时，为什么没有故障转移？
      answer:
        en: >-
          For the controller, a broker is alive for as long as its ZooKeeper session is. A separate thread sends the
          heartbeats, so a broker whose disk or request threads are stuck keeps its session and its leaders. If you stop
          it with `kill -9`, the controller elects new leaders once the session has expired, but only from the ISR.
          Followers can't fetch from a hung leader, so its periodic check for lag may have shrunk the ISR to the leader
          alone. By default, such partitions stay offline until it returns, so restart it with its disk intact once the
          session has expired.
        zh: 在 Controller 看来，只要 ZooKeeper 会话还在，Broker 就是存活的。心跳由单独的线程发送，所以即使磁盘或请求处理线程卡住，Broker 仍保有会话，也仍是 Leader。用 `kill -9` 杀掉进程后，Controller 要等会话过期才选举新 Leader，而且只从 ISR 中选。Follower 无法从卡死的 Leader 拉取消息，Leader 定期检查副本是否落后时，可能已经把 ISR 收缩到只剩自己。默认情况下，这样的分区在它恢复之前会一直离线，所以应保留磁盘上的数据，等会话过期后重启这个 Broker。
    - id: not-leader
      step: 14-reassignment#leader
      question:
        en: Why does my client log NOT_LEADER_OR_FOLLOWER during a restart or a reassignment?
        zh: 重启或重分配期间，客户端为什么报 NOT_LEADER_OR_FOLLOWER？
      answer:
        en: >-
          The controller has moved the partition's leader, and the client sent a request to the old one. The client
          refreshes its metadata and retries, so a short burst of these warnings is normal. A producer with `retries=0`
          fails those sends instead.
        zh: Controller 更换了分区的 Leader，而客户端把请求发给了原来的 Leader。客户端会刷新元数据并重试，所以短时间内出现这类警告是正常的。如果生产者设置了 `retries=0`，这些消息就会发送失败。
    - id: broker-moves
      step: 09-broker-joins#announced
      question:
        en: Why can't clients connect after a broker has moved to a new host or IP address?
        zh: Broker 换了主机或 IP 地址后，客户端为什么连不上？
      answer:
        en: >-
          Clients use the address that the broker has registered from its `advertised.listeners`, which the controller
          passes on to every broker. So that setting must have the new address. A running client learns it from any
          broker that it can still reach. If every broker's address has changed, point `bootstrap.servers` to the new
          ones and restart the client.
        zh: 客户端使用的是 Broker 根据 `advertised.listeners` 注册的地址，Controller 会把它通知给所有 Broker，所以这项配置必须改成新地址。运行中的客户端可以从任何一个还连得上的 Broker 得知新地址；如果所有 Broker 的地址都变了，就要让 `bootstrap.servers` 指向新地址，再重启客户端。
    - id: empty-disk
      step: 17-lost-write#last-copy
      question:
        en: What happens to my data when a broker comes back with an empty disk?
        zh: Broker 换了空磁盘再启动，数据会怎样？
      answer:
        en: >-
          If it has the same `broker.id`, it keeps its replicas, and copies each from the partition's leader before it
          rejoins the ISR. But it is still in the ISR if it was the last member, or if the whole cluster crashed at
          once. It can then become the leader, because the controller doesn't look at its log. The other replicas
          truncate theirs, so the records are lost, and consumers find their offsets out of range or reset.
        zh: 只要 `broker.id` 不变，副本就仍然分配给它；它先从各分区的 Leader 复制数据，再重新加入 ISR。但如果它仍在某个分区的 ISR 中（它是最后一个成员，或者整个集群曾同时宕机），就可能成为 Leader，因为 Controller 不检查日志。其他副本随后截断自己的日志，消息就此丢失，消费者则会遇到 offset 越界或被重置。

- title: {en: Leaders and replicas, zh: Leader 与副本}
  questions:
    - id: new-leader
      step: 08-states#elected
      question:
        en: How is a new partition leader chosen?
        zh: 分区的新 Leader 是怎么选出来的？
      answer:
        en: >-
          When a leader fails, the controller picks the first replica in the assignment that is alive and in the ISR.
          Followers don't vote, and the replica with the most data has no advantage.
        zh: Leader 宕机后，Controller 按副本列表（AR）的顺序，选出第一个存活且在 ISR 中的副本。Follower 不投票，也不比较谁的 offset 更大。
    - id: no-leader
      step: 08-states#stays-offline
      question:
        en: Why does a partition have no leader although a replica is alive?
        zh: 还有副本存活，分区为什么没有 Leader？
      answer:
        en: >-
          By default, only an in-sync replica can be elected. As they fail, the controller shrinks the ISR to one
          member, and the partition stays offline, with leader -1 or none, until that last member returns. An unclean
          election would restore it sooner, but lose the records that the new leader lacks.
        zh: 默认只有同步副本才能当选。它们全部宕机时，Controller 会把 ISR 收缩到只剩一个成员。在这最后一个成员恢复之前，分区保持离线，Leader 显示为 -1 或 none。Unclean 选举能更快恢复，但新 Leader 缺少的消息会丢失。
    - id: find-leader
      step: 08-states#metadata
      question:
        en: How do clients find the new leader?
        zh: Leader 切换后，客户端怎么找到新 Leader？
      answer:
        en: >-
          The controller sends UpdateMetadata to every live broker, so any of them can say who leads. A producer or
          consumer that loses its connection or gets `NOT_LEADER_OR_FOLLOWER` refreshes its metadata, and retries.
        zh: Controller 会向所有存活的 Broker 发送 UpdateMetadata，所以问哪个 Broker 都行。生产者或消费者发现连接断开，或收到 `NOT_LEADER_OR_FOLLOWER` 后，就刷新元数据并重试。
    - id: under-replicated
      step: 17-lost-write#in-sync
      question:
        en: Who removes a slow follower from the ISR, and how does it get back in?
        zh: 副本为什么会被踢出 ISR？怎样才能回来？
      answer:
        en: >-
          The controller removes it when its broker dies or shuts down. The leader asks for its removal when it hasn't
          caught up for `replica.lag.time.max.ms`, 30 seconds by default. The partition is under-replicated until the
          follower catches up and the leader has it added again.
        zh: Broker 宕机或关闭时，Controller 会移除它的副本。Follower 超过 `replica.lag.time.max.ms`（默认 30 秒）没追平，Leader 也会申请移除。等它追平、Leader 申请把它加回来，分区才不再副本不足。
    - id: data-loss
      step: 17-lost-write#truncate
      question:
        en: Can a leader change lose acknowledged messages?
        zh: Leader 切换会丢消息吗？
      answer:
        en: >-
          With `acks=1`, the default in Kafka 2.8, records that the new leader had not copied are lost. With
          `acks=all`, they survive as long as the new leader comes from the ISR and has kept its data.
        zh: 使用 `acks=1`（Kafka 2.8 的默认值）时，新 Leader 尚未复制的消息会丢失。使用 `acks=all` 时，只要新 Leader 来自 ISR 且数据完好，已确认的消息就不会丢。
    - id: tolerance
      step: 17-lost-write#min-isr
      question:
        en: How many brokers can fail before writes stop?
        zh: 最多能容忍几台 Broker 宕机？
      answer:
        en: >-
          It depends on the partition's replicas, not on the size of the cluster: `acks=all` needs at least
          `min.insync.replicas` in the ISR. A replication factor of 3 with a minimum of 2 tolerates one failure. After
          a second, the leader rejects such writes but still serves reads. If `__consumer_offsets` is below its
          minimum too, consumer groups can't commit offsets or rebalance.
        zh: 这取决于分区的副本数，与集群大小无关：`acks=all` 要求 ISR 中至少有 `min.insync.replicas` 个副本。三副本、最小值为 2 时，可以容忍一台宕机。再坏一台，Leader 就会拒绝这类写入，但仍可读取。如果 `__consumer_offsets` 也低于最小值，消费者组就无法提交 offset 或再平衡。
    - id: epochs
      step: 10-bounce#rejected
      question:
        en: How do the controller epoch, the leader epoch and the broker epoch differ?
        zh: Controller epoch、Leader epoch 和 Broker epoch 有什么区别？
      answer:
        en: >-
          The controller epoch numbers the cluster's controllers, a leader epoch numbers the controller's decisions
          about one partition, and a broker epoch identifies one registration of a broker. Each lets a receiver reject
          an outdated request.
        zh: Controller epoch 给历任 Controller 编号，Leader epoch 给 Controller 对某个分区的历次决定编号，Broker epoch 则标识 Broker 的某一次注册。三者都是为了让接收方拒绝过时的请求。

- title: {en: Topics and configs, zh: Topic 与配置}
  questions:
    - id: new-topic
      step: 07-topic#new-partition
      question:
        en: Why is the leader not available right after a topic is created?
        zh: 刚创建的 Topic 为什么提示 Leader 不可用？
      answer:
        en: >-
          Creating a topic first writes only its assignment to ZooKeeper. The controller then elects leaders and tells
          the brokers. Until it has, clients get `LEADER_NOT_AVAILABLE` or `UNKNOWN_TOPIC_OR_PARTITION`, and retry.
        zh: 创建 Topic 时，先写入 ZooKeeper 的只是副本分配，随后 Controller 才选举 Leader 并通知 Broker。在此之前，客户端会收到 `LEADER_NOT_AVAILABLE` 或 `UNKNOWN_TOPIC_OR_PARTITION` 并重试。
    - id: marked-for-deletion
      step: 13-deletion#stuck
      question:
        en: Why is a topic marked for deletion, but never deleted?
        zh: Topic 一直处于待删除状态，为什么删不掉？
      answer:
        en: >-
          A deletion finishes only when every replica's broker has confirmed it. It is stuck for as long as one of
          those brokers is down, or has the replica on a failed disk. Meanwhile, the name can't be used
          again.
        zh: 每个副本所在的 Broker 都确认之后，删除才算完成。只要其中有 Broker 宕机，或者副本所在的磁盘损坏，删除就会卡住（marked for deletion）。在此期间无法创建同名 Topic。
    - id: topic-reappears
      step: 13-deletion#cleanup
      question:
        en: Why does a topic reappear after deletion?
        zh: Topic 删除后为什么又出现了？
      answer:
        en: >-
          Usually a producer or consumer is still asking for it. With `auto.create.topics.enable`, which is on by
          default, a broker then recreates it automatically. It comes back empty, with the default settings.
        zh: 通常是还有生产者或消费者在访问它。`auto.create.topics.enable` 默认开启，Broker 于是自动创建了同名 Topic。新 Topic 是空的，使用默认配置。
    - id: stuck-reassignment
      step: 14-reassignment#stalled
      question:
        en: Why is a partition reassignment still in progress?
        zh: 分区重分配为什么一直完不成？
      answer:
        en: >-
          It finishes only when all target replicas are in the ISR, and it has no timeout. It is stuck forever if a
          target broker stays down, or if the throttle is below the rate at which producers write.
        zh: 目标副本全部进入 ISR，重分配才会完成，而且没有超时。如果目标 Broker 一直宕机，或者限流低于生产者的写入速率，迁移就会一直卡住。
    - id: config-change
      step: 15-config#applied
      question:
        en: Does a topic config change need a restart to take effect?
        zh: 修改 Topic 配置需要重启才生效吗？
      answer:
        en: >-
          No: the change is stored in ZooKeeper with a notification, and each broker reads and applies it without the
          controller. A broker that misses the notification keeps the old value until that config is written again or
          the broker restarts.
        zh: 不需要：变更连同一条通知写入 ZooKeeper，各个 Broker 自行读取并应用，不经过 Controller。漏掉通知的 Broker 会沿用旧值，直到这份配置再次写入，或者自己重启。
