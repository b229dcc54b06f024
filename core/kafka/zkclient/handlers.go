package zkclient

import (
	"slices"

	"controllerscope/core/kafka/env"
	"controllerscope/core/kafka/events"
	"controllerscope/core/kafka/state"
	"controllerscope/core/zk"
)

// This file registers watch handlers and dispatches ZooKeeper watch events to them.

// ZNodeChangeHandler receives the watch events of one znode. Nil functions are skipped. The
// functions run outside any thread and must not block.
type ZNodeChangeHandler struct {
	Created, Deleted, DataChanged func()
}

// RegisterZNodeChangeHandler sets the handler for path, replacing any existing one. The next exists
// or getData request for path sets the watch.
func (c *Client) RegisterZNodeChangeHandler(path string, h ZNodeChangeHandler) {
	_, exists := c.changeHandlers[path]
	c.changeHandlers[path] = h
	if !exists {
		c.traceHandler(zk.DataWatch, path, true)
	}
}

// UnregisterZNodeChangeHandler removes the handler for path. A watch that is already set stays on
// the server, and its event is ignored.
func (c *Client) UnregisterZNodeChangeHandler(path string) {
	if _, found := c.changeHandlers[path]; found {
		delete(c.changeHandlers, path)
		c.traceHandler(zk.DataWatch, path, false)
	}
}

// RegisterZNodeChildChangeHandler sets the handler for changes to the children of path. The next
// GetChildren call for path sets the watch.
func (c *Client) RegisterZNodeChildChangeHandler(path string, changed func()) {
	_, exists := c.childHandlers[path]
	c.childHandlers[path] = changed
	if !exists {
		c.traceHandler(zk.ChildWatch, path, true)
	}
}

// UnregisterZNodeChildChangeHandler removes the child change handler for path.
func (c *Client) UnregisterZNodeChildChangeHandler(path string) {
	if _, found := c.childHandlers[path]; found {
		delete(c.childHandlers, path)
		c.traceHandler(zk.ChildWatch, path, false)
	}
}

// RegisterZNodeChangeHandlerAndCheckExistence registers h and reports whether path exists. Unlike
// getData, an exists request sets a watch even if the znode is missing.
func (c *Client) RegisterZNodeChangeHandlerAndCheckExistence(path string, h ZNodeChangeHandler) (bool, error) {
	c.RegisterZNodeChangeHandler(path, h)
	return c.PathExists(path)
}

// WatchEvent implements zk.Owner by calling the currently registered handler, if any. A child
// change handler is not called when the parent itself is deleted. It mirrors
// ZooKeeperClient.ZooKeeperClientWatcher.
func (c *Client) WatchEvent(e zk.Event) {
	var handle func()
	switch e.Type {
	case zk.NodeChildrenChanged:
		handle = c.childHandlers[e.Path]
	case zk.NodeCreated:
		handle = c.changeHandlers[e.Path].Created
	case zk.NodeDeleted:
		handle = c.changeHandlers[e.Path].Deleted
	case zk.NodeDataChanged:
		handle = c.changeHandlers[e.Path].DataChanged
	}
	if handle != nil {
		handle()
	}
}

// Interested implements zk.Owner. It reports whether path has a handler of the given kind.
func (c *Client) Interested(path string, kind zk.WatchKind) bool {
	if kind == zk.ChildWatch {
		_, found := c.childHandlers[path]
		return found
	}
	_, found := c.changeHandlers[path]
	return found
}

// prepare returns a copy of ops that name their caller, and whose watch flags reflect the registered handlers.
func (c *Client) prepare(ops []zk.Op) []zk.Op {
	ops = slices.Clone(ops)
	for i := range ops {
		ops[i].Watch, ops[i].Caller = c.shouldWatch(&ops[i]), string(c.owner)
	}
	return ops
}

// shouldWatch reports whether op should set a watch. That requires a registered handler and, for
// getChildren, that the caller asked for a watch. It mirrors ZooKeeperClient.shouldWatch.
func (c *Client) shouldWatch(op *zk.Op) bool {
	switch op.Kind {
	case zk.Exists, zk.Get:
		return c.Interested(op.Path, zk.DataWatch)
	case zk.Children:
		return op.Watch && c.Interested(op.Path, zk.ChildWatch)
	}
	return op.Watch
}

func (c *Client) handlerPath(kind zk.WatchKind, path string) state.Leaf[bool] {
	return state.Handler(c.options.Client, kind.String()+":"+path)
}

func (c *Client) traceHandler(kind zk.WatchKind, path string, registered bool) {
	if !c.env.Tracing() {
		return
	}
	event := env.TraceEvent{
		Data:    events.HandlerUnregistered{Path: path, Kind: kind},
		Entity:  path,
		Changes: state.Changes{c.handlerPath(kind, path).SetIf(registered, true)},
	}
	if registered {
		event.Data = events.HandlerRegistered{Path: path, Kind: kind}
	}
	c.env.Trace(event)
}
