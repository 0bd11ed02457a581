import { expect, it } from 'vitest'
import { listenAddressOf } from './listen-call'

it.each([
  ['r = Redis(port=6379)\napp.run(host="0.0.0.0", port=5001)', 5001],
  ['app = Flask(a)\nr = Redis(\n  port=6379\n)\napp.run(host="0.0.0.0")', 5000],
  ['port = int(os.getenv("PORT", 80))\napp.run("0.0.0.0", port)', 8080],
  ['app.run(port=int(os.environ.get("UNSET", "81")))', 81],
  ['app = Flask(a)\napp.run(port=settings.PORT)', 0],
  ['start_http_server(9100)\napp.run(port=80)', 0],
  ['HTTPServer(("", 82), Handler).serve_forever()', 82],
  ['s.bind(("", 83))\ns.listen(128)', 0],
  ['new Pool({ port: 5432 })\napp.listen(3000, () => log(1))', 3000],
  ['const PORT = process.env.PORT || 3000;\napp.listen(PORT)', 8080],
  ['const port = parseInt(process.env.UNSET, 10) || 3000 // default\napp.listen({ port })', 3000],
  ['const { PORT = 3000 } = process.env\napp.listen(PORT)', 0],
  ['let port = 3000\nif (isTest) { port = 4000 }\napp.listen(port)', 0],
  ['const a = b\nconst b = a\napp.listen(a)', 0],
  ['Options{Addr: "redis:6379"}\nport := ":84"\nhttp.ListenAndServe(port, nil)', 84],
  ['p := os.Getenv("UNSET")\nif p == "" {\n  p = "85"\n}\nr.Run(":" + p)', 85],
  ['s := &http.Server{\n  Handler: mux,\n  Addr: ":86",\n}\ns.ListenAndServe()', 86],
])('the source %j gives the port %d', (code, port) => {
  expect(listenAddressOf(code, (name) => (name === 'PORT' ? '8080' : '')).port).toBe(port)
})

it.each([
  ['app = Flask(__name__)\napp.run()', true],
  ['app = Flask(__name__)\napp.run(debug=True, port=int(os.getenv("PORT", 80)))', true],
  ['app = Flask(__name__)\napp.run(port=80, host=os.getenv("HOST"))', false],
  ['app = Flask(__name__)\napp.run("0.0.0.0", 80)', false],
  ['app = Flask(__name__)\napp.run(**options)', false],
  ['go http.ListenAndServe("localhost:6060", nil)\nr.Run(address)', false],
  ['uvicorn.run("main:app", port=80)', true],
  ['uvicorn.run(app, host="0.0.0.0")', false],
  ["const hostname = '127.0.0.1';\nserver.listen(port, hostname, () => {})", true],
  ["server.listen(3000, 'localhost')", true],
  ['server.listen(3000, onListening)', false],
  ['fastify.listen({ port: 3000 })', true],
  ["fastify.listen({ port: 3000, host: '0.0.0.0' })", false],
])('the source %j listens only on loopback: %s', (code, expected) => {
  expect(listenAddressOf(code, () => '').isLoopbackOnly).toBe(expected)
})
