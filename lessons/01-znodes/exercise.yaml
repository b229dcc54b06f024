vary:
  - names: [old, new]
    of: [B, C]
parts:
  - id: notifications
    kind: predict
    vary:
      - names: [persistent, first, second, added]
        of: [w1, w2, w3, w4]
    setup: |
      cluster brokers=none
      client open A
      client open B
      client open C
      client register A children /workers
      client create A /workers
      client create {old} /workers/{persistent} ready
      client create-ephemeral {old} /workers/{first} ready
      client create-ephemeral {new} /workers/{second} ready
      client children A /workers
    show: &workers
      znodes: [/workers, /workers/*]
      details: [owners, watches]
      brokers: [reads]
    questions:
      - id: count
        count: event.name = WatchFired
      - id: children
        multi:
          - id: w1
            end: zk[/workers/w1]
          - id: w2
            end: zk[/workers/w2]
          - id: w3
            end: zk[/workers/w3]
          - id: w4
            end: zk[/workers/w4]
      - id: copy
        multi:
          - id: w1
            end: w1 in client[A].lastRead[/workers].children
          - id: w2
            end: w2 in client[A].lastRead[/workers].children
          - id: w3
            end: w3 in client[A].lastRead[/workers].children
          - id: w4
            end: w4 in client[A].lastRead[/workers].children
    cases:
      - id: burst
        then: |
          client close {old}
          until idle
          client create {new} /workers/{added} ready
          until idle
          client children A /workers
          until idle
      - id: expiry
        then: |
          client create {new} /workers/{added} ready
          until idle
          client children A /workers
          until idle
          client pause {new}
          clock 30s
      - id: pause
        then: |
          client pause {old}
          clock 10s
          client resume {old}
          until idle
          client children A /workers
          until idle

  - id: handover
    kind: goal
    setup: |
      cluster brokers=none
      client open A
      client open B
      client open C
      client register A children /workers
      client create A /workers
      client create-ephemeral {old} /workers/primary
      client create-ephemeral {new} /workers/backup
    show: *workers
    commands:
      - client children
      - client create
      - client create-ephemeral
      - client close
      - client pause
    goals:
      - id: owner
        end: zk[/workers/primary].ephemeralOwner and client[{new}].up and zk[/workers/primary].ephemeralOwner = zk[/workers/backup].ephemeralOwner
      - id: watching
        end: >-
          client[A].notifications[/workers] >= 2 and exists(watch[/workers].child)
          and count(client[A].lastRead[/workers].children) = count(zk[/workers])
      - id: informed
        never: event.name = ChangeMissed
    par: 5
    solution: |
      client children A /workers
      client close {old}
      client children A /workers
      client create-ephemeral {new} /workers/primary
      client children A /workers
    mistakes:
      - |
        client children A /workers
        client close {old}
        client create-ephemeral {new} /workers/primary
        client children A /workers
      - |
        client children A /workers
        client close {old}
        client children A /workers
        client create {new} /workers/primary
        client children A /workers
      - | # leaves the last watch to another client
        client children A /workers
        client close {old}
        client children A /workers
        client create-ephemeral {new} /workers/primary
        client children {new} /workers
