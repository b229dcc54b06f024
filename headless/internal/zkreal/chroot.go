package zkreal

// This file claims a chroot on a real ZooKeeper, after checking that no other application uses it.

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"controllerscope/core/zk"
)

// MarkerNode is the name of the child znode that identifies a chroot as owned by controllerscope.
// It is omitted when brokers list the root.
const MarkerNode = "controllerscope-mark"

// createdMarker is the marker's data in a chroot that we created. Ancestors that we created hold
// the same data.
var createdMarker = []byte(`{"controllerscope":1}`)

// adoptedMarker is the marker's data in a chroot that already existed and was empty.
var adoptedMarker = []byte(`{"controllerscope":1,"adopted":true}`)

// chrootSession is an administrative session that claims, inspects and cleans a chroot.
type chrootSession struct {
	*client
	address Address
}

// longTimeoutMS is the timeout requested for sessions that should never expire. The server caps it
// at maxSessionTimeout, 20 ticks by default.
const longTimeoutMS = 3600_000

// requestTimeout limits the wait for a response.
const requestTimeout = 20 * time.Second

// openChrootSession opens a session on the first server that accepts one.
func openChrootSession(dial Dialer, a Address) (*chrootSession, error) {
	var err error
	for _, server := range a.Servers {
		var l *client
		var ok bool
		if l, _, ok, err = openClient(dial, server, credentials{timeoutMS: longTimeoutMS}, requestTimeout); ok {
			return &chrootSession{l, a}, nil
		}
	}
	return nil, fmt.Errorf("%w at %s: %v; check the address and that the server is running", ErrUnavailable,
		strings.Join(a.Servers, ","), err)
}

// close ends the session and its connection.
func (cs *chrootSession) close() {
	if !cs.tap.isClosed() {
		cs.tap.closeSession(time.Second)
	}
	cs.disconnect()
}

// execute runs op. Any code other than OK and the expected ones is returned as an error.
func (cs *chrootSession) execute(op zk.Op, expected ...zk.Code) (zk.Result, error) {
	res, status := cs.do(op, requestTimeout)
	switch {
	case status == lost:
		return res, fmt.Errorf("%w: lost connection to %s during %s %s", ErrUnavailable,
			strings.Join(cs.address.Servers, ","), op.Kind, op.Path)
	case res.Err != zk.OK && !slices.Contains(expected, res.Err):
		return res, fmt.Errorf("ZooKeeper rejected %s %s: %w", op.Kind, op.Path, res.Err)
	}
	return res, nil
}

// claim creates the chroot or adopts an empty one, unless it already has the marker.
func (cs *chrootSession) claim() error {
	missing, ours, err := cs.inspect()
	switch {
	case err != nil || ours:
		return err
	case missing:
		return cs.createChroot(addRoot(cs.address.Chroot, "/"))
	}
	_, err = cs.execute(zk.Op{Kind: zk.Create, Path: cs.markerPath(), Data: adoptedMarker}, zk.NodeExists)
	return err
}

// inspect determines who owns the chroot. It returns ErrForeignChroot if the chroot has children or
// data but no marker. The children are listed before the marker is read. In the opposite order, a
// marker created concurrently by another run would look like foreign data.
func (cs *chrootSession) inspect() (missing, ours bool, err error) {
	if err := cs.checkOutsideKafka(); err != nil {
		return false, false, err
	}
	root := addRoot(cs.address.Chroot, "/")
	names, err := cs.execute(zk.Op{Kind: zk.Children, Path: root}, zk.NoNode)
	if err != nil || names.Err == zk.NoNode {
		return true, false, err
	}
	if ours, err = cs.hasMarker(); ours || err != nil {
		return false, ours, err
	}
	others := slices.DeleteFunc(names.Children, func(n string) bool { return root == "/" && n == "zookeeper" })
	slices.Sort(others)
	content := summarize(others)
	if len(others) == 0 {
		if content, err = cs.describeForeignLeaf(root); err != nil {
			return false, false, err
		}
	}
	if content != "" {
		err = fmt.Errorf("%w: %s on %s contains other data (%s); choose another chroot", ErrForeignChroot, root,
			strings.Join(cs.address.Servers, ","), content)
	}
	return false, false, err
}

// describeForeignLeaf describes why a childless znode cannot be adopted, or returns "" if it can.
func (cs *chrootSession) describeForeignLeaf(path string) (string, error) {
	n, err := cs.execute(zk.Op{Kind: zk.Get, Path: path}, zk.NoNode)
	switch {
	case err != nil || isMarker(n.Data):
		return "", err
	case n.Stat.EphemeralOwner != 0:
		return "an ephemeral znode", nil
	case len(n.Data) > 0:
		return fmt.Sprintf("%d bytes in the znode itself", len(n.Data)), nil
	}
	return "", nil
}

// createChroot creates any missing ancestors and then, atomically, the chroot and its marker. It
// tolerates another process doing the same.
func (cs *chrootSession) createChroot(root string) error {
	for i := 1; i < len(root); i++ {
		if root[i] == '/' {
			if _, err := cs.execute(zk.Op{Kind: zk.Create, Path: root[:i], Data: createdMarker},
				zk.NodeExists); err != nil {
				return err
			}
		}
	}
	_, err := cs.execute(zk.Op{Kind: zk.Multi, Ops: []zk.Op{{Kind: zk.Create, Path: root, Data: []byte{}},
		{Kind: zk.Create, Path: cs.markerPath(), Data: createdMarker}}}, zk.NodeExists)
	return err
}

func (cs *chrootSession) markerPath() string { return cs.address.Chroot + "/" + MarkerNode }

// hasMarker reports whether the chroot has a valid marker.
func (cs *chrootSession) hasMarker() (bool, error) {
	res, err := cs.execute(zk.Op{Kind: zk.Get, Path: cs.markerPath()}, zk.NoNode)
	return err == nil && res.Err == zk.OK && isMarker(res.Data), err
}

func isMarker(data []byte) bool {
	return string(data) == string(createdMarker) || string(data) == string(adoptedMarker)
}

// summarize lists the first three names and counts the rest.
func summarize(names []string) string {
	if len(names) > 3 {
		return strings.Join(names[:3], ", ") + fmt.Sprintf(" and %d more", len(names)-3)
	}
	return strings.Join(names, ", ")
}

// createRunRoot creates the parent znode for one simulation and returns its path.
func (cs *chrootSession) createRunRoot() (string, error) {
	res, err := cs.execute(zk.Op{
		Kind: zk.Create,
		Path: cs.address.Chroot + "/run-",
		Data: []byte{},
		Mode: zk.PersistentSequential,
	})
	return res.Path, err
}

// remove deletes the subtree at path and returns the number of znodes deleted.
func (cs *chrootSession) remove(path string) (int, error) {
	names, err := cs.execute(zk.Op{Kind: zk.Children, Path: path}, zk.NoNode)
	if err != nil || names.Err == zk.NoNode {
		return 0, err
	}
	removed := 0
	for _, name := range names.Children {
		n, err := cs.remove(path + "/" + name)
		if removed += n; err != nil {
			return removed, err
		}
	}
	res, err := cs.execute(zk.Op{Kind: zk.Delete, Path: path, Version: zk.AnyVersion}, zk.NoNode, zk.NotEmpty)
	if err != nil {
		return removed, err
	}
	return removed + 1, checkConcurrentWrite(path, res)
}

// checkConcurrentWrite returns an error if a delete failed because a new child had appeared.
func checkConcurrentWrite(path string, deleted zk.Result) error {
	if deleted.Err != zk.NotEmpty {
		return nil
	}
	return fmt.Errorf("remove %s: another client is writing there; stop it and run clean again", path)
}

// Prepare claims the chroot of a, creating it if necessary. The error wraps ErrForeignChroot if the
// chroot belongs to another application and ErrUnavailable if no server responds.
func Prepare(a Address, dial Dialer) error {
	cs, err := openChrootSession(dialerOrDefault(dial), a)
	if err != nil {
		return err
	}
	defer cs.close()
	return cs.claim()
}
