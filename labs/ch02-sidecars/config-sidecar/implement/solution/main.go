// A configuration sidecar.
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"time"
)

const file = "/data/app.conf"

var (
	key    = []byte("app/config") // JSON contains bytes in base64, as etcd expects them
	client = http.Client{Timeout: time.Second}
)

type object = map[string]any

// post sends a request as JSON, and returns the body of the response, which the caller must close. Any status but 200 is an error.
func post(url string, request object) (io.ReadCloser, error) {
	body, err := json.Marshal(request)
	if err != nil {
		return nil, err
	}
	response, err := client.Post(url, "application/json", bytes.NewReader(body))
	if err != nil {
		return nil, err
	}
	if response.StatusCode != http.StatusOK {
		_ = response.Body.Close()
		return nil, fmt.Errorf("%s answered with %s", url, response.Status)
	}
	return response.Body, nil
}

func readKey() ([]byte, error) {
	body, err := post("http://etcd:2379/v3/kv/range", object{"key": key})
	if err != nil {
		return nil, err
	}
	defer body.Close()
	var found struct{ Kvs []struct{ Value []byte } }
	if err := json.NewDecoder(body).Decode(&found); err != nil {
		return nil, err
	}
	if len(found.Kvs) == 0 {
		return nil, fmt.Errorf("the key %s does not exist", key)
	}
	return found.Kvs[0].Value, nil
}

// loaded is the value that the application has loaded, or nil if that is unknown. The file cannot tell: the last run may have died
// before its reload.
var loaded *[]byte

// update brings the file and the application up to date with the key.
func update() error {
	value, err := readKey()
	if err != nil || loaded != nil && bytes.Equal(value, *loaded) {
		return err
	}
	loaded = nil // unknown until all steps have succeeded
	// A rename replaces the file in one step, and readers that have the old file open can finish it.
	// It only works within one file system, so the new file is beside the old one.
	if err := os.WriteFile(file+".new", value, 0o644); err != nil {
		return err
	}
	if err := os.Rename(file+".new", file); err != nil {
		return err
	}
	body, err := post("http://app:8080/reload", nil)
	if err != nil {
		return err
	}
	loaded = &value
	return body.Close()
}

// follow calls update when its watch has been created, and after each later write to the key. A quiet key and a dead connection look
// the same, so it lets the client's timeout end the watch.
func follow() error {
	body, err := post("http://etcd:2379/v3/watch", object{"create_request": object{"key": key}})
	if err != nil {
		return err
	}
	defer body.Close()
	// An event is only a reason to look. Reading the key also finds changes that no watch has seen.
	lines := bufio.NewScanner(body)
	for lines.Scan() {
		if err := update(); err != nil {
			return err
		}
	}
	if os.IsTimeout(lines.Err()) {
		return nil
	}
	return lines.Err()
}

func main() {
	for {
		if err := follow(); err != nil {
			log.Println("trying again:", err)
			time.Sleep(200 * time.Millisecond)
		}
	}
}
