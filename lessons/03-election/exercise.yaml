vary:
  - names: [controller, a, b, c]
    of: [0, 1, 2, 3]
parts:
  - id: succession
    kind: predict
    vary:
      - names: [elections]
        of: [2, 3, 4, 5, 6, 7, 8]
    # Only one broker is ever a candidate, so the answers do not depend on a race.
    setup: |
      cluster brokers={controller},{a},{b}
      zk create /controller_epoch {elections}
      broker start {controller}
      broker start {a}
      broker start {b}
      broker kill {b}
    show: &election
      znodes: [/controller, /controller_epoch]
      controller: [epoch]
    questions:
      - id: winner
        value: zk[/controller].data.brokerid
      - id: epoch
        value: zk[/controller_epoch].data
    cases:
      - id: return
        then: |
          broker crash {controller}
          until idle
          broker start {b}
          until idle
          broker start {controller}
          until idle
          broker crash {b}
          until idle
      - id: relay
        then: |
          broker crash {controller}
          until idle
          broker start {b}
          until idle
          broker crash {a}
          until idle
          broker start {controller}
          until idle
      - id: blackout
        then: |
          broker crash {a}
          until idle
          broker crash {controller}
          until idle
          broker start {b}
          until idle
          broker start {controller}
          until idle

  - id: move
    kind: goal
    setup: |
      cluster brokers={controller},{a},{b}
      broker start {controller}
      broker start {a}
      broker start {b}
    show: *election
    commands: [broker start, broker stop, broker crash, broker kill]
    goals:
      - id: elected
        end: controller[{b}].isActive
      # The simulator decides a race by the order of the watches, which a restart changes.
      - id: unopposed
        ever:
          - >-
            event.name = ControllerElected and event.args.controller = {b}
            and not broker[{a}].up and not broker[{controller}].up
        misses:
          - id: race
            when: event.name = ControllerElected and event.args.controller = {b}
      - id: running
        still: broker[{controller}].up and broker[{a}].up and broker[{b}].up
      - id: once
        never: zk[/controller_epoch].data > 2
    par: 4
    solution: |
      broker stop {a}
      broker stop {controller}
      broker start {a}
      broker start {controller}
    mistakes:
      - |
        broker stop {controller}
        broker stop {a}
        broker start {a}
        broker start {controller}
      - | # a rolling restart, in which the target happens to win the race
        broker stop {a}
        broker start {a}
        broker stop {controller}
        broker start {controller}
