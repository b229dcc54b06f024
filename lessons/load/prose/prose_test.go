package prose

// These tests cover rendering lesson Markdown as HTML and text, and rejecting unsafe input.

import (
	"io/fs"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func resolve(scheme, target string) (string, error) { return "../" + scheme + "/" + target, nil }

func TestInlineHTML(t *testing.T) {
	for source, want := range map[string]string{
		"2. `<id>` & `**`":      "2. <code>&lt;id&gt;</code> &amp; <code>**</code>",
		"[ISR](term:isr)":       `<a href="../term/isr" class="term" data-term="isr">ISR</a>`,
		"[a](lesson:00-a#b)":    `<a href="../lesson/00-a#b">a</a>`,
		`[a](https://x.org/")`:  `<a href="https://x.org/%22">a</a>`,
		`![a "b"](./c%20d.PNG)`: `<img src="../image/c%20d.PNG" alt="a &quot;b&quot;">`,
		"one\n  two":            "one\ntwo",
		"临时\n  节点":              "临时节点",
		"创建\n`/a`\n节点":          "创建\n<code>/a</code>\n节点",
		"之后，\n`/a`\n（节点）":       "之后，<code>/a</code>（节点）",
		"叫做\n**会话**\n的连接":       "叫做<strong>会话</strong>的连接",
	} {
		got, err := InlineHTML(source, resolve)
		require.NoError(t, err)
		assert.Equal(t, want, string(got))
	}
}

func TestTablesHaveNoInlineStyle(t *testing.T) {
	got, err := HTML("| a |\n| -: |\n| 1 |", resolve)
	require.NoError(t, err)
	assert.Contains(t, got, `<td align="right">1</td>`)
}

func TestRejectedMarkdown(t *testing.T) {
	for source, want := range map[string]string{
		"<script>alert(1)</script>": "raw HTML",
		"see /brokers/ids/<id>":     "raw HTML",
		"<javascript:alert(1)>":     "raw HTML",
		"[a](javascript:alert(1))":  "invalid link",
		"[a]\n\n[a]: data:,x":       "invalid link",
		"[a](page://x.org/)":        "invalid link",
		"![a](https://x.org/a.png)": "invalid image",
		"![a](/etc/a.png)":          "invalid image",
		"![a](b/../../a.png)":       "invalid image",
		"![a](%2e%2e/a.png)":        "invalid image",
		"![a](exercise.yaml)":       "unsupported image",
		"![ ](a.png)":               `image "a.png" has no alt text`,
		"**会话（session）**是":          "unmatched **",
	} {
		assert.ErrorContains(t, Check("en.md", "# Title\nText\n"+source), "en.md:3: "+want)
		_, err := HTML(source, resolve)
		assert.ErrorContains(t, err, want)
	}
}

func TestReadImages(t *testing.T) {
	folder := fstest.MapFS{
		"art/a b.png": {Data: []byte("\x89PNG")},
		"text.png":    {Data: []byte("password")},
		"bare.svg":    {Data: []byte("<svg></svg>")},
		"huge.jpg":    {Data: make([]byte, maxImageBytes+1)},
		"link.png":    {Data: []byte("art/a b.png"), Mode: fs.ModeSymlink},
	}
	images := map[string][]byte{}
	require.NoError(t, ReadImages("en.md", "![a](art/a%20b.png) `![b](code.png)`", folder, images))
	assert.Equal(t, map[string][]byte{"art/a b.png": []byte("\x89PNG")}, images)

	for name, want := range map[string]string{
		"typo.png": "no such file", "text.png": "not a valid .png file", "bare.svg": "not a valid .svg file",
		"huge.jpg": "larger than 2 MiB", "link.png": "not a regular file",
	} {
		err := ReadImages("en.md", "# Title\n\nText\n![a]("+name+")", folder, images)
		assert.ErrorContains(t, err, `en.md:4: image "`+name+`": `+want)
	}
}

func TestText(t *testing.T) {
	for source, want := range map[string]string{
		"one **two**\n`three` \\<four &amp;\n\nfive": "one two\nthree <four\n&\n\nfive",
		"1. one two three\n2. four":                  "1. one two\n   three\n2. four",
		"[a](term:a) [b](https://b.org)":             "a b\n(https://b.org)",
		"![Two racks](a.png)":                        "[Two racks]",
		"```\ncode is never wrapped\n```":            "  code is never wrapped",
		"| 分区 | b |\n|-|-|\n| c | d |":               "分区  b\nc     d",
		"一二三四五六，七 ISR 八":                             "一二三四五\n六，七 ISR\n八",
	} {
		assert.Equal(t, want, Text(source, 12))
	}
}

func TestWrap(t *testing.T) {
	assert.Equal(t, "one two\n/a/long/path\nend", Wrap("one two /a/long/path end", 7))
	assert.Equal(t, "分区离\n线。ISR", Wrap("分区离线。ISR", 8), "a period does not start a line")
	assert.Equal(t, "分区的\n“副本”", Wrap("分区的“副本”", 8), "an opening quote does not end one")
}

func TestTextWrapsTheWidestColumns(t *testing.T) {
	const table = "| Away | Seconds without a working leader | Lost |\n|-|-|-|\n| 1 s | 10 | 0 |"
	const want = "Away  Seconds without a   Lost\n      working leader\n1 s   10                  0"
	assert.Equal(t, want, Text(table, 30))
}

func TestTextNarrowsAColumnToItsLongestWord(t *testing.T) {
	const table = "| Assignment | Staying up? | |\n|-|-|-|\n| Broker 2 | no | |\n| Broker 1 | yes | comes later |"
	const want = "Assignment  Staying\n            up?\nBroker 2    no\nBroker 1    yes      comes\n" +
		"                     later"
	assert.Equal(t, want, Text(table, 20))
}
