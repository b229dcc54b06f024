package locale

// These tests cover formatting, and check that the languages have matching catalogs.

import (
	"bytes"
	"encoding/json"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// loadAll returns the templates of all topics, whether or not they are embedded.
func loadAll(t *testing.T, language string) *Catalog {
	t.Helper()
	catalog, err := parse(os.DirFS("."), language)
	require.NoError(t, err)
	return catalog
}

var placeholder = regexp.MustCompile(`\{\w+\}`)

func placeholders(template string) []string {
	template = strings.ToLower(template) // {Name} is {name} at the start of a sentence
	return slices.Compact(slices.Sorted(slices.Values(placeholder.FindAllString(template, -1))))
}

func TestLanguagesHaveTheSameKeysAndPlaceholders(t *testing.T) {
	english, chinese := loadAll(t, "en"), loadAll(t, "zh")
	for key, template := range english.templates {
		// A singular form may leave out placeholders, and Chinese does not need one.
		if plural, ok := strings.CutSuffix(key, ".one"); ok {
			assert.True(t, english.Has(plural), "%s has no plural", key)
		} else if assert.True(t, chinese.Has(key), "%s is missing in Chinese", key) {
			assert.Equal(t, placeholders(template), placeholders(chinese.templates[key]), key)
		}
	}
	for key := range chinese.templates {
		isDeclared := strings.HasPrefix(key, "command.") // see Commands
		assert.True(t, english.Has(key) || isDeclared, "%s is missing in English", key)
	}
}

func TestEveryTopicIsEmbedded(t *testing.T) {
	for _, language := range []string{"en", "zh"} {
		embedded := maps.Clone(errorCatalog(language).templates)
		maps.Copy(embedded, Commands(language).templates)
		for _, loader := range []func(string) (*Catalog, error){Load, LoadEvents, LoadUI} {
			catalog, err := loader(language)
			require.NoError(t, err)
			maps.Copy(embedded, catalog.templates)
		}
		for key := range loadAll(t, language).templates {
			_, ok := embedded[key]
			assert.True(t, ok, "%s: add its topic to a go:embed line", key)
		}
	}
}

// Decoding into a map would silently keep the last definition of a key, so this test reads tokens.
func TestEveryKeyIsDefinedOnce(t *testing.T) {
	for _, language := range []string{"en", "zh"} {
		files, err := filepath.Glob("catalogs/*." + language + ".json")
		require.NoError(t, err)
		require.NotEmpty(t, files)
		fileOf := map[json.Token]string{}
		for _, file := range files {
			data, err := os.ReadFile(file)
			require.NoError(t, err)
			decoder := json.NewDecoder(bytes.NewReader(data))
			next := func() json.Token {
				token, err := decoder.Token()
				require.NoError(t, err, file)
				return token
			}
			for next(); decoder.More(); next() {
				key := next()
				assert.Empty(t, fileOf[key], "%s is defined again in %s", key, file)
				fileOf[key] = file
			}
		}
	}
}

func TestLoadRejectsUnknownLanguage(t *testing.T) {
	_, err := Load("fr")
	assert.EqualError(t, err, `unknown language "fr" (want en or zh)`)
}

func TestFormat(t *testing.T) {
	c := Catalog{templates: map[string]string{"logs": "{count} logs of {name}", "logs.one": "a log of {name}"}}
	assert.Equal(t, "2 logs of orders", c.Format("logs", "count", 2, "name", "orders"))
	assert.Equal(t, "a log of orders", c.Format("logs", "count", 1, "name", "orders"))
	assert.Equal(t, "0 logs of {count}", c.Format("logs", "name", "{count}", "count", 0), "values are not expanded")
	assert.Equal(t, "unknown", c.Format("unknown"))
}

func TestDuration(t *testing.T) {
	english := loadAll(t, "en")
	for ms, want := range map[int64]string{
		0: "0 ms", 999: "999 ms", 1000: "1 s", 2500: "2.5 s", 2501: "3 s", 18_499: "18 s",
		59_500: "1 min", 910_000: "15 min 10 s", 3_600_000: "1 hour", 5_400_000: "90 min",
		86_400_000: "1 day", 129_600_000: "36 hours", 604_800_000: "7 days",
	} {
		assert.Equal(t, want, english.Duration(ms))
	}
}

func TestFillSeparatesLatinFromChinese(t *testing.T) {
	for _, c := range []struct{ template, value, want string }{
		{"删除 Topic，或{x}", "Broker 宕机", "删除 Topic，或 Broker 宕机"},
		{"Broker 宕机，或{x}", "删除 Topic", "Broker 宕机，或删除 Topic"},
		{"为{x}选举", "orders-0", "为 orders-0 选举"},
		{"为 {x} 选举", "orders-0", "为 orders-0 选举"},
		{"缺少{x}。", "`a`", "缺少 `a`。"},
		{"{x}{x}", "3 秒", "3 秒 3 秒"},
		{"（{x}）", "ISR", "（ISR）"},
		{`{"a":{x}}{y}s {x`, "1", `{"a":1}{y}s {x`},
	} {
		assert.Equal(t, c.want, Fill(c.template, "x", c.value))
	}
}

func TestColumns(t *testing.T) {
	for text, want := range map[string]int{"ISR": 3, "é→✓": 3, "分区，": 6, "김민수": 6, "さくら": 6} {
		assert.Equal(t, want, Columns(text), text)
	}
}
