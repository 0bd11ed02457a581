import { expect, it } from 'vitest'
import { allRoutesOf } from './route-list'

const flask = `from flask import Flask
app = Flask(__name__)
@app.route("/")
def home():
    """The app's start page."""
    app.logger.info("the app works")
@app.route('/health', methods=['GET'])
def health():
    return {"uptime": uptime()}
@app.errorhandler(404)
def missing(error):
    return {"error": "Not Found"}, 404
`
const express = `const app = express()
app.use(express.json())
app.get('/', home)
app.post('/health', store)
app.listen(3000)
module.exports = app
`
const fastApi = `api = FastAPI(title="Shop")
@api.get("/")
@api.get("/health")
def home(): pass
uvicorn.run(api, port=8000)
`

it.each([flask, express, fastApi])('lists all routes of source %#', (code) => {
  expect(allRoutesOf(code)).toEqual(['/', '/health'])
})

it.each([
  [flask, 'app.register_blueprint(checks)'],
  [flask, 'Metrics(app)'],
  [flask, 'import checks'],
  [flask, '@app.before_request'],
  [flask, '@app.route("/<path:rest>")'],
  [flask, '@app.route("/api" + suffix)'],
  [flask, '@app.errorhandler(404)\ndef page(error):\n    return "index"'],
  [flask.replace('__name__', '__name__, static_url_path=""'), ''],
  [express, "app.use(express.static('public'))"],
  [express, "app.use('/api', router)"],
  [express, "app.get('/:id', show)"],
  [express, "app.get('*', home)"],
  [express, 'const admin = express()'],
  [fastApi, 'api.include_router(router)'],
  ['http.createServer(handler)', ''],
])('lists none for source %#, which may have others', (code, line) => {
  expect(allRoutesOf(code + line)).toBeUndefined()
})
