package compose

import (
	"bytes"
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/compose-spec/compose-go/v2/cli"
	"github.com/compose-spec/compose-go/v2/consts"
	"github.com/compose-spec/compose-go/v2/dotenv"
	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"

	"github.com/ddsctl/ddsctl/labs/code/diag"
	"github.com/ddsctl/ddsctl/lib/hint"
)

// envFiles is the variable with which Docker Compose's command line replaces .env. compose-go has no name for it.
const envFiles = "COMPOSE_ENV_FILES"

// choose sets the project's files, its variables, and the folder that its paths are relative to. They are those that
// `docker compose` uses if it is called in the lab's folder.
func (l *loading) choose() error {
	l.env = types.Mapping{}
	maps.Copy(l.env, l.options.Environment)
	if l.folder.fsys != nil {
		return l.chooseEmbedded()
	}
	if _, set := l.env["PWD"]; set {
		l.env["PWD"] = l.folder.dir
	}
	var named []string
	for _, name := range l.in.Files {
		named = append(named, l.folder.absolute(name))
	}
	directory := l.options.Directory
	if directory != "" {
		directory = l.folder.absolute(directory)
	}
	start := directory
	if start == "" && len(named) == 0 {
		start = l.folder.dir
	}
	variables := l.envFiles()
	// This is the order of Docker Compose. A first .env can name the Compose file, and a second one is next to it.
	o, err := cli.NewProjectOptions(named,
		cli.WithWorkingDirectory(start),
		func(o *cli.ProjectOptions) error { o.Environment = l.env; return nil },
		cli.WithEnvFiles(variables...), l.checkEnvFiles, l.withDotEnv,
		l.filesFromVariable, l.defaultFiles,
		func(o *cli.ProjectOptions) error { o.WorkingDir = directory; return nil },
		cli.WithEnvFiles(variables...), l.checkEnvFiles, l.withDotEnv,
	)
	if err != nil {
		return err
	}
	l.env, l.files = o.Environment, o.ConfigPaths
	l.dir, err = o.GetWorkingDir()
	return err
}

// envFiles returns the files with variables that the user named, as absolute paths.
func (l *loading) envFiles() []string {
	names := l.options.EnvFiles
	if len(names) == 0 {
		names = strings.FieldsFunc(l.options.Environment[envFiles], func(r rune) bool { return r == ',' })
	}
	var files []string
	for _, name := range names {
		files = append(files, l.folder.absolute(name))
	}
	return files
}

// checkEnvFiles refuses a .env that leads out of the lab's folder. The user may name files anywhere.
func (l *loading) checkEnvFiles(o *cli.ProjectOptions) error {
	named := l.envFiles()
	for _, file := range o.EnvFiles {
		var err error
		if !slices.Contains(named, file) && !l.options.Trust && !l.folder.contains(file) {
			err = fmt.Errorf("%s is %s; ddsctl reads it only if the lab is trusted (--trust)", file, inFolder)
		}
		if err == nil {
			err = l.plainText(file)
		}
		if err != nil {
			return fmt.Errorf("env file: %w", err)
		}
	}
	return nil
}

// withDotEnv is cli.WithDotEnv with limits.
func (l *loading) withDotEnv(o *cli.ProjectOptions) error {
	values := map[string]string{}
	for _, file := range o.EnvFiles {
		if !l.folder.exists(file) {
			_, err := dotenv.GetEnvFromFile(nil, []string{file}) // for its message
			return err
		}
		if err := l.expandFile(file, "", values, o.Environment.Resolve); err != nil {
			return err
		}
	}
	o.Environment.Merge(values)
	return nil
}

// plainText refuses a file with variables in UTF-16, which PowerShell writes and compose-go cannot read.
func (l *loading) plainText(file string) error {
	data, err := l.variableFile(file)
	if err != nil {
		return err
	}
	text, err := diag.Text(l.shown(file), data)
	if err == nil && !bytes.HasSuffix(data, text) {
		err = fmt.Errorf("%s is UTF-16: save the file with the encoding UTF-8", l.shown(file))
	}
	return err
}

// filesFromVariable uses the files in COMPOSE_FILE, relative to the lab's folder. Only the user's own environment may
// name files outside it.
func (l *loading) filesFromVariable(o *cli.ProjectOptions) error {
	value, set := o.Environment[consts.ComposeFilePath]
	if !set || len(o.ConfigPaths) > 0 {
		return nil
	}
	_, own := l.options.Environment[consts.ComposeFilePath]
	separator := cmp.Or(o.Environment[consts.ComposePathSeparator], string(os.PathListSeparator))
	files := strings.Split(value, separator)
	for i, name := range files {
		files[i] = l.folder.absolute(name)
		if !own && !l.options.Trust && !l.folder.contains(files[i]) {
			return fmt.Errorf("%s in .env names %s, which is %s; ddsctl reads it only if the lab is trusted (--trust)", consts.ComposeFilePath, name, inFolder)
		}
	}
	o.Environment[consts.ComposeFilePath] = strings.Join(files, separator)
	err := cli.WithConfigFileEnv(o)
	o.Environment[consts.ComposeFilePath] = value
	return err
}

// defaultFiles looks for the usual names in the lab's folder. Docker Compose also looks in the folders above, but these
// do not belong to the lab.
func (l *loading) defaultFiles(o *cli.ProjectOptions) error {
	if len(o.ConfigPaths) > 0 {
		return nil
	}
	found := slices.DeleteFunc(Names(), func(name string) bool { return !l.folder.exists(filepath.Join(o.WorkingDir, name)) })
	if len(found) == 0 {
		return l.none()
	}
	if len(found) > 1 {
		l.note("%s is used, and not %s", found[0], strings.Join(found[1:], " or "))
	}
	return cli.WithDefaultConfigPath(o)
}

// none returns the error for a folder without a Compose file.
func (l *loading) none() error {
	err := fmt.Errorf("%s: %w", l.in.Dir, ErrNone)
	for above := filepath.Dir(l.folder.dir); l.folder.fsys == nil; above = filepath.Dir(above) {
		for _, name := range Names() {
			if info, failed := os.Stat(filepath.Join(above, name)); failed == nil && !info.IsDir() {
				return hint.Wrap(err, "the nearest one is %s; start the lab from that folder", filepath.Join(above, name))
			}
		}
		if above == filepath.Dir(above) {
			break
		}
	}
	return hint.Wrap(err, "a lab's folder needs a compose.yaml; use -f for a file with another name")
}

// chooseEmbedded does the same for a lab of the catalogue, which is not on disk and has no use for COMPOSE_FILE.
func (l *loading) chooseEmbedded() error {
	l.dir, l.files = l.folder.dir, l.in.Files
	names := l.options.EnvFiles
	if len(names) == 0 && l.folder.exists(".env") {
		names = []string{".env"}
	}
	for _, name := range names {
		data, err := l.folder.read(name)
		if err != nil {
			return fmt.Errorf("env file: %w", err)
		}
		values := map[string]string{}
		if err := l.expand(name, data, "", values, l.env.Resolve); err != nil {
			return fmt.Errorf("env file: %w", err)
		}
		l.env.Merge(values)
	}
	if len(l.files) > 0 {
		return nil
	}
	for _, name := range Names() {
		if l.folder.exists(name) {
			l.files = []string{name}
			return nil
		}
	}
	return l.none()
}

// profiles returns the active profiles: those of the options, or those in COMPOSE_PROFILES.
func (l *loading) profiles() []string {
	if len(l.options.Profiles) > 0 {
		return l.options.Profiles
	}
	var profiles []string
	for profile := range strings.SplitSeq(l.env[consts.ComposeProfiles], ",") {
		if profile = strings.TrimSpace(profile); profile != "" {
			profiles = append(profiles, profile)
		}
	}
	return profiles
}

// ownName returns the project's name without Options.Name: that in COMPOSE_PROJECT_NAME, in the files, or of the folder.
func (l *loading) ownName() string {
	return cmp.Or(l.env[consts.ComposeProjectName], l.own, loader.NormalizeProjectName(filepath.Base(l.dir)))
}
