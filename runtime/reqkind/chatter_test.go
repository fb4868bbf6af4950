package reqkind

import "testing"

func TestChecksAreToldFromWork(t *testing.T) {
	for operation, want := range map[string]bool{
		"GET /healthz": true, "GET /-/ready": true, "PING": true, "Heartbeat": true,
		"grpc.health.v1.Health/Check": true, "GET /health/": true,
		"GET /health/records": false, "GET /shipping": false, "bank.Accounts/Check": false, "SELECT": false,
	} {
		if IsBackground(operation) != want {
			t.Errorf("Is(%q) is not %v", operation, want)
		}
	}
}
