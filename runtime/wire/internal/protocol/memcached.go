package protocol

import "bytes"

// maxMemcachedLine is the number of bytes of a line that are read. Only a list of keys is longer.
const maxMemcachedLine = 512

var memcachedProtocol = Protocol{
	Name: "memcached",
	Starts: func(packet []byte) bool {
		line, _, complete := bytes.Cut(packet[:min(len(packet), maxMemcachedLine)], []byte("\r\n"))
		name, _ := cutAt(line, ' ')
		command, known := memcachedCommands[string(name)]
		if !known || !complete && (command.reply != memcachedValues || len(line) < maxMemcachedLine) {
			return false
		}
		_, _, valid := command.parse(line)
		return valid && !bytes.ContainsFunc(line, func(r rune) bool { return r < ' ' })
	},
	// Commands of one word, delete and touch also exist in other protocols.
	Ambiguous: func(packet []byte) bool {
		line, _ := cutAt(packet, '\r')
		name, arguments := cutAt(line, ' ')
		return len(arguments) == 0 || string(name) == "delete" || string(name) == "touch"
	},
	// beanstalkd answers "delete 12" with DELETED, too.
	Shared: func(packet []byte) bool {
		line, _ := cutAt(packet, '\r')
		key, deletes := bytes.CutPrefix(line, []byte("delete "))
		_, number := decimal(key)
		return deletes && number
	},
	New: func(o Observer) Parser { return &memcached{observer: o} },
}

// memcachedReply is the form of the reply that a command gets.
type memcachedReply uint8

const (
	memcachedLine   memcachedReply = iota
	memcachedValues                // any number of values, and END
	memcachedList                  // any number of lines, and END
	memcachedMeta                  // a code of two letters
	memcachedNoOp                  // MN
	memcachedNone
)

// memcachedCommand describes a command of the text protocol. Positions count the words of its line from 0.
type memcachedCommand struct {
	operation   string
	reply       memcachedReply
	least, most int // words, without noreply; most is 0 if there is no limit
	length      int // the position of the length of the data, or 0 if none follows
}

var memcachedCommands = map[string]memcachedCommand{
	"get":            {"GET", memcachedValues, 2, 0, 0},
	"gets":           {"GETS", memcachedValues, 2, 0, 0},
	"gat":            {"GAT", memcachedValues, 3, 0, 0},
	"gats":           {"GATS", memcachedValues, 3, 0, 0},
	"set":            {"SET", memcachedLine, 5, 5, 4},
	"add":            {"ADD", memcachedLine, 5, 5, 4},
	"replace":        {"REPLACE", memcachedLine, 5, 5, 4},
	"append":         {"APPEND", memcachedLine, 5, 5, 4},
	"prepend":        {"PREPEND", memcachedLine, 5, 5, 4},
	"cas":            {"CAS", memcachedLine, 6, 6, 4},
	"delete":         {"DELETE", memcachedLine, 2, 3, 0},
	"incr":           {"INCR", memcachedLine, 3, 3, 0},
	"decr":           {"DECR", memcachedLine, 3, 3, 0},
	"touch":          {"TOUCH", memcachedLine, 3, 3, 0},
	"flush_all":      {"FLUSH_ALL", memcachedLine, 1, 2, 0},
	"version":        {"VERSION", memcachedLine, 1, 1, 0},
	"verbosity":      {"VERBOSITY", memcachedLine, 2, 2, 0},
	"cache_memlimit": {"CACHE_MEMLIMIT", memcachedLine, 2, 2, 0},
	"stats":          {"STATS", memcachedList, 1, 4, 0},
	"lru_crawler":    {"LRU_CRAWLER", memcachedList, 2, 3, 0},
	"quit":           {"QUIT", memcachedNone, 1, 1, 0},
	"mg":             {"MG", memcachedMeta, 2, 0, 0},
	"ms":             {"MS", memcachedMeta, 3, 0, 2},
	"md":             {"MD", memcachedMeta, 2, 0, 0},
	"ma":             {"MA", memcachedMeta, 2, 0, 0},
	"me":             {"ME", memcachedMeta, 2, 3, 0},
	"mn":             {"MN", memcachedNoOp, 1, 1, 0},
}

// parse returns the number of bytes that follow the command's line, and whether the command asks for no reply.
func (c memcachedCommand) parse(line []byte) (data int64, quiet, valid bool) {
	words := 0
	for word := range bytes.FieldsSeq(line) {
		switch {
		case words == c.length && words > 0:
			size, ok := decimal(word)
			if !ok {
				return 0, false, false
			}
			data = size + 2
		case words < c.least:
		case c.reply == memcachedLine && string(word) == "noreply", c.reply == memcachedMeta && string(word) == "q":
			quiet = true
			continue
		}
		words++
	}
	if words < c.least || c.most > 0 && words > c.most {
		return 0, false, false
	}
	return data, quiet || c.reply == memcachedNone, true
}

// memcachedResponses contains the words that end a reply. The codes of the meta commands have two letters.
var memcachedResponses = map[string]Response{
	"STORED": {Status: "ok"}, "DELETED": {Status: "ok"}, "TOUCHED": {Status: "ok"}, "OK": {Status: "ok"},
	"VERSION": {Status: "ok"}, "RESET": {Status: "ok"}, "END": {Status: "ok"},
	"NOT_FOUND": {Status: "miss"}, "NOT_STORED": {Status: "NOT_STORED"}, "EXISTS": {Status: "EXISTS"},
	"VA": {Status: "ok"}, "HD": {Status: "ok"}, "ME": {Status: "ok"}, "MN": {Status: "ok"},
	"EN": {Status: "miss"}, "NF": {Status: "miss"}, "NS": {Status: "NOT_STORED"}, "EX": {Status: "EXISTS"},
	"ERROR": {Status: "ERROR", Failed: true}, "BUSY": {Status: "BUSY", Failed: true},
	"CLIENT_ERROR": {Status: "CLIENT_ERROR", Failed: true}, "SERVER_ERROR": {Status: "SERVER_ERROR", Failed: true},
}

// memcached reads the text protocol with its meta commands. A quiet command ends at once, because nothing shows in
// general whether a reply belongs to it.
type memcached struct {
	observer       Observer
	client, server input
	open           queue[memcachedCall]
	hit            bool     // the reply that is being read has a value
	ending         Response // ends the oldest request after the data that is being skipped
}

type memcachedCall struct {
	reply memcachedReply
	gets  bool // success is a hit
}

func (p *memcached) Client(data []byte) error { return p.client.read(data, p.readCommand) }
func (p *memcached) Server(data []byte) error { return p.server.read(data, p.readReply) }

func (p *memcached) readCommand() error {
	line, err := p.client.line(maxMemcachedLine)
	if err != nil {
		return err
	}
	name, _ := cutAt(line, ' ')
	command, known := memcachedCommands[string(name)]
	if !known {
		command = memcachedCommand{operation: unknownOperation, reply: memcachedList}
	}
	data, quiet, _ := command.parse(line) // the server answers an invalid command with an error
	p.client.skip(data)
	if quiet {
		reportUnanswerable(p.observer, command.operation)
		return nil
	}
	id, err := p.open.push(memcachedCall{command.reply, command.reply == memcachedValues || command.operation == "MG"})
	if err == nil {
		p.observer.Request(id, Request{Operation: command.operation})
	}
	return err
}

func (p *memcached) readReply() error {
	if p.ending.Status != "" {
		p.observer.Response(p.open.pop(), p.ending)
		p.ending = Response{}
	}
	line, err := p.server.line(maxMemcachedLine)
	if err != nil {
		return err
	}
	word, rest := cutAt(line, ' ')
	switch string(word) {
	case "VALUE":
		_, rest = cutAt(rest, ' ') // the key
		_, rest = cutAt(rest, ' ') // the flags
		p.hit = true
		return p.skipValue(rest)
	case "OK":
		if _, sized := decimal(rest); sized { // beanstalkd's reply to stats
			return errMalformed
		}
	case "VA":
		if err := p.skipValue(rest); err != nil {
			return err
		}
	}
	response, final := memcachedResponses[string(word)]
	if consistsOf(word, isDigit) { // of incr and decr
		response, final = Response{Status: "ok"}, true
	}
	call, hit := p.open.oldest(), p.hit
	p.hit = false
	switch {
	case call == nil, !final && call.reply == memcachedList:
	case !final:
		return errMalformed
	case !call.accepts(word, response):
	case call.gets && string(word) == "END" && !hit:
		p.ending = Response{Status: "miss"}
	case call.gets && response.Status == "ok":
		p.ending = Response{Status: "hit"}
	default:
		p.ending = response
	}
	return nil
}

// accepts reports whether a reply can belong to the request, and not to an earlier one that was quiet or not seen.
func (c memcachedCall) accepts(word []byte, response Response) bool {
	meta := len(word) == 2 && isUpper(word[0]) && string(word) != "OK"
	switch c.reply {
	case memcachedNoOp:
		return string(word) == "MN" || string(word) == "ERROR"
	case memcachedValues:
		return response.Failed || string(word) == "END"
	case memcachedLine:
		return !meta && string(word) != "END"
	}
	return response.Failed || meta == (c.reply == memcachedMeta)
}

func (p *memcached) skipValue(words []byte) error {
	length, _ := cutAt(words, ' ')
	size, ok := decimal(length)
	if !ok {
		return errMalformed
	}
	p.server.skip(size + 2)
	return nil
}
