package protocol

import "encoding/binary"

// mysqlStatement returns the text in a command. Since MySQL 8.0.23, a list of attributes can precede it, such as the ID
// of a trace.
func mysqlStatement(body []byte) []byte {
	if len(body) < 3 || body[2] != 1 { // the number of sets of attributes; no text has this byte
		return body[1:]
	}
	if count := int(body[1]); count > 0 {
		return afterAttributes(body[3:], count)
	}
	return body[3:]
}

// mysqlFixedSizes are the sizes of the numeric types. The values of all others begin with their length.
var mysqlFixedSizes = map[byte]int{1: 1, 2: 2, 3: 4, 4: 4, 5: 8, 6: 0, 8: 8, 9: 4, 13: 2}

// afterAttributes skips a bit for each NULL, a flag, the types and names, and the values. It returns a statement
// without a verb if the data ends before them.
func afterAttributes(data []byte, count int) []byte {
	const typeSize = 2
	nulls := data[:min(len(data), (count+7)/8)]
	rest := skipBytes(data, len(nulls)+1)
	var types []byte // of the values
	for i := 0; i < count && len(rest) > 0; i++ {
		if nulls[i/8]&(1<<(i%8)) == 0 {
			types = append(types, rest[0])
		}
		rest = skipSized(skipBytes(rest, typeSize))
	}
	for _, kind := range types {
		if size, fixed := mysqlFixedSizes[kind]; fixed {
			rest = skipBytes(rest, size)
		} else {
			rest = skipSized(rest)
		}
	}
	if len(rest) == 0 {
		return []byte("?")
	}
	return rest
}

func skipBytes(data []byte, n int) []byte { return data[min(n, len(data)):] }

// skipSized skips a value that begins with its length. One of more than 64 kB leaves nothing.
func skipSized(data []byte) []byte {
	const twoBytes = 0xfc
	switch {
	case len(data) > 0 && data[0] < twoBytes:
		return skipBytes(data, 1+int(data[0]))
	case len(data) > 2 && data[0] == twoBytes:
		return skipBytes(data, 3+int(binary.LittleEndian.Uint16(data[1:])))
	}
	return nil
}
