name: k04-preferred-partial-isr
about: >-
  Preferred election where some preferred leaders are dead, some alive but not in the ISR, some already leading.
brokers:
  - {id: 1}
  - {id: 2}
  - {id: 3}
steps:
  - 'topic create t [1,2,3] [2,3,1] [3,1,2]'
  - 'broker kill 3'
  - 'elect preferred *'
  - 'broker kill 2'
  - 'elect preferred *'
  - 'broker start 2'
  - 'elect preferred t-1 t-2 t-0'
  - {do: "broker start 3", settle: false}
  - 'elect preferred *'
  - 'elect preferred t-2 t-9 nope-0'
