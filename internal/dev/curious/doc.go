// Package curious tests the dashboard as a curious user would: it does everything to a lab that the fault menu offers,
// and more behind the dashboard's back. The test knows what it has broken, so one set of rules judges every frame.
//
// `make dashboard-test` plays on live labs, and saves what it has seen. The short test replays testdata.
package curious
