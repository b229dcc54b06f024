# A correct election with more than three million states, because it asks who owns each znode.

def retry(call, *args, **kwargs):
    while True:
        r = call(*args, **kwargs)
        if r.error != "ConnectionLoss":
            return r

def on_watch(me, event, path):
    elect(me)

def on_session(me):
    resign()
    elect(me)

def elect(me):
    prefix = "n-"
    while True:
        kids = sorted(retry(zk.children, "/election").children, key=lambda k: k[-10:])
        mine = [k for k in kids if retry(zk.exists, "/election/" + k).owner == me.session]
        if not mine:
            resign()
            zk.create("/election/" + prefix, "", ephemeral=True, sequential=True)
            continue
        me.node = "/election/" + mine[0]
        if retry(zk.get, me.node, watch=True).error:
            continue
        if kids[0] == mine[0]:
            e = retry(zk.get, "/controller_epoch")
            if retry(zk.multi, [op.check(me.node, -1), op.set("/controller_epoch", str(e.version+1), version=e.version)]).error:
                continue
            me.epoch = e.version + 1
            become_controller(me.epoch)
        elif retry(zk.get, "/election/" + kids[kids.index(mine[0])-1], watch=True).error:
            continue
        return

def on_decide(me, decision):
    retry(zk.multi, [op.check("/controller_epoch", me.epoch), op.set("/decision", decision)])
