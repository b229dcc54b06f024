# The animation on the home page.

# The animation plays a trace of this script. Each scene ends at the next event that matches `until`.
setup: |
  cluster brokers=0,1,2
  broker start 0
  until idle
  broker start 1
  until idle
  broker start 2
  until idle
  topic create orders [0,2,1]
  until idle
  producer start app orders-0 acks=all every=4s
  clock +1s
script: |
  clock +8s
  broker crash 0
  until event.name = SessionExpired
  until idle
show:
  znodes: [/controller]
  partitions: [orders-0]
scenes:
  - caption:
      en: Broker 0 is the controller. It also leads the partition orders-0.
      zh: Broker 0 是 Controller，也是分区 orders-0 的 Leader。
    until: producer[app].acknowledged = 3
    messages: []
  - caption:
      en: Broker 0 crashes, so nobody accepts writes to the partition.
      zh: Broker 0 宕机，分区无法写入。
    until: event.name = SessionDisconnected
    messages: []
  - caption:
      en: ZooKeeper stops hearing from broker 0 and notifies the others.
      zh: ZooKeeper 收不到 Broker 0 的心跳，于是通知其他 Broker。
    until: event.name = EventQueued and event.thread = '2'
    messages: [watch /controller]
  - caption:
      en: The two remaining brokers race to become the controller.
      zh: 剩下的两个 Broker 争当 Controller。
    until: event.name = ZkMulti and event.args.client = '2'
    messages: [write /controller request]
  - caption:
      en: Broker 1 got there first, so it is the new controller.
      zh: Broker 1 抢先一步，成为新的 Controller。
    until: event.name = LeaderUnavailable and event.thread = '2.api-0'
    messages: [write /controller response]
  - caption:
      en: The new controller makes broker 2 the leader.
      zh: 新 Controller 指定 Broker 2 为 Leader。
    until: broker[2].replica[orders-0].role = leader
    messages: [LeaderAndIsr @2 request]
  - caption:
      en: The producer finds the new leader, and no record is lost.
      zh: 生产者找到新 Leader，没有消息丢失。
    until: producer[app].pending = 0
    messages: []
