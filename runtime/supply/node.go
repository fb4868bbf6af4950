package supply

import (
	"archive/tar"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/ddsctl/ddsctl/images"
	"github.com/ddsctl/ddsctl/runtime/engine"
	"github.com/ddsctl/ddsctl/runtime/supply/program"
)

// nodeLayout is the version of the files around the executable in ddsctl/node.
const nodeLayout = "1"

// EnvNodeBinary is the environment variable that names the Linux executable of ddsctl for the containers. It overrides every other source.
const EnvNodeBinary = program.EnvNamed

// nobody owns the files that the programs in ddsctl/node may change.
const nobody = 65534

// nodeChanges is the configuration of ddsctl/node. Without GOMAXPROCS, a node would start a thread for each processor
// of the machine, and reach its limit of tasks.
var nodeChanges = []string{`ENTRYPOINT ["/ddsctl"]`, "ENV PATH=/", "ENV GOMAXPROCS=2", "USER 65534:65534",
	"LABEL " + engine.LabelImage + "=" + images.Node}

// node provides ddsctl/node, which contains only the executable and is created through the engine's API. Each
// executable has its own image name. The plain name refers to the most recent image, for `docker compose` and for
// users.
func (c *call) node(ctx context.Context, r Request) (id, how string, err error) {
	asked := r.Ref
	if binary, err := c.nodeBinary(ctx); err == nil {
		r.Ref = binary.reference()
		if id, ok, err := c.current(ctx, r, binary.hash); ok || err != nil {
			return id, present, err
		}
	}
	binary, err := c.obtainBinary(ctx, asked)
	if err != nil {
		return "", "", fmt.Errorf("image %s: %w", asked, err)
	}
	r.Ref = binary.reference()
	release, err := c.slot(ctx)
	if err != nil {
		return "", "", err
	}
	defer release()
	unlock, err := c.lockImage(ctx, asked, engine.StageImport)
	if err != nil {
		return "", "", err
	}
	defer unlock()
	if id, ok, err := c.current(ctx, r, binary.hash); ok || err != nil {
		return id, present, err
	}
	if err := c.importNode(ctx, asked, r.Ref, binary); err != nil {
		return "", "", fmt.Errorf("image %s: %w", asked, err)
	}
	return c.presentAs(ctx, r.Ref, imported)
}

// tagLength is the number of characters of the executable's hash in the name of its image.
const tagLength = 16

// Reference returns the name from which to create containers for the image ref of a project, after Ensure. Each build
// of ddsctl has its own ddsctl/node, so that several builds can use one engine without replacing each other's image.
// All other images keep their names.
func (s *Supply) Reference(ref string) (string, error) {
	if name, ok := images.Own(ref); !ok || name != images.Node {
		return ref, nil
	}
	ctx, cancel := context.WithTimeout(context.Background(), infoTimeout)
	defer cancel()
	binary, err := s.nodeBinary(ctx)
	if err != nil {
		return "", fmt.Errorf("image %s: %w", ref, err)
	}
	return binary.reference(), nil
}

// importNode creates the image ref and also gives it the requested name.
func (c *call) importNode(ctx context.Context, asked, ref string, binary binary) error {
	label := engine.LabelImage + "=" + images.Node
	before, err := c.labelled(ctx, label)
	if err != nil {
		return err
	}
	defer c.tidy(ctx, label, before)
	file, err := os.Open(binary.Path)
	if err != nil {
		return err
	}
	defer func() { _ = file.Close() }()
	reader, writer := io.Pipe()
	packed := make(chan struct{})
	go func() {
		defer close(packed)
		_ = writer.CloseWithError(packNode(writer, file, binary.Size, func(done int64) {
			c.say(engine.ImageProgress{Image: asked, Stage: engine.StageImport, Text: "adding the executable", Current: done, Total: binary.Size})
		}))
	}()
	changes := append([]string{"LABEL " + engine.LabelImageHash + "=" + binary.hash}, nodeChanges...)
	_, err = c.engine.ImportImage(ctx, ref, reader, changes)
	_ = reader.CloseWithError(errors.New("the engine stopped reading the image"))
	<-packed
	if err != nil {
		return err
	}
	if err := c.Tag(ctx, ref, images.Prefix+images.Node); !errors.Is(err, errForeign) { // labs do not need that name
		return err
	}
	return nil
}

// packNode writes the image's file system: the executable and the few files that a static program looks for. Ownership
// matters: /data belongs to the image's user, and /var/lib/ddsctl to root, because root without capabilities can only
// write to its own files. /run is writable for everyone, because older runtimes give a tmpfs the mode of the folder
// below it.
func packNode(w io.Writer, executable io.Reader, size int64, progress func(done int64)) error {
	archive := tar.NewWriter(w)
	folder := func(name string, mode int64, owner int) *tar.Header {
		return &tar.Header{Typeflag: tar.TypeDir, Name: name, Mode: mode, Uid: owner, Gid: owner}
	}
	for _, h := range []*tar.Header{folder("data/", 0o755, nobody), folder("etc/", 0o755, 0), folder("run/", 0o1777, 0), folder("tmp/", 0o1777, 0),
		folder("var/", 0o755, 0), folder("var/lib/", 0o755, 0), folder("var/lib/ddsctl/", 0o755, 0)} {
		if err := archive.WriteHeader(h); err != nil {
			return err
		}
	}
	for _, f := range [][2]string{
		{"etc/passwd", "root:x:0:0:root:/:/ddsctl\nnobody:x:65534:65534:nobody:/:/ddsctl\n"},
		{"etc/group", "root:x:0:\nnogroup:x:65534:\n"},
		{"etc/nsswitch.conf", "hosts: files dns\n"},
	} {
		if err := archive.WriteHeader(&tar.Header{Typeflag: tar.TypeReg, Name: f[0], Mode: 0o644, Size: int64(len(f[1]))}); err != nil {
			return err
		}
		if _, err := io.WriteString(archive, f[1]); err != nil {
			return err
		}
	}
	if err := archive.WriteHeader(&tar.Header{Typeflag: tar.TypeReg, Name: "ddsctl", Mode: 0o755, Size: size, ModTime: time.Unix(0, 0)}); err != nil {
		return err
	}
	if _, err := io.Copy(archive, &counted{r: executable, progress: progress}); err != nil {
		return fmt.Errorf("pack the executable: %w", err)
	}
	return archive.Close()
}

// counted reports the progress every few megabytes.
type counted struct {
	r          io.Reader
	done, told int64
	progress   func(int64)
}

func (c *counted) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	c.done += int64(n)
	if c.done-c.told >= 4<<20 || err == io.EOF && c.done > c.told {
		c.told = c.done
		c.progress(c.done)
	}
	return n, err
}

// goArch converts an engine's name for an architecture to Go's.
func goArch(engineArch string) string {
	switch arch := strings.ToLower(engineArch); arch {
	case "x86_64":
		return "amd64"
	case "aarch64":
		return "arm64"
	case "armv7l", "armv6l":
		return "arm"
	case "i386", "i686":
		return "386"
	default:
		return arch
	}
}
