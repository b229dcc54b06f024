package locale

// This file lets an error carry a key and its arguments, so that it can be put into words where it is shown.

import (
	"fmt"
	"strconv"
	"strings"
)

// Translatable is an error, or a part of one, that can be said in either language.
type Translatable interface {
	Text(language string) string
}

// Describe returns the text of an error in a language. One that is not Translatable has only its English text. That
// is right for what Kafka or ZooKeeper would print, but it includes the result of fmt.Errorf and errors.Join, so use
// [At] and [Join] on an error's way to the reader.
func Describe(err error, language string) string {
	if translatable, ok := err.(Translatable); ok {
		return translatable.Text(language)
	}
	return err.Error()
}

// Message is an error about a user's own input, or a phrase in one.
type Message struct {
	key  string
	args []any
}

// NewMessage returns the message that has the key "errors.KEY" in the topics named errors. The arguments are as for
// [Catalog.Format]. Any that is [Translatable] follows the language, and any that is an error is wrapped.
func NewMessage(key string, args ...any) *Message { return &Message{"errors." + key, args} }

// Error returns the English text, which is also what programs get.
func (m *Message) Error() string { return m.Text("en") }

// Text returns the message in a language or, if that is unknown, in English.
func (m *Message) Text(language string) string {
	args := make([]any, len(m.args))
	for i, arg := range m.args {
		args[i] = word(arg, language)
	}
	return errorCatalog(language).Format(m.key, args...)
}

// Unwrap returns the arguments that are errors.
func (m *Message) Unwrap() (causes []error) {
	for _, arg := range m.args {
		if err, ok := arg.(error); ok {
			causes = append(causes, err)
		}
	}
	return causes
}

// Input is an argument of a message that repeats what the user has typed, and so may hold a secret.
type Input interface {
	Translatable
	// Map returns a copy in which replace has been applied to the user's text.
	Map(replace func(string) string) Input
}

// MapInput returns a copy in which replace has been applied to every [Input] argument, also of nested messages.
func (m *Message) MapInput(replace func(string) string) *Message {
	mapped := &Message{m.key, make([]any, len(m.args))}
	for i, arg := range m.args {
		switch arg := arg.(type) {
		case Input:
			mapped.args[i] = arg.Map(replace)
		case *Message:
			mapped.args[i] = arg.MapInput(replace)
		default:
			mapped.args[i] = arg
		}
	}
	return mapped
}

func word(arg any, language string) string {
	if translatable, ok := arg.(Translatable); ok {
		return translatable.Text(language)
	}
	return fmt.Sprint(arg)
}

func errorCatalog(language string) *Catalog { return loadOrEnglish(&errorFiles, language) }

// Quoted is text that the user has typed. It is escaped as by %q, and gets the language's quotation marks.
type Quoted string

// Text implements [Translatable].
func (q Quoted) Text(language string) string {
	escaped := strconv.Quote(string(q))
	return errorCatalog(language).Format("errors.quoted", "text", escaped[1:len(escaped)-1])
}

// Map implements [Input].
func (q Quoted) Map(replace func(string) string) Input { return Quoted(replace(string(q))) }

// Or returns a list of alternatives, as in "a, b or c".
func Or[T any](items []T) Translatable { return alternatives[T](items) }

type alternatives[T any] []T

func (a alternatives[T]) Text(language string) string {
	words := make([]string, len(a))
	for i, item := range a {
		words[i] = word(item, language)
	}
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	catalog, last := errorCatalog(language), len(words)-1
	return catalog.Format("errors.or", "last", words[last],
		"first", strings.Join(words[:last], catalog.Format("errors.separator")))
}

// At returns an error that has its place before it, as in "script:3: ...". The place is a file, a position, a flag or
// a command, which are the same in every language.
func At(place string, err error) error { return NewMessage("at", "place", place, "error", err) }

// Join is errors.Join for errors that may be [Translatable].
func Join(errs ...error) error {
	var all joined
	for _, err := range errs {
		if err != nil {
			all = append(all, err)
		}
	}
	if all == nil {
		return nil
	}
	return &all
}

type joined []error

func (j *joined) Error() string   { return j.Text("en") }
func (j *joined) Unwrap() []error { return *j }

func (j *joined) Text(language string) string {
	lines := make([]string, len(*j))
	for i, err := range *j {
		lines[i] = Describe(err, language)
	}
	return strings.Join(lines, "\n")
}
