package design

import (
	"github.com/ddsctl/ddsctl/labs/code/format"
)

// capacityPort is where Capacity, in the library of the briefs, publishes its use.
const capacityPort = 9464

// describe returns a part's description from lab.yaml, and how to read the use of its capacity.
func describe(part format.Part, declared format.Service) format.Service {
	if part.Capacity > 0 && declared.Stats == nil {
		declared.Stats = &format.Stats{Reader: "prometheus", Port: capacityPort}
	}
	return declared
}

// capacityView shows for each node how much of its capacity it is asked for.
var capacityView = format.View{
	Name: "capacity", Title: "requests to each node, in % of its capacity",
	Widget: format.WidgetLevels, Unit: "%", Of: 1,
	Series: []format.Series{
		{Value: "stat:capacity_used_per_second", Row: "{node}", Part: "served"},
		{Value: "stat:capacity_refused_per_second", Row: "{node}", Part: "refused"},
	},
	Tones: map[string]string{"refused": "bad"},
}
