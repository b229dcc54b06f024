package zkmem

import "strings"

// This file validates znode paths by ZooKeeper's rules and recognizes its built-in znodes.

// validPath reports whether ZooKeeper accepts path. It mirrors PathUtils.validatePath, which
// inspects UTF-16 code units and therefore rejects everything above U+FFFF as surrogates. Invalid
// UTF-8 is rejected because it decodes to U+FFFD.
func validPath(path string) bool {
	if path == "/" {
		return true
	}
	if path == "" || path[0] != '/' || path[len(path)-1] == '/' {
		return false
	}
	begin := 1 // start of the current component
	for i, r := range path {
		switch {
		case r == '/' && i > 0:
			if !validName(path[begin:i]) {
				return false
			}
			begin = i + 1
		case r <= 0x1F || r >= 0x7F && r <= 0x9F || r >= 0xD800 && r <= 0xF8FF || r >= 0xFFF0:
			return false
		}
	}
	return validName(path[begin:])
}

func validName(name string) bool { return name != "" && name != "." && name != ".." }

// splittable reports whether path contains a slash and no NUL. The server checks only this much
// before it looks up the parent.
func splittable(path string) bool {
	return strings.IndexByte(path, '/') >= 0 && strings.IndexByte(path, 0) < 0
}

// isSystemNode reports whether path is a built-in znode, which cannot be deleted.
func isSystemNode(path string) bool {
	switch path {
	case "/", "/zookeeper", "/zookeeper/quota", "/zookeeper/config":
		return true
	}
	return false
}
