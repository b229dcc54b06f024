# Holds more znodes than there are faults, instead of fencing its write.
def retry(call):
    while True:
        r = call()
        if r.error != "ConnectionLoss":
            return r

PATHS = ["/a", "/b", "/c"]

def elect(me):
    while True:
        zk.multi([op.create(path, "", ephemeral=True) for path in PATHS])
        for path in PATHS:
            c = retry(lambda: zk.get(path, watch=True))
            if not c.error:
                if c.owner == me.session:
                    become_controller(c.czxid)
                else:
                    resign()
                return

def on_session(me):
    resign()
    elect(me)

def on_watch(me, event, path):
    elect(me)

def on_decide(me, decision):
    retry(lambda: zk.set("/decision", decision))
