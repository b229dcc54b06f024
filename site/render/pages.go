package render

// This file lists the site's pages and renders them. A page is at PATH in the course's first
// language and at LANG/PATH in the other. To add one, add an entry to sitePages, the UI strings
// pages.title.NAME and pages.about.NAME (the description), and any of these files:
//
//	templates/NAME.html      the template; without one, the page shows only its prose
//	text/pages/NAME.LANG.md  the prose
//	src/pages/NAME.ts        the script; the default is page.ts

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"slices"
	"strings"

	"controllerscope/core/course"
	"controllerscope/site"
	"controllerscope/site/serve"
)

// sitePage declares a page other than a lesson or a bug.
type sitePage struct {
	Path      string // relative to the language root, with a trailing slash; "" is the home page
	Name      string
	Nav       bool       // listed in the navigation bar
	Reference bool       // listed on the Reference page
	App       bool       // rendered by its script, which gets Data from its template or else as JSON
	Data      dataLoader // optional

	// FullText pages are searched section by section. Search has its own documents for the others.
	FullText bool
	// Standalone pages depend on the course only through links, so a preview rarely rebuilds them.
	Standalone bool
}

// dataLoader computes a page's own template data in one language.
type dataLoader func(b *builder, lang string) (any, error)

// loader adapts a builder method with a typed result to a dataLoader.
func loader[T any](load func(*builder, string) (T, error)) dataLoader {
	return func(b *builder, lang string) (any, error) { return load(b, lang) }
}

// sitePages lists the pages in navigation order.
var sitePages = []sitePage{
	{Path: "", Name: "home", Data: loader((*builder).home)},
	{Path: "lessons/", Name: "lessons", Nav: true, Data: loader((*builder).courseMap)},
	{Path: mapPath, Name: "map", Nav: true, App: true, Data: loader((*builder).controllerMap)},
	{Path: "sandbox/", Name: "sandbox", Nav: true, Standalone: true, App: true, Data: loader((*builder).sandbox)},
	{Path: "exercises/", Name: "exercises", Nav: true, App: true, Data: loader((*builder).exercises)},
	{Path: "bugs/", Name: "bugs", Nav: true, Standalone: true, Data: loader((*builder).bugGallery)},
	{Path: "teach/", Name: "teach", FullText: true, Nav: true, Data: loader((*builder).teach)},
	{Path: "teach/notes/", Name: "notes", Data: loader((*builder).speakerNotes)},
	{Path: "lab/", Name: "lab", FullText: true},
	{Path: "reference/", Name: "reference", Nav: true},
	{Path: "questions/", Name: "questions", FullText: true, Reference: true, Data: loader((*builder).commonQuestions)},
	{Path: "glossary/", Name: "glossary", Reference: true, Data: loader((*builder).glossary)},
	{Path: logsPath, Name: "logs", Reference: true, Data: loader((*builder).logs)},
	{Path: "names/", Name: "names", Reference: true, Data: loader((*builder).names)},
	{Path: "kraft/", Name: "kraft", FullText: true, Reference: true},
	{Path: "articles/", Name: "articles", FullText: true, Reference: true, Data: loader((*builder).articles)},
	{Path: "fidelity/", Name: "fidelity", FullText: true, Reference: true, Data: loader((*builder).fidelityData)},
	{Path: "live/", Name: "live", App: true},
	{Path: "about/", Name: "about", FullText: true, Reference: true},
}

// isStandard reports whether c is the project's complete course, rather than an instructor's.
func isStandard(c *course.Course) bool {
	return c.Title.In("en") == "Controllerscope" && len(c.Omitted) == 0
}

// omittedPages returns the paths of the pages that make no sense for a course.
func omittedPages(c *course.Course) (paths []string) {
	if len(c.Exercises) == 0 {
		paths = append(paths, "exercises/")
	}
	return paths
}

func pagesOf(c *course.Course) []sitePage {
	omitted := omittedPages(c)
	return slices.DeleteFunc(slices.Clone(sitePages), func(p sitePage) bool { return slices.Contains(omitted, p.Path) })
}

// page is the value that templates are executed with. URLs are relative, so that the site can be
// hosted under any path.
type page struct {
	*Assets
	file string // output file, relative to the site root

	Lang, Name, Title, Description string

	Root        string // URL of the site root
	Home        string // URL of the language root
	OtherPage   string // URL of this page in the other language, if the course has one
	ChineseHome string // URL of the Chinese home page, if that is the other language
	Policy      string // Content Security Policy
	Nav         []navItem
	OwnCourse   bool // an instructor's, rather than the standard course

	Public *publicLinks // nil if the site's address is unknown

	// These paths are relative to Root.
	Stylesheet   string
	CatalogFile  string
	MessagesFile string
	TooltipsFile string
	DetailsFile  string
	Script       Script

	Words map[string]string // UI strings by key
	Prose template.HTML
	Terms *termLinker
	Data  any // specific to the template
}

// HasPlayer reports whether a script draws the whole page, unlike a page of text.
func (p page) HasPlayer() bool { return p.Stylesheet == p.AppStyle }

// ReferencePages returns the pages that the Reference page lists.
func (page) ReferencePages() []sitePage {
	return slices.DeleteFunc(slices.Clone(sitePages), func(s sitePage) bool { return !s.Reference })
}

// navItem is a link in the navigation bar. Path is relative to the language root.
type navItem struct {
	Name, Path, Text string
}

const notFoundFile = "404.html"

// writeNotFoundPage writes 404.html. Hosts serve it at arbitrary URLs, so unlike every other page
// it needs absolute links.
func (b *builder) writeNotFoundPage() error {
	base := "/"
	if b.options.Address != nil {
		base = b.options.Address.EscapedPath()
	}
	p := b.newPage("", b.course.Languages[0])
	p.file = notFoundFile
	p.Name = "missing"
	p.Script = b.assets.Scripts[p.Name]
	p.Title = p.Words["missing"] + " · " + p.Words["appName"]
	p.Description = p.Words["missingText"]
	p.Root, p.Home, p.Public = base, base, nil
	if p.OtherPage != "" {
		p.OtherPage = base + p.OtherPage
	}
	if p.ChineseHome != "" {
		p.ChineseHome = base + p.ChineseHome
	}
	words := map[string]map[string]string{}
	for lang, shared := range b.shared {
		words[lang] = shared.words
	}
	p.Data = words
	return b.render("notfound", p)
}

// languageRoot returns the path of a language's home page, relative to the site root.
func (b *builder) languageRoot(lang string) string {
	if lang == b.course.Languages[0] {
		return ""
	}
	return lang + "/"
}

// newPage returns the defaults for a page at path, which is relative to the language root.
func (b *builder) newPage(path, lang string) page {
	prefix := b.languageRoot(lang)
	root := strings.Repeat("../", strings.Count(prefix+path, "/"))
	home := cmp.Or(strings.Repeat("../", strings.Count(path, "/")), "./")
	p := page{
		Assets:       b.assets,
		file:         prefix + path + "index.html",
		Lang:         lang,
		Root:         root,
		Home:         home,
		Public:       b.publicLinks(path, lang),
		Policy:       serve.Policy,
		OwnCourse:    !isStandard(b.course),
		Stylesheet:   b.assets.StaticStyle,
		CatalogFile:  b.shared[lang].catalogFile,
		MessagesFile: b.shared[lang].messagesFile,
		DetailsFile:  b.assets.Details[lang],
		TooltipsFile: b.shared[lang].tooltipsFile,
		Script:       b.assets.Scripts["page"],
		Words:        b.shared[lang].words,
		Terms:        b.shared[lang].terms.newLinker(home, b.resolver(home)),
	}
	for _, other := range b.course.Languages {
		if other != lang {
			p.OtherPage = root + b.languageRoot(other) + path
			if other == "zh" {
				p.ChineseHome = root + b.languageRoot(other)
			}
		}
	}
	for _, s := range b.pages {
		if s.Name == "teach" && p.OwnCourse {
			continue // its readers are students, so the link is in the footer
		}
		if s.Nav {
			text := cmp.Or(p.Words["shortTitle."+s.Name], p.Words["title."+s.Name])
			p.Nav = append(p.Nav, navItem{Name: s.Name, Path: s.Path, Text: text})
		}
	}
	return p
}

func (b *builder) writeSitePage(spec sitePage, lang string) error {
	p := b.newPage(spec.Path, lang)
	p.Name = spec.Name
	p.Description = p.Words["about."+spec.Name]
	p.Title = p.Words["title."+spec.Name] + " · " + p.Words["appName"]
	if spec.Path == "" {
		p.Title = p.Words["appName"] + " · " + p.Words["title.home"]
		p.Description = cmp.Or(b.course.Description.In(lang), p.Description)
	}
	if spec.Name == "teach" && p.OwnCourse {
		p.Description = p.Words["about.teachOwnCourse"]
	}
	if script, ok := b.assets.Scripts[spec.Name]; ok {
		p.Script = script
	}
	content, err := site.Content.ReadFile("text/pages/" + spec.Name + "." + lang + ".md")
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if p.Prose, err = p.Terms.Markdown(string(content)); err != nil {
		return err
	}
	if spec.Data != nil {
		if p.Data, err = spec.Data(b, lang); err != nil {
			return err
		}
	}
	if spec.App {
		p.Stylesheet = b.assets.AppStyle
	}
	switch {
	case templates.Lookup(spec.Name) != nil:
		return b.render(spec.Name, p)
	case spec.App:
		return b.render("app", p)
	default:
		return b.render("prose", p)
	}
}

// render executes a template and writes the page's file.
func (b *builder) render(templateName string, p page) error {
	var out bytes.Buffer
	if err := templates.ExecuteTemplate(&out, templateName, p); err != nil {
		return fmt.Errorf("render %s: %w", p.file, err)
	}
	b.files[p.file] = out.Bytes()
	return nil
}
