# Correct, but with so many states in stage 4 that the search is inconclusive.
def retry(call):
    while True:
        r = call()
        if r.error != "ConnectionLoss":
            return r

def elect(me):
    prefix = "s" + str(me.session) + "-"
    while True:
        e = retry(lambda: zk.get("/controller_epoch"))
        names = retry(lambda: zk.children("/election", watch=True)).children
        mine = [n for n in names if n.startswith(prefix)]
        if not mine:
            resign()
            zk.create("/election/" + prefix, "", ephemeral=True, sequential=True)
        elif e.data == mine[0]:
            me.epoch = e.version
            become_controller(me.epoch)
            return
        elif e.data in names:
            resign()
            return
        else:
            zk.set("/controller_epoch", mine[0], version=e.version)

def on_session(me):
    resign()
    elect(me)

def on_watch(me, event, path):
    elect(me)

def on_decide(me, decision):
    retry(lambda: zk.multi([op.check("/controller_epoch", me.epoch), op.set("/decision", decision)]))
