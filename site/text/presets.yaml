# The clusters that the sandbox offers. It opens on the first one.
#
# The reader takes over at the end of `script`, whose events "Why?" can explain. `setup` runs before
# tracing starts, and `repeat` appends one command to it many times. `show`, as in a lesson, selects
# what the first step draws. `try` replaces the usual suggestions, which are about broker failures,
# and may have a `show` of its own.
# Each of the `topics` is a button that runs its script on the cluster as it was before any producer
# started, or `before` another command, and draws it with its `show`. Only its last outcome is shown, so
# that one must make its point. It then leads to its `lesson`, and to the next topic. With an `id`, the
# link sandbox/#topic=ID opens it.
- id: orders
  title: {en: A running cluster, zh: 一个运行中的集群}
  about:
    en: A producer writes a record to `orders-0` every second, and broker 0 is the controller. Break something and watch the cluster recover.
    zh: 生产者每秒向 `orders-0` 写入一条消息，Broker 0 是 Controller。制造一次故障，看看集群如何恢复。
  script: |
    cluster brokers=0,1,2
    broker start 0
    until idle
    broker start 1
    broker start 2
    until idle
    topic create orders [0,2,1] [1,0,2]
    until idle
    producer start app orders-0 acks=all
    play 2500ms
  topics:
    - label: {en: Controller election, zh: Controller 选举}
      lesson: 03-election
      script: broker crash 0
    - label: {en: Broker bounce, zh: Broker 快速重启}
      lesson: 10-bounce
      show:
        znodes: [/brokers/ids/*]
        controller: ['*', cache, broker-epochs]
        partitions: [orders-1]
        writes: []
      script: broker bounce 2
    - label: {en: State machines, zh: 状态机}
      id: state-machines
      lesson: 08-states
      before: topic create
      show:
        znodes: [/brokers/topics/orders/partitions/0/state]
        controller: ['*', partition-states, replica-states]
        details: [earlier-causes]
        partitions: ['*']
        writes: []
        brokers: []
      script: topic create orders [1,2]
    - label: {en: Notification purge, zh: 通知清理}
      lesson: 16-purge
      show: {rows: [notifications, 'broker:*']}
      script: |-
        config set topics/orders retention.ms=90000
        until idle
        clock 16m
        config set topics/orders retention.ms=60000
    - label: {en: Lose a record, zh: 丢失消息}
      lesson: 17-lost-write
      script: |-
        producer start app orders-0 acks=1
        play 2500ms
        broker isolate 0
        until event.name = RecordsLost
        broker reconnect 0

- id: race
  title: {en: Before the first election, zh: 首次选举之前}
  about:
    en: Three brokers have started, but their controller threads are on hold. The first one that you release wins the election.
    zh: 三个 Broker 已经启动，但它们的 Controller 线程都被挂起了。先恢复哪一个，哪一个就会当选。
  script: |
    cluster brokers=0,1,2
    hold 0
    hold 1
    hold 2
    broker start 0
    broker start 1
    broker start 2
    until idle

- id: bounce
  title: {en: Broker bounce, zh: Broker 快速重启}
  about:
    en: Broker 1 restarted while the controller's thread was on hold. Release the thread to see how the controller notices.
    zh: Controller 线程挂起期间，Broker 1 完成了重启。恢复该线程，看看 Controller 如何发现这次重启。
  setup: &orders |
    cluster brokers=0,1,2
    broker start 0
    until idle
    broker start 1
    broker start 2
    until idle
    topic create orders [0,2,1] [1,0,2]
    until idle
  script: |
    hold 0
    broker kill 1
    broker start 1
    until idle

- id: zombie
  title: {en: Zombie controller, zh: 僵尸 Controller}
  about:
    en: Broker 0 has been replaced as controller, but its thread is on hold and doesn't know yet. Release it to see the brokers reject its requests.
    zh: Broker 0 已经不是 Controller，但它的线程被挂起，对此还不知情。恢复该线程，看看各 Broker 如何拒绝它的请求。
  setup: *orders
  script: |
    hold 0
    broker kill 2
    until idle
    zk delete /controller
    until idle

- id: admin
  title: {en: Config changes, zh: 配置变更}
  about:
    en: Three config changes have left notifications in `/config/changes`. They expire after 15 minutes, but only the next change purges them.
    zh: 三次配置变更在 `/config/changes` 下留下了通知。它们 15 分钟后过期，但要等到下一次变更才会被清理。
  try:
    label: {en: 'Wait 16 minutes, then change a config', zh: 等待 16 分钟，再修改一次配置}
    script: |-
      clock 16m
      config set topics/orders retention.ms=60000
    show: {rows: [notifications, 'broker:*']}
  show: {znodes: [/config/changes]}
  setup: *orders
  script: |
    config set topics/orders retention.ms=90000
    until idle
    config set brokers/1 log.cleaner.threads=2
    until idle
    config set users/alice producer_byte_rate=1024
    until idle

- id: notifications
  title: {en: A thousand notifications, zh: 一千条通知}
  about:
    en: A burst of config changes has filled `/config/changes`. With each further change, every broker lists all the notifications again.
    zh: 大量配置变更堆积在 `/config/changes` 下。之后每变更一次，每个 Broker 都要重新列出全部通知。
  try:
    label: {en: Change one more config, zh: 再修改一次配置}
    script: config set topics/orders retention.ms=90000
  show: {znodes: [/config/changes]}
  setup: *orders
  repeat: {line: config set topics/orders retention.ms=60000, times: 1000}

- id: large
  title: {en: A larger cluster, zh: 更大的集群}
  about:
    en: Five brokers share 15 partitions. Follow one partition to see what a failure does to it.
    zh: 五个 Broker 上共有 15 个分区。跟踪其中一个分区，看看故障对它有什么影响。
  setup: |
    cluster brokers=0,1,2,3,4
    broker start 0
    until idle
    broker start 1
    broker start 2
    broker start 3
    broker start 4
    until idle
    topic create orders 15x3
    until idle

- id: ensemble
  title: {en: A lagging ZooKeeper server, zh: 落后的 ZooKeeper 服务器}
  about:
    en: ZooKeeper runs on three servers, and server 1 has fallen behind. A client that is connected to it reads stale data.
    zh: ZooKeeper 由三台服务器组成，其中服务器 1 同步落后，连接到它的客户端会读到旧数据。
  try:
    label: {en: 'Move the controller to server 1, then crash broker 1', zh: 让 Controller 连接服务器 1，再让 Broker 1 崩溃}
    script: |-
      zk move 0 1
      until idle
      broker crash 1
  script: |
    cluster brokers=0,1,2 servers=3
    broker start 0
    until idle
    broker start 1
    broker start 2
    until idle
    topic create orders [0,2,1] [1,0,2]
    until idle
    zk lag 1
    until idle
