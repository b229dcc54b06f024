def accept_leader_and_isr(request, own):
    # KafkaApis.isBrokerEpochStale
    if request.broker_epoch < own.broker_epoch:
        return False
    # ReplicaManager.becomeLeaderOrFollower
    if request.controller_epoch < own.controller_epoch:
        return False
    return request.leader_epoch > own.leader_epoch
