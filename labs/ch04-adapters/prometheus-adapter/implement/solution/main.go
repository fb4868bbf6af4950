// An exporter from Redis to Prometheus.
package main

import (
	"bufio"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"regexp"
	"strings"
	"time"
)

// timeout is shorter than that of Prometheus, so that there is time left to report a frozen Redis.
const timeout = time.Second

var (
	counterLine  = regexp.MustCompile(`(?m)^(keyspace_hits|keyspace_misses):(\d+)`)
	databaseLine = regexp.MustCompile(`(?m)^(db\d+):keys=(\d+)`)
)

// redis sends a command whose reply is a text, such as INFO, and returns that text.
func redis(command string) (string, error) {
	// Each command has its own connection, so a late reply cannot be mistaken for the reply to the next one.
	dialer := net.Dialer{Deadline: time.Now().Add(timeout)}
	connection, err := dialer.Dial("tcp", "redis:6379")
	if err != nil {
		return "", err
	}
	defer connection.Close()
	if err := connection.SetDeadline(dialer.Deadline); err != nil {
		return "", err
	}
	if _, err := fmt.Fprintf(connection, "%s\r\n", command); err != nil {
		return "", err
	}
	reply := bufio.NewReader(connection)
	head, err := reply.ReadString('\n')
	if err != nil {
		return "", err
	}
	var size uint
	if _, err := fmt.Sscanf(head, "$%d", &size); err != nil {
		return "", fmt.Errorf("the reply to %s is %q", command, head)
	}
	text := make([]byte, size+2)
	_, err = io.ReadFull(reply, text)
	return string(text[:size]), err
}

// page keeps nothing between scrapes, so nothing can be stale, and a restart of the exporter loses nothing.
func page() string {
	info, err := redis("INFO")
	if err != nil {
		log.Println("Redis is down:", err)
		// The scrape itself has succeeded. The other figures are unknown, which is not the same as 0.
		return "# TYPE redis_up gauge\nredis_up 0\n"
	}
	var text strings.Builder
	text.WriteString("# TYPE redis_up gauge\nredis_up 1\n")
	// A counter drops if Redis restarts. Prometheus expects that, and corrects its rates.
	for _, field := range counterLine.FindAllStringSubmatch(info, -1) {
		name := "redis_" + field[1] + "_total"
		fmt.Fprintf(&text, "# TYPE %s counter\n%s %s\n", name, name, field[2])
	}
	text.WriteString("# TYPE redis_db_keys gauge\n")
	for _, field := range databaseLine.FindAllStringSubmatch(info, -1) {
		fmt.Fprintf(&text, "redis_db_keys{db=%q} %s\n", field[1], field[2])
	}
	return text.String()
}

func metrics(w http.ResponseWriter, _ *http.Request) {
	w.Header().Set("Content-Type", "text/plain; version=0.0.4")
	_, _ = io.WriteString(w, page())
}

func main() {
	http.HandleFunc("GET /metrics", metrics)
	log.Fatal(http.ListenAndServe(":8080", nil))
}
