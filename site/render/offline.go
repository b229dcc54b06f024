package render

// This file generates the service worker that makes the site available offline.

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"
)

// shortLinkPath matches the redirect pages, which are too numerous to be worth caching. The service
// worker redirects by itself.
var shortLinkPath = regexp.MustCompile(`^(?:\w+/)?l/`)

// addServiceWorker adds the service worker and the list of URLs that it caches. It must run after
// every file that pages use has been added.
func (b *builder) addServiceWorker() {
	var urls []string
	for name := range b.files {
		isForCrawlers := name == PreviewFile || name == sitemapFile
		// Some hosts send the 404 page with that status even when it is asked for, which would fail the installation.
		if shortLinkPath.MatchString(name) || isForCrawlers || name == notFoundFile {
			continue
		}
		if path.Base(name) == "index.html" {
			name = "./" + strings.TrimSuffix(name, "index.html")
		}
		urls = append(urls, name)
	}
	slices.Sort(urls)
	b.files["offline.js"] = fmt.Appendf(nil, "const version=%s,shortLinks=%s;\n%s",
		toJSON(b.files.version()), toJSON(b.shortLinks()), b.assets.ServiceWorker)
	b.files["offline.json"] = toJSON(urls)
}

// shortLinks returns the path of each lesson page by the start of its short links.
func (b *builder) shortLinks() map[string]string {
	pages := map[string]string{}
	for _, lang := range b.course.Languages {
		for _, l := range b.lessons {
			pages[b.languageRoot(lang)+l.shortPath()] = b.languageRoot(lang) + l.path()
		}
	}
	return pages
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
