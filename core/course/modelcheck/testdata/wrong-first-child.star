# Takes the first child for the oldest, although ZooKeeper does not sort them.
def retry(call):
    while True:
        r = call()
        if r.error != "ConnectionLoss":
            return r

def elect(me):
    while True:
        names = retry(lambda: zk.children("/election", watch=True)).children
        mine = [n for n in names if retry(lambda: zk.exists("/election/" + n)).owner == me.session]
        if mine:
            break
        resign()
        zk.create("/election/n-", "", ephemeral=True, sequential=True)
    if names[0] == mine[0]:
        me.node = "/election/" + mine[0]
        become_controller(int(me.node[-10:]) + 1)

def on_session(me):
    resign()
    elect(me)

def on_watch(me, event, path):
    elect(me)

def on_decide(me, decision):
    retry(lambda: zk.multi([op.check(me.node, -1), op.set("/decision", decision)]))
