package supply_test

import "testing"

func TestBothBuildersTellDdsctlsImagesFromDerivedOnes(t *testing.T) {
	for builder, setting := range map[string]string{"BuildKit": "1", "classic": "0"} {
		for name, test := range makerCases {
			t.Run(builder+"/"+name, func(t *testing.T) {
				t.Setenv("DOCKER_BUILDKIT", setting)
				test(t, newSharedEngine(t, dockerClient(t)))
			})
		}
	}
}
