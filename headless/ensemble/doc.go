// Package ensemble runs the Kafka controller on a real ZooKeeper server or ensemble, in one of two ways:
//
//   - [Start] runs brokers in real time, as "controllerscope cluster --zk" does. They react to whatever
//     happens in ZooKeeper, and join the brokers of any other process that uses the same chroot.
//   - [NewStore] supplies the ZooKeeper for a simulation of [controllerscope/core/scenario], as
//     "controllerscope run --zk" does. Time is simulated, so a session timeout takes no real time.
//
// Both take a connect string, HOST:PORT[,HOST:PORT...][/CHROOT]. The chroot defaults to /controllerscope,
// but HOST:PORT/, with a trailing slash, selects ZooKeeper's root. Nothing outside the chroot is changed, apart
// from creating its missing ancestors, and a chroot that holds another application's znodes is refused.
// Connections use neither TLS nor authentication.
//
// # Importing
//
// The module is not published, so point yours at a checkout:
//
//	go mod edit -replace controllerscope=PATH/TO/CHECKOUT
//	go mod tidy
//
// The script language is described in headless/docs/scripts.md, and what differs in real time in
// headless/docs/live-clusters.md. Package [controllerscope/core/kafka/events] has the types of the events.
package ensemble
