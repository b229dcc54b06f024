# Explanations for the results in site/fidelity/results. The build fails if one is missing.
divergences:
  all-expire:
    en: >-
      Three sessions expire in quick succession, and some requests in flight have no response in the
      recording. No schedule tried so far reproduces it. The cause is unknown and may be a bug in the model.
    zh: 三个会话接连过期，部分在途请求在录制中没有响应。目前尝试过的调度都无法重现这份录制。原因尚未查明，可能是模型的缺陷。
  config-reads-at-restart:
    en: >-
      A restarting broker reads configs on two threads at once: the startup thread and the notification listener.
      The model interleaves their reads differently. The resulting znodes and requests match.
    zh: Broker 重启时，启动线程和通知监听线程会同时读取配置。模型中这两个线程的读请求交错顺序与录制不同，最终的节点数据和请求一致。
  election-loop:
    en: >-
      A preferred leader election for a partition that has never had a leader makes every new controller resign, in the
      model too. Kafka was still looping when the recording ended, so the last step's state cannot be compared.
    zh: 对从未有过 Leader 的分区发起优先副本选举，会导致每个新 Controller 都卸任，模型也是如此。录制结束时 Kafka 仍在循环，因此无法比较最后一步的状态。
  election-storm:
    en: >-
      A preferred leader election for a leaderless partition makes every new controller resign. The model
      enters the same loop, but the number of rounds depends on machine speed, so the controller epochs differ.
    zh: 对没有 Leader 的分区发起优先副本选举，会导致每个新 Controller 都卸任。模型会进入同样的循环，但轮数取决于机器速度，因此 Controller epoch 不一致。
  features-by-hand:
    en: >-
      The controller keeps trying to reach a broker that was registered by hand, so the real cluster never
      becomes idle. The affected steps count as passed on the command's result alone. A separate test compares their state.
    zh: Controller 不断尝试连接一个手工注册的 Broker，真实集群始终不会空闲。相关步骤仅凭命令结果计为通过，其状态由另一个测试单独比较。
  invalid-config-new-log:
    en: >-
      A broker gets its first replica of a topic whose stored config is invalid. Kafka fails the whole LeaderAndIsr request
      with UNKNOWN_SERVER_ERROR, so the reassignment stalls. The model creates the log, and the reassignment completes.
    zh: 某个 Topic 保存的配置不合法，而 Broker 首次分到它的副本。Kafka 对整个 LeaderAndIsr 请求返回 UNKNOWN_SERVER_ERROR，重分配因此卡住。模型则照常创建日志，重分配能够完成。
  plan-float-replicas:
    en: >-
      Reassignment plans have replica IDs such as 2.0. Kafka writes them to the topic's znode, and the reassignments fail.
      The model ignores the first plan, which stays in ZooKeeper and blocks the others.
    zh: 重分配方案中的副本 ID 写成了 2.0 这样的小数。Kafka 把它们写入 Topic 节点，重分配随后失败。模型忽略第一个方案，该方案留在 ZooKeeper 中，后面的方案因此无法提交。
  plan-quoted-replica:
    en: >-
      A plan has the replica ID "4" in quotes. Kafka treats it as a new replica, writes it to the topic's znode, fails, and
      deletes the plan. The model ignores the plan.
    zh: 方案中的副本 ID 写成了带引号的 "4"。Kafka 把它当作新副本写入 Topic 节点，随后出错并删除方案。模型则忽略该方案。
  plan-quoted-second-replica:
    en: >-
      A plan has a valid replica ID and then one in quotes. Kafka writes both to the topic's znode, and raises the leader
      epoch before it fails. The model ignores the plan.
    zh: 方案中先是一个合法的副本 ID，后面跟着一个带引号的。Kafka 先把两者写入 Topic 节点并递增 Leader epoch，然后才出错。模型则忽略该方案。
  plan-quoted-then-broker-failure:
    en: >-
      In Kafka, a plan's quoted replica IDs stay in the controller's cache. The controller then fails while it handles a
      broker's crash and restart, and finally resigns. The model ignores the plan.
    zh: 在 Kafka 中，方案里带引号的副本 ID 会留在 Controller 的缓存中。之后 Controller 处理 Broker 的宕机和重启时都会出错，最终卸任。模型则忽略该方案。
  plan-quoted-then-delete:
    en: >-
      In Kafka, deleting a topic fails after a plan has given it a quoted replica ID. The model ignores the plan, and
      deletes the topic.
    zh: 在 Kafka 中，方案给 Topic 写入带引号的副本 ID 之后，删除该 Topic 会失败。模型则忽略该方案，Topic 能正常删除。
  plan-untyped-replicas:
    en: >-
      The replicas in these plans are fractions, integers beyond 32 bits, booleans, lists, objects and null. Kafka writes
      them to the topic's znode. The model ignores the first plan, which stays in ZooKeeper and blocks the others.
    zh: 这些方案把小数、超过 32 位的整数、布尔值、列表、对象和 null 列为副本，Kafka 会把它们写入 Topic 节点。模型忽略第一个方案，该方案留在 ZooKeeper 中，后面的方案因此无法提交。
  plan-with-strings:
    en: >-
      Once Kafka has written a plan's quoted replica IDs to a topic's znode, every new controller fails to load it and
      resigns. The model ignores the plan, so its failover succeeds.
    zh: Kafka 把方案中带引号的副本 ID 写入 Topic 节点之后，每个新 Controller 都因无法加载该节点而卸任。模型忽略了该方案，因此故障转移能够成功。
  k04-preferred-partial-isr: &order
    en: An election for all partitions sends the same ZooKeeper requests as Kafka, but in a different order.
    zh: 对全部分区发起选举时，发出的 ZooKeeper 请求与 Kafka 相同，但顺序不同。
  k09-controller-stops-beside-dead: *order
  l12-unclean-many: *order
skips:
  busyStep:
    en: Steps that ended before the real cluster was idle. They count as passed if the command's result matches and neither side is stuck in a loop.
    zh: 真实集群尚未空闲就结束的步骤。只要命令结果一致且双方都未陷入循环，即计为通过。
  dyingRequest:
    en: Requests to a dying or unreachable broker that appear on only one side
    zh: 发往正在下线或不可达的 Broker、且只在一方出现的请求
  dyingResponse:
    en: Responses from a broker that died or lost its session in the same step
    zh: 在同一步中下线或会话过期的 Broker 所返回的响应
  kafkaResponse:
    en: Responses that Kafka had not sent when the step ended
    zh: 步骤结束时 Kafka 尚未返回的响应
  modelResponse:
    en: Responses that Kafka had sent when the step ended, but the model had not
    zh: 步骤结束时 Kafka 已返回、而模型尚未返回的响应
  read:
    en: ZooKeeper reads and watch events that depend on a race, such as reads of /controller by brokers that lose an election
    zh: 取决于竞态的 ZooKeeper 读请求和 watch 事件，例如落选的 Broker 对 /controller 的读取
  retry:
    en: Requests on either side that were rejected with NOT_CONTROLLER, or retried after STALE_BROKER_EPOCH
    zh: 任一方被 NOT_CONTROLLER 拒绝，或在 STALE_BROKER_EPOCH 之后重试的请求
servers:
  direct: {en: Emulator called directly, zh: 模拟器（直接调用）}
  TCP: {en: Emulator over TCP, zh: 模拟器（TCP）}
  standalone: {en: Real standalone server, zh: 真实的单机服务器}
  ensemble: {en: Real ensemble of three, zh: 真实的三节点集群}
experiments:
  below-min-isr:
    en: The ISR stays below min.insync.replicas for over two minutes (acks=all).
    zh: ISR 小于 min.insync.replicas，持续两分钟以上（acks=all）。
  below-min-isr-no-retries:
    en: The ISR falls below min.insync.replicas (acks=all, retries=0).
    zh: ISR 小于 min.insync.replicas（acks=all，retries=0）。
  controlled-shutdown:
    en: The leader does a controlled shutdown (acks=all).
    zh: Leader 受控关闭（acks=all）。
  follower-crash:
    en: A follower crashes (acks=all).
    zh: Follower 崩溃（acks=all）。
  follower-crash-short-timeout:
    en: A follower crashes (acks=all, request.timeout.ms=5500).
    zh: Follower 崩溃（acks=all，request.timeout.ms=5500）。
  isolated-leader-acks-1:
    en: The leader is cut off from ZooKeeper and the other brokers for 80 seconds, but not from the producer (acks=1).
    zh: Leader 与 ZooKeeper 及其他 Broker 断开 80 秒，但生产者仍能访问它（acks=1）。
  isolated-leader-acks-all:
    en: The leader is cut off from ZooKeeper and the other brokers for 80 seconds, but not from the producer (acks=all).
    zh: Leader 与 ZooKeeper 及其他 Broker 断开 80 秒，但生产者仍能访问它（acks=all）。
  last-replica-loses-tail:
    en: The last in-sync replica loses the end of its log in a power loss, and is elected again (acks=all, min.insync.replicas=2).
    zh: ISR 中最后一个副本因断电丢失日志末尾，随后再次当选（acks=all，min.insync.replicas=2）。
  leader-crash-acks-1:
    en: The leader crashes while its followers are paused (acks=1).
    zh: Follower 暂停期间 Leader 崩溃（acks=1）。
  leader-crash-acks-all:
    en: The leader crashes while its followers are paused (acks=all).
    zh: Follower 暂停期间 Leader 崩溃（acks=all）。
  paused-leader:
    en: The leader is paused for 25 seconds, as in a long GC pause, and then resumes (acks=1).
    zh: Leader 暂停 25 秒（相当于一次长时间 GC 停顿）后恢复运行（acks=1）。
  reassignment-canceled:
    en: A reassignment from [1] to [2,3] is canceled while broker 2 is the only in-sync replica. The controller deletes that replica (acks=all).
    zh: 从 [1] 到 [2,3] 的重分配被取消，此时 ISR 中只有 Broker 2，Controller 仍删除了它的副本（acks=all）。
  unclean-election:
    en: The only in-sync replica crashes, and an unclean election follows (acks=all).
    zh: ISR 中唯一的副本崩溃，随后发生 Unclean 选举（acks=all）。
  zookeeper-down:
    en: ZooKeeper is down for a minute, and the leader crashes halfway through (acks=all).
    zh: ZooKeeper 停机一分钟，Leader 在第 30 秒崩溃（acks=all）。
# Each defect is described in Markdown, with our evidence for it, and its earlier reports and later fate.
defects:
  leaderless-election-loop:
    description:
      en: >-
        If `/admin/preferred_replica_election` names a partition that has never had a leader, the election fails and the
        znode stays. At the next failover, every new controller fails on it and resigns.
      zh: >-
        如果 `/admin/preferred_replica_election` 中的某个分区从未有过 Leader，选举会失败，该节点也不会被删除。下一次故障转移时，每个新 Controller 都会因此出错并卸任。
    evidence:
      en: >-
        Recorded on real Kafka as `election-storm`.
      zh: >-
        已在真实 Kafka 上录制，见 `election-storm`。
    history:
      en: >-
        We found no earlier report. The code is the same in Kafka 3.9, but the tool that wrote this znode has been
        removed ([KAFKA-8405](https://issues.apache.org/jira/browse/KAFKA-8405)).
      zh: >-
        我们没有找到此前的报告。Kafka 3.9 的这段代码没有变，但写入该节点的工具已被移除（[KAFKA-8405](https://issues.apache.org/jira/browse/KAFKA-8405)）。
  stale-ineligible-topic:
    description:
      en: >-
        If a deletion completes while a broker that has already deleted its replica is down, the controller keeps the
        topic's name among those that are ineligible for deletion. Deleting a new topic of that name then stalls.
      zh: >-
        如果 Topic 删除完成时，某个已经删掉副本的 Broker 处于宕机状态，Controller 会继续把这个 Topic 的名称记为“暂不可删除”。之后删除同名的新 Topic 就会卡住。
    evidence:
      en: >-
        Recorded on real Kafka as `stale-ineligible-topic`.
      zh: >-
        已在真实 Kafka 上录制，见 `stale-ineligible-topic`。
    history:
      en: >-
        We found no earlier report. The code is the same in Kafka 3.9.
      zh: >-
        我们没有找到此前的报告。Kafka 3.9 的这段代码没有变。
  failover-during-cancellation:
    description:
      en: >-
        To cancel or replace a reassignment, the controller first stores the new assignment and then stops the replicas
        that it has dropped. If it is replaced in between, they keep running and stay in the ISR. A leader with such an
        ISR member stops removing lagging followers ([KAFKA-9672](https://issues.apache.org/jira/browse/KAFKA-9672)).
      zh: >-
        取消或替换重分配时，Controller 先保存新的副本列表，再停止被移除的副本。如果它恰好在这两步之间被取代，这些副本会继续运行并留在 ISR 中。ISR 中有这样的成员时，Leader 不再移除落后的 Follower（[KAFKA-9672](https://issues.apache.org/jira/browse/KAFKA-9672)）。
    evidence:
      en: >-
        Not reproduced on real Kafka. It follows from the source of `KafkaController.updateCurrentReassignment`.
      zh: >-
        未在真实 Kafka 上复现，依据是 `KafkaController.updateCurrentReassignment` 的源码。
    history:
      en: >-
        [PR #12271](https://github.com/apache/kafka/pull/12271), for
        [KAFKA-13972](https://issues.apache.org/jira/browse/KAFKA-13972), calls this removal from the ISR unsafe, but we
        found no report of this case. Kafka 3.9 takes the steps in the same order.
        [KAFKA-9672](https://issues.apache.org/jira/browse/KAFKA-9672) is fixed in 3.0.0.
      zh: >-
        针对 [KAFKA-13972](https://issues.apache.org/jira/browse/KAFKA-13972) 的 [PR #12271](https://github.com/apache/kafka/pull/12271) 指出这种移出 ISR 的做法不安全，但我们没有找到这一情形的报告。Kafka 3.9 的步骤顺序相同。[KAFKA-9672](https://issues.apache.org/jira/browse/KAFKA-9672) 已在 3.0.0 中修复。
  leader-adds-dropped-replica:
    description:
      en: >-
        Before protocol version 2.7, leaders write the ISR themselves. While the controller replaces a reassignment, a
        leader can still add a replica that has just been dropped.
      zh: >-
        协议版本低于 2.7 时，ISR 由 Leader 自己写入。Controller 替换重分配的过程中，Leader 仍可能把刚被移除的副本加入 ISR。
    evidence:
      en: >-
        Not reproduced on real Kafka. It follows from the source of `ZkReplicaStateMachine.doRemoveReplicasFromIsr`,
        which writes nothing for a replica outside the ISR.
      zh: >-
        未在真实 Kafka 上复现，依据是 `ZkReplicaStateMachine.doRemoveReplicasFromIsr` 的源码：副本不在 ISR 中时，它不做任何写入。
    history:
      en: >-
        A reviewer raised this race in [PR #7562](https://github.com/apache/kafka/pull/7562), and
        [KAFKA-1097](https://issues.apache.org/jira/browse/KAFKA-1097) is of the same kind. It needs an
        `inter.broker.protocol.version` below 2.7.
      zh: >-
        [PR #7562](https://github.com/apache/kafka/pull/7562) 的评审中有人提出过这个竞态，[KAFKA-1097](https://issues.apache.org/jira/browse/KAFKA-1097) 也属于同一类问题。只有 `inter.broker.protocol.version` 低于 2.7 时才会发生。
  added-partition-overwrites-reassignment:
    description:
      en: >-
        CreatePartitions reads the topic's znode and writes it back without checking its version. A reassignment that
        starts in between disappears from ZooKeeper, but goes on in the controller.
      zh: >-
        CreatePartitions 先读取 Topic 节点再写回，写入时不检查版本。在这两步之间开始的重分配会从 ZooKeeper 中消失，却仍在 Controller 中继续进行。
    evidence:
      en: >-
        Not reproduced on real Kafka. It follows from the source of `KafkaZkClient.setTopicAssignmentRaw`.
      zh: >-
        未在真实 Kafka 上复现，依据是 `KafkaZkClient.setTopicAssignmentRaw` 的源码。
    history:
      en: >-
        The race is known: [PR #7582](https://github.com/apache/kafka/pull/7582), for
        [KAFKA-9038](https://issues.apache.org/jira/browse/KAFKA-9038), and a comment in `ZkAdminManager` both name it.
        Kafka refuses to add partitions during a reassignment, which only narrows it. The code is the same in Kafka 3.9.
      zh: >-
        这是已知的竞态：针对 [KAFKA-9038](https://issues.apache.org/jira/browse/KAFKA-9038) 的 [PR #7582](https://github.com/apache/kafka/pull/7582) 和 `ZkAdminManager` 中的注释都提到了它。Kafka 会拒绝在重分配期间增加分区，但这只是缩小了窗口。Kafka 3.9 的这段代码没有变。
  reassignment-to-offline-replica:
    description:
      en: >-
        A broker that has lost its ZooKeeper session can still catch up and join the ISR. If that completes a
        reassignment to it, the election fails, but the old leader is deleted anyway. The partition has no leader even
        after the broker has registered again.
      zh: >-
        失去 ZooKeeper 会话的 Broker 仍然可以追上进度并加入 ISR。如果迁往它的重分配因此完成，Leader 选举会失败，旧 Leader 却照样被删除。即使该 Broker 重新注册，分区也仍然没有 Leader。
    evidence:
      en: >-
        Not reproduced on real Kafka. It follows from the source of `KafkaController.onPartitionReassignment`.
      zh: >-
        未在真实 Kafka 上复现，依据是 `KafkaController.onPartitionReassignment` 的源码。
    history:
      en: >-
        The cause, that an offline replica can join the ISR, is known as
        [KAFKA-14140](https://issues.apache.org/jira/browse/KAFKA-14140) and fixed in Kafka 3.3.0.
      zh: >-
        根因是离线的副本也能加入 ISR，即 [KAFKA-14140](https://issues.apache.org/jira/browse/KAFKA-14140)，已在 Kafka 3.3.0 中修复。
  stray-replica:
    description:
      en: >-
        A broker can miss the StopReplica request that ends a reassignment, if it is offline or the controller is
        replaced. It then keeps the replica, even after the topic is deleted. For a new topic of that name, it either
        rejects LeaderAndIsr or reuses the old log, so that old records take the place of new ones. Our fix is partial.
        A broker deletes such a replica when it processes the topic's deletion, or when it is asked to create that
        replica and finds a log with another topic ID. It can miss both.
      zh: >-
        如果 Broker 离线或者 Controller 发生切换，Broker 可能收不到重分配结束时的 StopReplica 请求，于是即使 Topic 已被删除，它仍会保留该副本。之后再创建同名 Topic，它要么拒绝 LeaderAndIsr 请求，要么沿用旧日志，导致旧消息顶替新消息。我们的修复并不彻底：Broker 在处理 Topic 删除时，或者在新建该副本却发现日志的 Topic ID 不同时，会删除残留副本，但这两个时机都可能错过。
    evidence:
      en: >-
        The rejected request is recorded on real Kafka as `stray-replica`. We have seen the reuse of the old log only in
        the model.
      zh: >-
        请求被拒绝的情形已在真实 Kafka 上录制，见 `stray-replica`。沿用旧日志的情形只在模型中见到过。
    history:
      en: >-
        This is well known. [KAFKA-7362](https://issues.apache.org/jira/browse/KAFKA-7362) and KIP-550 describe it,
        including the old records in a new topic, but that proposal never left discussion. KRaft cleans up stray
        replicas ([KAFKA-13127](https://issues.apache.org/jira/browse/KAFKA-13127),
        [KAFKA-14616](https://issues.apache.org/jira/browse/KAFKA-14616)).
      zh: >-
        这是众所周知的问题。[KAFKA-7362](https://issues.apache.org/jira/browse/KAFKA-7362) 和 KIP-550 都有描述，包括旧消息出现在新 Topic 中的情形，但该提案一直停留在讨论阶段。KRaft 会清理残留副本（[KAFKA-13127](https://issues.apache.org/jira/browse/KAFKA-13127)、[KAFKA-14616](https://issues.apache.org/jira/browse/KAFKA-14616)）。
  disk-failure-under-new-replica:
    description:
      en: >-
        After a disk failure, the controller sends LeaderAndIsr to find out which of the broker's replicas have failed.
        It leaves out the replicas that an unfinished reassignment has added (state NewReplica). Such a replica can
        already have joined the ISR and become the leader. If its disk fails, no other leader is elected. With our fix,
        the controller asks about these replicas too.
      zh: >-
        磁盘故障后，Controller 通过 LeaderAndIsr 请求确认该 Broker 上哪些副本已失效，却会漏掉尚未完成的重分配所添加的副本（NewReplica 状态）。这样的副本可能已经加入 ISR 并当选 Leader，它的磁盘故障后不会选出新的 Leader。开启我们的修复后，Controller 也会检查这些副本。
    evidence:
      en: >-
        Recorded on real Kafka as `disk-failure-under-new-replica`.
      zh: >-
        已在真实 Kafka 上录制，见 `disk-failure-under-new-replica`。
    history:
      en: >-
        We found no earlier report; [KAFKA-10314](https://issues.apache.org/jira/browse/KAFKA-10314) is related. The
        code is the same in Kafka 3.9.
      zh: >-
        我们没有找到此前的报告，[KAFKA-10314](https://issues.apache.org/jira/browse/KAFKA-10314) 与之相关。Kafka 3.9 的这段代码没有变。
  leader-ignores-removed-replica:
    description:
      en: >-
        At the end of a reassignment, the controller first sends the leader the new assignment, and then removes the old
        replicas from the ISR. In between, the leader commits records that they have not copied. If the controller fails
        at that point, and every in-sync target replica is gone when the next controller takes over, it elects an old
        replica. Those records are then lost, even with `acks=all`. If an in-sync target replica is still registered,
        that replica stays or becomes the leader, and nothing is lost. With our fix, the leader waits for the whole
        ISR before it commits.
      zh: >-
        重分配结束时，Controller 先把新的副本列表发给 Leader，再把旧副本移出 ISR。在这两步之间，Leader 不等旧副本同步就提交消息。如果 Controller 恰好在此时故障，而下一任 Controller 接手时所有同步的目标副本都已下线，它就会选出旧副本，这些消息即使用了 `acks=all` 也会丢失。只要还有一个同步的目标副本在线，Leader 就会由它担任，不丢消息。开启我们的修复后，Leader 会等 ISR 中所有副本同步后再提交。
    evidence:
      en: >-
        Reproduced on real Kafka, but not among the recordings. A partition was shrinking from two replicas to one,
        whose broker was also the controller. That broker lost its ZooKeeper connection at the second write, and was
        later killed. Of 10 acknowledged records, 5 were lost, despite `min.insync.replicas=2`. Nothing was lost with a
        second target replica, or when the leader was still registered at the failover. The model gives the same three
        results.
      zh: >-
        已在真实 Kafka 上复现，但不在录制之列。实验中分区从两个副本缩减为一个，留下的副本所在的 Broker 同时是 Controller。它在第二次写入时与 ZooKeeper 断开，随后被杀掉。尽管 `min.insync.replicas=2`，10 条已确认的消息仍丢了 5 条。如果还有第二个目标副本，或者故障转移时 Leader 仍在线，则没有丢失。模型在这三种情形下的结果与之相同。
    history:
      en: >-
        The window is known from [KAFKA-6638](https://issues.apache.org/jira/browse/KAFKA-6638) and
        [KAFKA-9672](https://issues.apache.org/jira/browse/KAFKA-9672), but we found no report of the loss. The logic is
        the same in Kafka 3.9.
      zh: >-
        [KAFKA-6638](https://issues.apache.org/jira/browse/KAFKA-6638) 和 [KAFKA-9672](https://issues.apache.org/jira/browse/KAFKA-9672) 提到过这个窗口，但我们没有找到丢消息的报告。Kafka 3.9 的逻辑相同。
