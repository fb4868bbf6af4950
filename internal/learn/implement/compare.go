package implement

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/ddsctl/ddsctl/lib/numfmt"
	"github.com/ddsctl/ddsctl/scenarios/traffic"
)

const (
	settleTime    = 500 * time.Millisecond
	compareWindow = 2 * time.Second
)

// compare measures the program and then the real component with the same workload, and returns a table in Markdown.
func (r *containers) compare(ctx context.Context, doing func(string)) (string, error) {
	how := r.pattern.Format.Implement.Compare
	if how == nil {
		return "", nil
	}
	doing("measuring yours")
	if err := r.restart(ctx, false, func() { r.output.restart(nil) }); err != nil {
		return "", err
	}
	yours, err := r.measure(ctx, how.Workload)
	if err != nil {
		return "", err
	}
	table := fmt.Sprintf("| %s | per second | median | p99 | failed |\n| --- | --- | --- | --- | --- |\n", how.Workload) + row("your program", yours)
	if how.Variant == "" {
		return table, nil
	}
	doing("measuring the original")
	request := r.pattern.request()
	request.Quiet, request.Source.Variant = true, how.Variant
	r.output.freeze("")
	r.original = true
	if _, err := r.ws.Ensure(ctx, request); err != nil {
		return table, err
	}
	if err := r.reset(ctx); err != nil {
		return table, err
	}
	original, err := r.measure(ctx, how.Workload)
	if err != nil {
		return table, err
	}
	return table + row(cmp.Or(r.pattern.Format.Variants[how.Variant].About, "the real component"), original), nil
}

func (r *containers) measure(ctx context.Context, workload string) (*traffic.Report, error) {
	c, err := r.lab.Traffic(ctx)
	if err != nil {
		return nil, err
	}
	if _, err := c.StartOwn(ctx, workload); err != nil {
		return nil, err
	}
	defer func() { _, _ = c.Stop(context.WithoutCancel(ctx), workload) }()
	sleep(ctx, settleTime)
	measured, err := c.Measure(ctx, compareWindow, workload)
	if err != nil {
		return nil, err
	}
	if len(measured) == 0 || measured[0].Report == nil || measured[0].Report.TotalSucceeded == 0 {
		return nil, fmt.Errorf("no request of the workload %s succeeded", workload)
	}
	return measured[0].Report, nil
}

func row(name string, r *traffic.Report) string {
	failed := float64(r.TotalFailed) / float64(r.TotalFailed+r.TotalSucceeded)
	return fmt.Sprintf("| %s | %s | %s | %s | %s |\n", name, numfmt.Count(r.Succeeded), numfmt.Seconds(r.Latency.P50), numfmt.Seconds(r.Latency.P99), numfmt.Percent(failed))
}
