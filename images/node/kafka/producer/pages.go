package producer

import (
	"net/http"
	"regexp"
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/ddsctl/ddsctl/images/node/kafka"
)

// Handler returns the producer's API, which shows its status and controls it.
func (p *Producer) Handler() http.Handler {
	mux := kafka.Pages(p.collect)
	status := func(do func()) http.HandlerFunc {
		return func(w http.ResponseWriter, _ *http.Request) {
			do()
			kafka.Say(w, p.Status())
		}
	}
	mux.HandleFunc("GET /status", status(func() {}))
	mux.HandleFunc("POST /pause", status(func() { p.Pause(true) }))
	mux.HandleFunc("POST /resume", status(func() { p.Pause(false) }))
	mux.HandleFunc("POST /begin", status(p.Begin))
	mux.HandleFunc("POST /send", p.sendNamed)
	mux.HandleFunc("POST /rate", func(w http.ResponseWriter, r *http.Request) {
		rate, err := strconv.ParseFloat(r.URL.Query().Get("per_second"), 64)
		if err == nil {
			err = p.SetRate(rate)
		}
		if err != nil {
			http.Error(w, "per_second: "+err.Error(), http.StatusBadRequest)
			return
		}
		kafka.Say(w, p.Status())
	})
	mux.HandleFunc("GET /acked", func(w http.ResponseWriter, r *http.Request) {
		var match *regexp.Regexp
		if text := r.URL.Query().Get("match"); text != "" {
			var err error
			if match, err = regexp.Compile(text); err != nil {
				http.Error(w, "match: "+err.Error(), http.StatusBadRequest)
				return
			}
		}
		kafka.Say(w, p.Acked(match))
	})
	return mux
}

var (
	sent    = prometheus.NewDesc("producer_sent", "Records of the current source.", nil, nil)
	acked   = prometheus.NewDesc("producer_acked", "Acknowledged records of the current source.", nil, nil)
	waits   = prometheus.NewDesc("producer_waiting", "Pending records of the current source.", nil, nil)
	givenUp = prometheus.NewDesc("producer_given_up", "Records of the current source that were given up.", nil, nil)
	oldest  = prometheus.NewDesc("producer_waiting_seconds", "Age of the oldest pending record.", nil, nil)
	longest = prometheus.NewDesc("producer_longest_seconds", "Longest time until a record was acknowledged or given up.", nil, nil)
)

// collect exports the statistics to Prometheus.
func (p *Producer) collect(to chan<- prometheus.Metric) {
	s := p.Status()
	for d, value := range map[*prometheus.Desc]float64{sent: float64(s.Sent), acked: float64(s.Acked), waits: float64(s.Waiting), givenUp: float64(s.GivenUp),
		oldest: s.WaitingSeconds, longest: s.LongestSeconds} {
		to <- prometheus.MustNewConstMetric(d, prometheus.GaugeValue, value)
	}
}
