# Chinese descriptions of sim.Invariants, keyed by invariant name.
leader-in-isr: 如果分区有 Leader，该 Leader 一定在 ISR 中。
isr-in-assignment: ISR 中的副本都在该分区的副本列表（AR）中。
isr-not-empty: ISR 始终不为空。
leader-epoch-monotonic: 分区的 Leader epoch 只增不减。
controller-epoch-monotonic: /controller_epoch 和各分区状态中记录的 Controller epoch 都只增不减。
one-controller: 同一个 Controller epoch 最多对应一个 Controller。
leader-role-applied: 如果 ZooKeeper 和 Controller 都认为某个存活的 Broker 是分区的 Leader，该 Broker 上的副本就确实处于 Leader 角色。
context-equals-zookeeper: 当前 Controller 的缓存与 ZooKeeper 中的数据一致。
committed-records-kept: 以 acks=all 确认的消息不会丢失，除非发生过 Unclean 选举、存储丢失、主题删除、关闭保护机制、使用自定义规则、伪造请求或手动修改 znode。
