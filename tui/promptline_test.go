package tui

import (
	"context"
	"os"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/tui/internal/synth"
	"github.com/ddsctl/ddsctl/tui/lessonport"
)

// atPrompt returns a dashboard with a lesson that asks again and again, and the lines that it has got.
func atPrompt(t *testing.T) (*Model, *[]string) {
	m, _, _ := acting(t, synth.ShardedRedis())
	var got []string
	m.lab.Feed.Session.Lesson = scripted(func(ctx context.Context, page lessonport.LessonScreen) {
		for {
			line, err := page.Ask(ctx, "[type] ")
			if err != nil {
				return
			}
			got = append(got, line)
		}
	})
	press(m, "9")
	m.update(stroke("enter"))
	wait(m)
	t.Cleanup(m.lab.Lesson().Cancel)
	return m, &got
}

func TestPastedLinesRunOneByOneAfterEnter(t *testing.T) {
	m, got := atPrompt(t)
	m.update(tea.PasteMsg{Content: "echo one\r\n\necho \\\ntwo\n"})
	require.Contains(t, m.plain(), "run the 2 pasted lines")
	require.Empty(t, *got)
	press(m, "enter")
	wait(m)
	require.Equal(t, []string{"echo one", "echo two"}, *got)

	m.update(tea.PasteMsg{Content: "echo three\necho four"})
	press(m, "esc h enter")
	wait(m)
	require.Equal(t, []string{"echo one", "echo two", "h"}, *got)
}

func TestThePromptRecallsCommandsButNoAnswers(t *testing.T) {
	m, _ := atPrompt(t)
	for _, line := range []string{"ls -l", "echo one", "33 %", "h"} {
		typeText(m, line)
		press(m, "enter")
		wait(m)
	}
	after := func(keys ...tea.KeyPressMsg) string {
		for _, k := range keys {
			m.update(k)
		}
		return m.lab.Lesson().Line.Input.Value()
	}
	older, newer := tea.KeyPressMsg{Code: 'p', Mod: tea.ModCtrl}, tea.KeyPressMsg{Code: 'n', Mod: tea.ModCtrl}
	require.Empty(t, after(stroke("up")), "it scrolls")
	require.Equal(t, "echo one", after(older))
	require.Equal(t, "ls -l", after(older, older))
	require.Empty(t, after(newer, newer))
	require.Equal(t, "ls -l", after(stroke("l"), stroke("up")))
}

func TestTabCompletesCommandsAndFiles(t *testing.T) {
	m, _ := atPrompt(t)
	t.Chdir(t.TempDir())
	require.NoError(t, os.Mkdir("my-lab", 0o755))
	for _, name := range []string{"my-lab/nginx.conf", "my-lab/nginx.pem"} {
		require.NoError(t, os.WriteFile(name, nil, 0o644))
	}
	completed := func(line string) string {
		m.lab.Lesson().Line.Input.SetValue(line)
		m.update(m.update(stroke("tab"))())
		return m.lab.Lesson().Line.Input.Value()
	}
	require.Equal(t, "$ ddsctl ", completed("$ dd"))
	require.Equal(t, "ddsctl lab apply ./my-lab/", completed("ddsctl lab apply ./m"))
	require.Equal(t, "vi my-lab/nginx.", completed("vi my-lab/"))
	require.Contains(t, m.plain(), "nginx.conf  nginx.pem")
	require.Equal(t, "vi my-lab/nginx.conf ", completed("vi my-lab/nginx.c"))
}

func TestThePromptOffersHelpAndQuit(t *testing.T) {
	m, got := atPrompt(t)
	m.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	require.Regexp(t, `▸ +\? help   \^C quit`, m.plain())
	press(m, "?")
	require.Contains(t, m.plain(), "completes a command")
	press(m, "esc a ? enter")
	wait(m)
	require.Equal(t, []string{"a?"}, *got)

	m.lab.Lesson().Prompt = "Enter: continue, ?: help"
	require.Regexp(t, `▸ +\^C quit *\n.*\?: help`, m.plain())
	press(m, "?")
	require.Equal(t, "?", m.lab.Lesson().Line.Input.Value(), "the lesson has its own help")

	m.update(tea.KeyPressMsg{Code: 'c', Mod: tea.ModCtrl})
	require.True(t, m.quitting)
}
