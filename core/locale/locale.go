// Package locale holds the English and Chinese text of everything but the course and the prose of
// the site's pages.
//
// The files in catalogs are named TOPIC.LANGUAGE.json. Each maps keys to templates, in which {name}
// is a placeholder. KEY.one, if it exists, is the singular of KEY. The site's scripts use the same
// files and conventions; see site/src/lib/i18n.ts. Text that both they and Go code show is in the
// topics common and lesson.
package locale

import (
	"embed"
	"encoding/json"
	"fmt"
	"io/fs"
	"maps"
	"strconv"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"
)

// Each loader has its own variable, so that the linker drops the files of those that a binary never
// calls. The WASM binary needs neither the events nor the user interface.
var (
	//go:embed catalogs/common.* catalogs/lesson.* catalogs/logs.*
	//go:embed catalogs/scene.* catalogs/panels.* catalogs/time.* catalogs/narration.*
	//go:embed catalogs/realtime.* catalogs/clients.* catalogs/controlleronly.* catalogs/terminal.*
	//go:embed catalogs/dump.* catalogs/diagnosis.* catalogs/exercise.* catalogs/grading.* catalogs/modelcheck.*
	coreFiles embed.FS

	//go:embed catalogs/errors.*
	errorFiles embed.FS

	//go:embed catalogs/commands.* catalogs/parameters.*
	commandFiles embed.FS

	//go:embed catalogs/events.*
	eventFiles embed.FS

	//go:embed catalogs/common.* catalogs/lesson.* catalogs/logs.* catalogs/ui.*
	uiFiles embed.FS
)

// Catalog holds the templates of one language. It is immutable.
type Catalog struct {
	templates map[string]string
}

// Load returns the text of the diagram, the narration, diagnoses and grading. The language is "en"
// or "zh".
func Load(language string) (*Catalog, error) { return load(&coreFiles, language) }

// LoadEvents returns a sentence for each trace event, by message key. The placeholders are the
// event's arguments and {entity}, its subject.
func LoadEvents(language string) (*Catalog, error) { return load(&eventFiles, language) }

// Commands returns the labels of script commands' parameters, and the translations of the commands' descriptions.
// English has none of the latter, because those are declared with the commands. An unknown language gets English.
func Commands(language string) *Catalog { return loadOrEnglish(&commandFiles, language) }

// LoadUI returns the text of the site's user interface.
func LoadUI(language string) (*Catalog, error) { return load(&uiFiles, language) }

// parsed holds the catalogs that have been loaded, by their source.
var parsed sync.Map

type source struct {
	files    *embed.FS
	language string
}

func load(files *embed.FS, language string) (*Catalog, error) {
	if c, ok := parsed.Load(source{files, language}); ok {
		return c.(*Catalog), nil
	}
	c, err := parse(files, language)
	if err == nil {
		parsed.Store(source{files, language}, c)
	}
	return c, err
}

func loadOrEnglish(files *embed.FS, language string) *Catalog {
	catalog, err := load(files, language)
	if err != nil {
		catalog, _ = load(files, "en") // the catalogs are embedded
	}
	return catalog
}

func parse(files fs.FS, language string) (*Catalog, error) {
	if language != "en" && language != "zh" {
		return nil, fmt.Errorf("unknown language %q (want en or zh)", language)
	}
	names, err := fs.Glob(files, "catalogs/*."+language+".json")
	if err != nil {
		return nil, err
	}
	var c Catalog
	for _, name := range names {
		data, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		if err := json.Unmarshal(data, &c.templates); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	return &c, nil
}

// Templates returns a copy of the templates, by key.
func (c *Catalog) Templates() map[string]string { return maps.Clone(c.templates) }

// Has reports whether the catalog has a template for key.
func (c *Catalog) Has(key string) bool {
	_, ok := c.templates[key]
	return ok
}

// Mentions reports whether the template of a key has a placeholder. That is the same in every language.
func (c *Catalog) Mentions(key, placeholder string) bool {
	return strings.Contains(c.templates[key], "{"+placeholder+"}")
}

// Format fills in the template of a key, as Fill does. If the argument "count" is 1, the template
// KEY.one is preferred. An unknown key is returned as is.
func (c *Catalog) Format(key string, args ...any) string {
	for i := 0; i+1 < len(args); i += 2 {
		if args[i] == "count" && fmt.Sprint(args[i+1]) == "1" && c.Has(key+".one") {
			key += ".one"
		}
	}
	if !c.Has(key) {
		return key
	}
	return Fill(c.templates[key], args...)
}

// Fill replaces the placeholders of a template. As in log/slog, args alternates names and values. If
// a name is repeated, its first value is used. A placeholder without a value is left as is.
//
// Chinese text has a space between Chinese characters and a Latin word or a number. A template cannot know
// which of them a value has at its ends, so Fill adds that space where it is missing.
func Fill(template string, args ...any) string {
	var text strings.Builder
	write := func(piece string) {
		last, _ := utf8.DecodeLastRuneInString(text.String())
		first, _ := utf8.DecodeRuneInString(piece)
		if isLatin(last) && unicode.Is(unicode.Han, first) || unicode.Is(unicode.Han, last) && isLatin(first) {
			text.WriteByte(' ')
		}
		text.WriteString(piece)
	}
	for {
		before, rest, hasBrace := strings.Cut(template, "{")
		write(before)
		if !hasBrace {
			return text.String()
		}
		name, after, isClosed := strings.Cut(rest, "}")
		if value, hasValue := valueOf(name, args); isClosed && hasValue {
			write(fmt.Sprint(value))
			template = after
		} else {
			write("{")
			template = rest
		}
	}
}

func valueOf(name string, args []any) (value any, ok bool) {
	for i := 0; i+1 < len(args); i += 2 {
		if args[i] == name {
			return args[i+1], true
		}
	}
	return nil, false
}

// isLatin reports whether r can be at either end of a Latin word, a number or code in backticks.
func isLatin(r rune) bool {
	return r < utf8.RuneSelf && (unicode.IsLetter(r) || unicode.IsDigit(r) || r == '`')
}

// Duration formats milliseconds for a reader, as in "40 ms", "18 s", "15 min 10 s" or "7 days".
func (c *Catalog) Duration(ms int64) string {
	const hour, day = 60 * 60, 24 * 60 * 60 // in seconds
	seconds := (ms + 500) / 1000
	switch {
	case ms < 1000:
		return c.Format("duration.ms", "ms", ms)
	case ms < 10_000 && ms%1000 != 0 && ms%100 == 0: // an exact fraction, which a script has asked for
		return c.Format("duration.seconds", "seconds", strconv.FormatFloat(float64(ms)/1000, 'f', 1, 64))
	case seconds < 60:
		return c.Format("duration.seconds", "seconds", seconds)
	case seconds%day == 0:
		return c.Format("duration.days", "count", seconds/day)
	case seconds%hour == 0:
		return c.Format("duration.hours", "count", seconds/hour)
	case seconds%60 == 0:
		return c.Format("duration.minutes", "minutes", seconds/60)
	}
	return c.Format("duration.minutesSeconds", "minutes", seconds/60, "seconds", seconds%60)
}

// ObservedDuration is like Duration, but says "at least" if the start of that time was not seen.
func (c *Catalog) ObservedDuration(ms int64, startUnseen bool) string {
	if startUnseen {
		return c.Format("duration.atLeast", "duration", c.Duration(ms))
	}
	return c.Duration(ms)
}
