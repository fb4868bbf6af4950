// A lock with a lease in etcd. CONTRACT.md describes what this program must do.
package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"log"
	"net/http"
	"os"
	"time"
)

var (
	name, _ = os.Hostname()
	key     = []byte("locks/vault") // JSON contains bytes in base64, as etcd expects them
	client  = http.Client{Timeout: 2 * time.Second}
)

type object = map[string]any

// response contains the fields of etcd's responses that a lock may need.
type response struct {
	Header struct {
		Revision int64 `json:",string"`
	}
	Kvs       []struct{ Value []byte }
	ID        string
	Succeeded bool
}

// etcd sends a request such as etcd("kv/range", object{"key": key}), and returns the response.
func etcd(path string, request object) (result response, err error) {
	body, err := json.Marshal(request)
	if err != nil {
		return result, err
	}
	answer, err := client.Post("http://etcd:2379/v3/"+path, "application/json", bytes.NewReader(body))
	if err != nil {
		return result, err
	}
	defer answer.Body.Close()
	// 404 is the answer about a lease that has expired.
	if answer.StatusCode != http.StatusOK && answer.StatusCode != http.StatusNotFound {
		return result, fmt.Errorf("etcd answered %s with %s", path, answer.Status)
	}
	err = json.NewDecoder(answer.Body).Decode(&result)
	return result, err
}

func acquire(w http.ResponseWriter, _ *http.Request) {
	found, err := etcd("kv/range", object{"key": key})
	log.Println(name, "asked etcd whether the lock's key exists:", len(found.Kvs) > 0, err)
	http.Error(w, "acquire is not written yet", http.StatusNotImplemented)
}

func release(w http.ResponseWriter, _ *http.Request) {
	http.Error(w, "release is not written yet", http.StatusNotImplemented)
}

func main() {
	http.HandleFunc("POST /acquire", acquire)
	http.HandleFunc("POST /release", release)
	log.Fatal(http.ListenAndServe(":8080", nil))
}
