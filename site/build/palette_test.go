package main

// These tests check that the site's color palette meets the WCAG contrast ratios and remains
// distinguishable for color-blind readers.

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
	themed := regexp.MustCompile(`--(\w+): light-dark\((#[0-9a-f]{6}), (#[0-9a-f]{6})\)`)
	for _, m := range themed.FindAllStringSubmatch(string(css), -1) {
		out["light"][m[1]], out["dark"][m[1]] = parseColor(t, m[2]), parseColor(t, m[3])
	}
	fixed := regexp.MustCompile(`--(\w+): (#[0-9a-f]{6});`)
	for _, m := range fixed.FindAllStringSubmatch(string(css), -1) {
		out["light"][m[1]], out["dark"][m[1]] = parseColor(t, m[2]), parseColor(t, m[2])
	}
	require.GreaterOrEqual(t, len(out["light"]), 40, "19 tokens, and 7 states with fill, text and border")
	return out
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

// colorVision has the linear RGB matrices that simulate color blindness at full severity (Machado,
// Oliveira and Fernandes, 2009).
var colorVision = map[string][3][3]float64{
	"normal": {{1, 0, 0}, {0, 1, 0}, {0, 0, 1}},
	"protan": {{0.152286, 1.052583, -0.204868}, {0.114503, 0.786281, 0.099216}, {-0.003882, -0.048116, 1.051998}},
	"deutan": {{0.367322, 0.860646, -0.227968}, {0.280085, 0.672501, 0.047413}, {-0.011820, 0.042940, 0.968881}},
	"tritan": {{1.255528, -0.076749, -0.178779}, {-0.078411, 0.930809, 0.147602}, {0.004733, 0.691367, 0.303900}},
}

// lab converts a color to CIELAB (D65) after applying a colorVision matrix.
func lab(c rgb, vision [3][3]float64) [3]float64 {
	l := c.linear()
	var s rgb
	for i := range 3 {
		s[i] = min(1, max(0, vision[i][0]*l[0]+vision[i][1]*l[1]+vision[i][2]*l[2]))
	}
	x := (0.4124564*s[0] + 0.3575761*s[1] + 0.1804375*s[2]) / 0.95047
	y := 0.2126729*s[0] + 0.7151522*s[1] + 0.0721750*s[2]
	z := (0.0193339*s[0] + 0.1191920*s[1] + 0.9503041*s[2]) / 1.08883
	f := func(v float64) float64 {
		if v > 216.0/24389 {
			return math.Cbrt(v)
		}
		return (24389.0/27*v + 16) / 116
	}
	return [3]float64{116*f(y) - 16, 500 * (f(x) - f(y)), 200 * (f(y) - f(z))}
}

// ciede2000 returns the perceptual difference of two CIELAB colors (Sharma, Wu and Dalal, 2005).
func ciede2000(a, b [3]float64) float64 {
	const deg = math.Pi / 180
	pow7 := func(c float64) float64 { return math.Sqrt(math.Pow(c, 7) / (math.Pow(c, 7) + math.Pow(25, 7))) }
	g := 0.5 * (1 - pow7((math.Hypot(a[1], a[2])+math.Hypot(b[1], b[2]))/2))
	a1, b1 := a[1]*(1+g), b[1]*(1+g)
	ca, cb := math.Hypot(a1, a[2]), math.Hypot(b1, b[2])
	hue := func(a, b float64) float64 {
		if a == 0 && b == 0 {
			return 0
		}
		return math.Mod(math.Atan2(b, a)/deg+360, 360)
	}
	ha, hb := hue(a1, a[2]), hue(b1, b[2])
	dh, mean := hb-ha, (ha+hb)/2
	switch {
	case ca*cb == 0:
		dh, mean = 0, ha+hb
	case dh > 180:
		dh, mean = dh-360, mean+180
	case dh < -180:
		dh, mean = dh+360, mean+180
	}
	l, c := (a[0]+b[0])/2, (ca+cb)/2
	t := 1 - 0.17*math.Cos((mean-30)*deg) + 0.24*math.Cos(2*mean*deg) +
		0.32*math.Cos((3*mean+6)*deg) - 0.20*math.Cos((4*mean-63)*deg)
	sl := 1 + 0.015*(l-50)*(l-50)/math.Sqrt(20+(l-50)*(l-50))
	dl, dc := (b[0]-a[0])/sl, (cb-ca)/(1+0.045*c)
	dH := 2 * math.Sqrt(ca*cb) * math.Sin(dh/2*deg) / (1 + 0.015*c*t)
	turn := 30 * math.Exp(-math.Pow((math.Mod(mean, 360)-275)/25, 2))
	rt := -math.Sin(2*turn*deg) * 2 * pow7(c)
	return math.Sqrt(dl*dl + dc*dc + dH*dH + rt*dc*dH)
}

// TestCIEDE2000 uses the test data from the paper.
func TestCIEDE2000(t *testing.T) {
	for _, c := range []struct {
		a, b [3]float64
		want float64
	}{
		{[3]float64{50, 2.6772, -79.7751}, [3]float64{50, 0, -82.7485}, 2.0425},
		{[3]float64{50, -1, 2}, [3]float64{50, 0, 0}, 2.3669},
		{[3]float64{50, 2.5, 0}, [3]float64{73, 25, -18}, 27.1492},
		{[3]float64{60.2574, -34.0099, 36.2677}, [3]float64{60.4626, -34.1751, 39.4387}, 1.2644},
		{[3]float64{2.0776, 0.0795, -1.1350}, [3]float64{0.9033, -0.0636, -0.5514}, 0.9082},
	} {
		require.InDelta(t, c.want, ciede2000(c.a, c.b), 0.0001)
		require.InDelta(t, c.want, ciede2000(c.b, c.a), 0.0001)
	}
	require.InDelta(t, 21, contrast(rgb{0, 0, 0}, rgb{1, 1, 1}), 1e-9)
}

// stateTokens names the fill colors of the partition and replica states.
var stateTokens = []string{"NX", "NW", "ON", "OF", "DS", "DX", "DI"}

// TestContrastMeetsWCAG requires a ratio of 4.5 for text and 3 for meaningful borders.
func TestContrastMeetsWCAG(t *testing.T) {
	for theme, c := range readThemes(t) {
		for _, background := range []string{"page", "surface", "raised", "sunk"} {
			for _, text := range []string{"ink", "muted", "accent", "now", "ok", "err"} {
				require.GreaterOrEqual(t, contrast(c[text], c[background]), 4.5, "%s: %s on %s",
					theme, text, background)
			}
			require.GreaterOrEqual(t, contrast(c["edge"], c[background]), 3.0, "%s: edge on %s", theme, background)
		}
		for tint, texts := range map[string][]string{
			"accentT": {"ink", "muted", "accent"},
			"nowT":    {"ink", "muted", "now"},
			"okT":     {"ink", "muted", "ok"},
			"errT":    {"ink", "muted", "err"},
		} {
			for _, text := range texts {
				require.GreaterOrEqual(t, contrast(c[text], c[tint]), 4.5, "%s: %s on %s", theme, text, tint)
			}
		}
		require.GreaterOrEqual(t, contrast(c["onaccent"], c["accent"]), 4.5, theme)
		require.GreaterOrEqual(t, contrast(c["onnow"], c["now"]), 4.5, theme)
		for _, s := range stateTokens {
			require.GreaterOrEqual(t, contrast(c[s+"i"], c[s]), 4.5, "%s: text of %s", theme, s)
			require.GreaterOrEqual(t, contrast(c[s+"l"], c["surface"]), 3.0, "%s: border of %s", theme, s)
		}
	}
}

func TestStateColorsAreDistinguishable(t *testing.T) {
	for theme, c := range readThemes(t) {
		for name, vision := range colorVision {
			closest := math.Inf(1)
			for i, a := range stateTokens {
				for _, b := range stateTokens[:i] {
					closest = min(closest, ciede2000(lab(c[a], vision), lab(c[b], vision)))
					require.GreaterOrEqual(t, closest, 17.0, "%s, %s: %s and %s", theme, name, a, b)
				}
			}
			t.Logf("%s, %s: the closest two differ by %.1f", theme, name, closest)
		}
	}
}
