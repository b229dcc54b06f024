# Every legal state transition, for "The controller on one page". Texts are Markdown.
#
#   label             its usual cause, for its arrow in the figure
#   triggers          what causes the transition
#   writes, requests  its own effects in ZooKeeper and on brokers; omitted if there are none
#   setup, script     an example, which continues from "cluster" and must make the transition
#   before, after     the example's two steps: the events that lead up to the transition, and itself
#   until, messages   like a lesson step's "at" and "messages", to show the transition's effects

cluster: |
  cluster brokers=0,1,2
  broker start 0
  until idle
  broker start 1
  broker start 2
  until idle

transitions:
  - from: NonExistentPartition
    to: NewPartition
    label: {en: partition created, zh: 创建分区}
    triggers:
      en: A topic is created, or partitions are added to an existing topic.
      zh: 创建 Topic，或为已有 Topic 增加分区。
    script: |
      topic create orders [1,2]
      until idle
    before:
      en: An operator creates `orders` with one partition on brokers 1 and 2.
      zh: 运维人员创建 `orders`，它只有一个分区，副本位于 Broker 1 和 2。
    after:
      en: >-
        The controller reads the assignment and starts tracking the partition. There is no leader
        yet, so it has nothing to tell the brokers.
      zh: Controller 读取副本列表，开始跟踪这个分区。此时还没有 Leader，因此无需通知 Broker。

  - from: NewPartition
    to: OnlinePartition
    label: {en: first leader, zh: 选出首个 Leader}
    triggers:
      en: >-
        A new partition has at least one live replica. If it has none at creation, the controller
        tries again whenever a broker starts or fails, and after a failover.
      zh: 新分区至少有一个存活副本。若创建时没有，Controller 会在 Broker 上下线以及故障转移后重试。
    writes:
      en: Creates the partition state znode and its parents, with leader epoch 0.
      zh: 创建分区状态节点及其父节点，Leader epoch 为 0。
    requests: &announce
      en: LeaderAndIsr to the partition's live replicas, and UpdateMetadata to all live brokers.
      zh: 向分区的存活副本发送 LeaderAndIsr，向所有存活 Broker 发送 UpdateMetadata。
    script: |
      topic create orders [1,2]
      until idle
    until: end
    messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr]
    before:
      en: >-
        `orders-0` has just been assigned to brokers 1 and 2. It needs a leader before it can accept
        records.
      zh: '`orders-0` 刚被分配到 Broker 1 和 2，需要先有 Leader 才能接收消息。'
    after:
      en: >-
        Broker 1, the first live replica in the assignment, becomes the leader. Both logs are empty,
        so both replicas start in the ISR.
      zh: 副本列表中第一个存活的副本 Broker 1 成为 Leader。两份日志都是空的，所以两个副本一开始都在 ISR 中。

  - from: NewPartition
    to: OfflinePartition
    label: {en: deleting topic, zh: 删除 Topic}
    triggers:
      en: A topic is deleted before the partition has had its first leader.
      zh: 分区还没选出第一个 Leader，Topic 就被删除。
    setup: |
      broker kill 1
      until idle
      topic create orders [1]
      until idle
    script: |
      zk create /admin/delete_topics/orders
      until idle
    before:
      en: >-
        `orders-0` was assigned to broker 1, which is down, so it never got a leader. An operator
        marks the topic for deletion in ZooKeeper.
      zh: '`orders-0` 被分配到已宕机的 Broker 1，一直没有 Leader。运维人员在 ZooKeeper 中把这个 Topic 标记为待删除。'
    after:
      en: >-
        The controller marks the partition offline, because that is the only state from which it can
        be removed.
      zh: Controller 先把分区标记为离线，因为只有离线的分区才能被移除。

  - from: OnlinePartition
    to: OnlinePartition
    label: {en: planned handover, zh: 计划内交接}
    triggers:
      en: >-
        Leadership moves on purpose: in a preferred replica election, a controlled shutdown, or a
        reassignment that removes the leader.
      zh: 主动迁移 Leader：优先副本选举、受控关闭，或重分配移除了当前 Leader。
    writes: &elect
      en: >-
        Stores the new leader and ISR in the partition state znode and increments the leader epoch.
      zh: 把新的 Leader 和 ISR 写入分区状态节点，并递增 Leader epoch。
    requests:
      en: >-
        LeaderAndIsr to the partition's live replicas (in a reassignment, only the target replicas),
        and UpdateMetadata to all live brokers.
      zh: 向分区的存活副本（重分配时仅限目标副本）发送 LeaderAndIsr，向所有存活 Broker 发送 UpdateMetadata。
    setup: |
      topic create orders [1,2]
      until idle
      broker kill 1
      until idle
      broker start 1
      until idle
    script: |
      elect preferred orders-0
      until idle
    until: end
    messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr]
    before:
      en: >-
        Broker 2 has led `orders-0` since broker 1 restarted. An operator requests a preferred replica election.
      zh: Broker 1 重启后，`orders-0` 的 Leader 一直是 Broker 2。运维人员发起优先副本选举。
    after:
      en: >-
        Broker 1 is back in the ISR, so it can take over directly. The partition never goes offline.
      zh: Broker 1 已回到 ISR，可以直接接任，分区始终保持在线。

  - from: OnlinePartition
    to: OfflinePartition
    label: {en: "leader died, or deleting topic", zh: Leader 宕机，或删除 Topic}
    triggers:
      en: >-
        The leader's broker or log directory fails, another one fails while the leader is stuck in a controlled
        shutdown, or the topic's deletion starts.
      zh: Leader 所在的 Broker 或日志目录故障，或 Topic 开始删除；或 Leader 的受控关闭迟迟无法完成，其间又有其他 Broker 或日志目录故障。
    setup: |
      topic create orders [1,2]
      until idle
    script: |
      broker kill 1
      until idle
    before:
      en: Broker 1, the leader of `orders-0`, fails and its session ends.
      zh: '`orders-0` 的 Leader（Broker 1）宕机，会话随之结束。'
    after:
      en: >-
        The controller marks the partition as needing a leader. Only its cache changes: ZooKeeper
        names broker 1 until the election that follows.
      zh: Controller 记下该分区需要新的 Leader。这一步只改缓存：在随后的选举之前，ZooKeeper 中的 Leader 仍是 Broker 1。

  - from: OfflinePartition
    to: OnlinePartition
    label: {en: leader elected, zh: 选出 Leader}
    triggers:
      en: >-
        An election finds a leader. The controller tries when a broker starts or fails, when a log
        directory fails, after a failover, and when unclean election is enabled or requested.
      zh: 选举成功。Broker 上下线、日志目录故障、故障转移，以及启用或手动发起 Unclean 选举时，Controller 都会尝试选举。
    writes: *elect
    requests: *announce
    setup: |
      topic create orders [1,2]
      until idle
    script: |
      broker kill 1
      until idle
    until: broker[2].replica[orders-0].role = leader
    messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr]
    before:
      en: Broker 1 has failed, leaving `orders-0` without a leader.
      zh: Broker 1 宕机，`orders-0` 失去了 Leader。
    after:
      en: >-
        Broker 2 is alive and in the ISR, so it has every committed record. The controller makes it
        the leader.
      zh: Broker 2 存活且在 ISR 中，拥有全部已提交的消息，于是被选为 Leader。

  - from: OfflinePartition
    to: OfflinePartition
    label: {en: another failure, zh: 又有故障}
    triggers:
      en: >-
        While the partition has no leader, any other broker or log directory fails, or the topic's
        deletion starts.
      zh: 分区没有 Leader 期间，又有 Broker 或日志目录故障，或 Topic 开始删除。
    setup: |
      topic create orders [1]
      until idle
      broker kill 1
      until idle
    script: |
      broker kill 2
      until idle
    before:
      en: >-
        `orders-0` is offline because its only replica is on broker 1. Now broker 2 fails too.
      zh: '`orders-0` 唯一的副本在已宕机的 Broker 1 上，分区已离线。现在 Broker 2 也宕机了。'
    after:
      en: >-
        After a failure, the controller collects every partition without a live leader. That
        includes `orders-0`, even though broker 2 never hosted it.
      zh: 每次故障后，Controller 都会找出所有没有存活 Leader 的分区。`orders-0` 虽与 Broker 2 无关，也在其中。

  - from: OfflinePartition
    to: NonExistentPartition
    label: {en: deleting topic, zh: 删除 Topic}
    triggers:
      en: The topic's deletion starts.
      zh: Topic 开始删除。
    setup: |
      topic create orders [1,2]
      until idle
    script: |
      topic delete orders
      until idle
    before:
      en: An operator deletes `orders`, and the controller takes its partition offline.
      zh: 运维人员删除 `orders`，Controller 先让分区离线。
    after:
      en: >-
        The partition no longer exists for this state machine. Its logs and znodes remain until the
        replicas have been deleted.
      zh: 对分区状态机而言，该分区已不存在；但日志和 znode 要等副本删除后才会消失。

  - from: NonExistentReplica
    to: NewReplica
    label: {en: assigned to a broker, zh: 分配到 Broker}
    triggers:
      en: A partition is created, or a reassignment adds a replica.
      zh: 创建分区，或重分配新增副本。
    requests: &role
      en: >-
        If the partition has ever had a leader, LeaderAndIsr to the replica's broker and
        UpdateMetadata to all live brokers.
      zh: 只要分区有过 Leader，就向副本所在的 Broker 发送 LeaderAndIsr，并向所有存活 Broker 发送 UpdateMetadata。
    script: |
      topic create orders [1,2]
      until idle
    before:
      en: An operator creates `orders` with one partition on brokers 1 and 2.
      zh: 运维人员创建 `orders`，它只有一个分区，副本位于 Broker 1 和 2。
    after:
      en: >-
        The controller starts tracking both replicas. It sends nothing, because there is no leader
        for them to follow yet.
      zh: Controller 开始跟踪这两个副本。此时还没有 Leader 可供跟随，所以不发送请求。

  - from: NewReplica
    to: OnlineReplica
    label: {en: creation is done, zh: 创建完成}
    triggers:
      en: >-
        Partition creation or a reassignment finishes, or the replica's broker starts or reports a failed log directory.
      zh: 分区创建完毕、重分配完成、新副本所在的 Broker 启动，或日志目录故障后 Controller 重新检查该 Broker 的副本。
    script: |
      topic create orders [1,2]
      until idle
    before:
      en: >-
        `orders-0` has just been created, and the controller has chosen its first leader.
      zh: '`orders-0` 刚刚创建，Controller 已为它选出第一个 Leader。'
    after:
      en: >-
        Both replicas go online. The partition state machine has already queued LeaderAndIsr for
        them, so no further request is needed.
      zh: 两个副本上线。分区状态机已把发给它们的 LeaderAndIsr 放入队列，无需再发请求。

  - from: NewReplica
    to: OfflineReplica
    label: {en: reassignment interrupted, zh: 重分配中断}
    triggers:
      en: >-
        A replica is still being added by a reassignment when its broker stops or fails, the
        reassignment is canceled or replaced, or the topic is deleted.
      zh: 重分配尚未完成时，新副本所在的 Broker 关闭或故障、重分配被取消或替换，或 Topic 被删除。
    writes: &shrink
      en: >-
        If the replica is in the ISR, removes it in the partition state znode and increments the
        leader epoch. The last ISR member is kept. If the replica was the leader, the leader becomes
        -1.
      zh: 若副本在 ISR 中，则在分区状态节点中将其移出，并递增 Leader epoch；ISR 的最后一个成员会保留。若该副本是 Leader，则把 Leader 置为 -1。
    requests: &stop
      en: >-
        StopReplica (without deletion) to the replica's broker, if it is alive. LeaderAndIsr to the
        other live replicas and UpdateMetadata to all live brokers, unless the topic is being
        deleted. A partition that has never had a leader gets no LeaderAndIsr.
      zh: 若副本所在的 Broker 存活，向它发送 StopReplica（不删除数据）。只要 Topic 不在删除中，还会向其余存活副本发送 LeaderAndIsr，向所有存活 Broker 发送 UpdateMetadata。从未有过 Leader 的分区不发送 LeaderAndIsr。
    setup: |
      topic create orders [1]
      until idle
      hold net.0>2
      reassign orders-0 [1,2]
      until idle
    script: |
      broker kill 2
      until idle
    until: end
    messages: [LeaderAndIsr @1]
    before:
      en: A reassignment is adding a replica on broker 2. The broker fails before it has caught up.
      zh: 重分配正在 Broker 2 上新增副本，但它还没追上 Leader 就宕机了。
    after:
      en: The replica goes offline. It never joined the ISR, so ZooKeeper needs no update.
      zh: 副本离线。它从未加入 ISR，因此不必更新 ZooKeeper。

  - from: OnlineReplica
    to: OnlineReplica
    label: {en: new controller, zh: Controller 切换}
    triggers:
      en: >-
        A new controller takes over, or a broker reports a log directory failure and the controller
        checks which of its replicas still work. Also when a broker starts that was down when the
        partition was created, because its replica was marked online anyway, and when a
        reassignment completes whose new replica is online already.
      zh: 新 Controller 接管；或 Broker 报告日志目录故障，Controller 需要确认它的哪些副本仍然可用；或创建分区时不在线的 Broker 启动（它的副本当时照样被标记为在线）；或重分配完成时，新副本已经在线。
    requests: *role
    setup: |
      topic create orders [1,2]
      until idle
    script: |
      broker kill 0
      until idle
    until: end
    messages: [LeaderAndIsr]
    before:
      en: The controller, broker 0, fails. Both replicas of `orders-0` are unaffected.
      zh: 担任 Controller 的 Broker 0 宕机，`orders-0` 的两个副本不受影响。
    after:
      en: >-
        The new controller cannot know which of its predecessor's requests arrived, so it sends
        every live replica its role again.
      zh: 新 Controller 无从知道前任的哪些请求已经送达，于是把角色重新通知给每个存活副本。

  - from: OnlineReplica
    to: OfflineReplica
    label: {en: "broker died, or deleting topic", zh: Broker 宕机，或删除 Topic}
    triggers:
      en: >-
        The replica's broker or log directory fails, its broker begins a controlled shutdown while
        it is a follower, a reassignment removes it, or its topic is deleted.
      zh: 副本所在的 Broker 或日志目录故障、Follower 所在的 Broker 受控关闭、副本被重分配移除，或 Topic 被删除。
    writes: *shrink
    requests: *stop
    setup: |
      topic create orders [1,2]
      until idle
    script: |
      broker kill 2
      until idle
    until: end
    messages: [write /brokers/topics/orders/partitions/0/state request, LeaderAndIsr]
    before:
      en: Broker 2, a follower of `orders-0`, fails.
      zh: '`orders-0` 的 Follower（Broker 2）宕机。'
    after:
      en: >-
        The controller removes broker 2 from the ISR and tells the leader, which can then commit
        records without waiting for it.
      zh: Controller 把 Broker 2 移出 ISR 并通知 Leader，此后 Leader 提交消息不必再等它。

  - from: OfflineReplica
    to: OnlineReplica
    label: {en: broker joined, zh: Broker 上线}
    triggers:
      en: >-
        The replica's broker starts again, or the controller rechecks the broker's replicas after a
        log directory failure.
      zh: 副本所在的 Broker 重新启动，或日志目录故障后 Controller 重新检查该 Broker 的副本。
    requests: *role
    setup: |
      topic create orders [1,2]
      until idle
      broker kill 2
      until idle
    script: |
      broker start 2
      until idle
    until: broker[2].replica[orders-0].role = follower
    messages: [LeaderAndIsr]
    before:
      en: Broker 2 starts again. It has the log of `orders-0` but does not know who the leader is.
      zh: Broker 2 重新启动。它有 `orders-0` 的日志，但不知道 Leader 是谁。
    after:
      en: >-
        The controller tells broker 2 to follow broker 1. Online does not mean in sync: the replica
        rejoins the ISR only after it catches up.
      zh: Controller 让 Broker 2 跟随 Broker 1。在线不等于同步：副本要追上 Leader 之后才能回到 ISR。

  - from: OfflineReplica
    to: OfflineReplica
    label: {en: stopped again, zh: 再次停止}
    triggers:
      en: >-
        A broker exits after a controlled shutdown or log directory failure has already taken the
        replica offline, or a reassignment or retried deletion stops an offline replica.
      zh: 副本已因受控关闭或日志目录故障离线，随后 Broker 退出；或重分配、重试删除时停止一个已离线的副本。
    writes: *shrink
    requests: *stop
    setup: |
      topic create orders [1,2]
      until idle
    script: |
      broker stop 2
      until idle
    until: end
    messages: [LeaderAndIsr]
    before:
      en: >-
        Broker 2 shuts down gracefully. The controller takes its replica offline, and the broker
        exits.
      zh: Broker 2 受控关闭：Controller 先让它的副本离线，随后进程退出。
    after:
      en: >-
        The controller handles the lost registration like any broker failure. The replica has
        already left the ISR, so nothing is written.
      zh: 注册节点消失后，Controller 按普通的 Broker 故障处理。副本早已移出 ISR，所以没有写入。

  - from: OfflineReplica
    to: ReplicaDeletionStarted
    label: {en: delete sent, zh: 请求删除}
    triggers:
      en: The topic is deleted, or a reassignment removes the replica.
      zh: Topic 被删除，或副本被重分配移除。
    requests:
      en: StopReplica (with deletion) to the replica's broker, if it is alive.
      zh: 若副本所在的 Broker 存活，向它发送 StopReplica（删除数据）。
    setup: |
      topic create orders [1]
      until idle
    script: |
      topic delete orders
      until idle
    until: event.name = ReplicaDeleted
    messages: [StopReplica]
    before:
      en: An operator deletes `orders`. The controller first takes its only replica offline.
      zh: 运维人员删除 `orders`，Controller 先让唯一的副本离线。
    after:
      en: >-
        Broker 1 receives two StopReplica requests. The first stops the replica. The second, sent by
        this transition, deletes its log.
      zh: Broker 1 先后收到两个 StopReplica：第一个停止副本，第二个由本次转换发出，用于删除日志。

  - from: OfflineReplica
    to: ReplicaDeletionIneligible
    label: {en: "can't delete: broker or disk is down", zh: 无法删除：Broker 或磁盘不可用}
    triggers:
      en: The topic is deleted while the replica's broker or log directory is down.
      zh: 删除 Topic 时，副本所在的 Broker 或日志目录不可用。
    setup: |
      topic create orders [1]
      until idle
      broker kill 1
      until idle
    script: |
      topic delete orders
      until idle
    before:
      en: An operator deletes `orders` while broker 1, which hosts its only replica, is down.
      zh: 运维人员删除 `orders`，但唯一副本所在的 Broker 1 已宕机。
    after:
      en: >-
        Only broker 1 can delete its log, so the controller postpones the deletion until that broker
        returns.
      zh: 日志只能由 Broker 1 自己删除，因此 Controller 暂缓删除，等它恢复。

  - from: ReplicaDeletionStarted
    to: ReplicaDeletionSuccessful
    label: {en: broker confirms, zh: Broker 确认}
    triggers:
      en: >-
        The broker confirms the deletion in its StopReplica response. A reassignment makes this
        transition at once, without waiting for the response.
      zh: Broker 在 StopReplica 响应中确认删除。重分配则不等响应，立即执行此转换。
    setup: |
      topic create orders [1]
      until idle
    script: |
      topic delete orders
      until idle
    before:
      en: >-
        `orders` is being deleted. Broker 1 has removed its replica and responded.
      zh: '`orders` 正在删除，Broker 1 已移除副本并返回响应。'
    after:
      en: The response has no error, so the controller records that this replica is deleted.
      zh: 响应中没有错误，Controller 记下该副本已删除。

  - from: ReplicaDeletionStarted
    to: ReplicaDeletionIneligible
    label: {en: deletion failed, zh: 删除失败}
    triggers:
      en: The StopReplica response reports an error, or the broker fails before it responds.
      zh: StopReplica 响应报错，或 Broker 在响应之前宕机。
    setup: |
      topic create orders [1]
      until idle
    script: |
      hold net.0>1
      topic delete orders
      until idle
      broker kill 1
      until idle
    before:
      en: >-
        The controller asks broker 1 to delete its replica, but the broker fails before the request
        arrives.
      zh: Controller 要求 Broker 1 删除副本，但请求还没送达，Broker 1 就宕机了。
    after:
      en: >-
        No confirmation will come, and the log may still be on disk. The controller records that the
        deletion must be retried.
      zh: Controller 等不到确认，日志也可能还在磁盘上，于是记下这次删除需要重试。

  - from: ReplicaDeletionSuccessful
    to: NonExistentReplica
    label: {en: all confirmed, zh: 全部确认}
    triggers:
      en: >-
        All of the topic's replicas have been deleted, or a reassignment finishes removing the
        replica.
      zh: Topic 的所有副本都已删除，或重分配完成了对该副本的移除。
    setup: |
      topic create orders [1]
      until idle
    script: |
      topic delete orders
      until idle
    before:
      en: Broker 1 has confirmed the deletion of the only replica of `orders`.
      zh: Broker 1 已确认删除 `orders` 唯一的副本。
    after:
      en: >-
        The controller drops the replica from its cache. With no replicas left, it can go on to
        delete the topic's znodes.
      zh: Controller 从缓存中移除该副本。副本全部清除后，就可以删除 Topic 的 znode 了。

  - from: ReplicaDeletionIneligible
    to: OnlineReplica
    label: {en: broker joined, zh: Broker 上线}
    triggers:
      en: The broker that a topic deletion is waiting for starts again, or reports a log directory failure.
      zh: Topic 删除所等待的 Broker 重新启动，或上报日志目录故障。
    requests: *role
    setup: |
      topic create orders [1]
      until idle
      broker kill 1
      until idle
      topic delete orders
      until idle
    script: |
      broker start 1
      until idle
    before:
      en: The deletion of `orders` is waiting for broker 1, which now starts.
      zh: '`orders` 的删除一直在等 Broker 1，现在它启动了。'
    after:
      en: >-
        The controller brings all of a returning broker's replicas online, even those it is about to
        delete. Then it resumes the deletion.
      zh: Broker 恢复后，Controller 会让它的所有副本上线，即将删除的也不例外，然后再继续删除。

  - from: ReplicaDeletionIneligible
    to: OfflineReplica
    label: {en: attempt is over, zh: 本轮结束}
    triggers:
      en: >-
        The controller prepares to retry a deletion. It also happens in a failover, because a new
        controller initially marks every unreachable replica as ineligible, even if its topic is not
        being deleted.
      zh: Controller 准备重试删除。故障转移时也会发生：新 Controller 先把所有不可达的副本初始化为暂不可删除，无论其 Topic 是否在删除中。
    writes: *shrink
    requests: *stop
    setup: |
      topic create orders [1]
      until idle
    script: |
      hold net.0>1
      topic delete orders
      until idle
      broker kill 1
      until idle
    before:
      en: Broker 1 failed before it could delete its replica of `orders-0`.
      zh: Broker 1 还没删除 `orders-0` 的副本就宕机了。
    after:
      en: >-
        Deletion can start only from the offline state, so the controller moves the replica back
        there. The retry itself waits for broker 1.
      zh: 删除只能从离线状态开始，所以 Controller 把副本移回该状态。真正的重试仍要等 Broker 1 恢复。
