package render

// This file generates what needs the site's public address: canonical links, the picture of link
// previews and the sitemap. Everything else uses relative URLs.

import (
	"encoding/xml"
	"errors"
	"net/url"
	"strings"
)

// PreviewFile is the asset that other sites show beside a link to any page.
const PreviewFile = "preview.png"

const sitemapFile = "sitemap.xml"

// ParseAddress parses the public address of a site's root, and adds a trailing slash if it has none.
// It returns nil for "". The error does not repeat the address, which might hold a password.
func ParseAddress(address string) (*url.URL, error) {
	if address == "" {
		return nil, nil
	}
	parsed, err := url.Parse(strings.TrimSuffix(address, "/") + "/")
	switch {
	case err != nil || parsed.Scheme != "http" && parsed.Scheme != "https" || parsed.Hostname() == "":
		return nil, errors.New("want an address such as https://example.edu/kafka/")
	case parsed.User != nil || strings.ContainsAny(address, "?#"):
		return nil, errors.New("want an address without a user name, query or fragment")
	}
	return parsed, nil
}

// publicLinks holds the absolute URLs in a page's head.
type publicLinks struct {
	Canonical, Preview string
	Translations       map[string]string // by language, including the page's own; nil if there is no other
}

// publicLinks returns the links of the page at path, or nil if the site's address is unknown.
func (b *builder) publicLinks(path, lang string) *publicLinks {
	if b.options.Address == nil {
		return nil
	}
	links := &publicLinks{Canonical: b.publicURL(b.languageRoot(lang) + path), Preview: b.publicURL(PreviewFile)}
	if len(b.course.Languages) > 1 {
		links.Translations = map[string]string{}
		for _, other := range b.course.Languages {
			links.Translations[other] = b.publicURL(b.languageRoot(other) + path)
		}
	}
	return links
}

// publicURL returns the absolute form of a path that is relative to the site root.
func (b *builder) publicURL(path string) string {
	return b.options.Address.ResolveReference(&url.URL{Path: path}).String()
}

// writeSitemap lists all pages but the redirects, if the site's address is known.
func (b *builder) writeSitemap() error {
	if b.options.Address == nil {
		return nil
	}
	type entry struct {
		Location string `xml:"loc"`
	}
	var sitemap struct {
		XMLName xml.Name `xml:"http://www.sitemaps.org/schemas/sitemap/0.9 urlset"`
		Entries []entry  `xml:"url"`
	}
	for _, name := range b.files.names() {
		path, isPage := strings.CutSuffix(name, "index.html")
		if isPage && !shortLinkPath.MatchString(name) {
			sitemap.Entries = append(sitemap.Entries, entry{b.publicURL(path)})
		}
	}
	data, err := xml.Marshal(sitemap)
	b.files[sitemapFile] = append([]byte(xml.Header), data...)
	return err
}
