package diag

import (
	"bytes"
	"encoding/binary"
	"unicode/utf16"
	"unicode/utf8"
)

// The byte-order marks of editors.
var (
	markUTF8    = []byte("\ufeff")
	markUTF16LE = []byte{0xff, 0xfe}
	markUTF16BE = []byte{0xfe, 0xff}
)

// Text returns a text file as UTF-8 without a byte-order mark. It converts UTF-16, which some editors and PowerShell
// write. For any other encoding, it returns Problems with the first character that is not UTF-8.
func Text(name string, data []byte) ([]byte, error) {
	switch {
	case bytes.HasPrefix(data, markUTF16LE):
		data = fromUTF16(data[2:], binary.LittleEndian)
	case bytes.HasPrefix(data, markUTF16BE):
		data = fromUTF16(data[2:], binary.BigEndian)
	default:
		data = bytes.TrimPrefix(data, markUTF8)
	}
	if utf8.Valid(data) {
		return data, nil
	}
	good := 0
	for {
		r, size := utf8.DecodeRune(data[good:])
		if r == utf8.RuneError && size == 1 {
			break
		}
		good += size
	}
	start := bytes.LastIndexByte(data[:good], '\n') + 1
	line, column := bytes.Count(data[:good], []byte("\n"))+1, utf8.RuneCount(data[start:good])+1
	return nil, Problems{NewSource(name, bytes.ToValidUTF8(data, []byte("?"))).Problem(line, column, 1,
		"is not UTF-8, perhaps Windows-1252: save the file with the encoding UTF-8")}
}

func fromUTF16(data []byte, order binary.ByteOrder) []byte {
	units := make([]uint16, len(data)/2)
	for i := range units {
		units[i] = order.Uint16(data[2*i:])
	}
	return []byte(string(utf16.Decode(units)))
}
