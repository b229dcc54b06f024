parts:
  - id: elect
    kind: program
    stage: 1
    goals: [{id: properties, points: 3}]
    starter: &starter |
      def on_session(me):
          elect(me)

      def on_watch(me, event, path):
          pass  # stage 2

      def on_decide(me, decision):
          pass  # stage 3

      def elect(me):
          if zk.exists("/controller").error == "NoNode":
              zk.create("/controller", str(me.id))
              become_controller()

  - id: crash
    kind: program
    stage: 2
    goals: [{id: properties, points: 5}]
    starter: *starter

  - id: zombie
    kind: program
    stage: 3
    goals: [{id: properties, points: 7}]
    starter: *starter

  - id: loss
    kind: program
    stage: 4
    goals: [{id: properties, points: 5}]
    starter: *starter
