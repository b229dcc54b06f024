# This file is not embedded, because students run the same binary as instructors.
leader:
  solutions:
    - |
      def choose_leader(replicas, isr, live):
          candidates = set(isr) & set(live)
          return max(candidates) if candidates else None
    - |
      def choose_leader(replicas, isr, live):
          while isr:
              broker = isr.pop()
              if broker in live:
                  return broker
  mistakes:
    - 'def choose_leader(replicas, isr, live): return None'
    - 'def choose_leader(replicas, isr, live): return isr[0]'
    - 'def choose_leader(replicas, isr, live): return isr[-1]'
    - 'def choose_leader(replicas, isr, live): return live[-1] if live else None'
    - 'def choose_leader(replicas, isr, live): return isr[1] if len(isr) > 1 else isr[0]'
    - 'def choose_leader(replicas, isr, live): return replicas[0] if replicas[0] in live else None'
    - 'def choose_leader(replicas, isr, live): return isr[-1] if isr[-1] in live else None'
    - | # cannot choose between two
      def choose_leader(replicas, isr, live):
          candidates = [b for b in live if b in isr]
          return candidates[0] if len(candidates) == 1 else None
    - | # falls back to an unclean election
      def choose_leader(replicas, isr, live):
          candidates = [b for b in live if b in isr] or live
          return candidates[0] if candidates else None
    - | # takes broker 0 for false
      def choose_leader(replicas, isr, live):
          for broker in isr:
              if broker and broker in live:
                  return broker
    - | # gives up after the first live replica
      def choose_leader(replicas, isr, live):
          return live[0] if live and live[0] in isr else None
    - | # trusts a majority, as Raft would
      def choose_leader(replicas, isr, live):
          candidates = [b for b in live if b in isr]
          if not candidates and len(live) * 2 > len(replicas):
              return live[0]
          return candidates[0] if candidates else None
    - | # takes indexes for IDs
      def choose_leader(replicas, isr, live):
          for i in range(len(replicas)):
              if i in isr and i in live:
                  return i
    - | # expects at most three replicas
      def choose_leader(replicas, isr, live):
          for broker in replicas[:3]:
              if broker in isr and broker in live:
                  return broker
    - | # never elects the only replica
      def choose_leader(replicas, isr, live):
          candidates = [b for b in live if b in isr]
          return candidates[0] if candidates and len(replicas) > 1 else None

brokers:
  solutions:
    - |
      def classify_brokers(cached, current):
          before, after = set(cached), set(current)
          return after - before, before - after, [b for b in before & after if cached[b] != current[b]]
    - |
      def classify_brokers(cached, current):
          new, bounced = [], []
          for broker, epoch in current.items():
              old = cached.pop(broker, None)
              if old == None:
                  new.append(broker)
              elif epoch > old:
                  bounced.append(broker)
          return [new, cached.keys(), bounced]
  mistakes:
    - 'def classify_brokers(cached, current): return [], [], []'
    - | # every broker that stays has bounced
      def classify_brokers(cached, current):
          old, now = set(cached), set(current)
          return now - old, old - now, [b for b in old & now if current[b] >= cached[b]]
    - | # a bounced broker is only new
      def classify_brokers(cached, current):
          return [b for b in current if current[b] != cached.get(b)], set(cached) - set(current), []
    - | # a bounced broker is only dead
      def classify_brokers(cached, current):
          return set(current) - set(cached), [b for b in cached if current.get(b) != cached[b]], []
    - | # compares the epochs the wrong way around
      def classify_brokers(cached, current):
          old, now = set(cached), set(current)
          return now - old, old - now, [b for b in old & now if current[b] < cached[b]]
    - | # expects one kind of change at a time
      def classify_brokers(cached, current):
          if len(cached) != len(current):
              return set(current) - set(cached), set(cached) - set(current), []
          return [], [], [b for b in current if b in cached and current[b] > cached[b]]
    - | # stops at the first bounced broker
      def classify_brokers(cached, current):
          old, now = set(cached), set(current)
          return now - old, old - now, [b for b in old & now if current[b] > cached[b]][:1]
    - | # stops at the first new broker
      def classify_brokers(cached, current):
          old, now = set(cached), set(current)
          return list(now - old)[:1], old - now, [b for b in old & now if current[b] > cached[b]]
    - | # looks for bounces only if no broker is new
      def classify_brokers(cached, current):
          old, now = set(cached), set(current)
          return now - old, old - now, [b for b in old & now if current[b] > cached[b] and not now - old]
    - | # forgets new brokers
      def classify_brokers(cached, current):
          return [], set(cached) - set(current), [b for b in cached if current.get(b, 0) > cached[b]]
    - | # expects no new broker in a cluster that has shrunk
      def classify_brokers(cached, current):
          old, now = set(cached), set(current)
          new = now - old if len(now) >= len(old) else []
          return new, old - now, [b for b in old & now if current[b] > cached[b]]
    - | # expects small IDs
      def classify_brokers(cached, current):
          old, now = set(cached), set(current)
          return [b for b in now - old if b < 1000], old - now, [b for b in old & now if current[b] > cached[b]]

epochs:
  solutions:
    - | # also applies a request that repeats the leader epoch
      def accept_leader_and_isr(request, own):
          return all([getattr(request, name) >= getattr(own, name) for name in dir(own)])
    - |
      def accept_leader_and_isr(request, own):
          stale = request.broker_epoch < own.broker_epoch or request.controller_epoch < own.controller_epoch
          return not stale and request.leader_epoch - own.leader_epoch >= 1
  mistakes:
    - 'def accept_leader_and_isr(r, own): return True'
    - 'def accept_leader_and_isr(r, own): return False'
    - | # no broker epoch
      def accept_leader_and_isr(r, own):
          return r.controller_epoch >= own.controller_epoch and r.leader_epoch > own.leader_epoch
    - | # no controller epoch
      def accept_leader_and_isr(r, own):
          return r.broker_epoch >= own.broker_epoch and r.leader_epoch > own.leader_epoch
    - | # no leader epoch
      def accept_leader_and_isr(r, own):
          return r.broker_epoch >= own.broker_epoch and r.controller_epoch >= own.controller_epoch
    - | # checks nothing for a partition that it does not know
      def accept_leader_and_isr(r, own):
          return own.leader_epoch == -1 or (r.broker_epoch >= own.broker_epoch and
                  r.controller_epoch >= own.controller_epoch and r.leader_epoch > own.leader_epoch)
    - | # rejects new partitions
      def accept_leader_and_isr(r, own):
          return (r.broker_epoch >= own.broker_epoch and r.controller_epoch >= own.controller_epoch and
                  r.leader_epoch > max(own.leader_epoch, 0))
    - | # rejects a newer broker epoch
      def accept_leader_and_isr(r, own):
          return (r.broker_epoch == own.broker_epoch and r.controller_epoch >= own.controller_epoch and
                  r.leader_epoch > own.leader_epoch)
    - | # rejects a newer controller
      def accept_leader_and_isr(r, own):
          return (r.broker_epoch >= own.broker_epoch and r.controller_epoch == own.controller_epoch and
                  r.leader_epoch > own.leader_epoch)
    - | # lets a newer controller override the leader epoch
      def accept_leader_and_isr(r, own):
          return (r.broker_epoch >= own.broker_epoch and
                  (r.controller_epoch, r.leader_epoch) > (own.controller_epoch, own.leader_epoch))
    - | # accepts a repeated leader epoch from anyone
      def accept_leader_and_isr(r, own):
          return r.leader_epoch == own.leader_epoch or (r.broker_epoch >= own.broker_epoch and
                  r.controller_epoch >= own.controller_epoch and r.leader_epoch > own.leader_epoch)

purge:
  solutions:
    - 'def should_purge(number, last_processed, age_ms): return age_ms > 600000'
    - |
      MINUTE = 60 * 1000
      def should_purge(number, last_processed, age_ms):
          if number == last_processed:
              return False
          return age_ms // MINUTE >= 30
  mistakes:
    - 'def should_purge(number, last_processed, age_ms): return False'
    - 'def should_purge(number, last_processed, age_ms): return number < last_processed'
    - 'def should_purge(number, last_processed, age_ms): return number < 2'
    - 'def should_purge(number, last_processed, age_ms): return age_ms > 15 * 60'
    - 'def should_purge(number, last_processed, age_ms): return age_ms > 9 * 60 * 1000'
    - 'def should_purge(number, last_processed, age_ms): return age_ms > 60 * 60 * 1000'
    - 'def should_purge(number, last_processed, age_ms): return age_ms < 15 * 60 * 1000'
    - 'def should_purge(number, last_processed, age_ms): return age_ms > 900000 or last_processed - number > 100'
    - 'def should_purge(number, last_processed, age_ms): return age_ms > 600000 and age_ms <= 3600000'
