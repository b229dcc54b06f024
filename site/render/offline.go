package render

// This file generates the service worker that makes the site available offline.

import (
	"crypto/sha256"
	"encoding/hex"
	"path"
	"regexp"
	"slices"
	"strings"
)

// shortLinkPath matches the redirect pages, which are too numerous to be worth caching.
var shortLinkPath = regexp.MustCompile(`^(?:\w+/)?l/`)

// addServiceWorker adds the service worker and the list of URLs that it caches. It must run after
// every file that pages use has been added.
func (f Files) addServiceWorker(code string) {
	var urls []string
	for name := range f {
		isForCrawlers := name == PreviewFile || name == sitemapFile
		if shortLinkPath.MatchString(name) || isForCrawlers {
			continue
		}
		if path.Base(name) == "index.html" {
			name = "./" + strings.TrimSuffix(name, "index.html")
		}
		urls = append(urls, name)
	}
	slices.Sort(urls)
	f["offline.js"] = []byte("const version=" + string(toJSON(f.version())) + ";\n" + code)
	f["offline.json"] = toJSON(urls)
}

// version returns a hash of the whole site. Browsers reinstall a service worker when its bytes
// change, so embedding the hash refreshes the cache whenever any file changes.
func (f Files) version() string {
	sum := sha256.New()
	for _, name := range f.names() {
		sum.Write([]byte(name + "\n"))
		sum.Write(f[name])
	}
	return hex.EncodeToString(sum.Sum(nil)[:5])
}
