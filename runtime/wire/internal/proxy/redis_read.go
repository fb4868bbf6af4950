package proxy

import (
	"bytes"
	"fmt"
	"iter"
	"strconv"
	"strings"
)

// This file finds the commands and the values of Redis in a flow.

// maxWord limits a command's name and first argument. A longer argument is not looked at.
const maxWord = 64

// peekCommand returns the name of the next command in upper case, and its first argument.
func peekCommand(f *flow) (name, argument string, err error) {
	line, next, err := f.line(0)
	if err != nil {
		return "", "", err
	}
	var words [2]string
	count, isArray := bytes.CutPrefix(line, []byte("*"))
	if !isArray {
		copy(words[:], strings.Fields(string(line)))
		return strings.ToUpper(words[0]), words[1], nil
	}
	n, _ := strconv.Atoi(string(count))
	for i := range min(n, len(words)) {
		if line, next, err = f.line(next); err != nil {
			return "", "", err
		}
		size, err := strconv.Atoi(strings.TrimPrefix(string(line), "$"))
		if err != nil || size < 0 {
			return "", "", errMalformed
		}
		if size > maxWord {
			break
		}
		data, err := f.peek(next + size)
		if err != nil {
			return "", "", err
		}
		words[i] = string(data[next:])
		next += size + len("\r\n")
	}
	return strings.ToUpper(words[0]), words[1], nil
}

// peekArguments returns the words of the next command. They end early after an error, which passing the command then
// meets again, and before a word that does not fit into the flow.
func peekArguments(f *flow) iter.Seq[[]byte] {
	return func(yield func([]byte) bool) {
		line, next, err := f.line(0)
		count, isArray := bytes.CutPrefix(line, []byte("*"))
		if err != nil || !isArray {
			bytes.FieldsSeq(line)(yield)
			return
		}
		n, _ := strconv.Atoi(string(count))
		for range n {
			if line, next, err = f.line(next); err != nil {
				return
			}
			size, err := strconv.Atoi(strings.TrimPrefix(string(line), "$"))
			if err != nil || size < 0 || size > maxKept/2-next {
				return
			}
			data, err := f.peek(next + size)
			if err != nil || !yield(data[next:]) {
				return
			}
			next += size + len("\r\n")
		}
	}
}

// passValue passes one value with all that it contains. A line without a type is a value, too.
func passValue(f *flow) error {
	for left := int64(1); left > 0; left-- {
		line, next, err := f.line(0)
		if err != nil {
			return err
		}
		size := int64(next)
		if len(line) > 0 && strings.IndexByte("$=!*~>%|", line[0]) >= 0 {
			n, err := strconv.ParseInt(string(line[1:]), 10, 40)
			switch kind := line[0]; {
			case err != nil:
				return errMalformed
			case n < 0:
			case kind == '%':
				left += 2 * n
			case kind == '|': // attributes precede a value
				left += 2*n + 1
			case kind == '*' || kind == '~' || kind == '>':
				left += n
			default:
				size += n + int64(len("\r\n"))
			}
		}
		if err := f.pass(size); err != nil {
			return err
		}
	}
	return nil
}

// passResults passes the reply to EXEC without one result, whose place is counted from the end and from 1.
func passResults(f *flow, surplus int) error {
	line, next, err := f.line(0)
	if err != nil {
		return err
	}
	results, _ := strconv.Atoi(strings.TrimPrefix(string(line), "*"))
	if results < surplus { // the transaction has failed
		return passValue(f)
	}
	if err := f.drop(func() error { return f.pass(int64(next)) }); err != nil {
		return err
	}
	err = f.insert(fmt.Appendf(nil, "*%d\r\n", results-1))
	for left := results; left > 0 && err == nil; left-- {
		if left == surplus {
			err = f.drop(func() error { return passValue(f) })
		} else {
			err = passValue(f)
		}
	}
	return err
}
