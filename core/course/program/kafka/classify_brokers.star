# KafkaController.processBrokerChange
def classify_brokers(cached, current):
    new = [b for b in current if b not in cached]
    dead = [b for b in cached if b not in current]
    bounced = [
        b for b in current
        if b in cached and current[b] > cached[b]
    ]
    return new, dead, bounced
