parts:
  - id: leader
    kind: program
    function: choose_leader
    starter: |
      def choose_leader(replicas, isr, live):
          for broker in replicas:
              if broker in live:
                  return broker
          return None
    goals:
      - id: resume
        points: 2
      - id: durable
        points: 3

  - id: brokers
    kind: program
    function: classify_brokers
    starter: |
      def classify_brokers(cached, current):
          new = [b for b in current if b not in cached]
          dead = [b for b in cached if b not in current]
          bounced = []
          return new, dead, bounced
    goals:
      - id: resume
        points: 2
      - id: rejoin
      - id: durable
      - id: steady

  - id: epochs
    kind: program
    function: accept_leader_and_isr
    starter: |
      def accept_leader_and_isr(request, own):
          return request.leader_epoch > own.leader_epoch
    goals:
      - id: current
        points: 2
      - id: registration
      - id: controller
      - id: leader

  - id: purge
    kind: program
    function: should_purge
    starter: |
      def should_purge(number, last_processed, age_ms):
          return number <= last_processed
    goals:
      - id: delivered
        points: 3
      - id: tidy
        points: 2
