// Command release builds the release files in out/release: a binary for each platform with the site
// embedded, the site as a zip file, the third-party license notices and SHA256SUMS. Run it through
// "make release", which builds the site first. With -install, as in "make install", it builds only the
// binary for this machine.
package main

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"errors"
	"flag"
	"fmt"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"runtime"
	"runtime/debug"
	"slices"
	"strings"
	"time"
)

// platforms lists the release targets as GOOS/GOARCH.
var platforms = []string{"linux/amd64", "linux/arm64", "darwin/amd64", "darwin/arm64", "windows/amd64", "windows/arm64"}

func main() {
	site := flag.String("site", "site/dist", "the `folder` of the built site")
	out := flag.String("out", "out/release", "`folder` to replace")
	only := flag.String("only", "", "only these `platforms`, such as linux/amd64, separated by commas")
	version := flag.String("version", "", "the `version` that the binaries report")
	installDir := flag.String("install", "", "write only this machine's binary to this `folder`")
	flag.Parse()
	if *only != "" {
		platforms = strings.Split(*only, ",")
	}
	build := release
	if *installDir != "" {
		build, out = install, installDir
	}
	if err := build(os.DirFS(*site), *out, *version); err != nil {
		fmt.Fprintln(os.Stderr, "release:", err)
		os.Exit(1)
	}
}

const noticesFile = "THIRD-PARTY-NOTICES.txt"

// embeddedFile is where package embedded expects the site.
var embeddedFile = filepath.Join("site", "embedded", "site.zip")

// embed zips the site into embeddedFile, which the caller must remove, and returns the archive.
func embed(site fs.FS) ([]byte, error) {
	if _, err := fs.Stat(site, noticesFile); err != nil {
		return nil, fmt.Errorf(`read the built site: %w (run "make site")`, err)
	}
	var archive bytes.Buffer
	if err := writeZip(&archive, site); err != nil {
		return nil, err
	}
	return archive.Bytes(), os.WriteFile(embeddedFile, archive.Bytes(), 0o644)
}

func release(site fs.FS, out, version string) error {
	archive, err := embed(site)
	if err != nil {
		return err
	}
	defer os.Remove(embeddedFile)
	notices, err := fs.ReadFile(site, noticesFile)
	if err != nil {
		return err
	}
	if err := os.RemoveAll(out); err != nil {
		return err
	}
	if err := os.MkdirAll(out, 0o755); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(out, noticesFile), notices, 0o644); err != nil {
		return err
	}
	if err := os.WriteFile(filepath.Join(out, "controllerscope-site.zip"), archive, 0o644); err != nil {
		return err
	}
	for _, platform := range platforms {
		goos, goarch, ok := strings.Cut(platform, "/")
		if !ok {
			return fmt.Errorf("invalid platform %q (want GOOS/GOARCH, such as linux/amd64)", platform)
		}
		binary := filepath.Join(out, "controllerscope-"+goos+"-"+goarch)
		if goos == "windows" {
			binary += ".exe"
		}
		// A published binary needs no C library, and has no paths of the machine that built it.
		env := []string{"GOOS=" + goos, "GOARCH=" + goarch, "CGO_ENABLED=0"}
		if err := compile(binary, version, env, "-trimpath"); err != nil {
			return err
		}
	}
	return writeChecksums(out)
}

// install writes this machine's binary to dir, and says so if the shell would not find it there.
func install(site fs.FS, dir, version string) error {
	if _, err := embed(site); err != nil {
		return err
	}
	defer os.Remove(embeddedFile)
	binary := filepath.Join(dir, "controllerscope")
	if runtime.GOOS == "windows" {
		binary += ".exe"
	}
	// With no flags of its own, the packages that other builds have compiled are in its cache.
	if err := compile(binary, version, nil); err != nil {
		return err
	}
	fmt.Println("Installed", binary)
	found, _ := exec.LookPath("controllerscope")
	onPath, _ := os.Stat(found)
	if installed, err := os.Stat(binary); err == nil && !os.SameFile(onPath, installed) {
		fmt.Printf("To run it by name, put %s at the start of your PATH.\n", dir)
	}
	return nil
}

// writeZip writes the site as a reproducible zip file, with sorted entries and fixed timestamps.
func writeZip(w io.Writer, site fs.FS) error {
	var names []string
	err := fs.WalkDir(site, ".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() {
			names = append(names, name)
		}
		return err
	})
	if err != nil {
		return err
	}
	slices.Sort(names)
	z := zip.NewWriter(w)
	for _, name := range names {
		data, err := fs.ReadFile(site, name)
		if err != nil {
			return err
		}
		header := &zip.FileHeader{
			Name:     name,
			Method:   zip.Deflate,
			Modified: time.Date(1980, 1, 1, 0, 0, 0, 0, time.UTC),
		}
		if ext := path.Ext(name); ext == ".br" || ext == ".gz" {
			header.Method = zip.Store
		}
		f, err := z.CreateHeader(header)
		if err != nil {
			return err
		}
		if _, err := f.Write(data); err != nil {
			return err
		}
	}
	return z.Close()
}

// compile builds the binary with additional environment variables and flags for "go build".
func compile(binary, version string, env []string, flags ...string) error {
	fmt.Println("Building", filepath.Base(binary))
	info, ok := debug.ReadBuildInfo()
	if !ok || info.Main.Path == "" {
		return errors.New(`no module path in the build information (run "make release" or "make install")`)
	}
	ldflags := "-ldflags=-s -w -X " + info.Main.Path + "/headless/internal/cli.version=" + version
	cmd := exec.Command("go", slices.Concat([]string{"build"}, flags,
		[]string{ldflags, "-tags=withsite", "-o", binary, "./headless"})...)
	cmd.Env = append(os.Environ(), env...)
	if text, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("build %s: %w\n%s", filepath.Base(binary), err, text)
	}
	return nil
}

// writeChecksums writes SHA256SUMS in the format that "sha256sum -c" reads.
func writeChecksums(out string) error {
	files, err := os.ReadDir(out)
	if err != nil {
		return err
	}
	var text strings.Builder
	for _, f := range files {
		data, err := os.ReadFile(filepath.Join(out, f.Name()))
		if err != nil {
			return err
		}
		fmt.Fprintf(&text, "%x  %s\n", sha256.Sum256(data), f.Name())
	}
	return os.WriteFile(filepath.Join(out, "SHA256SUMS"), []byte(text.String()), 0o644)
}
