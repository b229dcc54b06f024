# The glossary. `at` is a lesson step that demonstrates the term, as LESSON#STEP. A `figure` shows
# the values of script expressions (`show`) at a few steps (`stops`). `aliases` lists the phrases that
# are linked to the term automatically; very common terms have none, to avoid clutter.
terms:
  - id: controller
    name: {en: controller, zh: 控制器}
    text:
      en: The one broker of a cluster that elects partition leaders, reacts to brokers and topics that come and go, and tells all brokers what it decided.
      zh: 集群中唯一的一个 Broker，负责选举分区 Leader，响应 Broker 与主题的增减，并把决定告诉所有 Broker。
    at: 03-election#wins
  - id: broker
    name: {en: broker, zh: Broker（代理）}
    text:
      en: One Kafka server process with a number of its own. It stores replicas, serves clients, and any of them can become controller.
      zh: 一个 Kafka 服务进程，有自己的编号。它存放副本、服务客户端，任何一个都可能成为控制器。
    at: 09-broker-joins#registers
  - id: znode
    name: {en: znode, zh: znode（节点）}
    aliases: {en: [znode, znodes], zh: [znode]}
    text:
      en: A node in ZooKeeper's tree. It has a path, a little data and a stat with versions and transaction numbers. Kafka keeps the truth about the cluster in znodes.
      zh: ZooKeeper 树上的一个节点，有路径、少量数据，以及记录版本与事务号的 stat。Kafka 把集群的事实放在 znode 里。
    at: 03-election#data
  - id: ephemeral
    name: {en: ephemeral node, zh: 临时节点}
    aliases: {en: [ephemeral node, ephemeral nodes, ephemeral znode, ephemeral znodes, ephemeral], zh: [临时节点]}
    text:
      en: A znode that belongs to a session and is deleted by ZooKeeper when that session ends. /controller and /brokers/ids/N are ephemeral, so they vanish with their owner.
      zh: 属于某个会话的 znode，会话结束时由 ZooKeeper 删除。/controller 与 /brokers/ids/N 都是临时节点，随属主一起消失。
    at: 08-broker-dies#expires
    figure:
      stops: ["08-broker-dies#silent", "08-broker-dies#expires", "08-broker-dies#gone"]
      show:
        - {label: {en: /brokers/ids/2, zh: /brokers/ids/2}, value: "exists(zk[/brokers/ids/2])"}
  - id: sequential
    name: {en: sequential node, zh: 顺序节点}
    aliases: {en: [sequential node, sequential nodes, sequential znode, sequential], zh: [顺序节点]}
    text:
      en: A znode to whose name ZooKeeper appends a growing ten-digit number. Kafka uses them for notices, so that later ones sort behind earlier ones.
      zh: ZooKeeper 在其名称后附加递增十位数字的 znode。Kafka 用它写变更通知，后写的排在先写的后面。
    at: 15-config#notice
  - id: session
    name: {en: session, zh: 会话}
    aliases: {en: [session, sessions], zh: [会话]}
    text:
      en: What connects a client with ZooKeeper for longer than one connection. It lives as long as ZooKeeper hears from the client within the timeout, 18 seconds by default in Kafka 2.8.
      zh: 客户端与 ZooKeeper 之间比单个连接更长久的关系。只要在超时之内听到客户端的消息，它就存在；Kafka 2.8 默认 18 秒。
    at: 08-broker-dies#silent
  - id: session-expiry
    name: {en: session expiry, zh: 会话过期}
    aliases: {en: [session expiry, session expires, session has expired, expiry], zh: [会话过期]}
    text:
      en: The end of a session that was silent for the whole timeout. ZooKeeper decides it alone and deletes the session's ephemeral nodes in the same transaction; the client hears of it when it can connect again.
      zh: 会话在整个超时期间沉默后的结束。由 ZooKeeper 单方决定，并在同一事务中删除该会话的临时节点；客户端要到能再连接时才得知。
    at: 08-broker-dies#expires
    figure:
      stops: ["08-broker-dies#silent", "08-broker-dies#expires", "08-broker-dies#queued"]
      show:
        - {label: {en: /brokers/ids/2, zh: /brokers/ids/2}, value: "exists(zk[/brokers/ids/2])"}
        - {label: {en: controller believes 2 lives, zh: 控制器认为 2 在线}, value: "exists(ctx[0].liveBrokerEpochs[2])"}
        - {label: {en: events in the queue, zh: 队列中的事件}, value: "count(queue[0])"}
  - id: watch
    name: {en: watch, zh: 监听（Watcher）}
    aliases: {en: [watch, watches], zh: [监听, Watcher]}
    text:
      en: A request to ZooKeeper, left behind by a read, to be told once of the next change. Firing uses it up; only the next read arms it again.
      zh: 一次读取时留在 ZooKeeper 的请求：下一次变化时通知一次。触发之后即失效，要等下一次读取才重新设置。
    at: 10-bounce#fired
    figure:
      stops: ["10-bounce#busy", "10-bounce#fired", "10-bounce#anything"]
      show:
        - {label: {en: watch on /brokers/ids, zh: /brokers/ids 上的监听}, value: "exists(watch[/brokers/ids])"}
        - {label: {en: events in the queue, zh: 队列中的事件}, value: "count(queue[0])"}
  - id: lost-watch
    name: {en: change unseen, zh: 未看见的变化}
    aliases: {en: [unseen], zh: [未看见, 没人看见]}
    text:
      en: A change of a znode between the firing of its watch and the next read. Nobody is told of it. What counts is what the next read finds, not how many changes there were.
      zh: 在监听触发之后、下一次读取之前发生的变化。没有人得到通知。重要的是下一次读到什么，而不是变了几次。
    at: 10-bounce#second
    figure:
      stops: ["10-bounce#fired", "10-bounce#back", "10-bounce#second"]
      show:
        - {label: {en: /brokers/ids/2, zh: /brokers/ids/2}, value: "exists(zk[/brokers/ids/2])"}
        - {label: {en: watch on /brokers/ids, zh: /brokers/ids 上的监听}, value: "exists(watch[/brokers/ids])"}
        - {label: {en: events in the queue, zh: 队列中的事件}, value: "count(queue[0])"}
  - id: handler
    name: {en: handler, zh: 处理器（Handler）}
    aliases: {en: [handler, handlers], zh: [处理器]}
    text:
      en: Kafka's own registration, in its client, of what to do when a path changes. Registering one tells ZooKeeper nothing; without a read no watch is armed.
      zh: Kafka 在自己的客户端里登记“某路径变化时做什么”。登记本身不告诉 ZooKeeper；没有读取，就没有监听。
    at: 09-broker-joins#watched
  - id: zxid
    name: {en: zxid, zh: zxid（事务号）}
    aliases: {en: [zxid, zxids], zh: [zxid]}
    text:
      en: The number of a ZooKeeper transaction. Every write takes the next one, a failed write too, so zxids order everything that ever happened.
      zh: ZooKeeper 的事务编号。每次写入取下一个，失败的写入也不例外，因此 zxid 给所有发生过的事排了序。
    at: 10-bounce#back
  - id: czxid
    name: {en: czxid, zh: czxid（创建事务号）}
    aliases: {en: [czxid], zh: [czxid]}
    text:
      en: The zxid with which a znode was created. A node that was deleted and created again has a larger one, however equal the rest may be.
      zh: 创建 znode 的那次事务的 zxid。删掉再建的节点会有更大的 czxid，哪怕其余内容完全相同。
    at: 10-bounce#anything
  - id: version
    name: {en: version, zh: 版本（zkVersion）}
    aliases: {en: [zkVersion, version, versions], zh: [版本号, 版本]}
    text:
      en: A counter of the writes to a znode's data. A write can name the version it expects; when another one came first, ZooKeeper answers BADVERSION and changes nothing.
      zh: znode 数据的写入计数。写入时可以指明期望的版本；若有人先写过，ZooKeeper 返回 BADVERSION，什么也不改。
    at: 08-broker-dies#fenced
  - id: multi
    name: {en: multi, zh: multi（事务）}
    aliases: {en: [multi], zh: [multi]}
    text:
      en: Several ZooKeeper operations in one transaction. Either all of them happen or none. Kafka adds a check of /controller_epoch to it.
      zh: 把几个 ZooKeeper 操作放进一个事务：要么全部发生，要么都不发生。Kafka 在里面加上对 /controller_epoch 的检查。
    at: 03-election#undone
    figure:
      stops: ["03-election#three", "03-election#wins", "03-election#undone"]
      show:
        - {label: {en: /controller, zh: /controller}, value: "zk[/controller].data.brokerid"}
        - {label: {en: /controller_epoch, zh: /controller_epoch}, value: "zk[/controller_epoch].data"}
        - {label: {en: its version, zh: 它的版本}, value: "zk[/controller_epoch].version"}
  - id: controller-epoch
    name: {en: controller epoch, zh: 控制器纪元}
    aliases: {en: [controller epoch, controller epochs], zh: [控制器纪元]}
    text:
      en: The number of the current term of office, kept in /controller_epoch and raised by every election in the same transaction. Brokers refuse requests with a smaller one.
      zh: 当前任期的编号，存放在 /controller_epoch，每次选举在同一事务中加一。Broker 拒绝带有更小编号的请求。
    at: 03-election#wins
    figure:
      stops: ["03-election#zero", "03-election#wins", "03-election#office"]
      show:
        - {label: {en: /controller_epoch, zh: /controller_epoch}, value: "zk[/controller_epoch].data"}
        - {label: {en: broker 0 believes, zh: broker 0 认为}, value: "ctx[0].epoch"}
        - {label: {en: broker 0 is controller, zh: broker 0 是控制器}, value: "ctl[0].isActive"}
  - id: broker-epoch
    name: {en: broker epoch, zh: Broker 纪元}
    aliases: {en: [broker epoch, broker epochs], zh: [Broker 纪元]}
    text:
      en: The czxid of a broker's registration. A restarted broker has a larger one, so the controller can tell the new process from the old, and a broker can refuse requests meant for its former life.
      zh: Broker 注册节点的 czxid。重启后的 Broker 更大，控制器由此区分新旧进程，Broker 也可拒绝发给自己前一次生命的请求。
    at: 10-bounce#bounced
    figure:
      stops: ["10-bounce#busy", "10-bounce#back", "10-bounce#remembered"]
      show:
        - {label: {en: "czxid of /brokers/ids/2", zh: /brokers/ids/2 的 czxid}, value: "zk[/brokers/ids/2].czxid"}
        - {label: {en: controller believes, zh: 控制器认为}, value: "ctx[0].liveBrokerEpochs[2]"}
  - id: leader-epoch
    name: {en: leader epoch, zh: Leader 纪元}
    aliases: {en: [leader epoch, leader epochs], zh: [Leader 纪元]}
    text:
      en: The number of a partition's current leadership, raised with every election and when the controller itself takes a replica out of the ISR. A broker ignores what carries an older one.
      zh: 分区当前 Leader 任期的编号，每次选举以及控制器自己把副本移出 ISR 时加一。带有旧编号的内容会被 Broker 忽略。
    at: 08-broker-dies#written
    figure:
      stops: ["08-broker-dies#memory", "08-broker-dies#written", "08-broker-dies#fenced"]
      show:
        - {label: {en: leader in ZooKeeper, zh: ZooKeeper 中的 Leader}, value: "zk[/brokers/topics/orders/partitions/1/state].data.leader"}
        - {label: {en: its leader epoch, zh: 其 Leader 纪元}, value: "zk[/brokers/topics/orders/partitions/1/state].data.leader_epoch"}
        - {label: {en: leader in the cache, zh: 缓存中的 Leader}, value: "ctx[0].partitionLeadershipInfo[orders-1].leader"}
  - id: fencing
    name: {en: fencing, zh: 隔离}
    aliases: {en: [fencing, fenced, fence, fences], zh: [隔离]}
    text:
      en: Making sure that somebody whose term is over can do no harm, by numbers that only grow. ZooKeeper compares the version of /controller_epoch, brokers compare epochs in requests.
      zh: 用只增不减的编号，确保任期已过者无法造成损害。ZooKeeper 比较 /controller_epoch 的版本，Broker 比较请求里的纪元。
    at: 10-bounce#refused
    figure:
      stops: ["10-bounce#arrives", "10-bounce#refused", "10-bounce#healthy"]
      show:
        - {label: {en: broker 2's own epoch, zh: broker 2 自己的纪元}, value: "broker[2].epoch"}
        - {label: {en: error of this step, zh: 这一步的错误}, value: "step.args.error"}
        - {label: {en: late-0 on broker 2 is led by, zh: broker 2 上 late-0 的 Leader}, value: "broker[2].replica[late-0].leader"}
  - id: zombie
    name: {en: zombie controller, zh: 僵尸控制器}
    aliases: {en: [zombie controller, zombie], zh: [僵尸控制器]}
    text:
      en: A broker that still thinks it is controller after another one was elected. It goes on until something it does is refused.
      zh: 在别的 Broker 当选之后仍以为自己是控制器的 Broker。它会一直做下去，直到有什么被拒绝。
    at: 03-election#moved
  - id: bounced
    name: {en: bounced broker, zh: 重启未被看见的 Broker}
    aliases: {en: [bounced broker, bounced, bounce], zh: [重启未被看见]}
    text:
      en: A broker that went and came back between two looks of the controller, so that the list of ids is unchanged and only the broker epoch tells. The controller treats it as dead and then as new.
      zh: 在控制器两次查看之间离开又回来的 Broker：编号列表没有变，只有 Broker 纪元能说明。控制器把它先当作下线、再当作上线处理。
    at: 10-bounce#bounced
  - id: event-queue
    name: {en: event queue, zh: 事件队列}
    aliases: {en: [event queue], zh: [事件队列]}
    text:
      en: The line in which everything that the controller has to do waits for its one thread, first come, first served. Watch handlers only put an event into it.
      zh: 控制器要做的事在此排队，先来先做，等待唯一的线程。监听的处理器只往里放事件。
    at: 08-broker-dies#queued
    figure:
      stops: ["08-broker-dies#gone", "08-broker-dies#queued", "08-broker-dies#taken"]
      show:
        - {label: {en: events in the queue, zh: 队列中的事件}, value: "count(queue[0])"}
        - {label: {en: event in process, zh: 正在处理的事件}, value: "ctl[0].event"}
  - id: event-thread
    name: {en: event thread, zh: 事件线程}
    aliases: {en: [event thread], zh: [事件线程]}
    text:
      en: The only thread that changes what the controller believes and decides. While it is busy, everything else waits; that is why no locks are needed.
      zh: 唯一能改变控制器认知与决定的线程。它忙的时候，其余都在等待；因此不需要锁。
    at: 10-bounce#busy
  - id: context
    name: {en: context cache, zh: 元数据缓存（ControllerContext）}
    aliases: {en: [context cache, controller context], zh: [元数据缓存]}
    text:
      en: What the controller believes about the cluster, in memory. It is read from ZooKeeper when the controller takes office and changed by events; in between it may differ from the truth.
      zh: 控制器在内存中对集群的认知。上任时从 ZooKeeper 读取，由事件修改；其间可能与事实不同。
    at: 10-bounce#anything
    figure:
      stops: ["10-bounce#deleted", "10-bounce#bounced", "10-bounce#remembered"]
      show:
        - {label: {en: ZooKeeper has broker 2, zh: ZooKeeper 中有 broker 2}, value: "exists(zk[/brokers/ids/2])"}
        - {label: {en: the cache has broker 2, zh: 缓存中有 broker 2}, value: "exists(ctx[0].liveBrokerEpochs[2])"}
        - {label: {en: czxid in ZooKeeper, zh: ZooKeeper 中的 czxid}, value: "zk[/brokers/ids/2].czxid"}
        - {label: {en: epoch in the cache, zh: 缓存中的纪元}, value: "ctx[0].liveBrokerEpochs[2]"}
  - id: partition
    name: {en: partition, zh: 分区}
    text:
      en: A part of a topic with an order of its own. It has one leader and some followers; all that the controller elects is leaders of partitions.
      zh: 主题中自成顺序的一部分。有一个 Leader 和若干 Follower；控制器选举的就是分区的 Leader。
    at: 07-topic#partitions
  - id: replica
    name: {en: replica, zh: 副本}
    text:
      en: A copy of a partition on one broker.
      zh: 分区在某个 Broker 上的一份拷贝。
    at: 07-topic#replicas
  - id: ar
    name: {en: assigned replicas (AR), zh: 已分配副本（AR）}
    aliases: {en: [assigned replicas], zh: [已分配副本]}
    text:
      en: The brokers that are to hold a partition, in order. The order matters, elections go through it from the front.
      zh: 应当存放某分区的 Broker 列表。顺序是有意义的，选举从前往后看。
    at: 07-topic#assigned
  - id: isr
    name: {en: in-sync replicas (ISR), zh: 同步副本（ISR）}
    aliases: {en: [in-sync replicas, ISR, ISRs], zh: [同步副本, ISR]}
    text:
      en: The replicas that have kept up with the leader, the leader included. Only they may become leader without losing records; the last one is never taken out.
      zh: 跟得上 Leader 的副本，包括 Leader 自己。只有它们当选才不会丢记录；最后一个永远不会被移出。
    at: 08-broker-dies#shrunk
    figure:
      stops: ["08-broker-dies#leaderless", "08-broker-dies#written", "08-broker-dies#healthy"]
      show:
        - {label: {en: "ISR of orders-0", zh: orders-0 的 ISR}, value: "zk[/brokers/topics/orders/partitions/0/state].data.isr"}
        - {label: {en: "ISR of orders-1", zh: orders-1 的 ISR}, value: "zk[/brokers/topics/orders/partitions/1/state].data.isr"}
        - {label: {en: "leader of orders-1", zh: orders-1 的 Leader}, value: "zk[/brokers/topics/orders/partitions/1/state].data.leader"}
  - id: leader
    name: {en: leader replica, zh: Leader 副本}
    aliases: {en: [leader replica], zh: [Leader 副本]}
    text:
      en: The replica that takes writes and from which the others copy.
      zh: 接受写入、供其他副本复制的那个副本。
    at: 07-topic#first
  - id: preferred
    name: {en: preferred replica, zh: 优先副本}
    aliases: {en: [preferred replica, preferred replicas, preferred leader, preferred leaders], zh: [优先副本]}
    text:
      en: The first of the assigned replicas. Leadership is moved back to it from time to time, so that leaders stay spread over the brokers.
      zh: 已分配副本中的第一个。Leader 会不时移回给它，使 Leader 均匀分布在各个 Broker 上。
  - id: unclean
    name: {en: unclean election, zh: Unclean 选举}
    aliases: {en: [unclean election, unclean], zh: [Unclean 选举, Unclean]}
    text:
      en: Making a replica leader that is not in the ISR, because none of the ISR is alive. It brings the partition back and may lose records; off by default.
      zh: ISR 中没有存活者时，让不在 ISR 中的副本当 Leader。分区恢复可用，但可能丢记录；默认关闭。
    at: 15-config#unclean
  - id: partition-states
    name: {en: partition state machine, zh: 分区状态机}
    aliases: {en: [partition state machine], zh: [分区状态机]}
    text:
      en: "The four states in which the controller sees a partition and the legal moves between them: NonExistent, New, Online (it has a leader), Offline (it has none)."
      zh: 控制器眼中分区的四个状态及其合法转移：NonExistent、New、Online（有 Leader）、Offline（没有）。
    at: 07-topic#first
    figure:
      stops: ["07-topic#assigned", "07-topic#partitions", "07-topic#sent"]
      show:
        - {label: {en: "orders-0 is", zh: orders-0 的状态}, value: "ctx[0].partitionStates[orders-0]"}
        - {label: {en: its leader in the cache, zh: 缓存中它的 Leader}, value: "ctx[0].partitionLeadershipInfo[orders-0].leader"}
  - id: replica-states
    name: {en: replica state machine, zh: 副本状态机}
    aliases: {en: [replica state machine], zh: [副本状态机]}
    text:
      en: "The seven states in which the controller sees a replica: NonExistent, New, Online, Offline, and three for its deletion."
      zh: 控制器眼中副本的七个状态：NonExistent、New、Online、Offline，以及三个删除相关的状态。
    at: 13-deletion#chart
    figure:
      stops: ["13-deletion#offline", "13-deletion#started", "13-deletion#successful"]
      show:
        - {label: {en: "tmp-0 on broker 0", zh: broker 0 上的 tmp-0}, value: "ctx[0].replicaStates[tmp-0·0]"}
        - {label: {en: "tmp-0 on broker 1", zh: broker 1 上的 tmp-0}, value: "ctx[0].replicaStates[tmp-0·1]"}
        - {label: {en: "tmp-0 on broker 2", zh: broker 2 上的 tmp-0}, value: "ctx[0].replicaStates[tmp-0·2]"}
  - id: leader-and-isr
    name: {en: LeaderAndIsr, zh: LeaderAndIsr 请求}
    aliases: {en: [LeaderAndIsr], zh: [LeaderAndIsr]}
    text:
      en: The request with which the controller tells a broker that it leads or follows a partition. Only brokers that hold a replica get it.
      zh: 控制器用来告诉 Broker：“你领导或跟随某个分区”的请求。只发给存放副本的 Broker。
    at: 10-bounce#stamped
  - id: update-metadata
    name: {en: UpdateMetadata, zh: UpdateMetadata 请求}
    aliases: {en: [UpdateMetadata], zh: [UpdateMetadata]}
    text:
      en: The request with which the controller tells all brokers who leads what and where brokers are, so that they can answer clients.
      zh: 控制器用来告诉所有 Broker“谁领导什么、Broker 在哪里”的请求，使它们能回答客户端。
    at: 09-broker-joins#newcomer
  - id: stop-replica
    name: {en: StopReplica, zh: StopReplica 请求}
    aliases: {en: [StopReplica], zh: [StopReplica]}
    text:
      en: The request with which the controller has a broker stop a replica, and delete its log when it says so. A broker that is not live is never sent one.
      zh: 控制器让 Broker 停止某个副本的请求，注明时还会删除日志。不在线的 Broker 不会收到它。
    at: 08-broker-dies#filtered
  - id: alter-isr
    name: {en: AlterIsr, zh: AlterIsr 请求}
    aliases: {en: [AlterIsr], zh: [AlterIsr]}
    text:
      en: The request with which a leader asks the controller to change the ISR. The controller writes it, so it never learns of it late. Since Kafka 2.7.
      zh: Leader 请控制器修改 ISR 的请求。由控制器来写，因此它不会晚知道。自 Kafka 2.7 起。
    at: 09-broker-joins#expanded
  - id: controlled-shutdown
    name: {en: controlled shutdown, zh: 受控关闭}
    aliases: {en: [controlled shutdown], zh: [受控关闭]}
    text:
      en: A broker's polite leaving. It asks the controller to move its leaderships away first, and tries three times by default.
      zh: Broker 有礼貌地离开：先请控制器把它的 Leader 移走，默认尝试三次。
  - id: deletion
    name: {en: topic deletion, zh: 主题删除}
    aliases: {en: [topic deletion], zh: [主题删除]}
    text:
      en: A wish written as /admin/delete_topics/TOPIC. The controller carries it out when every replica can be reached; a dead one makes the topic wait.
      zh: 以 /admin/delete_topics/TOPIC 写下的愿望。所有副本都可达时控制器才执行；有一个不在，主题就等着。
    at: 13-deletion#marker
  - id: notice
    name: {en: change notification, zh: 变更通知}
    aliases: {en: [change notification, change notifications], zh: [变更通知]}
    text:
      en: A sequential znode below /config/changes that says which config was changed. Brokers watch only its parent, and read the config itself again.
      zh: /config/changes 下的顺序节点，说明哪个配置变了。Broker 只监听父节点，并重新读取配置本身。
    at: 15-config#notice
    figure:
      stops: ["15-config#first", "15-config#notice", "15-config#last"]
      show:
        - {label: {en: "notices below /config/changes", zh: /config/changes 下有通知}, value: "exists(zk[/config/changes/config_change_0000000000])"}
        - {label: {en: "retention.ms in ZooKeeper", zh: ZooKeeper 中的 retention.ms}, value: "zk[/config/topics/orders].data.config[retention.ms]"}
        - {label: {en: broker 0 applied, zh: broker 0 已应用}, value: "config[0].topics.orders[retention.ms]"}
  - id: purge
    name: {en: purge, zh: 清除过期通知}
    aliases: {en: [purge, purged, purges], zh: [清除]}
    text:
      en: After each pass every broker deletes the notices that are older than 15 minutes by its own clock, whether or not it has applied them.
      zh: 每轮处理之后，各 Broker 按自己的时钟删除超过 15 分钟的通知，不管自己是否应用过。
    at: 16-purge#gone0
    figure:
      stops: ["16-purge#skip", "16-purge#gone1", "16-purge#kept"]
      show:
        - {label: {en: "config_change_0000000000", zh: "config_change_0000000000"}, value: "exists(zk[/config/changes/config_change_0000000000])"}
        - {label: {en: "config_change_0000000001", zh: "config_change_0000000001"}, value: "exists(zk[/config/changes/config_change_0000000001])"}
        - {label: {en: "config_change_0000000002", zh: "config_change_0000000002"}, value: "exists(zk[/config/changes/config_change_0000000002])"}
