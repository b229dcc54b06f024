// Package render turns a course into a static site. It runs every lesson to record its traces
// and renders each page in each of the course's languages.
//
// Templates and text are embedded, and scripts and the WASM engine come prebuilt as [Assets], so it
// needs neither a checkout nor a compiler. See pages.go for the list of pages and how to add one.
package render

import (
	"cmp"
	"errors"
	"maps"
	"net/url"
	"slices"
	"strings"
	"sync"

	"controllerscope/core/course"
	"controllerscope/core/locale"
)

// Options adjusts how a site is generated.
type Options struct {
	// Address is the public URL of the site root, from [ParseAddress]. If it is nil, there is no sitemap,
	// link previews have no picture, and the 404 page takes the site to be at "/".
	Address *url.URL
	// LessonsOnly leaves out all other pages, and tolerates broken links.
	LessonsOnly bool
	// Variants is the number of variants of each exercise to solve as a check.
	Variants int
	// Cache, if not nil, speeds up repeated builds.
	Cache *Cache
}

// builder holds the inputs that all pages share, and the files generated so far.
type builder struct {
	options Options
	course  *course.Course
	assets  *Assets
	pages   []sitePage // those of sitePages that apply to the course
	lessons []*tracedLesson
	shared  map[string]language // by language
	files   Files
}

// language holds what the pages of one language have in common.
type language struct {
	words    map[string]string
	tooltips tooltips
	terms    *termMatcher
	bugs     func() ([]bug, error) // records the bug gallery on first use

	catalogFile, messagesFile, tooltipsFile string
}

// Generate returns the site of a course. The error joins the problems of all lessons and exercises.
func Generate(c *course.Course, assets *Assets, options Options) (Files, error) {
	b, err := newBuilder(c, assets, options)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(b.traceLessons(), b.checkExercises()); err != nil {
		return nil, err
	}
	if err := b.writeLessons(); err != nil {
		return nil, err
	}
	maps.Copy(b.files, assets.Files)
	if options.LessonsOnly || len(b.lessons) == 0 {
		return b.files, nil
	}
	if err := cmp.Or(b.writeSitePages(), b.writeSearchFiles(), b.writeNotFoundPage(), b.writeSitemap()); err != nil {
		return nil, err
	}
	b.addServiceWorker()
	b.files[manifestFile] = toJSON(manifest{*assets, assets.Files.names()})
	return b.files, nil
}

// ExercisesPage returns a course's Exercises page in each language, for tests that need no other. That page only
// links to the lessons, so they are not run.
func ExercisesPage(c *course.Course, assets *Assets) (Files, error) {
	b, err := newBuilder(c, assets, Options{})
	if err != nil {
		return nil, err
	}
	for _, l := range c.Lessons {
		b.lessons = append(b.lessons, newTracedLesson(l, recording{Steps: make([]recordedStep, len(l.Steps()))}))
	}
	spec := b.pages[slices.IndexFunc(b.pages, func(p sitePage) bool { return p.Name == "exercises" })]
	for _, lang := range c.Languages {
		err = errors.Join(err, b.writeSitePage(spec, lang))
	}
	return b.files, err
}

func newBuilder(c *course.Course, assets *Assets, options Options) (*builder, error) {
	b := &builder{
		options: options,
		course:  c,
		assets:  assets,
		pages:   pagesOf(c),
		shared:  map[string]language{},
		files:   Files{},
	}
	for _, lang := range c.Languages {
		if err := b.addLanguage(lang); err != nil {
			return nil, err
		}
	}
	return b, nil
}

func (b *builder) addLanguage(lang string) error {
	ui, err := locale.LoadUI(lang)
	if err != nil {
		return err
	}
	events, err := locale.LoadEvents(lang)
	if err != nil {
		return err
	}
	tips, err := readTooltips(lang)
	if err != nil {
		return err
	}
	words, scriptStrings := splitUIStrings(ui, b.course.Title.In(lang))
	b.shared[lang] = language{
		words:        words,
		tooltips:     tips,
		terms:        newTermMatcher(tips.Terms),
		bugs:         sync.OnceValues(func() ([]bug, error) { return b.recordBugs(lang) }),
		catalogFile:  b.files.AddHashed("strings-"+lang+".json", toJSON(scriptStrings)),
		tooltipsFile: b.files.AddHashed("tooltips-"+lang+".json", toJSON(tips)),
		messagesFile: b.files.AddHashed("messages-"+lang+".json", toJSON(events.Templates())),
	}
	return nil
}

// splitUIStrings returns the strings for the HTML templates and those that scripts download. Keys
// that start with "pages." are only for the templates, which use them without that prefix.
func splitUIStrings(ui *locale.Catalog, appName string) (words, scriptStrings map[string]string) {
	words, scriptStrings = ui.Templates(), ui.Templates()
	for key, text := range ui.Templates() {
		if name, ok := strings.CutPrefix(key, "pages."); ok {
			words[name] = text
			delete(scriptStrings, key)
		}
	}
	words["appName"], scriptStrings["shell.appName"] = appName, appName
	return words, scriptStrings
}

// inParallel runs the tasks numbered 0 to n-1 concurrently, each with a builder of its own, and collects
// their files. It returns the error of each.
func (b *builder) inParallel(n int, task func(b *builder, i int) error) []error {
	forks, problems := make([]*builder, n), make([]error, n)
	var tasks sync.WaitGroup
	for i := range n {
		forks[i] = b.fork()
		tasks.Go(func() { problems[i] = task(forks[i], i) })
	}
	tasks.Wait()
	for _, forked := range forks {
		maps.Copy(b.files, forked.files)
	}
	return problems
}

func (b *builder) writeLessons() error {
	var problems []error
	for _, lang := range b.course.Languages {
		outline := b.outline(lang)
		for _, l := range b.lessons {
			inputs := []any{l.Lesson, b.course.Exercise(l.ID), outline}
			err := b.once(lang+"/"+l.path(), inputs, func(b *builder) error { return b.writeLesson(l, lang) })
			problems = append(problems, err)
		}
	}
	return errors.Join(problems...)
}

func (b *builder) checkExercises() error {
	var problems []error
	for _, e := range b.course.Exercises {
		problems = append(problems, b.checkExerciseLinks(e))
		if b.options.Variants == 0 {
			continue
		}
		err := b.once("verify "+e.ID, []any{e}, func(*builder) error { return e.Verify(b.options.Variants) })
		problems = append(problems, err)
	}
	return errors.Join(problems...)
}

func (b *builder) writeSitePages() error {
	for _, lang := range b.course.Languages {
		for _, spec := range b.pages {
			inputs := []any{b.course}
			if spec.Standalone {
				inputs = b.outline(lang)
			}
			err := b.once(lang+"/"+spec.Path, inputs, func(b *builder) error { return b.writeSitePage(spec, lang) })
			if err != nil {
				return err
			}
		}
		if err := b.writeBugPages(lang); err != nil {
			return err
		}
	}
	return nil
}
