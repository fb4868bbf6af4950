package compose

import "context"

// loadWithoutSchema returns nil if the files have errors. compose-go relies on the schema, and may panic on a value of
// the wrong type.
func loadWithoutSchema(ctx context.Context, in Input, options Options) *Loaded {
	defer func() { _ = recover() }()
	loaded, err := loadFiles(ctx, in, options)
	if err != nil {
		return nil
	}
	return loaded
}
