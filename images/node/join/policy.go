package join

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"time"

	"github.com/ddsctl/ddsctl/images/node/join/barrier"
	"github.com/ddsctl/ddsctl/images/node/workqueue/api"
)

// servePolicy changes the settings that are given as parameters, and keeps the others.
func (s *Server) servePolicy(w http.ResponseWriter, r *http.Request) {
	if err := policyInBody(r); err != nil {
		api.Refuse(w, http.StatusBadRequest, err)
		return
	}
	p := s.barrier.Policy()
	if late := r.URL.Query().Get("late"); late != "" {
		p.Late = barrier.Action(late)
	}
	patience, err := api.Within(r, "patience", p.Patience, time.Hour)
	if err == nil {
		p.Patience = patience
		err = s.barrier.SetPolicy(p)
	}
	if err != nil {
		api.Refuse(w, http.StatusBadRequest, err)
		return
	}
	api.Say(w, http.StatusOK, map[string]any{"late": p.Late, "patience_seconds": p.Patience.Seconds()})
}

// policyInBody adds a policy in the body, such as {"late":"release","patience":"2s"}, to the parameters of the request.
func policyInBody(r *http.Request) error {
	text, err := io.ReadAll(io.LimitReader(r.Body, 1<<10))
	if err != nil || len(text) == 0 {
		return err
	}
	var body map[string]string
	if err := json.Unmarshal(text, &body); err != nil {
		return errors.New(`the body must be JSON such as {"late":"release","patience":"2s"}, ` +
			"or empty with the same parameters in the URL")
	}
	query := r.URL.Query()
	for key, value := range body {
		if key != "late" && key != "patience" {
			return fmt.Errorf("unknown key %q: use late and patience", key)
		}
		query.Set(key, value)
	}
	r.URL.RawQuery = query.Encode()
	return nil
}
