package zkdata

import (
	"fmt"
	"strings"
)

// Sanitize percent-encodes a user name or client ID for use in a znode path. ASCII letters, digits,
// '-', '_' and '.' are not escaped. It mirrors Sanitizer.sanitize.
func Sanitize(name string) string {
	var b strings.Builder
	for i := range len(name) {
		c := name[i]
		if c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '-' || c == '_' || c == '.' {
			b.WriteByte(c)
			continue
		}
		fmt.Fprintf(&b, "%%%02X", c)
	}
	return b.String()
}
