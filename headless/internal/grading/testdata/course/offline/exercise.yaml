vary:
  - names: [a, b]
    of: [0, 1, 2]
parts:
  - id: offline
    kind: goal
    setup: |
      broker start {a}
      broker start {b}
      until idle
      topic create orders [{b}]
      until idle
    script: |
      broker kill {b}
      until idle
    goals:
      - id: online
        end: writes[orders-0].ok
    par: 1
    solution: broker start {b}
