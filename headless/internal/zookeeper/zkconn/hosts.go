package zkconn

// This file chooses the server to which go-zookeeper connects next.

// RoundRobin is a HostProvider for go-zookeeper. Unlike the default, it does not replace host names
// with IP addresses: certificates are issued to names, and addresses can change.
type RoundRobin struct {
	servers []string
	next    int
	failed  int // attempts since the last successful connection
}

// Init sets the servers.
func (r *RoundRobin) Init(servers []string) error { r.servers = servers; return nil }

// Len returns the number of servers.
func (r *RoundRobin) Len() int { return len(r.servers) }

// Connected records that the last attempt succeeded.
func (r *RoundRobin) Connected() { r.failed = 0 }

// Next returns the next server. It requests the library's one-second pause only after every server
// has failed, which keeps ordinary reconnects fast.
func (r *RoundRobin) Next() (server string, pause bool) {
	server = r.servers[r.next%len(r.servers)]
	pause = r.failed > 0 && r.failed%len(r.servers) == 0
	r.next, r.failed = r.next+1, r.failed+1
	return server, pause
}
