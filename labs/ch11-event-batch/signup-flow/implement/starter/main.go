// A stage of a pipeline. CONTRACT.md describes what this program must do.
package main

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"
)

type event struct {
	ID     string `json:"event"`
	User   string `json:"user"`
	Number int    `json:"number"`
}

var dialer = net.Dialer{Timeout: 2 * time.Second}

var client = http.Client{
	Timeout:   6 * time.Second, // longer than mail may need
	Transport: &http.Transport{MaxIdleConnsPerHost: 100, DialContext: dialer.DialContext},
}

// must ends the program after an error that the contract rules out.
func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

// redis sends a command such as redis("GET", "a"), and returns the reply: a string, a []any or nil.
func redis(words ...string) any {
	connection := must(net.Dial("tcp", "redis:6379"))
	defer func() { _ = connection.Close() }()
	command := fmt.Appendf(nil, "*%d\r\n", len(words))
	for _, word := range words {
		command = fmt.Appendf(command, "$%d\r\n%s\r\n", len(word), word)
	}
	must(connection.Write(command))
	return parse(bufio.NewReader(connection))
}

func parse(replies *bufio.Reader) any {
	line := strings.TrimSpace(must(replies.ReadString('\n')))
	switch kind, rest := line[0], line[1:]; {
	case kind == '+' || kind == ':':
		return rest
	case rest == "-1":
		return nil
	case kind == '$':
		text := make([]byte, must(strconv.Atoi(rest))+2)
		must(io.ReadFull(replies, text))
		return string(text[:len(text)-2])
	case kind == '*':
		list := make([]any, must(strconv.Atoi(rest)))
		for i := range list {
			list[i] = parse(replies)
		}
		return list
	}
	panic("Redis replied with " + line)
}

// read returns the next events after an ID, or none if none arrives within a second.
func read(after string) (events []event) {
	streams, _ := redis("XREAD", "COUNT", "100", "BLOCK", "1000", "STREAMS", "events", after).([]any)
	for _, stream := range streams {
		for _, entry := range stream.([]any)[1].([]any) {
			id, fields := entry.([]any)[0].(string), entry.([]any)[1].([]any)
			events = append(events, event{id, fields[1].(string), must(strconv.Atoi(fields[3].(string)))})
		}
	}
	return events
}

// post asks mail once for a letter, and returns the status, or 0 if there is no response.
func post(e event, header http.Header) int {
	request := must(http.NewRequest(http.MethodPost, "http://mail:8080/letters", bytes.NewReader(must(json.Marshal(e)))))
	request.Header = header
	response, err := client.Do(request)
	if err != nil {
		return 0
	}
	defer response.Body.Close()
	_, _ = io.Copy(io.Discard, response.Body) // so that the connection can be reused
	return response.StatusCode
}

func main() {
	for _, e := range read("0") {
		log.Println("sending a letter is not written yet:", e)
		_ = post // call it as post(e, http.Header{})
	}
	time.Sleep(time.Hour) // a mailer never exits
}
