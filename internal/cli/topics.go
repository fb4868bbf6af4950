package cli

// topic is a section of the help. Commands and flags that no topic names are listed after the last one.
type topic struct {
	title string
	names string // separated by spaces, in the order of the help
}

// commandTopics groups the subcommands of a command by who uses them.
var commandTopics = map[string][]topic{
	"ddsctl": {
		{"For learners", "learn implement design incident exercise"},
		{"For anyone who runs a lab", "lab dash tap fault traffic experiment"},
		{"For engineers with a system of their own", "attach detach scenario explore"},
		{"For instructors and their students", "lecture class"},
		{"This machine", "doctor image version completion help"},
	},
	"ddsctl lab": {
		{"Find and run a lab", "list show up down"},
		{"Inspect a running lab", "status watch logs url exec shell"},
		{"Change a lab", "init apply scale restart"},
		{"For authors", "lint test seal schema migrate export"},
	},
	"ddsctl class": {
		{"For students", "join assignments status submit auto"},
		{"For instructors, to run a class", "serve roster link assign backup restore"},
		{"For instructors, to grade", "import export accept regrade mark source"},
	},
}

// flagTopics groups the long lists of flags of a command and its subcommands.
var flagTopics = map[string][]topic{
	"ddsctl traffic": {
		{"Workload", "target name file pause resume"},
		{"Rate and duration", "rate for requests arrival ramp-to ramp-over steps closed"},
		{"HTTP", "method header body expect-status expect-body follow-redirects answered-by"},
		{"Databases and caches", "mix command statement setup"},
		{"Keys and values", "keys key-count key-prefix zipf hot-fraction hot-share preload value-size seed"},
		{"Connections", "connections max-connections streams requests-per-connection max-in-flight timeout " +
			"no-resend unix-socket"},
		{"TLS", "ca-file server-name insecure cert-file key-file"},
		{"Results", "expect output csv html show-failed"},
	},
	"ddsctl explore": {
		{"What to try", "only skip calls budget hold dry-run"},
		{"User action for --calls", "target header"},
		{"The lab", "lab trust recovery restart keep"},
		{"Results", "output html save compare fail-if-worse"},
		{"Simulation", "simulated model seed"},
	},
	"ddsctl fault inject": {
		{"Effect", "action status body delay then jitter distribution rate checksum for"},
		{"Targets", "lab link random share seed"},
		{"Which traffic is affected", "probability burst operation nth first connections after port network"},
	},
	"ddsctl lab": {
		{"The lab", "lab name variant free-ports trust"},
		{"Compose files", "file profile env-file project-directory"},
		{"Starting", "dry-run force-recreate renew-anon-volumes reset-variables no-wait no-traffic no-wire"},
	},
	"ddsctl class assign": {
		{"The assignment", "name personal remove"},
		{"Due date", "due zone"},
		{"Exceptions", "extend all excuse student group"},
		{"Points", "late wrong-cost tries"},
		{"Without a server", "file labs"},
	},
	"ddsctl class roster": {
		{"Lists", "import class match dry-run"},
		{"Students", "rename merge unmerge drop readmit reset remove yes"},
	},
	"ddsctl class serve": {
		{"The class", "name data labs downloads"},
		{"Address and access", "listen url cert key plain new-tokens rate-student rate-address"},
		{"Several servers", "etcd-endpoints etcd-prefix etcd-user etcd-cacert etcd-cert etcd-key"},
	},
}
