package main

// These tests check that the site's color palette meets the WCAG contrast ratios.

import (
	"math"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// rgb is an sRGB color with components from 0 to 1.
type rgb [3]float64

// readThemes returns the CSS color tokens by theme and name.
func readThemes(t *testing.T) map[string]map[string]rgb {
	t.Helper()
	css, err := os.ReadFile(filepath.Join("..", "src", "ui", "tokens.css"))
	require.NoError(t, err)
	out := map[string]map[string]rgb{"light": {}, "dark": {}}
	themed := regexp.MustCompile(`--([\w-]+): light-dark\((#[0-9a-f]{6}), (#[0-9a-f]{6})\)`)
	for _, m := range themed.FindAllStringSubmatch(string(css), -1) {
		out["light"][m[1]], out["dark"][m[1]] = parseColor(t, m[2]), parseColor(t, m[3])
	}
	require.GreaterOrEqual(t, len(out["light"]), 19)
	return out
}

func TestOldBrowsersGetTheLightTheme(t *testing.T) {
	css, err := os.ReadFile(filepath.Join("..", "src", "ui", "tokens.css"))
	require.NoError(t, err)
	current, old, _ := strings.Cut(string(css), "@supports not (color: light-dark(")
	fallback := map[string]rgb{}
	for _, m := range regexp.MustCompile(`--([\w-]+): (#[0-9a-f]{6});`).FindAllStringSubmatch(old, -1) {
		fallback[m[1]] = parseColor(t, m[2])
	}
	require.Equal(t, readThemes(t)["light"], fallback)
	require.Len(t, fallback, strings.Count(current, "light-dark("))
}

func parseColor(t *testing.T, text string) rgb {
	t.Helper()
	n, err := strconv.ParseUint(strings.TrimPrefix(text, "#"), 16, 32)
	require.NoError(t, err)
	return rgb{float64(n>>16) / 255, float64(n>>8&255) / 255, float64(n&255) / 255}
}

// linear removes the sRGB gamma encoding.
func (c rgb) linear() rgb {
	for i, v := range c {
		if v <= 0.04045 {
			c[i] = v / 12.92
		} else {
			c[i] = math.Pow((v+0.055)/1.055, 2.4)
		}
	}
	return c
}

// contrast returns the WCAG contrast ratio of two colors.
func contrast(a, b rgb) float64 {
	la, lb := luminance(a), luminance(b)
	return (max(la, lb) + 0.05) / (min(la, lb) + 0.05)
}

func luminance(c rgb) float64 {
	l := c.linear()
	return 0.2126*l[0] + 0.7152*l[1] + 0.0722*l[2]
}

// TestContrastMeetsWCAG requires a ratio of 4.5 for text and 3 for meaningful borders.
func TestContrastMeetsWCAG(t *testing.T) {
	for theme, c := range readThemes(t) {
		for _, background := range []string{"page", "surface", "raised", "sunk"} {
			for _, text := range []string{"ink", "muted", "accent", "changed", "zookeeper", "ok", "err"} {
				require.GreaterOrEqual(t, contrast(c[text], c[background]), 4.5, "%s: %s on %s",
					theme, text, background)
			}
			require.GreaterOrEqual(t, contrast(c["edge"], c[background]), 3.0, "%s: edge on %s", theme, background)
		}
		for tint, texts := range map[string][]string{
			"accentT":      {"ink", "muted", "accent"},
			"changed-tint": {"ink", "muted", "changed"},
			// The marked lines of the Code view.
			"zookeeper-tint": {"ink", "muted", "accent", "changed", "zookeeper", "ok", "err"},
			"okT":            {"ink", "muted", "ok"},
			"errT":           {"ink", "muted", "err"},
		} {
			for _, text := range texts {
				require.GreaterOrEqual(t, contrast(c[text], c[tint]), 4.5, "%s: %s on %s", theme, text, tint)
			}
		}
		require.GreaterOrEqual(t, contrast(c["onaccent"], c["accent"]), 4.5, theme)
		for _, fill := range []string{"changed", "zookeeper", "muted", "ok", "err"} {
			require.GreaterOrEqual(t, contrast(c["on-fill"], c[fill]), 4.5, "%s: %s", theme, fill)
		}
	}
}
