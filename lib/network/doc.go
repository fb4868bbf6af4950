// Package network hides how machines differ in their networks: the errors of sockets, the addresses on the LAN and the
// variables for proxies. It also lets a command observe its calls to other programs.
package network
