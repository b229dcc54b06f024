package prose

import (
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"path"
	"strings"

	"github.com/yuin/goldmark/ast"
)

// This file checks and loads the images that Markdown includes.

// maxImageBytes is low because every reader downloads the whole site for offline use.
const maxImageBytes = 2 << 20

// imageTypes has a test of a file's contents for each extension. GIF is left out because readers could
// not stop its animation.
var imageTypes = map[string]func(string) bool{
	".png":  startsWith("\x89PNG"),
	".jpg":  startsWith("\xff\xd8\xff"),
	".jpeg": startsWith("\xff\xd8\xff"),
	".webp": startsWith("RIFF"),
	// Without its namespace, an SVG file shows nothing.
	".svg": func(data string) bool { return strings.Contains(data, "http://www.w3.org/2000/svg") },
}

func startsWith(signature string) func(string) bool {
	return func(data string) bool { return strings.HasPrefix(data, signature) }
}

// IsImage reports whether a file name has the extension of a supported type of image.
func IsImage(name string) bool { return imageTypes[strings.ToLower(path.Ext(name))] != nil }

// ReadImages adds the images that a Markdown file includes to images, by their paths in folder. The
// error names the line of each one that is missing or unusable. The source must have passed Check.
func ReadImages(file, source string, folder fs.FS, images map[string][]byte) error {
	return parse(markdown.Parser(), source).report(file, func(node ast.Node) (err error) {
		if image, ok := node.(*ast.Image); ok {
			name := imagePath(image)
			if images[name], err = readImage(folder, name); err != nil {
				return fmt.Errorf("image %q: %w", name, err)
			}
		}
		return nil
	})
}

func readImage(folder fs.FS, name string) ([]byte, error) {
	switch info, err := fs.Lstat(folder, name); {
	case errors.Is(err, fs.ErrNotExist):
		return nil, errors.New("no such file in this folder")
	case err != nil:
		return nil, err
	case !info.Mode().IsRegular():
		return nil, errors.New("not a regular file; copy the image into this folder")
	case info.Size() > maxImageBytes:
		return nil, fmt.Errorf("larger than %d MiB; scale it down", maxImageBytes>>20)
	}
	data, err := fs.ReadFile(folder, name)
	if extension := strings.ToLower(path.Ext(name)); err == nil && !imageTypes[extension](string(data)) {
		return nil, fmt.Errorf("not a valid %s file; export it again", extension)
	}
	return data, err
}

// imagePath returns the path of an image in its folder. Editors write a space in it as %20.
func imagePath(image *ast.Image) string {
	name := string(image.Destination)
	if unescaped, err := url.PathUnescape(name); err == nil {
		name = unescaped
	}
	return path.Clean(name)
}

func (d document) checkImage(image *ast.Image) error {
	switch name := imagePath(image); {
	case !fs.ValidPath(name) || strings.ContainsAny(name, `:\`):
		return fmt.Errorf("invalid image %q (want a file in this folder, such as racks.png)", image.Destination)
	case !IsImage(name):
		return fmt.Errorf("unsupported image %q (want .png, .jpg, .webp or .svg)", name)
	case strings.TrimSpace(d.inlineContent(image)) == "":
		return fmt.Errorf("image %q has no alt text; describe it, as in ![Three racks](%s)", name, image.Destination)
	}
	return nil
}

func resolveImage(image *ast.Image, resolve Resolver) error {
	address, err := resolve("image", imagePath(image))
	image.Destination = []byte(address)
	return err
}
