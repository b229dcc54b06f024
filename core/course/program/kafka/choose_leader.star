# PartitionLeaderElectionAlgorithms
def choose_leader(replicas, isr, live):
    for broker in replicas:
        if broker in live and broker in isr:
            return broker
    return None
