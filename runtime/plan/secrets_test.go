package plan_test

import (
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"

	"github.com/ddsctl/ddsctl/runtime/plan"
)

// The cases for variables, commands and files are in labs/code/labs/testdata/secrets.yaml.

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
	secrets := plan.Spec{Project: project}.Secrets()
	require.Equal(t, "xxxxx xxxxx xxxxx xxxxx xxxxx xxxxx platform backup", secrets.Text(line))
}
