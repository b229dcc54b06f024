vary:
  - names: [a, b, c]
    of: [0, 1, 2]
parts:
  - id: leader
    kind: program
    function: choose_leader
    starter: |
      def choose_leader(replicas, isr, live):
          for broker in replicas:
              if broker in live:
                  return broker
          return None
    # Broker {c} is the controller. The short lag time only saves waiting.
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false replica.lag.time.max.ms=2000
      broker start {c}
      until idle
      broker start {a}
      broker start {b}
      until idle
    show:
      znodes: [/brokers/topics/orders/partitions/0/state]
      partitions: [orders]
    goals:
      - id: resume
        points: 2
        end: writes[orders-0].ok
      - id: durable
        points: 3
        never: producer[app].lost > 0
    cases:
      - id: behind
        setup: &orders |
          topic create orders [{a},{b},{c}]
          until idle
          producer start app orders-0 acks=all
          clock +2500ms
        script: &behind |
          lag {b} orders-0
          clock +5s
          broker kill {a}
          clock +2s
      - id: last-behind
        setup: *orders
        script: |
          lag {c} orders-0
          clock +5s
          broker kill {a}
          clock +2s
      - id: zero # catches "if broker:"
        vary:
          - rows: [{a: 1, b: 2, c: 0}, {a: 2, b: 1, c: 0}]
        setup: *orders
        script: *behind
      - id: together
        setup: *orders
        script: &together |
          hold {c}.controller
          broker kill {a}
          broker kill {b}
          release {c}.controller
          clock +2s
      - id: middle
        setup: |
          topic create orders [{a},{c},{b}]
          until idle
          producer start app orders-0 acks=all
          clock +2500ms
        script: *together
      - id: healthy
        setup: *orders
        script: |
          broker kill {a}
          clock +2s
      - id: alone
        setup: |
          topic create orders [{a},{b}]
          until idle
          producer start app orders-0 acks=all
          clock +1500ms
        script: |
          broker kill {b}
          clock +2s
          broker kill {a}
          until idle
          broker start {b}
          clock +1s
          broker start {a}
          clock +2s
      - id: moved # the leader is no longer the first replica
        setup: |
          topic create orders [{b},{a},{c}]
          until idle
          broker kill {b}
          until idle
          broker start {b}
          until idle
          producer start app orders-0 acks=all
          clock +1500ms
        script: *behind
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

  - id: brokers
    kind: program
    function: classify_brokers
    starter: |
      def classify_brokers(cached, current):
          new = [b for b in current if b not in cached]
          dead = [b for b in cached if b not in current]
          bounced = []
          return new, dead, bounced
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false
      broker start {c}
      until idle
      broker start {a}
      broker start {b}
      until idle
      topic create orders [{a},{b},{c}]
      topic create clicks [{c},{b}]
      until idle
      producer start app orders-0 acks=all
      clock +2500ms
    show:
      znodes: ['/brokers/ids/*']
      partitions: [orders, clicks]
      controller: [broker-epochs]
    goals:
      - id: resume
        points: 2
        end: writes[orders-0].ok
      - id: rejoin
        end: count(zk[/brokers/topics/orders/partitions/0/state].data.isr) = count(zk[/brokers/ids])
      - id: durable
        end: producer[app].lost = 0
      - id: steady
        never: zk[/brokers/topics/clicks/partitions/0/state].data.leader != {c}
    cases:
      - id: bounce
        script: |
          hold {c}.controller
          broker kill {a}
          broker start {a}
          clock +500ms
          release {c}.controller
          clock +3s
      - id: restart
        script: |
          broker kill {a}
          clock +1s
          broker start {a}
          clock +3s
      - id: power
        script: |
          hold {c}.controller
          broker power-loss {a} 2
          zk expire {a}
          broker start {a}
          clock +500ms
          release {c}.controller
          clock +3s
      - id: swap
        setup: |
          broker kill {b}
          until idle
        script: |
          hold {c}.controller
          broker start {b}
          broker kill {a}
          clock +500ms
          release {c}.controller
          clock +3s
      - id: both
        script: |
          hold {c}.controller
          broker kill {a}
          broker kill {b}
          release {c}.controller
          clock +2s
      - id: mixed
        script: |
          hold {c}.controller
          broker kill {a}
          broker kill {b}
          broker start {b}
          clock +500ms
          release {c}.controller
          clock +3s
      - id: two-bounces
        script: |
          hold {c}.controller
          broker kill {a}
          broker kill {b}
          broker start {a}
          broker start {b}
          clock +500ms
          release {c}.controller
          clock +3s
      - id: start-and-bounce
        setup: |
          broker kill {b}
          until idle
        script: |
          hold {c}.controller
          broker kill {a}
          broker start {a}
          broker start {b}
          clock +500ms
          release {c}.controller
          clock +3s
      - id: two-starts
        setup: |
          broker kill {a}
          broker kill {b}
          until idle
        script: |
          hold {c}.controller
          broker start {a}
          broker start {b}
          clock +500ms
          release {c}.controller
          clock +3s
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

  - id: epochs
    kind: program
    function: accept_leader_and_isr
    starter: |
      def accept_leader_and_isr(request, own):
          return request.leader_epoch > own.leader_epoch
    # Afterward, the controller epoch is 2 and the leader epoch is 2. Broker {b} has registered twice, and
    # broker {a} has registered again since.
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false
      broker start {c}
      until idle
      zk delete /controller
      until idle
      broker start {a}
      broker start {b}
      until idle
      topic create orders [{c},{a},{b}]
      until idle
      broker kill {b}
      until idle
      broker start {b}
      until idle
      broker kill {a}
      until idle
      broker start {a}
      until idle
    show:
      znodes: [/controller_epoch, /brokers/topics/orders/partitions/0/state]
      partitions: [orders]
      brokers: [epoch, controller-epoch]
    goals:
      - id: current
        points: 2
        never: >-
          event.name = CustomEpochCheck and not event.args.accepted
          and event.args.brokerEpoch >= event.args.ownBrokerEpoch
          and event.args.controllerEpoch >= event.args.ownControllerEpoch
          and event.args.leaderEpoch > event.args.ownLeaderEpoch
      - id: registration
        never: >-
          event.name = CustomEpochCheck and event.args.accepted
          and event.args.brokerEpoch < event.args.ownBrokerEpoch
      - id: controller
        never: >-
          event.name = CustomEpochCheck and event.args.accepted
          and event.args.controllerEpoch < event.args.ownControllerEpoch
      - id: leader
        never: >-
          event.name = CustomEpochCheck and event.args.accepted
          and event.args.leaderEpoch < event.args.ownLeaderEpoch
    cases:
      - id: failure
        script: |
          topic create clicks [{a},{b}]
          until idle
          broker kill {a}
          until idle
          broker start {a}
          until idle
          broker kill {c}
          until idle
      - id: delayed
        script: |
          hold net.{c}>{b}/2 # the second connection, since broker {b} has restarted
          topic create clicks [{b},{a}]
          until idle
          hold {c}.controller
          broker kill {b}
          broker start {b}
          clock +500ms
          release net.{c}>{b}/2
          clock +1s
          release {c}.controller
          until idle
      - id: unknown-partition
        script: |
          request leader-and-isr {b} clicks-0 [{b},{a}] 2 0 E{b}.1
          until idle
          request leader-and-isr {b} clicks-1 [{b},{a}] 1 0
          until idle
      - id: old-registration
        script: |
          request leader-and-isr {b} orders-0 [{b},{a},{c}] 2 3 E{b}.1
          until idle
          request leader-and-isr {b} orders-0 [{b},{a},{c}] 3 50 E{b}.1
          until idle
      - id: old-controller
        script: |
          request leader-and-isr {b} orders-0 [{b},{a},{c}] 1 3
          until idle
          request leader-and-isr {b} orders-0 [{b},{a},{c}] 1 50 E{a}.2
          until idle
      - id: old-leader
        script: |
          request leader-and-isr {b} orders-0 [{b},{a},{c}] 2 1
          until idle
          request leader-and-isr {b} orders-0 [{b},{a},{c}] 3 0
          until idle
          request leader-and-isr {b} orders-0 [{b},{a},{c}] 3 1 E{a}.2
          until idle
      - id: newer
        script: |
          request leader-and-isr {b} orders-0 [{c},{a},{b}] 2 3 E{a}.2
          until idle
          request leader-and-isr {b} orders-0 [{c},{a},{b}] 4 4
          until idle
          request leader-and-isr {b} orders-0 [{c},{a},{b}] 4 9
          until idle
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

  - id: purge
    kind: program
    function: should_purge
    starter: |
      def should_purge(number, last_processed, age_ms):
          return number <= last_processed
    # Notifications 0 to {old} are just over 30 minutes old. Single replicas keep the long waits quiet.
    vary:
      - rows: [{old: 1}]
    setup: |
      cluster brokers=0,1,2 auto.leader.rebalance.enable=false
      broker start {c}
      until idle
      broker start {a}
      broker start {b}
      until idle
      topic create orders [{a}] [{b}] [{c}]
      topic create clicks [{c}]
      until idle
      config set topics/orders retention.ms=1000
      config set topics/clicks retention.ms=1000
      until idle
      clock +30m
    show:
      znodes: [/config/topics/orders, /config/changes]
      partitions: []
      writes: []
      brokers: ['config:topics/orders:retention.ms']
    goals:
      - id: delivered
        points: 3
        end: >-
          config[0].topics.orders[retention.ms] = 5000 and config[1].topics.orders[retention.ms] = 5000
          and config[2].topics.orders[retention.ms] = 5000
      - id: tidy
        points: 2
        end: >-
          not zk[/config/changes/config_change_0000000000] and not zk[/config/changes/config_change_000000000{old}]
    cases:
      - id: slow
        script: |
          hold {a}.config
          config set topics/orders retention.ms=5000
          clock +2s
          release {a}.config
          until idle
      - id: plain
        vary:
          - rows: [{old: 3}]
        setup: |
          config set topics/orders retention.ms=2000
          config set topics/clicks retention.ms=2000
          until idle
          clock +30m
        script: |
          config set topics/orders retention.ms=5000
          until idle
      - id: away
        script: |
          zk cut {a}
          config set topics/orders retention.ms=5000
          clock +9m59s
          config set topics/clicks retention.ms=2000
          until idle
          zk heal {a}
          until idle
      - id: burst
        script: |
          hold {a}.config
          config set topics/orders retention.ms=5000
          until idle
          config set topics/clicks retention.ms=2001
          config set topics/clicks retention.ms=2002
          config set topics/clicks retention.ms=2003
          config set topics/clicks retention.ms=2004
          config set topics/clicks retention.ms=2005
          config set topics/clicks retention.ms=2006
          config set topics/clicks retention.ms=2007
          config set topics/clicks retention.ms=2008
          config set topics/clicks retention.ms=2009
          config set topics/clicks retention.ms=2010
          config set topics/clicks retention.ms=2011
          until idle
          release {a}.config
          until idle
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
      - 'def should_purge(number, last_processed, age_ms): return age_ms > 900000 or last_processed - number >= 10'
