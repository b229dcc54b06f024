// Package zklocal runs real ZooKeeper servers on loopback ports, either standalone or as an
// ensemble, and ZooKeeper's shell. It needs Java, and can download ZooKeeper itself.
package zklocal

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"controllerscope/headless/internal/zookeeper/zkconn"
)

// Options configures an ensemble. The zero value is one standalone server with default settings.
type Options struct {
	Servers int               // 1 if 0
	TickMS  int               // tickTime, 2000 if 0
	Config  map[string]string // additional zoo.cfg settings
	Java    []string          // additional JVM arguments, such as -Dzookeeper.extendedTypesEnabled=true

	// PreferredPort, if set, is the first of consecutive client ports to use if all are free.
	PreferredPort int

	// TLS gives each server a secureClientPort. Config must supply the certificates.
	TLS bool
}

// Ensemble is a set of servers, which its methods number from 0. Calls for different servers may be
// concurrent.
type Ensemble struct {
	dir       string
	classpath string
	options   Options
	servers   []*server
}

// server is one ZooKeeper process.
type server struct {
	id      int    // its myid
	dir     string // the working directory
	address string // host:port for clients
	peer    string // quorum and election ports, as zoo.cfg writes them
	tlsPort int
	process *process // nil before the first launch
}

// dataDir is where a server keeps its data, within its working directory.
const dataDir = "data"

// startTimeout is how long a server may take to start serving clients.
const startTimeout = 3 * time.Minute

// Start launches the servers and waits until all of them serve clients. classpath comes from Find or
// Download. It makes three attempts, because another process can take a port between choosing and
// binding it.
func Start(ctx context.Context, classpath string, o Options) (e *Ensemble, err error) {
	for range 3 {
		if e, err = start(ctx, classpath, o); err == nil || ctx.Err() != nil {
			break
		}
	}
	return e, err
}

func start(ctx context.Context, classpath string, o Options) (*Ensemble, error) {
	o.Servers, o.TickMS = max(o.Servers, 1), cmp.Or(o.TickMS, 2000)
	temp, err := filepath.Abs(os.TempDir())
	if err != nil {
		return nil, err
	}
	dir, err := os.MkdirTemp(temp, "zookeeper-")
	if err != nil {
		return nil, err
	}
	e := &Ensemble{dir: dir, options: o, classpath: classpath}
	ports, err := freePorts(4 * o.Servers)
	if err != nil {
		return nil, errors.Join(err, e.Stop())
	}
	preferred := o.PreferredPort != 0 && unused(o.PreferredPort, o.Servers)
	for i := range o.Servers {
		if preferred {
			ports[3*i] = o.PreferredPort + i
		}
		e.servers = append(e.servers, &server{
			id:      i + 1,
			dir:     filepath.Join(dir, fmt.Sprint(i+1)),
			address: fmt.Sprintf("127.0.0.1:%d", ports[3*i]),
			peer:    fmt.Sprintf("127.0.0.1:%d:%d", ports[3*i+1], ports[3*i+2]),
			tlsPort: ports[3*o.Servers+i],
		})
	}
	for i := range e.servers {
		if err := e.Launch(i); err != nil {
			return nil, errors.Join(err, e.Stop())
		}
	}
	if err := await(ctx, e.servers...); err != nil {
		return nil, errors.Join(err, e.Stop())
	}
	return e, nil
}

// unused reports whether nothing listens on count consecutive ports.
func unused(first, count int) bool {
	for port := first; port < first+count; port++ {
		if conn, err := net.Dial("tcp", fmt.Sprintf("127.0.0.1:%d", port)); err == nil {
			conn.Close()
			return false
		}
	}
	return true
}

// freePorts finds ports that are free at this moment.
func freePorts(n int) ([]int, error) {
	ports := make([]int, n)
	for i := range ports {
		l, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, fmt.Errorf("no free port: %w", err)
		}
		defer l.Close() // hold every port until the end, so that they are distinct
		ports[i] = l.Addr().(*net.TCPAddr).Port
	}
	return ports, nil
}

// config returns the zoo.cfg of a server.
func (e *Ensemble) config(s *server) string {
	_, port, _ := net.SplitHostPort(s.address)
	var b strings.Builder
	fmt.Fprintf(&b, "tickTime=%d\ninitLimit=20\nsyncLimit=10\nclientPortAddress=127.0.0.1\nclientPort=%s\n",
		e.options.TickMS, port)
	// Java reads this file as Latin-1 with backslash escapes, which would garble many absolute paths.
	fmt.Fprintf(&b, "dataDir=./%s\n", dataDir)
	fmt.Fprintf(&b, "maxClientCnxns=0\nadmin.enableServer=false\n4lw.commands.whitelist=*\n")
	// The data does not outlive the ensemble, so there is no need to wait for the disk.
	b.WriteString("forceSync=no\n")
	if e.options.TLS {
		fmt.Fprintf(&b, "secureClientPortAddress=127.0.0.1\nsecureClientPort=%d\n", s.tlsPort)
	}
	if len(e.servers) > 1 {
		for _, peer := range e.servers {
			fmt.Fprintf(&b, "server.%d=%s\n", peer.id, peer.peer)
		}
	}
	for k, v := range e.options.Config {
		fmt.Fprintf(&b, "%s=%s\n", k, v)
	}
	return b.String()
}

// Launch starts the process of server i, which must not be running, with any data that it has.
func (e *Ensemble) Launch(i int) error {
	s := e.servers[i]
	if err := os.MkdirAll(filepath.Join(s.dir, dataDir), 0o755); err != nil {
		return err
	}
	config := filepath.Join(s.dir, "zoo.cfg")
	log, err := os.OpenFile(filepath.Join(s.dir, "log"), os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	if err == nil {
		defer log.Close()
		err = errors.Join(os.WriteFile(config, []byte(e.config(s)), 0o644),
			os.WriteFile(filepath.Join(s.dir, dataDir, "myid"), []byte(fmt.Sprintln(s.id)), 0o644))
	}
	if err != nil {
		return err
	}
	args := append([]string{"-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"},
		e.options.Java...)
	cmd := exec.Command("java",
		append(args, "-cp", e.classpath, "org.apache.zookeeper.server.quorum.QuorumPeerMain", config)...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = s.dir, log, log
	s.process, err = startProcess(cmd, e.dir)
	return err
}

// await waits until the servers serve clients. It fails as soon as any of them exits, because the
// others may never reach a quorum without it.
func await(ctx context.Context, servers ...*server) error {
	for end := time.Now().Add(startTimeout); ; {
		// A server that is still starting may accept a connection and never respond, so retry early.
		waiting := slices.IndexFunc(servers, func(s *server) bool { return s.mode(2*time.Second) == "" })
		for _, s := range servers {
			if !s.process.running() {
				return fmt.Errorf("ZooKeeper server %d exited: %s", s.id, s.logTail())
			}
		}
		if waiting < 0 {
			return nil
		}
		if time.Now().After(end) {
			s := servers[waiting]
			return fmt.Errorf("ZooKeeper server %d is not serving after %v: %s", s.id, startTimeout, s.logTail())
		}
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// logTail returns the end of the server's log, for error messages.
func (s *server) logTail() string {
	b, _ := os.ReadFile(filepath.Join(s.dir, "log"))
	return strings.TrimSpace(string(b[max(0, len(b)-800):]))
}

// Mode returns "standalone", "leader" or "follower", or "" while server i is not serving.
func (e *Ensemble) Mode(i int) string { return e.servers[i].mode(time.Minute) }

func (s *server) mode(timeout time.Duration) string {
	mode, _ := zkconn.Security{}.Mode(s.address, timeout)
	return mode
}

// Running reports whether server i has a process, which need not be serving clients.
func (e *Ensemble) Running(i int) bool { return e.servers[i].process.running() }

// DataDir returns the directory in which server i keeps its snapshots and transaction logs.
func (e *Ensemble) DataDir(i int) string { return filepath.Join(e.servers[i].dir, dataDir) }

// TLSPort returns the secureClientPort of server i.
func (e *Ensemble) TLSPort(i int) int { return e.servers[i].tlsPort }

// Leader returns the index of the leader, or -1 if there is none.
func (e *Ensemble) Leader() int { return e.first("leader") }

// Follower returns the index of a follower, or -1 if there is none.
func (e *Ensemble) Follower() int { return e.first("follower") }

func (e *Ensemble) first(mode string) int {
	for i := range e.servers {
		if e.Mode(i) == mode {
			return i
		}
	}
	return -1
}

// Addresses returns the client address (host:port) of each server.
func (e *Ensemble) Addresses() []string {
	out := make([]string, len(e.servers))
	for i, s := range e.servers {
		out[i] = s.address
	}
	return out
}

// Connect returns the connection string of the ensemble, without a chroot.
func (e *Ensemble) Connect() string { return strings.Join(e.Addresses(), ",") }

// Kill crashes server i and waits for its process to exit. Its data is kept.
func (e *Ensemble) Kill(i int) error { return e.servers[i].process.kill() }

// Restart starts server i after Kill and waits until it serves clients.
func (e *Ensemble) Restart(i int) error {
	if err := e.Launch(i); err != nil {
		return err
	}
	return await(context.Background(), e.servers[i])
}

// Stop kills all servers and removes their data.
func (e *Ensemble) Stop() error {
	var wait sync.WaitGroup
	for i := range e.servers {
		wait.Go(func() { _ = e.Kill(i) }) // the server may have exited already
	}
	wait.Wait()
	return os.RemoveAll(e.dir)
}
