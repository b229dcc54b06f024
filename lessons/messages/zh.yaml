# 每个消息键一句话。{name} 代表该键的一个参数，{entity} 代表这一步所涉及的对象。
# 最多 50 个字符，参数名算一个。前三个不是消息：它们代表缺失的值、是、否。
value.none: 无
value.yes: 是
value.no: 否

# ZooKeeper
zk.create: 客户端 {client} 创建 {path}：{code}
zk.delete: 客户端 {client} 删除 {path}：{code}
zk.exists: 客户端 {client} 询问 {path} 是否存在：{code}
zk.get: 客户端 {client} 读取 {path}：{code}
zk.set: 客户端 {client} 写入 {path}：{code}
zk.children: 客户端 {client} 列出 {path} 的子节点（{code}）：{children}
zk.multi: 客户端 {client} 请求 multi，全做或全不做（{code}）：{ops}
zk.check: 客户端 {client} 检查 {path} 的版本：{code}
zk.sync: 客户端 {client} 让服务器追上 ZooKeeper Leader：{path}，{code}
zk.watch.arm: ZooKeeper 为客户端 {client} 在 {path} 上设置 {kind} 监听，只触发一次
zk.watch.fire: 客户端 {client} 在 {path} 上的监听触发并用完：{event}
zk.watch.lost: '{path} 的变更无人看见：客户端 {client} 有处理器，但没有 {kind} 监听'
zk.session.open: ZooKeeper 为客户端 {client} 打开会话，静默 {timeout} ms 后过期
zk.session.close: 客户端 {client} 关闭会话，其临时节点在同一事务中删除
zk.session.expire: ZooKeeper 使客户端 {client} 的会话过期，其临时节点同时删除
zk.session.learn: 客户端 {client} 得知自己的会话已过期
zk.session.cut: 客户端 {client} 失去连接，会话在超时之前仍然存在
zk.session.heal: 客户端 {client} 重新连上，会话不变
zk.session.silent: ZooKeeper 不再听到客户端 {client}，会话开始超时计时
zk.container.removed: ZooKeeper 删除容器节点 {path}：它曾有子节点，现已没有
zk.session.kept: 没有法定多数：客户端 {client} 的会话暂不会过期
zk.session.heard: ZooKeeper 在会话超时之前又听到客户端 {client}

# 进程之间的网络
net.send: '{kind} 发往 Broker {to}'
net.send.control: '{kind} 发往 Broker {to}：控制器纪元 {controllerEpoch}，Broker 纪元 {brokerEpoch}'
net.deliver: '{kind} 到达 Broker {to}'
net.deliver.control: '{kind} 到达 Broker {to}：控制器纪元 {controllerEpoch}，Broker 纪元 {brokerEpoch}'
net.refused: Broker {to} 处没有进程监听：{kind} 被拒绝
net.drop: 发往 Broker {to} 的 {kind} 丢失，连接随之断开
net.response: 发往 Broker {from} 的 {kind} 结束：{error}

# 进程与定时器
world.process-ended: Broker {broker} 的进程已不存在
world.reply-lost: 客户端 {client} 已写入 {path}，但应答到达之前连接断开
world.timer.set: 进程 {process} 把定时器 {name} 设为 {at} ms
world.timer.fire: 进程 {process} 的定时器 {name} 触发
world.timer.cancel: 进程 {process} 取消定时器 {name}

# 来自外部的操作
admin.broker.start: 操作：启动 Broker {broker}
admin.broker.stop: 操作：正常停止 Broker {broker}
admin.broker.kill: 故障：杀死 Broker {broker} 的进程，会话同时结束
admin.broker.crash: 故障：Broker {broker} 的进程崩溃，会话存活到过期为止
admin.broker.pause: 故障：Broker {broker} 的进程停住，会话静默
admin.broker.resume: 操作：Broker {broker} 的进程继续运行
admin.broker.config: 操作：修改 Broker {broker} 的 server.properties，下次启动时读取
admin.alterisr: 操作：Broker {broker} 提议一个 ISR
admin.announce-isrs: 操作：Broker {broker} 通告它写入的 ISR
admin.session.expire: 故障：ZooKeeper 放弃 Broker {broker} 的会话，进程仍在运行
admin.session.cut: 故障：Broker {broker} 与 ZooKeeper 之间的网络中断
admin.session.heal: 操作：Broker {broker} 又能连到 ZooKeeper
admin.zk.lag: 故障：ZooKeeper 服务器 {server} 落后，其客户端会读到旧数据
admin.zk.catch-up: 操作：ZooKeeper 服务器 {server} 追上 leader
admin.zk.move: 故障：客户端 {client} 从 ZooKeeper 服务器 {from} 转到 {server}
admin.quorum.lost: 故障：ZooKeeper 失去法定多数，不再应答任何请求
admin.quorum.back: 操作：ZooKeeper 恢复法定多数，每个会话的超时重新计时
admin.lose-reply: 将发生的故障：Broker {broker} 下次写入 {path} 会生效，但应答丢失
admin.hold: 操作：扣住 {what}
admin.release: 操作：放行 {what}
admin.drop: 故障：{what} 在途中丢失
admin.delay: 故障：{what} 推迟 {ms} ms
admin.duplicate: 故障：{what} 将到达两次
admin.fix: 操作：修复 {name} 是否打开：{on}
admin.guard: 操作：保护 {name} 是否打开：{on}
admin.client: '操作：客户端 {client}：{op}'
admin.clock: 操作：让时间过去 {ms} ms
clock.passed: '{ms} ms 过去了'
admin.skew: 故障：Broker {broker} 的时钟偏差为 {ms} ms
admin.produce: 操作：生产者向 {entity} 发送 {records} 条记录
admin.lag: 故障：Broker {broker} 落后于 {partition} 的 Leader
admin.catch-up: 操作：Broker {broker} 可以追上 {partition} 的 Leader
admin.logdir.block: 故障：Broker {broker} 的日志目录 {dir} 容不下日志 {name}
admin.logdir.unblock: 操作：Broker {broker} 的日志目录 {dir} 又能容纳日志 {name}
admin.logdir.fail: 故障：Broker {broker} 的日志目录 {dir} 损坏
admin.zk: 操作：在 ZooKeeper 中 {op} {path}
admin.ask: 操作：管理客户端为 {entity} 发送 {kind}
admin.answer: 管理客户端得到 {entity} 的应答：{result}
admin.tool: 操作：{tool} {arguments}
admin.tool.line: '{tool} 输出：{line}'
admin.tool.end: '{tool} 结束；成功：{ok}'
admin.refused: '{entity} 被拒绝：{why}'
client.told: '客户端 {client} 收到通知：{event} {path}；变成了什么，要自己去读'
client.learns: '客户端 {client} 现在知道 {path}：{value}'
client.exists: '客户端 {client} 现在知道 {path} 存在'
client.absent: '客户端 {client} 现在知道 {path} 不存在'
client.failed: '客户端 {client} 没有得到关于 {path} 的回答：它没有会话'
client.ended: '客户端 {client} 结束'

# Kafka 的 ZooKeeper 客户端
zkclient.handler.register: 已注册 {path} 的处理器，下一次读取将设置 {watch} 监听
zkclient.handler.unregister: 已注销 {path} 的处理器，读取不再设置 {watch} 监听
zkclient.handler.clear: 此客户端的处理器全部清除
zkclient.session.connected: 客户端 {client} 已连接 ZooKeeper
zkclient.session.disconnected: 客户端 {client} 连接断开，请求等待，会话可能还在
zkclient.session.expired: 客户端 {client} 的会话过期，将由一个线程新建会话
zkclient.session.reinitialize: 旧会话的工作已结束，客户端 {client} 打开新会话
zkclient.session.waiting: 客户端 {client} 等待连接
zkclient.reassignment.malformed: '{entity} 无法解析，视为没有分区重分配：{error}'

# 控制器：事件队列与职位
event.put: '{event} 放入事件队列，编号 {id}'
event.take: 控制器线程从队列取出 {event}（{id}）
event.done: '{event}（{id}）处理完毕'
event.preempt: '{event}（{id}）未处理就移出队列：新会话优先'
controller.moved: '{event}（{id}）中止，控制器已是其他 Broker：{error}'
controller.failed: '{event}（{id}）失败，不再重试，线程继续：{error}'
controller.known: 此 Broker 的 activeControllerId 现在是：{controller}
controller.illegalState: 请求批次自相矛盾，控制器放弃职位：{error}
elect.taken: 不选举：Broker {controller} 已是控制器
elect.won: Broker {controller} 当选控制器，纪元 {epoch}
elect.lost: 落选：控制器是 Broker {controller}（{error}）
elect.lostToNobody: 落选，但赢家又已离开，将再次选举（{error}）
elect.failed: 此 Broker 无法就任，放弃职位让其他 Broker 竞选：{error}
move.notController: 没有职位可放弃，控制器是：{controller}
move.tooLate: 不删除 /controller，它属于更新的纪元：{error}
failover.brokers: 上下文记下存活 Broker：{brokers}
failover.topics: 上下文记下主题：{topics}
failover.assignments: 上下文记下所有分区的 AR
failover.context: 上下文读取完毕，通道已打开；Broker：{brokers}；主题数：{topics}
failover.ready: 两个状态机已启动：纪元 {epoch} 的控制器就绪
context.leadership: 上下文从 ZooKeeper 取得 Leader 与 ISR：{partitions}
resign.begin: onControllerResignation 开始，上下文纪元：{epoch}
resign.metrics: 此 Broker 的控制器指标归零
resign.done: 处理器已注销，通道已关闭，上下文已清空

# 控制器：Broker 与主题
brokers.changed: 新增：{new}；下线：{dead}；已重启：{bounced}。缓存纪元：{cached}；读到：{read}
brokers.addLive: 上下文加入存活 Broker 及其纪元：{brokers}
brokers.removeLive: 上下文移除存活 Broker：{brokers}
brokers.shutDown: 上下文移除正在关闭的 Broker：{brokers}
brokers.forgetOfflineDirs: 上下文忘记这些 Broker 的故障日志目录：{brokers}
brokers.modified: Broker {broker} 的地址已变，上下文采用新地址
replicas.offline: 从此离线的副本：{replicas}；Leader 不存活的分区：{leaderless}
topics.changed: 新增主题：{new}；已删除主题：{deleted}
topics.removed: 上下文忘记主题：{topics}
topics.assigned: 上下文记下 AR：{partitions}
topics.ids: 上下文记下主题 ID
topics.modified: '{topic} 新增分区：{added}；已排队删除：{queuedForDeletion}'

# 控制器：分区状态机
psm.startup: 分区的初始状态：Leader 存活为 Online，否则 Offline，没有则 New
psm.known: 没有状态的分区从此为 NonExistentPartition
psm.move: 分区 {entity}：{from} → {to}
psm.first: '{entity} 首个 Leader：{leader}，纪元 {leaderEpoch}，ISR [{isr}]'
psm.noLiveReplica: '{entity} 保持 {from}：副本 [{replicas}] 都不存活'
psm.stored: Leader 与 ISR 已写入 ZooKeeper，上下文和批次（{machine}）采用
psm.again: '{entity} 再试一次：状态节点的版本已不是读到的那个'
psm.invalid: '{entity} 保持 {from}：不能转为 {to}'
psm.failed: '{entity} 保持 {from}，未转为 {to}：{error}'
psm.moved: 未转为 {target}，控制器已是其他 Broker：{error}
psm.error: '{partitions} 未转为 {target}：{error}'
election.chosen: '{entity}：Leader {leaderBefore} → {leader}，ISR [{isrBefore}] → [{isr}]，纪元 {leaderEpoch}'
election.unclean: '{entity}：Unclean Leader {leader} 不在 ISR [{isrBefore}]，可能丢数据（{permittedBy}）'

# 控制器：副本状态机
rsm.startup: 每个副本的初始状态：存活为 Online，否则为 ReplicaDeletionIneligible
rsm.known: 没有状态的副本从此为 NonExistentReplica
rsm.move: 副本 {entity}：{from} → {to}
rsm.invalid: 副本 {entity} 保持 {from}：不能转为 {to}
rsm.leaderCannotBeNew: 副本 {entity} 保持 {from}：Leader 不能成为 NewReplica
rsm.notAssigned: 副本 {entity} 不在 AR 中，现加入
rsm.shrinkIsr: '{entity} 去掉 Broker {broker}：ISR [{isrBefore}] → [{isr}]，Leader {leader}，纪元 {leaderEpoch}'
rsm.notInIsr: ISR 不含 Broker {broker} 的分区无需写入，上下文采用读到的状态
rsm.stored: 不含 Broker {broker} 的 ISR 已写入 ZooKeeper，上下文采用
rsm.failed: 副本 {entity} 保持 {from}，未转为 {to}：{error}
rsm.moved: 未转为 {target}，控制器已是其他 Broker：{error}
rsm.error: 副本未转为 {target}：{error}

# 控制器：请求与应答
batch.add: 批次（{machine}）收集要告诉各 Broker 的内容
batch.send: 批次（{machine}）的 {request} {id} 进入通往 Broker {broker} 的队列
batch.notLive: 不向 Broker {broker} 发 {request}：它不存活（{machine}）
batch.noChannel: 不向 Broker {broker} 发 {request}：没有通道（{machine}）
channel.open: 打开通往 Broker {broker} 的通道：独立的队列和发送线程
channel.close: 关闭通往 Broker {broker} 的通道，随之丢弃的请求：{dropped}
channel.retry: 发往 Broker {broker} 的 {request} {id} 失败，{backoffMs} ms 后重发
response.error: Broker {broker} 对 {request} 的应答：{error}
response.offlineDirs: 上下文记下 Broker {broker} 在故障日志目录上的副本

# 控制器：ISR 变更、选举、受控关闭
alterIsr.decide: '{entity}：Broker {broker} 提议 ISR [{isr}]，Leader 纪元 {leaderEpoch}，裁定：{verdict}'
alterIsr.failed: Broker {broker} 的 AlterIsr 失败：{error}
alterIsr.reply: Broker {broker} 的 AlterIsr 得到应答：{error}；各分区：{partitions}
isrChange.take: ISR 变更通知涉及：{partitions}
preferred.pending: 请求优先副本选举：{listed}；尚未由优先副本领导：{pending}
preferred.elect: '{election} 选举（{trigger}）：{partitions}'
preferred.done: '{entity} 由优先副本 {leader} 领导'
preferred.failed: '{entity} 由 {leader} 领导，不是优先副本'
rebalance.check: 优先 Broker {broker} 的 {of} 个分区中 {misplaced} 个不由它领导，超过 {percentage} %：{due}
shutdown.begin: Broker {broker} 要关闭。须转移它领导的：{led}；须停止它跟随的：{followed}
shutdown.reply: Broker {broker} 受控关闭：{error}；原因：{reason}；它仍领导：{remaining}

# 控制器：主题删除与分区重分配
deletion.init: 上任控制器留下的删除：{topics}；暂缓：{ineligible}
deletion.asked: 标记删除：{topics}；不认识，故清除标记：{unknown}
deletion.queue: 排队删除：{topics}
deletion.hold: 暂缓删除：{topics}（{reason}）
deletion.resume: 不再暂缓删除：{topics}
deletion.start: 开始删除：{topics}
deletion.done: 主题 {topic} 已删除，上下文忘记它
reassign.accept: '{entity} 将分配到 [{replicas}]；新增：{adding}；移除：{removing}'
reassign.begin: '{entity} 从此视为正在重分配'
reassign.check: '{entity}：目标副本都在 ISR 中：{complete}；新增：{adding}；移除：{removing}'
reassign.leaderEpoch: '{entity}：Leader 纪元 {leaderEpoch}，使 Broker 接受新的 AR'
reassign.target: '{entity}：上下文采用目标 AR [{replicas}]'
reassign.done: '{entity} 的重分配完成：[{replicas}]'
reassign.failed: '{entity} 的重分配失败：{error}'
logDir.failed: 日志目录故障：Broker {brokers}；由 LeaderAndIsr 查明受影响的副本

# Broker
broker.fenced.brokerEpoch: 隔离：{kind} 针对 Broker 纪元 {epoch}，此进程的注册是 {own}
broker.fenced.controllerEpoch: 隔离：控制器 {controller} 的 {kind} 纪元为 {epoch}，已见过 {own}
broker.controllerEpoch: 见过的最高控制器纪元：{epoch}，控制器 {controller}
broker.metadata: 元数据缓存：控制器 {controller}，存活 Broker {brokers}；请求含分区数 {partitions}
broker.leader: '{entity} 的 Leader：纪元 {leaderEpoch}，ISR [{isr}]，zkVersion {zkVersion}'
broker.follower: '{entity} 跟随 {leader}：Leader 纪元 {leaderEpoch}，zkVersion {zkVersion}'
broker.leaderNotAlive: 不跟随 {entity}：元数据缓存中 Leader {leader} 不存活
broker.refuse: '{entity} 角色不变：{error}；请求的 Leader 纪元 {leaderEpoch}，本地 {own}'
broker.offline: '{entity} 在此离线：日志目录故障'
broker.log.marked: '{entity} 的日志正在创建，读的是旧配置：作标记'
broker.log.reread: '{entity} 的日志已建成且有标记：再读一次配置'
broker.stopped: 停止拉取 {entity}，日志保留（Leader 纪元 {leaderEpoch}）
broker.stopRefused: 不停止 {entity}：{error}；请求的 Leader 纪元 {leaderEpoch}，本地 {own}
broker.deleted: 忘记 {entity} 并删除日志（Leader 纪元 {leaderEpoch}）
broker.isr.expand: '{entity}：有 Follower 追上；提议 ISR：[{isr}] → [{proposed}]'
broker.isr.shrink: '{entity}：有 Follower 落后；提议 ISR：[{isr}] → [{proposed}]'
broker.isr.updated: '{entity}：Leader 采用 ZooKeeper 中的 ISR [{isr}]，版本 {zkVersion}'
broker.isr.giveUp: '{entity}：提议的 ISR 被拒绝，不再提议：{error}'
broker.isr.ignored: '{entity}：应答属于旧状态（zkVersion {zkVersion}），忽略'
broker.isr.announced: ZooKeeper 中的 ISR 变更通知告诉控制器：{partitions}
broker.logDir.failed: '{entity} 的日志目录 {dir} 离线，将通知控制器'
broker.append: '{entity}：追加 {records} 条记录，日志末端偏移 {leo}'
broker.hw: '{entity}：Broker {follower} 已拉取，高水位升到 {hw}'
broker.fetched: '{entity} 已拉取：日志末端偏移 {from} → {leo}，高水位 {hw}'
broker.truncated: '{entity} 在与 Leader 分歧处截断：日志末端偏移 {from} → {leo}'
broker.lagging: '{entity}：拉取被扣住：{on}'

# 动态配置
dynconfig.apply: '{type}/{entity} 的配置已生效，键数：{keys}'
dynconfig.noLog: '该 Broker 上没有 {topic} 的副本，无需更新日志配置'
dynconfig.listen: '{entity} 的监听器启动：尚未执行任何通知'
dynconfig.closed: '{entity} 的监听器停止'
dynconfig.ask: '请求处理 {entity} 一轮：放入一个工作项'
dynconfig.asked: '{entity} 的处理已被请求：不放第二个工作项'
dynconfig.take: '线程取走 {entity} 的工作项；此后的变更会放入新的'
dynconfig.pass: '按本地时钟处理一轮：列出 {listed} 个，已执行 {seen} 个'
dynconfig.pass.done: '这一轮结束：清除 {purged}，保留 {kept}'
dynconfig.notice.done: '{entity} 已处理：lastExecutedChange 为 {last}'
dynconfig.notice.absent: '{entity} 已不存在或没有数据：跳过'
dynconfig.notice.failed: '{entity} 无法执行，不再重试：{error}'
dynconfig.notice.purge: '{entity} 已有 {age} ms，超过 15 分钟：清除'
dynconfig.pass.failed: 这一轮变更通知处理提前结束，下一轮继续：{error}

# 服务器
server.state: '{entity} 的状态：{state}（{value}）'
server.registered: '{entity} 已在 ZooKeeper 注册，Broker 纪元 {epoch}'
server.config.layers: '动态配置各层叠加在 server.properties 之上，键：{keys}'
server.config.dropped: brokers/{entity} 的配置中不可用而略去的键：{keys}
server.exit: '{entity} 结束；错误：{why}'
server.shutdown.controlled: 受控关闭，第 {attempt} 次，请求控制器 {controller}：{outcome}
