package labs_test

import (
	"fmt"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/labs/code/format"
	"github.com/ddsctl/ddsctl/labs/code/labs"
)

// The cases for variables, commands and files are in testdata/secrets.yaml.

func TestTheFilterKnowsTheCredentialsInOptionsHooksAndInlineConfigs(t *testing.T) {
	web := types.ServiceConfig{
		Name:      "web",
		Labels:    types.Labels{"backup.password": "marigold", "owner": "platform"},
		Logging:   &types.LoggingConfig{Options: types.Options{"splunk-token": "larkspur"}},
		PostStart: []types.ServiceHook{{Command: []string{"migrate", "--password", "spearmint"}}},
	}
	share := types.VolumeConfig{DriverOpts: types.Options{"o": "username=backup,password=kingfisher,ro=1"}}
	project := &types.Project{
		Services:    types.Services{"web": web},
		Volumes:     types.Volumes{"share": share},
		Configs:     types.Configs{"inline": {Content: "requirepass tulipfield"}, "passed": {Environment: "SETTINGS"}},
		Environment: types.Mapping{"SETTINGS": "port: 80\ntoken: rosegarden"},
	}

	const line = "marigold larkspur spearmint kingfisher tulipfield rosegarden platform backup"
	secrets := (&labs.Lab{Project: project}).Secrets()
	require.Equal(t, "xxxxx xxxxx xxxxx xxxxx xxxxx xxxxx platform backup", secrets.Text(line))
}

func TestOnlyALabForLearnersIsQuotedUnasked(t *testing.T) {
	project, exercises := &types.Project{}, []format.Exercise{{ID: "first"}}
	for name, c := range map[string]struct {
		source string
		format *format.Lab
		quotes bool
	}{
		"the catalogue":                {labs.SourceCatalogue, &format.Lab{}, true},
		"a learner's copy":             {"/mine", &format.Lab{CopyOf: "topz"}, true},
		"an author's lab":              {"/mine", &format.Lab{Disposable: new(true), Exercises: exercises}, true},
		"a Compose project":            {"/shop", nil, false},
		"a project with a lab.yaml":    {"/shop", &format.Lab{}, false},
		"a disposable project":         {"/shop", &format.Lab{Disposable: new(true)}, false},
		"a project with exercises":     {"/shop", &format.Lab{Exercises: exercises}, false},
		"a copy that has its own data": {"/shop", &format.Lab{CopyOf: "topz", Disposable: new(false)}, false},
	} {
		lab := &labs.Lab{Source: c.source, Format: c.format, Project: project}
		require.Equal(t, c.quotes, lab.Spec().Filter().Quotes(), name)
		lab.ShowLogs = true
		require.True(t, lab.Spec().Filter().Quotes(), name)
	}
	require.False(t, (*labs.Lab)(nil).Secrets().Quotes())
}

func TestAStartKnowsThePasswordInEveryRowOfAWorkload(t *testing.T) {
	rows := []byte("user,password\n")
	for i := 1; i <= 50_000; i++ {
		rows = fmt.Appendf(rows, "u%d,Row-%05d-walrus\n", i, i)
	}
	workload := map[string]any{"target": "http://web:8080", "csv": "app/users.csv",
		"mix": []any{map[string]any{"operation": "request", "method": "POST", "body": "{user} {password}"}}}
	lab := secretCase{Workload: workload, Mounted: map[string]string{"users.csv": string(rows)}}.open(t)

	require.Equal(t, "xxxxx xxxxx xxxxx u7",
		lab.Spec().Filter().Text("Row-00001-walrus Row-10001-walrus Row-50000-walrus u7"))
}
