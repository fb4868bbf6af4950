// The manager of a work queue.
package main

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net/http"
	"os"
	"strings"
	"sync"
	"time"
)

var client = http.Client{Timeout: 2 * time.Second}

// source returns the body at a path of the source, such as "/api/v1/items".
func source(path string) ([]byte, error) {
	response, err := client.Get("http://source:8080" + path)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return nil, fmt.Errorf("the source answered %s with %s", path, response.Status)
	}
	return io.ReadAll(response.Body)
}

// list returns the names of all items in the source.
func list() ([]string, error) {
	body, err := source("/api/v1/items")
	if err != nil {
		return nil, err
	}
	var result struct{ Items []string }
	err = json.Unmarshal(body, &result)
	return result.Items, err
}

const leaseTime = 2 * time.Second

type lease struct {
	token   string
	expires time.Time
}

var (
	mu sync.Mutex
	// The source knows which items exist, and a forgotten lease only repeats some work. So only finished items are saved.
	journal  *os.File
	finished = map[string]bool{}
	leases   = map[string]lease{} // the latest attempt of each unfinished item
)

// claim chooses a waiting item and leases it in one step, so no other worker can come between the two.
func claim(items []string) (item, token string) {
	mu.Lock()
	defer mu.Unlock()
	for _, item := range items {
		// A dead worker reports nothing, so its item has to come back by itself.
		if !finished[item] && time.Now().After(leases[item].expires) {
			// The token names the attempt and not the item. It is random, because a counter would start over at a restart.
			leases[item] = lease{rand.Text(), time.Now().Add(leaseTime)}
			return item, leases[item].token
		}
	}
	return "", ""
}

func take(w http.ResponseWriter, _ *http.Request) {
	items, err := list()
	if err != nil {
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	item, token := claim(items)
	if item == "" {
		w.WriteHeader(http.StatusNoContent)
		return
	}
	data, err := source("/api/v1/items/" + item)
	if err != nil { // the lease expires
		http.Error(w, err.Error(), http.StatusBadGateway)
		return
	}
	mu.Lock()
	if leases[item].token == token { // a slow source must not use up the worker's time
		leases[item] = lease{token, time.Now().Add(leaseTime)}
	}
	mu.Unlock()
	_ = json.NewEncoder(w).Encode(map[string]string{"token": token, "item": item, "data": string(data)})
}

// withLease changes the item that the request's token is valid for, or responds with 409.
func withLease(w http.ResponseWriter, r *http.Request, change func(item string)) {
	mu.Lock()
	defer mu.Unlock()
	for item, l := range leases {
		if l.token == r.PathValue("token") {
			change(item)
			return
		}
	}
	http.Error(w, "the token is not valid", http.StatusConflict)
}

func done(w http.ResponseWriter, r *http.Request) {
	withLease(w, r, func(item string) {
		// On disk before the response: the worker will not report this item again.
		if _, err := fmt.Fprintln(journal, item); err != nil {
			log.Fatal(err)
		}
		finished[item] = true
		delete(leases, item)
	})
}

func renew(w http.ResponseWriter, r *http.Request) {
	withLease(w, r, func(item string) {
		leases[item] = lease{leases[item].token, time.Now().Add(leaseTime)}
	})
}

func main() {
	var err error
	if journal, err = os.OpenFile("/data/finished", os.O_RDWR|os.O_CREATE|os.O_APPEND|os.O_SYNC, 0o600); err != nil {
		log.Fatal(err)
	}
	saved, err := io.ReadAll(journal)
	if err != nil {
		log.Fatal(err)
	}
	for item := range strings.FieldsSeq(string(saved)) {
		finished[item] = true
	}
	http.HandleFunc("POST /tasks", take)
	http.HandleFunc("POST /tasks/{token}/done", done)
	http.HandleFunc("POST /tasks/{token}/renew", renew)
	log.Fatal(http.ListenAndServe(":8080", nil))
}
