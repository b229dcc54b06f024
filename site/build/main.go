// Command build builds the site of the built-in course. It does the work that needs a checkout:
// bundling the TypeScript and CSS, compiling the engine to WASM and extracting Go source code.
// Package render then renders the pages. Any static host can serve the result.
//
//	go run ./site/build                  build site/dist
//	go run ./site/build -fast            precompress with gzip only, not Brotli
//	go run ./site/build -cache DIR       reuse the lessons that an earlier build has computed
//	go run ./site/build -url ADDRESS     add the sitemap and the picture of link previews
//	go run ./site/build -lessons ID,ID   preview some lessons, without the engine or other pages
//	go run ./site/build -serve PORT      only serve the site that was built
//	go run ./site/build -types           only regenerate the TypeScript types
//	go run ./site/build -kafka-lines     only regenerate the line numbers of Kafka's source (needs Maven)
package main

import (
	"context"
	"flag"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"controllerscope/core/course"
	"controllerscope/core/course/lesson"
	"controllerscope/lessons/load"
	"controllerscope/site/render"
	"controllerscope/site/serve"
)

func main() {
	site := flag.String("site", "site", "source `directory`")
	out := flag.String("out", "", "output `directory` (default site/dist)")
	wasm := flag.String("wasm", "", "use this WASM `file` instead of compiling the engine")
	typesOnly := flag.Bool("types", false, "only write "+typesDir)
	kafkaLinesOnly := flag.Bool("kafka-lines", false, "only write "+kafkaLinesFile)
	fast := flag.Bool("fast", false, "skip Brotli compression, which takes over a minute")
	address := flag.String("url", "", "the site's public `address`, for link previews, the sitemap and the 404 page")
	testHooks := flag.Bool("test-hooks", false, "expose page state to the browser tests")
	lessons := flag.String("lessons", "", "build only the lessons with these comma-separated `IDs`, for previewing")
	cache := flag.String("cache", "", "reuse the work of earlier builds, which is kept in `directory`")
	port := flag.Int("serve", -1, "only serve the output directory on `port`")
	flag.Parse()
	if *out == "" {
		*out = filepath.Join(*site, "dist")
	}
	var err error
	if *port >= 0 {
		err = serveSite(*out, *port)
	} else if *kafkaLinesOnly {
		err = writeKafkaLines(*site)
	} else if err = writeTypes(*site); err == nil && !*typesOnly {
		err = build(options{
			site: *site, out: *out, wasm: *wasm, address: *address, fast: *fast, testHooks: *testHooks,
			lessons: *lessons, cache: *cache,
		})
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "site/build:", err)
		os.Exit(1)
	}
}

// serveSite serves dir until the process is interrupted. It spares "make run" compiling the command line tool.
func serveSite(dir string, port int) error {
	listener, warning, err := serve.Listen(port, false)
	if err != nil {
		return err
	}
	if warning != "" {
		fmt.Fprintln(os.Stderr, warning)
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	context.AfterFunc(ctx, func() { listener.Close() })
	fmt.Println(serve.Addresses(listener, false)[0])
	fmt.Fprintln(os.Stderr, "Press Ctrl+C to stop.")
	err = http.Serve(listener, serve.Handler(serve.Dir(dir)))
	if ctx.Err() != nil { // Ctrl+C has closed the listener
		return nil
	}
	return err
}

// options holds the command-line flags.
type options struct {
	site, out, wasm string
	address         string // the public URL of the site root, or empty
	fast            bool
	testHooks       bool
	lessons         string // comma-separated IDs to preview, or empty for the whole site
	cache           string // a directory, or empty for a clean build
}

func build(o options) error {
	address, err := render.ParseAddress(o.address)
	if err != nil {
		return fmt.Errorf("invalid -url: %w", err)
	}
	c, err := openCourse(filepath.Join(o.site, "..", "lessons"), o.lessons)
	if err != nil {
		return err
	}
	var previous fs.FS
	if o.cache != "" {
		if o.cache, err = openCache(o.cache); err != nil {
			return fmt.Errorf("open -cache: %w", err)
		}
		previous = os.DirFS(o.out)
	}
	assets, err := buildAssets(o)
	if err != nil {
		return err
	}
	fmt.Println("Playing the lessons and writing the pages...")
	files, err := render.Generate(c, assets, render.Options{
		Address: address, LessonsOnly: o.lessons != "", Cache: &render.Cache{Dir: o.cache},
	})
	if err != nil {
		return err
	}
	if o.lessons == "" {
		fmt.Println("Compressing...")
		addCompressedCopies(files, o.fast, previous)
	}
	return files.Replace(o.out)
}

// openCourse loads the course in dir, or only the lessons with the given comma-separated IDs.
func openCourse(dir, ids string) (*course.Course, error) {
	if ids == "" {
		return load.Course(dir)
	}
	c := &course.Course{Title: course.Localized{"en": "Controllerscope"}, Languages: lesson.Languages()}
	for id := range strings.SplitSeq(ids, ",") {
		parent, name := filepath.Split(filepath.Join(dir, id))
		l, err := load.Lesson(os.DirFS(parent), name, c.Languages)
		if err != nil {
			return nil, err
		}
		c.Lessons = append(c.Lessons, l)
	}
	return c, nil
}
