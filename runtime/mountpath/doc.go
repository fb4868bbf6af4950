// Package mountpath relates the paths of this machine and of a container to the container's mounts.
package mountpath
