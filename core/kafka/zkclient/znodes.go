package zkclient

import (
	"fmt"
	"strings"

	"controllerscope/core/kafka/zkdata"
	"controllerscope/core/zk"
)

// This file provides the generic znode operations on which the Kafka-specific methods are built.

// UnknownVersion is the version of a znode that does not exist. It mirrors
// ZkVersion.UnknownVersion.
const UnknownVersion int32 = -2

// PathExists reports whether path exists. It sets a watch if path has a change handler.
func (c *Client) PathExists(path string) (bool, error) {
	r, err := c.retry(zk.Op{Kind: zk.Exists, Path: path})
	if err != nil || r.Err == zk.NoNode {
		return false, err
	}
	return r.Err == zk.OK, codeError(path, r.Err)
}

// GetChildren returns the children of path and sets a watch if path has a child change handler. If
// path does not exist, it returns nil and no watch is set.
func (c *Client) GetChildren(path string) ([]string, error) { return c.getChildren(path, true) }

func (c *Client) getChildren(path string, registerWatch bool) ([]string, error) {
	r, err := c.retry(zk.Op{Kind: zk.Children, Path: path, Watch: registerWatch})
	if err != nil || r.Err == zk.NoNode {
		return nil, err
	}
	return r.Children, codeError(path, r.Err)
}

// GetDataAndVersion returns a znode's data and version, or nil and UnknownVersion if it is missing.
func (c *Client) GetDataAndVersion(path string) ([]byte, int32, error) {
	data, stat, found, err := c.GetDataAndStat(path)
	if !found {
		return nil, UnknownVersion, err
	}
	return data, stat.Version, nil
}

// GetDataAndStat returns a znode's data and Stat. found is false if it does not exist.
func (c *Client) GetDataAndStat(path string) (data []byte, stat zk.Stat, found bool, err error) {
	r, err := c.retry(getOp(path))
	if err != nil || r.Err == zk.NoNode {
		return nil, zk.Stat{}, false, err
	}
	return r.Data, r.Stat, r.Err == zk.OK, codeError(path, r.Err)
}

// getMany reads paths in one batch and calls visit for each znode that exists. It stops at the
// first error.
func (c *Client) getMany(paths []string, visit func(i int, r zk.Result) error) error {
	ops := make([]zk.Op, len(paths))
	for i, path := range paths {
		ops[i] = getOp(path)
	}
	results, err := c.RetryRequestsUntilConnected(ops)
	if err != nil {
		return err
	}
	for i, r := range results {
		if r.Err == zk.NoNode {
			continue
		}
		if err := codeError(paths[i], r.Err); err != nil {
			return err
		}
		if err := visit(i, r); err != nil {
			return err
		}
	}
	return nil
}

// ConditionalUpdatePath writes data if the znode has expectVersion, and returns the new version. If
// the znode is missing or has another version, it returns false and UnknownVersion.
//
// A version conflict can be caused by the client's own write after a lost response. If check is not
// nil, it is called on a conflict and determines the result.
func (c *Client) ConditionalUpdatePath(path string, data []byte, expectVersion int32,
	check func() (updated bool, version int32, err error)) (updated bool, version int32, err error) {
	r, err := c.retry(setOp(path, data, expectVersion))
	if err != nil {
		return false, UnknownVersion, err
	}
	switch r.Err {
	case zk.OK:
		return true, r.Stat.Version, nil
	case zk.BadVersion:
		if check != nil {
			return check()
		}
		return false, UnknownVersion, nil
	case zk.NoNode:
		return false, UnknownVersion, nil
	}
	return false, UnknownVersion, codeError(path, r.Err)
}

// CreateTopLevelPaths creates any of zkdata.PersistentPaths that are missing. It mirrors
// KafkaZkClient.createTopLevelPaths.
func (c *Client) CreateTopLevelPaths() error {
	for _, path := range zkdata.PersistentPaths() {
		if err := c.MakeSurePersistentPathExists(path); err != nil {
			return err
		}
	}
	return nil
}

// MakeSurePersistentPathExists creates path and its parents, with null data, if they are missing.
func (c *Client) MakeSurePersistentPathExists(path string) error {
	return c.CreateRecursive(path, nil, false)
}

// CreateRecursive creates a persistent znode. If its parents are missing, it creates them with null
// data and tries again. An existing znode is an error only if failIfExists is set.
func (c *Client) CreateRecursive(path string, data []byte, failIfExists bool) error {
	if !strings.HasPrefix(path, "/") {
		return fmt.Errorf("path %q must begin with a slash", path)
	}
	r, err := c.retry(createOp(path, data))
	if err != nil {
		return err
	}
	if r.Err == zk.NoNode {
		if err := c.createParent(path); err != nil {
			return err
		}
		if r, err = c.retry(createOp(path, data)); err != nil {
			return err
		}
	}
	if r.Err == zk.NodeExists && !failIfExists {
		return nil
	}
	return codeError(path, r.Err)
}

func (c *Client) createParent(path string) error {
	parent := path[:strings.LastIndexByte(path, '/')]
	if parent == "" {
		return &Error{zk.NoNode, path}
	}
	return c.CreateRecursive(parent, nil, false)
}

// CreateSequentialPersistentPath creates a sequential znode and returns its full path. A retry
// after a lost response creates a second znode.
func (c *Client) CreateSequentialPersistentPath(path string, data []byte) (string, error) {
	r, err := c.retry(zk.Op{Kind: zk.Create, Path: path, Data: data, Mode: zk.PersistentSequential})
	if err != nil {
		return "", err
	}
	return r.Path, codeError(path, r.Err)
}

// DeleteRecursive deletes path and its descendants, children first, and reports whether path
// existed. It is not atomic.
func (c *Client) DeleteRecursive(path string, expectedZkVersion int32) (bool, error) {
	if !strings.HasPrefix(path, "/") {
		return false, fmt.Errorf("path %q must begin with a slash", path)
	}
	r, err := c.retry(zk.Op{Kind: zk.Children, Path: path, Watch: true})
	if err != nil || r.Err == zk.NoNode {
		return false, err
	}
	if err := codeError(path, r.Err); err != nil {
		return false, err
	}
	for _, child := range r.Children {
		if _, err := c.DeleteRecursive(strings.TrimSuffix(path, "/")+"/"+child, expectedZkVersion); err != nil {
			return false, err
		}
	}
	if err := c.DeletePath(path, expectedZkVersion); err != nil {
		return false, err
	}
	return true, nil
}

// DeletePath deletes a znode if it exists. Unlike Kafka's default, it is not recursive.
func (c *Client) DeletePath(path string, expectedZkVersion int32) error {
	r, err := c.retryFenced(deleteOp(path), expectedZkVersion)
	if err != nil || r.Err == zk.NoNode {
		return err
	}
	return codeError(path, r.Err)
}

// deleteMany deletes paths in one fenced batch, ignoring failures of individual deletes.
func (c *Client) deleteMany(paths []string, expectedZkVersion int32) error {
	ops := make([]zk.Op, len(paths))
	for i, path := range paths {
		ops[i] = deleteOp(path)
	}
	_, err := c.RetryFenced(ops, expectedZkVersion)
	return err
}
