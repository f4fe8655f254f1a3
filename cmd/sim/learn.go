package main

import (
	"cmp"
	"fmt"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"statefulsim/controller/words"
	"statefulsim/scenarios/lang"
	"statefulsim/scenarios/lessons"
)

// learning holds the flags of sim learn.
type learning struct {
	language string // of the lessons
	dir      string // the learner's directory: their progress, and the files of their tasks
	onCall   string // the number of an incident

	workshop, length, start string

	check, site, handbook string
	class, fresh          bool
	worker                bool // play lessons for the process that writes the site
}

func learnCommand() *cobra.Command {
	var l learning
	cmd := &cobra.Command{
		Use:   "learn [LESSON…]",
		Short: "Take or teach a course on stateful applications",
		Long: `Take a course on stateful applications. Each lesson asks what will happen, runs
it and gives you a task to solve by changing a manifest or a command.

LESSON is the name of a built-in lesson or a file of your own. Without it, you
choose from the course.

Without a terminal, sim prints the course outline or the lesson's task file.`,
		Example: `  sim learn
  sim learn --on-call 1
  sim learn disk-of-a-dead-node
  sim learn disk-of-a-dead-node --check my-answer.yaml
  sim learn --workshop workshop.html --length 2h --start 09:30`,
		ValidArgsFunction: completeLessons,
		RunE:              func(cmd *cobra.Command, names []string) error { return l.run(cmd, names) },
	}
	set := cmd.Flags()
	set.StringVar(&l.language, "lang", "", "the `language` of the lessons: en or zh (default: the system's)")
	set.StringVar(&l.dir, "dir", "", "the `directory` for your progress and task files (default: sim-learn in your home directory)")
	set.StringVar(&l.onCall, "on-call", "", "diagnose and repair the incident with this `number`, using only kubectl")
	set.StringVar(&l.check, "check", "", "only check the solution in this `file`")
	set.StringVar(&l.workshop, "workshop", "", "write a workshop into this HTML `file`: slides, notes, plan and tasks")
	set.StringVar(&l.length, "length", "90m", "the `duration` of the workshop, including breaks")
	set.StringVar(&l.start, "start", "", "the `time` of day at which the time plan begins, such as 09:30")
	set.StringVar(&l.site, "site", "", "write the lessons as web pages into this `directory`")
	set.StringVar(&l.handbook, "handbook", "", "write a handbook for teachers into this `directory`")
	set.BoolVar(&l.class, "class", false, "show a class's progress from its learners' progress files")
	set.BoolVar(&l.fresh, "new", false, "print a template for a lesson of your own")
	workerFlag(set, &l.worker)
	cmd.MarkFlagsMutuallyExclusive("check", "workshop", "site", "handbook", "class", "new", "on-call")
	return cmd
}

func (l *learning) run(cmd *cobra.Command, names []string) error {
	if l.language == "" {
		l.language = systemLanguage(os.Getenv, systemLocale)
	}
	if !slices.Contains(lang.Languages, l.language) {
		return flagError(cmd, fmt.Errorf("there are no lessons in the language %s: %s", words.Quoted(l.language), words.DidYouMean(l.language, lang.Languages)))
	}
	if err := unusedPlanFlag(cmd); err != nil {
		return flagError(cmd, err)
	}
	switch {
	case cmd.Flags().Changed("workshop"):
		return l.writeWorkshop(cmd, names)
	case cmd.Flags().Changed("on-call"):
		return l.goOnCall(cmd, names)
	case l.check != "":
		return l.checkFile(cmd, names)
	case l.site != "":
		return l.writeSite(cmd, names)
	case l.handbook != "":
		return l.writeHandbook(cmd, names)
	case l.class:
		return l.showClass(cmd, names)
	case l.fresh:
		return l.printNew(cmd)
	}
	return l.terminal(cmd, names)
}

// systemLanguage returns the language of the system, if lessons have it. The system itself is asked only if no variable names a language.
func systemLanguage(env func(string) string, locale func() string) string {
	named := cmp.Or(env("LC_ALL"), env("LC_MESSAGES"), env("LANG"))
	if named == "" {
		named = locale()
	}
	for _, language := range lang.Languages {
		if strings.HasPrefix(strings.ToLower(named), language) {
			return language
		}
	}
	return lang.Languages[0]
}

// completeLessons completes the names of lessons in a shell, in addition to files.
func completeLessons(*cobra.Command, []string, string) ([]string, cobra.ShellCompDirective) {
	return lessons.Names(), cobra.ShellCompDirectiveDefault
}
