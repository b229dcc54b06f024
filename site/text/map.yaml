# The units of the course map, in order. A unit starts at the lesson numbered `from` and extends to
# the next unit, so a new lesson needs no entry here.
units:
  - {from: 1, title: {en: Ground, zh: 基础}}
  - {from: 3, title: {en: The role, zh: 控制器角色}}
  - {from: 7, title: {en: Members, zh: 成员}}
  - {from: 11, title: {en: Leaders and lifecycles, zh: Leader 与生命周期}}
  - {from: 15, title: {en: Config, zh: 配置}}

# Placeholders for lessons that are not written yet. A lesson folder with the same number replaces
# its placeholder.
planned:
  - {number: 2, minutes: 10, sources: [S1, S2], title: {en: A broker boots, zh: Broker 启动}}
  - {number: 5, minutes: 15, sources: [S1], title: {en: Taking office and leaving it, zh: 上任与退位}}
  - {number: 6, minutes: 10, sources: [S0, S1, S2], title: {en: "One queue, one thread", zh: 一个队列，一个线程}}
  - {number: 11, minutes: 14, sources: [S1, S3], title: {en: Four ways to choose a leader, zh: 四种 Leader 选举}}
  - {number: 12, minutes: 13, sources: [S2, S3], title: {en: Leaving politely, zh: 受控关闭}}
  - {number: 14, minutes: 14, sources: [S0, S1, S3], title: {en: Moving replicas, zh: 副本迁移}}
