import { expect, it } from 'vitest'
import { literalRoutesOf } from './routes'

const flask = `@app.route("/")
def home():
    return f"Hello from {socket.gethostname()}"
@app.route("/data", methods=["POST"])
def store():
    return "stored"
@app.route("/count")
def count():
    return f"seen {n} times"
@app.route("/either")
def either():
    if a:
        return "a"
    return "b"
@app.route("/down")
def down():
    return "down", 503
@app.route("/health", methods=["GET"])
def health():
    return jsonify({'up': 'yes', 'pod': hostname}), 200
@app.get("/row")
def row():
    return {"id": number}
`
const express = `function named(req, res) {
  res.send('on ' + os.hostname())
}
app.get('/', (req, res) => { res.sendFile('index.html') })
app.get('/named', named)
app.post('/notes', (req, res) => res.send('saved'))
app.get('/notes', async (req, res) => {
  try { res.json(await find()) } catch { res.send('failed') }
})
app.get('/version', (req, res) => res.status(200).json({ version: 1 }))
app.get('/quit', (req, res) => res.send(\`bye from \${os.hostname()}\`))
`
const go = `func health(w http.ResponseWriter, r *http.Request) { w.Write([]byte("ok")) }
func main() {
  http.HandleFunc("GET /health", health)
  http.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
    fmt.Fprintf(w, "Hello from %s\\n", hostname)
  })
  http.HandleFunc("/count", func(w http.ResponseWriter, r *http.Request) { fmt.Fprintf(w, "%d", n) })
}`

it.each([
  ['Flask', flask, { '/': 'Hello from pod', '/health': '{"up":"yes","pod":"pod"}' }],
  [
    'Express',
    express,
    { '/named': 'on pod', '/version': '{"version":1}', '/quit': 'bye from pod' },
  ],
  ['Go', go, { '/': 'Hello from pod\n', '/health': 'ok' }],
  [
    'a server without routes',
    "http.createServer((_, res) => res.end('a')).listen(80)",
    { '*': 'a' },
  ],
  [
    'do_GET',
    'def do_GET(self):\n  self.send_response(200)\n  self.wfile.write(b"a")',
    { '*': 'a' },
  ],
])('finds only the literal routes of %s', (_, code, routes) => {
  expect(Object.fromEntries(literalRoutesOf(code, 'pod'))).toEqual(routes)
})
