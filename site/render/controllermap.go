package render

// This file builds "The controller on one page": a map of the controller's parts, and its event types.

import (
	"slices"

	"controllerscope/core/explain/diagram"
	"controllerscope/core/locale"
	"controllerscope/site/render/searchjson"
)

const mapPath = "controller/"

// partClasses has the Kafka class of each of [diagram.Parts].
var partClasses = map[string]string{
	diagram.EventQueue:      "ControllerEventManager",
	diagram.Cache:           "ControllerContext",
	diagram.PartitionStates: "PartitionStateMachine",
	diagram.ReplicaStates:   "ReplicaStateMachine",
	diagram.RequestQueues:   "ControllerChannelManager",
}

type controllerMap struct {
	Title  string // of the open controller
	Parts  []mapPart
	Groups []eventGroup
}

type mapPart struct {
	diagram.Part
	Name, Class, ClassURL string
	Step                  *stepLink // nil if no lesson of the course expands the part
}

func (b *builder) controllerMap(lang string) (data controllerMap, err error) {
	text, err := locale.Load(lang)
	if err != nil {
		return data, err
	}
	data.Title = text.Format("part.title", "broker", 0)
	for _, name := range diagram.Parts() {
		class := partClasses[name]
		data.Parts = append(data.Parts,
			mapPart{diagram.NewPart(name, text), name, class, KafkaURL(class), b.stepAbout(name, lang)})
	}
	data.Groups, err = cached(b, "controller events "+lang, nil, func(b *builder) ([]eventGroup, error) {
		return b.recordEvents(lang)
	})
	return data, err
}

// stepAbout returns a step of the lesson that expands a part most often. Only steps with a source count,
// because the map also links to their code. It picks the first of those that show the least besides.
func (b *builder) stepAbout(part, lang string) *stepLink {
	var most []tracedStep
	for _, l := range b.lessons {
		steps := slices.DeleteFunc(slices.Clone(l.steps), func(s tracedStep) bool {
			return s.Method == "" || !slices.Contains(s.Show.Controller, part)
		})
		if len(steps) > len(most) {
			most = steps
		}
	}
	if most == nil {
		return nil
	}
	step := slices.MinFunc(most, func(a, b tracedStep) int { return len(a.Show.Controller) - len(b.Show.Controller) })
	return new(step.link(lang))
}

// mapDocuments returns the parts and the event types. An event is also found by the names that link to it.
func (b *builder) mapDocuments(index []indexEntry, lang string) ([]searchjson.Document, error) {
	text, err := locale.Load(lang)
	if err != nil {
		return nil, err
	}
	var documents []searchjson.Document
	context := b.shared[lang].words["title.map"]
	for _, name := range diagram.Parts() {
		part := diagram.NewPart(name, text)
		documents = append(documents, searchjson.Document{
			Kind: "section", Title: part.Title, Context: context, Href: mapPath + "#" + name,
			Text: part.About + " " + partClasses[name],
		})
	}
	file, err := readEvents()
	for _, e := range file.events() {
		document := searchjson.Document{
			Kind: "section", Title: e.Name, Context: context, Text: plainText(e.Trigger[lang]), Href: e.href(),
		}
		for _, entry := range index {
			if entry.Event == e.Name && entry.Since == "" { // the name index explains an obsolete name better
				document.Synonyms = append(document.Synonyms, slices.Compact([]string{entry.Name, entry.member()})...)
			}
		}
		documents = append(documents, document)
	}
	return documents, err
}
