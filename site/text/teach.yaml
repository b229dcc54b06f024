# The plans on the For instructors page. A lecture block names a lesson or has a title of its
# own. The advice also appears in that lesson's speaker notes. The minutes must add up.
# The lecture's links select the short path, so its lessons must be those of shortPath in course.yaml.
minutes: 90
blocks:
  - minutes: 12
    lesson: 00-intro
    advice:
      en: >-
        Ask what should happen to a producer when the broker it writes to crashes, and who should
        decide. Before moving on, check that everyone can explain leader, follower and ISR.
      zh: 先提问：生产者正在写入的 Broker 宕机了，接下来该怎么办，由谁来决定？继续之前，确认大家都能解释 Leader、Follower 和 ISR。
  - minutes: 15
    lesson: 03-election
    advice:
      en: >-
        Have the class vote on each question before you continue. Then ask why the brokers need no
        vote of their own, and what they rely on ZooKeeper to guarantee.
      zh: 每道题先让全班投票，再继续播放。然后讨论：Broker 之间为什么不需要投票？它们依赖 ZooKeeper 提供什么保证？
  - minutes: 18
    lesson: 08-states
    advice:
      en: >-
        Before each crash, ask which tokens will move. Stop where the partition stays Offline beside an Online
        replica, and ask why. At the end, have students draw both machines from memory.
      zh: 每次宕机之前，先问哪些标记会移动。讲到副本已是 Online、分区却仍是 Offline 时，请学生解释原因。最后让大家凭记忆画出两个状态机。
  - minutes: 16
    lesson: 10-bounce
    advice:
      en: >-
        Pause when the controller reads an unchanged list of brokers. Let students work out in pairs
        what could still reveal the restart, and why a timestamp would not do.
      zh: 在 Controller 读到没有变化的 Broker 列表时暂停，让学生两人一组讨论还能靠什么发现重启，以及为什么不能用时间戳。
  - minutes: 8
    title: {en: Experiments in the sandbox, zh: 沙盒实验}
    advice:
      en: >-
        Take suggestions from the class, such as crashing the controller, pausing it or crashing two
        brokers. Ask for a prediction before each experiment.
      zh: 请学生提出实验，例如让 Controller 宕机或停顿，或者让两个 Broker 宕机。每次动手之前先预测结果。
  - minutes: 15
    lesson: 16-purge
    advice:
      en: >-
        Ask when it is safe to delete a message if you don't know who has read it. Afterward, list
        the assumptions that Kafka's solution makes about clocks and slow brokers.
      zh: 先提问：不知道谁读过一条通知时，什么时候删除它才安全？学完后，列出 Kafka 的做法对时钟和慢 Broker 做了哪些假设。
  - minutes: 6
    title: {en: Wrap-up, zh: 总结}
    advice:
      en: >-
        Review three ideas: timeouts detect failures, epochs distinguish old from new, and a watch
        only signals that it is time to read again. Point to the page on KRaft for what came next.
      zh: 回顾三个要点：用超时发现故障，用 epoch 区分新旧，watch 只是提醒客户端重新读取。后续演进可以阅读《从 ZooKeeper 到 KRaft》。

homework:
  assignment: lecture
  advice:
    en: The lecture's homework has an exercise on each of its four subjects, and takes about 45 minutes.
    zh: 配套作业涵盖这次课的四个主题，每个主题一道练习，约需 45 分钟。

# Each week of the unit ends with an assignment from lessons/course.yaml.
weeks:
  - assignment: week-1
    advice:
      en: >-
        Students work through lessons 0–2 before class. Present lessons 3 and 4, and leave 5 and 6
        for self-study. By the end, they should be able to explain why two brokers can both believe
        they are the controller, and why only one of them can change the cluster's state.
      zh: 课前预习第 0–2 课，课上讲第 3、4 课，课后自学第 5、6 课。学完后，学生应能解释为什么两个 Broker 会同时认为自己是 Controller，而只有一个能修改集群状态。
  - assignment: week-2
    advice:
      en: >-
        Assign lesson 7 as preparation, present lessons 8 and 10, and leave 9 and 11 for self-study.
        Students should then be able to work out the new leader and ISR after any broker failure,
        and say when Kafka has to choose between availability and keeping acknowledged writes.
      zh: 课前预习第 7 课，课上讲第 8、10 课，课后自学第 9、11 课。学完后，学生应能推算任一 Broker 故障后的 Leader 和 ISR，并说明 Kafka 何时必须在可用性与不丢数据之间取舍。
  - assignment: week-3
    advice:
      en: >-
        Assign lessons 12 and 15 as preparation, present lessons 14, 16 and 17, and leave 13 and 18 for
        self-study. Close by comparing the ISR with a majority, and discussing which of these problems
        KRaft removes. In the homework, students diagnose and repair clusters with an operator's tools.
      zh: 课前预习第 12、15 课，课上讲第 14、16、17 课，课后自学第 13、18 课。最后对比 ISR 与多数派，并讨论 KRaft 消除了其中哪些问题。本周作业要求学生用运维工具诊断并修复集群。
