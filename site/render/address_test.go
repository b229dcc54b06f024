//go:build slow

package render

// These tests cover what crawlers read: each page's head, and the sitemap.

import (
	"encoding/xml"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestParseAddress(t *testing.T) {
	for text, want := range map[string]string{
		"https://example.edu":         "https://example.edu/",
		"http://localhost:8080/a b/c": "http://localhost:8080/a%20b/c/",
		"https://example.edu/kafka/":  "https://example.edu/kafka/",
	} {
		address, err := ParseAddress(text)
		require.NoError(t, err)
		assert.Equal(t, want, address.String())
	}
	for _, text := range []string{
		"/kafka/", "example.edu/kafka", "//example.edu", "ftp://example.edu", "https://", "https://:80",
		"https://example.edu/?a", "https://example.edu/#a", "https://me:secret@example.edu",
	} {
		_, err := ParseAddress(text)
		require.ErrorContains(t, err, "want an address", text)
		assert.NotContains(t, err.Error(), "secret")
	}
}

func TestPublishedSiteDescribesEveryPage(t *testing.T) {
	const root = publishedRoot
	files, err := publishedSite()
	require.NoError(t, err)

	var sitemap struct {
		URLs []string `xml:"url>loc"`
	}
	require.NoError(t, xml.Unmarshal(files[sitemapFile], &sitemap))
	assert.Subset(t, sitemap.URLs, []string{root, root + "zh/bugs/retried-write/", root + "lessons/10-bounce/text/"})
	assert.NotContains(t, sitemap.URLs, root+"l/10/1/")

	head := regexp.MustCompile(`name="description" content="(.+)">\s*<title>(.+)</title>`)
	owners := map[string]string{} // of the titles and descriptions
	for _, url := range sitemap.URLs {
		text := string(files[url[len(root):]+"index.html"])
		match := head.FindStringSubmatch(text)
		require.NotNil(t, match, "%s has no title or no description", url)
		for _, value := range match[1:] {
			assert.Empty(t, owners[value], "%s also has %q", url, value)
			owners[value] = url
		}
		for _, tag := range []string{
			`property="og:description" content="` + match[1] + `"`,
			`property="og:title" content="` + match[2] + `"`,
			`property="og:image" content="` + root + `preview.png"`,
			`rel="canonical" href="` + url + `"`,
		} {
			assert.Contains(t, text, tag, url)
		}
	}
	assert.Contains(t, string(files["zh/bugs/index.html"]), `hreflang="en" href="`+root+`bugs/"`)
	assert.Contains(t, string(files["404.html"]), `href="/a%20b/lessons/"`)
	assert.NotContains(t, string(files["404.html"]), "canonical")
	assert.NotRegexp(t, `preview\.png|sitemap`, string(files["offline.json"]))
}
