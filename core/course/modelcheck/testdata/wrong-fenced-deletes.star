# A fenced controller deletes its successor's znode, so the two can depose each other forever.
def on_session(me):
    resign()
    elect(me)

def on_watch(me, event, path):
    elect(me)

def on_decide(me, decision):
    r = zk.multi([op.check("/controller_epoch", me.version), op.set("/decision", decision)])
    if r.error:
        resign()
        zk.delete("/controller")

def elect(me):
    c = zk.exists("/controller", watch=True)
    if c.owner == me.session:
        return
    resign()
    e = zk.get("/controller_epoch")
    r = zk.multi([op.create("/controller", str(me.id), ephemeral=True), op.set("/controller_epoch", str(int(e.data) + 1), version=e.version)])
    if r.error == None:
        me.version = e.version + 1
        become_controller(int(e.data) + 1)
