package reqkind

// The usual ports of the servers whose clients have their own settings for TLS.
const (
	MySQLPort    = 3306
	postgresPort = 5432
	redisPort    = 6379
)

// TurnOffTLS returns the advice that makes a link with TLS readable, as a clause in lower case. The port of the server
// decides which clients it names; 0 stands for an unknown one.
func TurnOffTLS(port uint16) string {
	const advice = "turn TLS off in the caller"
	switch port {
	case MySQLPort:
		return advice + " (Connector/J: sslMode=DISABLED&allowPublicKeyRetrieval=true; " +
			"PyMySQL and mysql-connector-python: ssl_disabled=True; the mariadb command: --skip-ssl)"
	case postgresPort:
		return advice + " (sslmode=disable in its URL, or PGSSLMODE=disable in its environment)"
	case redisPort:
		return advice + " (redis:// instead of rediss://)"
	}
	return advice + " (HTTP: http:// instead of https://; PostgreSQL: sslmode=disable; " +
		"MySQL: sslMode=DISABLED&allowPublicKeyRetrieval=true in Java, ssl_disabled=True in Python)"
}
