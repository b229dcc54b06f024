# ZkNodeChangeNotificationListener
def should_purge(number, last_processed, age_ms):
    return age_ms > 15 * 60 * 1000
