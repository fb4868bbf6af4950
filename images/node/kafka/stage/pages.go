package stage

import (
	"net/http"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/ddsctl/ddsctl/images/node/kafka"
)

// Handler returns the stage's HTTP pages.
func (s *Stage) Handler() http.Handler {
	mux := kafka.Pages(s.collect)
	mux.HandleFunc("GET /status", func(w http.ResponseWriter, _ *http.Request) { kafka.Say(w, s.Figures()) })
	mux.HandleFunc("POST /work", func(w http.ResponseWriter, r *http.Request) {
		each, err := time.ParseDuration(r.URL.Query().Get("each"))
		if err == nil {
			err = s.SetWork(each)
		}
		if err != nil {
			http.Error(w, "each: "+err.Error(), http.StatusBadRequest)
			return
		}
		kafka.Say(w, map[string]string{"each": each.String()})
	})
	return mux
}

var (
	in      = prometheus.NewDesc("stage_in_total", "Records read.", nil, nil)
	out     = prometheus.NewDesc("stage_out_total", "Records sent.", nil, nil)
	dropped = prometheus.NewDesc("stage_dropped_total", "Records dropped.", nil, nil)
	undone  = prometheus.NewDesc("stage_undone_total", "Batches that were rolled back and are repeated.", nil, nil)
)

// collect exports the statistics to Prometheus.
func (s *Stage) collect(to chan<- prometheus.Metric) {
	f := s.Figures()
	for d, value := range map[*prometheus.Desc]int64{in: f.In, out: f.Out, dropped: f.Dropped, undone: f.Undone} {
		to <- prometheus.MustNewConstMetric(d, prometheus.CounterValue, float64(value))
	}
}
