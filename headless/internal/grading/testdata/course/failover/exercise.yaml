vary:
  - names: [a, b]
    of: [1, 2]
parts:
  - id: elect
    kind: controller
    setup: |
      broker start 0
      until idle
      broker start 1
      broker start 2
      until idle
      topic create orders [{a},{b}]
      until idle
    then: |
      broker kill {a}
      until idle
    moves:
      - leader orders-0
      - replica orders-0 {a}
