# yaml-language-server: $schema=../schemas/exercise.json
# An exercise is graded by simulation, so the answers follow each student's variant. Its text is in
# the Markdown file of the same name. See ../EXERCISES.md.
vary: # each student gets their own values for {a}, {b} and {c}, here and in the text
  - names: [a, b, c]
    of: ['1', '2', '3', '4', '5', '6']
parts:
  - id: predict
    kind: predict
    setup: &cluster |
      cluster brokers=0,{a},{b},{c}
      broker start 0
      until idle
      broker start {a}
      broker start {b}
      broker start {c}
      until idle
      topic create orders [{a},{b},{c}]
      until idle
    # This is played only after the student has answered.
    then: |
      broker crash {a}
      clock +20s
      until idle
    show: &picture
      partitions: [orders]
      writes: [orders-0]
    questions:
      - id: leader
        value: writes[orders-0].broker # computes the correct answer

  - id: move
    kind: goal
    setup: *cluster
    show: *picture
    commands: [broker stop, broker start] # what the student may do
    par: 2
    goals:
      - id: leader
        points: 2
        end: writes[orders-0].ok and writes[orders-0].broker = {c}
    # "course check" verifies that this gets full marks. It is left out of the site.
    solution: |
      broker stop {b}
      broker stop {a}
