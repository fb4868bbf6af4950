package node

import (
	"context"
	"fmt"
	"os"
	"time"

	"github.com/spf13/cobra"

	"github.com/ddsctl/ddsctl/images/node/mysqlhealth"
	"github.com/ddsctl/ddsctl/internal/cli/command"
	"github.com/ddsctl/ddsctl/internal/console"
)

func newMySQLHealthCommand(con *console.Console) *cobra.Command {
	var dsn, statements string
	listen, deadline := ":8080", 500*time.Millisecond
	cmd := &cobra.Command{
		Use:   "mysql-health",
		Short: "Serve a health page for a database",
		Args:  command.Positional(cobra.NoArgs),
		RunE: func(cmd *cobra.Command, _ []string) error {
			return nodeMySQLHealth(cmd.Context(), con, listen, dsn, statements, deadline)
		},
	}
	flags := cmd.Flags()
	flags.StringVar(&listen, "listen", listen, "address to listen on")
	flags.StringVar(&dsn, "dsn", "", "database, as user:password@tcp(host:port)/name")
	flags.StringVar(&statements, "statements", "", "file with the SQL statements of the check")
	flags.DurationVar(&deadline, "deadline", deadline, "timeout of a check")
	return cmd
}

func nodeMySQLHealth(ctx context.Context, con *console.Console, listen, dsn, file string, deadline time.Duration) (err error) {
	text, err := os.ReadFile(file)
	if err != nil {
		return fmt.Errorf("read the statements: %w", err)
	}
	statements, err := mysqlhealth.Statements(string(text))
	if err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	db, err := mysqlhealth.Open(dsn, deadline)
	if err != nil {
		return err
	}
	defer func() {
		if closing := db.Close(); err == nil {
			err = closing
		}
	}()
	return serveOn(ctx, listen, mysqlhealth.New(mysqlhealth.Options{DB: db, Statements: statements, Deadline: deadline,
		Log: logger(con)}).Serve)
}
