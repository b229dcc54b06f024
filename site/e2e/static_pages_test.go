//go:build slow

package e2e

// These tests cover the pages that are rendered at build time, such as Articles and Glossary.

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// staticPages returns the paths of those pages. One lesson's handout represents all handouts.
func staticPages(t *testing.T) []string {
	t.Helper()
	var out []string
	for path, text := range htmlPages(t) {
		isOneOfMany, represents := strings.HasSuffix(path, "/text/"), strings.HasSuffix(path, "10-bounce/text/")
		if strings.Contains(text, `class="static-page`) && (!isOneOfMany || represents) {
			out = append(out, path)
		}
	}
	slices.Sort(out)
	require.GreaterOrEqual(t, len(out), 21, "want ten pages in two languages and the 404 page")
	return out
}

// TestStaticPageLayouts checks accessibility and horizontal overflow, also with longer text.
func TestStaticPageLayouts(t *testing.T) {
	t.Parallel()
	paths := staticPages(t)
	for i, size := range []viewport{desktop, tablet, phone, smallPhone} {
		p := newPage(t, pageOptions{viewport: size})
		for _, path := range sample(paths, 8, i*3) {
			p.load(path)
			requireFits := func(where string) {
				if p.scrollWidth() != size.width {
					t.Fatalf("%s overflows: %v", where, eval[[]string](p, "e2e.unclippedOverflow()"))
				}
			}
			where := fmt.Sprintf("%q at %d px", path, size.width)
			requireFits(where)
			require.Empty(t, eval[[]string](p, `e2e.all('body *')
				.filter(e => parseFloat(getComputedStyle(e).fontSize) < (e.closest('svg:has(.time-axis)') ? 12 : 14))
				.map(e2e.ownText).filter(Boolean)`), "%s has text under 14 px", where)
			if size != smallPhone {
				p.setTheme("light")
				p.requireAccessible(where)
				p.setTheme("dark") // Only the color rules can have a different result.
				p.requireAccessible(where+", dark", "color-contrast", "link-in-text-block")
				require.Positive(t, eval[int](p, "e2e.pseudoLocalize()"))
				requireFits(where + " with longer text")
			}
		}
	}
}

func TestTouchTargetSizes(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{viewport: phone})
	for _, path := range sample(staticPages(t), 2, 0) {
		p.load(path)
		small := eval[[]string](p, "e2e.smallTouchTargets()")
		require.Empty(t, small, path)
	}
}

func TestShortcutsForInstructorsExist(t *testing.T) {
	t.Parallel()
	p := newPage(t, pageOptions{})
	for _, lang := range []string{"", "zh/"} {
		p.load(lang + "teach/")
		documented := strings.Fields(strings.Join(p.texts("table:first-of-type td:first-child"), " "))
		require.GreaterOrEqual(t, len(documented), 8)
		p.visit(lang + "lessons/03-election/?present=1")
		p.press("?")
		require.Subset(t, p.texts(".shortcut-list kbd"), documented)
	}
}
