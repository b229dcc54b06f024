# This file is not embedded, because students run the same binary as instructors.
# Each stage lists the solution of the one before as a mistake.
elect:
  solutions: &stage1
    - |
      def on_session(me):
          if not zk.create("/controller", str(me.id)).error:
              become_controller()

crash:
  mistakes: *stage1
  solutions: &stage2
    - |
      def on_session(me):
          while zk.exists("/controller", watch=True).error:
              if not zk.create("/controller", str(me.id), ephemeral=True).error:
                  become_controller()

      def on_watch(me, event, path):
          on_session(me)

zombie:
  mistakes: *stage2
  solutions: &stage3
    - |
      def on_session(me):
          resign()
          elect(me)

      def on_watch(me, event, path):
          elect(me)

      def elect(me):
          while True:
              holder = zk.get("/controller", watch=True)
              if holder.data != str(me.id):
                  resign()
              if not holder.error:
                  return
              old = zk.get("/controller_epoch")
              epoch = int(old.data) + 1
              r = zk.multi([
                  op.create("/controller", str(me.id), ephemeral=True),
                  op.set("/controller_epoch", str(epoch), version=old.version),
              ])
              if not r.error:
                  me.fence = old.version + 1
                  become_controller(epoch)

      def on_decide(me, decision):
          zk.multi([op.check("/controller_epoch", me.fence), op.set("/decision", decision)])

loss:
  mistakes: *stage3
  solutions:
    - |
      def retry(call, *args, **kwargs):
          while True:
              r = call(*args, **kwargs)
              if r.error != "ConnectionLoss":
                  return r

      def on_session(me):
          resign()
          elect(me)

      def on_watch(me, event, path):
          elect(me)

      def elect(me):
          while True:
              holder = retry(zk.get, "/controller", watch=True)
              if holder.data != str(me.id):
                  resign()
              if not holder.error:
                  return
              old = retry(zk.get, "/controller_epoch")
              epoch = int(old.data) + 1
              r = retry(zk.multi, [
                  op.create("/controller", str(me.id), ephemeral=True),
                  op.set("/controller_epoch", str(epoch), version=old.version),
              ])
              if not r.error or won_after_all(me, epoch):
                  me.fence = old.version + 1
                  become_controller(epoch)

      def won_after_all(me, epoch):
          return (retry(zk.get, "/controller").data == str(me.id) and
                  retry(zk.get, "/controller_epoch").data == str(epoch))

      def on_decide(me, decision):
          retry(zk.multi, [op.check("/controller_epoch", me.fence), op.set("/decision", decision)])
