package render

// This file does the slow part of building a lesson: it runs the scripts in the simulator and draws the scenes.
// Doing so at build time lets the browser play a lesson without waiting for the WASM engine.

import (
	"cmp"
	"errors"
	"path"

	"controllerscope/core/course/lesson"
	"controllerscope/core/explain/diagram"
	"controllerscope/core/kafkalog"
	"controllerscope/core/locale"
	"controllerscope/core/scenario"
	"controllerscope/core/trace"
	"controllerscope/site/render/lessonjson"
)

// recording is the result of running a lesson. It depends on neither the other lessons nor the site's assets, so
// it outlives most edits.
type recording struct {
	TraceFiles []string // one per run, relative to the site root
	Steps      []recordedStep
}

type recordedStep struct {
	From, To int  // as in lesson.ResolvedStep
	Held     bool // see lessonjson.Step
	Log      []kafkalog.LogLine
	Pictures map[string]pictures // by language
}

// pictures holds the scenes of a step in one language.
type pictures struct {
	Scene    diagram.Scene
	Practice []practiceVariant

	SliderFile        string
	SliderRuns        lesson.SliderRuns // only their results; the scenes are in the file
	SliderDescription []string          // of the example run
}

type practiceVariant struct {
	Prompt        lesson.Prompt
	Before, After diagram.Scene
}

// playedRun is the trace of a lesson's run, with the steps that narrate it.
type playedRun struct {
	trace    *trace.Trace
	steps    []lesson.ResolvedStep
	practice [][]lesson.PracticeVariant // for each step
}

// record runs a lesson, checks its claims, and adds its traces and slider runs to the site.
func (b *builder) record(l *lesson.Lesson) (r recording, err error) {
	for _, run := range l.Runs {
		played, playErr := play(l, run)
		if playErr != nil {
			err = errors.Join(err, playErr)
			continue
		}
		steps, drawErr := b.recordSteps(l, played)
		err = errors.Join(err, drawErr)
		r.Steps = append(r.Steps, steps...)
		r.TraceFiles = append(r.TraceFiles, b.files.AddHashed(l.ID+"-"+run.ID+".json", played.trace.JSON()))
	}
	return r, err
}

func play(l *lesson.Lesson, run lesson.Run) (played playedRun, err error) {
	if played.trace, err = traceScenario(l.Inputs(run)); err != nil {
		return played, l.LocateError(run, err)
	}
	played.steps, err = l.Resolve(run, played.trace)
	for _, step := range played.steps {
		variants, practiceErr := l.PracticeVariants(step.Step)
		played.practice, err = append(played.practice, variants), errors.Join(err, practiceErr)
	}
	return played, err
}

// traceScenario runs a scenario to its end on the ZooKeeper emulator.
func traceScenario(inputs scenario.Inputs) (*trace.Trace, error) {
	run, err := scenario.Start(inputs, lesson.RecordingOptions())
	if err != nil {
		return nil, err
	}
	defer run.Close()
	if err := run.Finish(); err != nil {
		return nil, err
	}
	return run.Trace(), nil
}

// recordSteps draws a run in all languages at once, because a slider can take longer than a whole other lesson.
func (b *builder) recordSteps(l *lesson.Lesson, run playedRun) (steps []recordedStep, err error) {
	languages := l.Languages()
	drawn := make([][]pictures, len(languages))
	problems := b.inParallel(len(languages), func(b *builder, i int) (err error) {
		drawn[i], err = b.drawRun(l, run, languages[i])
		return err
	})
	if err := cmp.Or(problems...); err != nil { // the languages would report the same problem
		return nil, err
	}
	cursor := trace.NewCursor(run.trace)
	for i, s := range run.steps {
		cursor.Seek(s.To)
		step := recordedStep{
			From: s.From, To: s.To, Held: l.HasStoryHold(l.Runs[s.RunIndex], cursor.Doc()),
			Log: logReference().Logged(run.trace, s.From, s.To), Pictures: map[string]pictures{},
		}
		for j, lang := range languages {
			step.Pictures[lang] = drawn[j][i]
		}
		steps = append(steps, step)
	}
	return steps, nil
}

// drawRun returns the pictures of each step of a run.
func (b *builder) drawRun(l *lesson.Lesson, run playedRun, lang string) ([]pictures, error) {
	catalog, err := locale.Load(lang)
	if err != nil {
		return nil, err
	}
	text, scenes := l.Texts[lang], diagram.NewBuilder(run.trace, catalog)
	drawn := make([]pictures, len(run.steps))
	for i, s := range run.steps {
		scene := scenes.Scene(s.From, s.To, s.Show)
		needed := text.MarkedParts(s.ID)
		if s.Question != nil { // which may depend on any value in the picture
			needed = append(needed, "znode", "field", "cache", "producer", "writes")
		}
		scene.FindBystanders(needed)
		if s.Number == 1 {
			scene.OmitElapsedTime()
		}
		if s.StartsRun && s.Origin == 0 && text.Runs[l.Runs[s.RunIndex].ID] != "" {
			scenes.MarkNewRun(&scene, s.To)
		}
		drawn[i].Scene = scene
		for _, v := range run.practice[i] {
			own := diagram.NewBuilder(v.Trace, catalog)
			drawn[i].Practice = append(drawn[i].Practice, practiceVariant{
				v.Prompts[lang], own.Scene(-1, v.Asked, v.Show), own.Scene(v.Asked, v.Answered, v.Show),
			})
		}
		if s.Slider != nil {
			err = errors.Join(err, b.drawSlider(l, s.Step, lang, &drawn[i]))
		}
	}
	return drawn, err
}

// drawSlider runs the slider of a step, and adds the results to its pictures.
func (b *builder) drawSlider(l *lesson.Lesson, step lesson.Step, lang string, p *pictures) error {
	runs, err := l.RunSlider(step, lang)
	if err != nil {
		return err
	}
	p.Scene, p.SliderDescription = runs[0][0].Setup, runs.Example().Scene.Description
	p.SliderRuns = make(lesson.SliderRuns, len(runs))
	file := make([][]lessonjson.SliderRun, len(runs))
	for variant := range runs {
		for _, run := range runs[variant] {
			p.SliderRuns[variant] = append(p.SliderRuns[variant],
				lesson.SliderRun{Value: run.Value, Region: run.Region, Measures: run.Measures})
			file[variant] = append(file[variant], lessonjson.SliderRun{
				Setup: run.Inputs.Setup, Script: run.Inputs.Script, Seed: run.Inputs.Seed, Last: run.Last,
				Before: run.Setup, Scene: run.Scene,
			})
		}
	}
	p.SliderFile = path.Base(b.files.AddHashed(l.ID+"-slider-"+step.ID+"-"+lang+".json", toJSON(file)))
	return nil
}
