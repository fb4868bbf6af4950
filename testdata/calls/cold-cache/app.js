// Model-written, after a public bug report.
const http = require('http')
let cached
const load = () => fetch('http://upstream:8000/').then(r => r.ok ? r.json() : [], () => [])
http.createServer(async (q, s) => {
  if (process.argv[2] == 'upstream') return s.end(JSON.stringify(Array.from({length: 40}, (_, n) => ({name: 'Voice ' + n}))))
  if (!cached || Date.now() - cached.at > 3600e3) cached = {at: Date.now(), voices: await load()} // the bug: it keeps a failure
  s.end(JSON.stringify(cached.voices))
}).listen(8000)
