package replay

import "encoding/json"

// unpricedLab is the source whose fingerprint lab.yaml would have if the recorded experiment measured no price. A price
// is measured in or after the window of the gain, so the recording stays valid if the price is dropped. It does not if
// a price is added or changed.
const unpricedLab = "lab.yaml without the price"

// withoutPrices returns the essence of a lab.yaml without the prices of its experiments, and what their designs cost.
func withoutPrices(essence []byte) ([]byte, error) {
	var lab map[string]any
	if err := json.Unmarshal(essence, &lab); err != nil {
		return nil, err
	}

	experiments, _ := lab["experiments"].([]any)
	for _, e := range experiments {
		keys, _ := e.(map[string]any)
		delete(keys, "price")

		designs, _ := keys["designs"].([]any)
		for _, d := range designs {
			design, _ := d.(map[string]any)
			delete(design, "costs")
		}
	}
	return json.Marshal(lab)
}
