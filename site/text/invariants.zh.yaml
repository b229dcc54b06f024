# Chinese descriptions of sim.Invariants, by name.
leader-in-isr: 分区的 Leader 在它的 ISR 中，或者没有 Leader。
isr-in-assignment: ISR 是分配（AR）的子集。
isr-not-empty: ISR 从不为空。
leader-epoch-rises: 分区的 Leader 纪元从不下降。
controller-epoch-rises: 控制器纪元从不下降，分区状态中的也是。
one-controller: 每个控制器纪元最多由一个进程持有。
leader-hosts: ZooKeeper 和控制器都称为 Leader 的存活 Broker，确实以 Leader 身份承载该分区。
context-equals-zookeeper: 在任控制器的认知，就是 ZooKeeper 所存的。
