package redact

// This file finds and hides the places where a text repeats a secret.

import (
	"cmp"
	"maps"
	"slices"
	"strings"
)

// HideRepeats returns a function that replaces, wherever a text repeats them, the credentials that r has replaced and
// the words of the suspect lines that look generated. A secret that is in names, such as a topic's name, is left
// visible, because names are printed anyway and must stay consistent.
func (r *Redactor) HideRepeats(suspectLines []string, names map[string]bool) func(text string) string {
	secrets := slices.AppendSeq(GeneratedWords(strings.Join(suspectLines, "\n")), maps.Keys(r.credentials))
	slices.SortFunc(secrets, func(a, b string) int {
		return cmp.Or(len(b)-len(a), cmp.Compare(a, b)) // the longest first, since it may contain another
	})
	secrets = slices.DeleteFunc(slices.Compact(secrets), func(secret string) bool { return names[secret] })
	return func(text string) string {
		for _, secret := range secrets {
			text = strings.Join(splitAtRepeats(text, secret), Placeholder)
			text = hideShortened(text, secret)
		}
		return text
	}
}

// GeneratedWords returns the words of a text that look like a generated secret. One whose only digits are at its end,
// such as appServer01, is more likely a name.
func GeneratedWords(text string) (words []string) {
	isSeparator := func(c rune) bool { return c == '_' || !strings.ContainsRune(wordBytes, c) }
	for word := range strings.FieldsFuncSeq(text, isSeparator) {
		if looksGenerated(word) && strings.ContainsAny(strings.TrimRight(word, digits), digits) {
			words = append(words, word)
		}
	}
	return words
}

// hideShortened hides the start or the end of a secret next to an ellipsis, where an error has cut a long line.
func hideShortened(text, secret string) string {
	if !strings.Contains(text, "…") {
		return text
	}
	for n := len(secret) - 1; n >= shortSecret; n-- {
		start, end := secret[:n], secret[len(secret)-n:]
		text = strings.ReplaceAll(text, start+"…", Placeholder+"…")
		text = strings.ReplaceAll(text, "…"+end, "…"+Placeholder)
	}
	return text
}

// repeats reports whether text has a secret in it.
func repeats(text, secret string) bool { return len(splitAtRepeats(text, secret)) > 1 }

// splitAtRepeats returns the text around each repeat of a secret. A short secret counts only as a whole word: "pin" is
// repeated in "pin,x", but not in "spin".
func splitAtRepeats(text, secret string) (parts []string) {
	isWordByte := func(i int) bool { return i >= 0 && i < len(text) && strings.IndexByte(wordBytes, text[i]) >= 0 }
	partStart, searchFrom := 0, 0
	for {
		offset := strings.Index(text[searchFrom:], secret)
		if offset < 0 {
			return append(parts, text[partStart:])
		}
		start := searchFrom + offset
		end := start + len(secret)
		isWholeWord := !isWordByte(start-1) && !isWordByte(end)
		if len(secret) < shortSecret && !isWholeWord {
			searchFrom = start + 1
			continue
		}
		parts = append(parts, text[partStart:start])
		partStart, searchFrom = end, end
	}
}

const (
	shortSecret = 8 // bytes; anything shorter may occur by chance
	wordBytes   = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789_"
)
