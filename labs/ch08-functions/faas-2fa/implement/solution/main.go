// Two-factor login.
package main

import (
	"bufio"
	"bytes"
	"cmp"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"maps"
	"math/big"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"
)

const (
	codeSeconds   = "120"
	memorySeconds = "86400" // events and used codes are remembered for longer than any event is repeated
)

var client = http.Client{Timeout: 2 * time.Second}

// input is the body of a request: a login has an ID, and an attempt has a code.
type input struct{ ID, User, Code string }

// redis sends a command such as redis("GET", "key"). It returns a single reply as text, or "" for nil.
func redis(words ...string) (string, error) {
	connection, err := net.DialTimeout("tcp", "codes:6379", 2*time.Second)
	if err != nil {
		return "", err
	}
	defer connection.Close()
	_ = connection.SetDeadline(time.Now().Add(2 * time.Second))
	command := fmt.Appendf(nil, "*%d\r\n", len(words))
	for _, word := range words {
		command = fmt.Appendf(command, "$%d\r\n%s\r\n", len(word), word)
	}
	if _, err := connection.Write(command); err != nil {
		return "", err
	}
	replies := bufio.NewReader(connection)
	line, err := replies.ReadString('\n')
	if err != nil {
		return "", err
	}
	switch rest := strings.TrimSpace(line[1:]); line[0] {
	case '+', ':':
		return rest, nil
	case '$':
		size, _ := strconv.Atoi(rest) // -1 for nil
		value := make([]byte, max(size, 0))
		_, err := io.ReadFull(replies, value)
		return string(value), err
	}
	return "", fmt.Errorf("unexpected reply from Redis: %q", line)
}

// sendSMS asks the gateway to send a code. It returns an error unless the gateway responds with 2xx.
func sendSMS(user, code string, header http.Header) error {
	body, _ := json.Marshal(map[string]string{"user": user, "code": code}) // strings cannot fail
	request, err := http.NewRequest(http.MethodPost, "http://sms:8080/sms", bytes.NewReader(body))
	if err != nil {
		return err
	}
	maps.Copy(request.Header, header)
	response, err := client.Do(request)
	if err != nil {
		return err
	}
	defer response.Body.Close()
	if response.StatusCode >= 300 {
		return fmt.Errorf("the gateway responded with %s", response.Status)
	}
	return nil
}

func login(in input) (int, error) {
	// The first delivery chooses the code, and all others get the same one.
	number, _ := rand.Int(rand.Reader, big.NewInt(1_000_000)) // this reader cannot fail
	fresh := fmt.Sprintf("%06d", number)
	earlier, err := redis("SET", "event:"+in.ID, fresh, "NX", "GET", "EX", memorySeconds)
	if err != nil {
		return 0, err
	}
	code := cmp.Or(earlier, fresh)
	// An earlier delivery may have failed at any point, so each one does all the steps. Repeating them does no harm.
	if _, err := redis("SET", "code:"+in.User+":"+code, "1", "NX", "EX", codeSeconds); err != nil {
		return 0, err
	}
	// Only the gateway knows whether it has sent the message. The key lets it recognize a repeated request.
	if err := sendSMS(in.User, code, http.Header{"Idempotency-Key": {in.ID}}); err != nil {
		return 0, err
	}
	return http.StatusOK, nil
}

func verify(in input) (int, error) {
	if len(in.Code) != 6 { // or the user "a" could type "b:123456", and get in with the code of the user "a:b"
		return http.StatusUnauthorized, nil
	}
	reply, err := redis("GET", "code:"+in.User+":"+in.Code)
	if reply != "" {
		// Only one attempt can set this key. Deleting the code would not do: a repeated event would store it again.
		reply, err = redis("SET", "used:"+in.User+":"+in.Code, "1", "NX", "EX", memorySeconds)
	}
	if err != nil {
		return 0, err
	}
	if reply == "" {
		return http.StatusUnauthorized, nil
	}
	return http.StatusOK, nil
}

// handle serves a function that returns a status. With an error, the status 0 stands for 502.
func handle(pattern string, function func(input) (int, error)) {
	http.HandleFunc(pattern, func(w http.ResponseWriter, r *http.Request) {
		var in input
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
		} else if status, err := function(in); err != nil {
			http.Error(w, err.Error(), cmp.Or(status, http.StatusBadGateway))
		} else {
			w.WriteHeader(status)
		}
	})
}

func main() {
	handle("POST /events/login", login)
	handle("POST /verify", verify)
	log.Fatal(http.ListenAndServe(":8080", nil))
}
