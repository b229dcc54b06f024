package exercise

import (
	"errors"
	"fmt"
	"regexp"
	"strings"

	"controllerscope/core/course/source"
)

// This file parses exercise.LANGUAGE.md, whose headings give it its structure.

// ParseText parses the prose of an exercise. The file name is used only in errors.
func ParseText(file, markdown string) (*Text, error) {
	t := &Text{Parts: map[string]PartText{}, Markdown: markdown, file: file}
	blocks := source.SplitBlocks(markdown)
	if len(blocks) == 0 || blocks[0].Heading != "#" || blocks[0].Body() == "" {
		return nil, t.errorf(1, "start the file with # TITLE and one sentence that describes the exercise")
	}
	t.Title, t.Description = blocks[0].Title, source.PlainText(blocks[0].Lines...)
	if placeholder.MatchString(t.Title + t.Description) {
		return nil, t.errorf(1, "the title and description are the same for everyone and cannot use variables")
	}
	current := ""
	for _, block := range blocks[1:] {
		id, isPart := strings.CutPrefix(block.Heading, "## ")
		switch part := t.Parts[current]; {
		case isPart && t.Parts[id].line > 0:
			return nil, t.errorf(block.Line, "duplicate heading %q", block.Heading)
		case isPart:
			current = id
			t.Parts[id] = PartText{
				Title: block.Title, Task: block.Body(), Items: map[string]ItemText{}, line: block.Line,
			}
		case current == "":
			return nil, t.errorf(block.Line, "expected ## PART · TITLE")
		default:
			if err := part.add(block); err != nil {
				return nil, t.errorf(block.Line, "%w", err)
			}
			t.Parts[current] = part
		}
	}
	return t, nil
}

func (t *PartText) add(block source.Block) (err error) {
	heading := strings.TrimPrefix(block.Heading, "### ")
	switch kind, _, _ := strings.Cut(heading, " "); {
	case block.Body() == "":
		return errors.New("missing text under this heading")
	case t.Items[heading].line > 0 || heading == "debrief" && t.Debrief != "":
		return fmt.Errorf("duplicate heading %q", block.Heading)
	case heading == "hint":
		t.Hints = append(t.Hints, block.Body())
	case heading == "debrief":
		t.Debrief = block.Body()
	case kind == "move":
		t.Items[heading] = ItemText{Explanation: block.Body(), line: block.Line}
	case kind == "goal" || kind == "question":
		t.Items[heading], err = parseItem(block)
	default:
		return errors.New("expected ### goal ID, ### question ID, ### move MOVE, ### hint or ### debrief")
	}
	return err
}

// optionItem matches an option after its leading "- **". Any of its spaces may be a line break.
var optionItem = regexp.MustCompile(`(?s)^(.+?)\*\*\s+(.+?)(?:\s+(?:—|--)\s+(.+))?$`)

// parseItem parses a paragraph with the prompt, an optional list of options, and the explanation.
func parseItem(block source.Block) (ItemText, error) {
	prompt, rest := cutParagraph(block.Body())
	item := ItemText{Prompt: prompt, line: block.Line}
	for strings.HasPrefix(rest, "- **") {
		var list string
		list, rest = cutParagraph(rest)
		for _, option := range strings.Split("\n"+list, "\n- **")[1:] {
			match := optionItem.FindStringSubmatch(option)
			if match == nil {
				return item, errors.New("expected options of the form - **ID** TEXT or - **ID** TEXT — FEEDBACK")
			}
			item.Options = append(item.Options, OptionText{match[1], match[2], match[3]})
		}
	}
	item.Explanation = rest
	if rest == "" {
		return item, errors.New("add a paragraph that helps a student who got this wrong")
	}
	return item, nil
}

func cutParagraph(text string) (first, rest string) {
	first, rest, _ = strings.Cut(text, "\n\n")
	return first, strings.TrimSpace(rest)
}
