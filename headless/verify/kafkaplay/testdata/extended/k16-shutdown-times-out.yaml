name: k16-shutdown-times-out
about: >-
  The controller is paused during a controlled shutdown. Each attempt ends after request.timeout.ms, and not after
  controller.socket.timeout.ms, so the broker gives up and leaves long before the controller's session expires.
brokers:
  - {id: 1}
  - id: 2
    config: {request.timeout.ms: "2000", controller.socket.timeout.ms: "120000", controlled.shutdown.retry.backoff.ms: "500"}
quiet_ms: 4000
steps:
  - topic create orders [2,1]
  - broker pause 1
  - broker stop 2
