package render

// This file builds the home page from text/home.yaml. The first scene of its cluster is recorded here,
// so that the page appears before the simulator has loaded.

import (
	"cmp"
	"fmt"
	"maps"
	"net/url"
	"slices"
	"strings"

	"controllerscope/core/explain/diagram"
	"controllerscope/site/render/lessonjson"
)

// homeFile is the schema of text/home.yaml.
type homeFile struct {
	Cluster  preset
	Subjects []string
	Question struct {
		Lesson string
		Text   localized
	}
	Bug string
}

type homeData struct {
	Heading, Lead string
	Cluster       homeCluster
	Question      *homeCard // nil if the course lacks its lesson
	Bug           bug
	Paths         []coursePath
	Pictures      map[string]string // by lesson, the file with its scene, relative to the site root
	Route         []lessonjson.RouteItem
	MainPaths     map[string][]string
	Assignments   []homeCard
}

// homeCluster is the JSON that src/features/home starts from.
type homeCluster struct {
	Preset  preset         `json:"preset"`
	Opening sandboxOpening `json:"opening"`
	// Strings has the few UI strings that the script needs, which saves waiting for the catalog.
	Strings map[string]string `json:"strings"`
}

type homeCard struct{ Title, Text, Href string }

func (b *builder) home(lang string) (data homeData, err error) {
	var file homeFile
	if err := readYAML("home.yaml", &file); err != nil {
		return data, err
	}
	data.Paths, data.Route, data.MainPaths = b.paths(lang), b.route(lang), b.mainPaths()
	opening, err := cached(b, "home cluster "+lang, nil, func(*builder) (sandboxOpening, error) {
		return file.Cluster.opening(lang)
	})
	if err != nil {
		return data, err
	}
	words := b.shared[lang].words
	file.Cluster.translate(lang)
	data.Cluster = homeCluster{file.Cluster, opening, maps.Clone(words)}
	maps.DeleteFunc(data.Cluster.Strings, func(key, _ string) bool {
		isForFailures := strings.HasPrefix(key, "engine.") || key == "error.download" || key == "shell.reload"
		return !strings.HasPrefix(key, "home.") && !isForFailures
	})
	for _, l := range b.lessons {
		if l.ID == file.Question.Lesson {
			data.Question = &homeCard{file.Question.Text[lang], l.Texts[lang].Title, l.path()}
		}
	}
	if data.Pictures, err = b.writeSubjectPictures(file.Subjects, lang); err != nil {
		return data, err
	}
	if data.Bug, err = b.findBug(file.Bug, lang); err != nil {
		return data, err
	}
	data.Lead = cmp.Or(b.course.Description.In(lang), words["homeLead"])
	data.Heading = words["title.home"]
	if !isStandard(b.course) {
		data.Heading, data.Assignments = b.course.Title.In(lang), b.assignmentCards(lang)
	}
	return data, nil
}

// writeSubjectPictures gives each picture a file of its own, so that the first paint does not wait for it.
func (b *builder) writeSubjectPictures(subjects []string, lang string) (files map[string]string, err error) {
	files = map[string]string{}
	for _, l := range b.lessons {
		if !slices.Contains(subjects, l.ID) {
			continue
		}
		id := summaryStepID(l.Lesson)
		i := slices.IndexFunc(l.steps, func(s tracedStep) bool { return s.ID == id })
		scene := l.steps[i].pictures[lang].Scene
		if l.ID == partSources[diagram.PartitionStates].lesson {
			if scene, err = machinesFigure(lang); err != nil {
				return nil, err
			}
		}
		files[l.ID] = b.files.AddHashed(l.ID+"-picture-"+lang+".json", toJSON(scene))
	}
	return files, nil
}

func (b *builder) findBug(id, lang string) (bug, error) {
	bugs, err := b.shared[lang].bugs()
	if err != nil {
		return bug{}, err
	}
	for _, entry := range bugs {
		if entry.ID == id {
			return entry, nil
		}
	}
	return bug{}, fmt.Errorf("home.yaml: no bug %q in text/bugs", id)
}

// assignmentCards links to every assignment of an instructor's course.
func (b *builder) assignmentCards(lang string) []homeCard {
	var cards []homeCard
	for _, assignment := range b.course.Assignments {
		var titles []string
		for _, id := range assignment.Exercises {
			titles = append(titles, b.course.Exercise(id).Text(lang).Title)
		}
		// Assignment.Link would override the settings in the link that the student was given.
		link := "exercises/?assignment=" + url.QueryEscape(assignment.ID)
		cards = append(cards, homeCard{assignment.Title.In(lang), strings.Join(titles, " · "), link})
	}
	return cards
}
