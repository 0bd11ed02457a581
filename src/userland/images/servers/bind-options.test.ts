import { expect, it } from 'vitest'
import type { Process } from '../../shell/process'
import { listensOnLoopback } from '../languages/script-server'
import { bindsLoopback } from './bind-options'

it.each([
  ['flask run', true],
  ['python -m flask run --port 8000', true],
  ['flask run --host=0.0.0.0', false],
  ['FLASK_RUN_HOST=0.0.0.0 flask run', false],
  ['flask db upgrade', false],
  ['uvicorn main:app', true],
  ['uvicorn main:app --host 0.0.0.0', false],
  ['pip install uvicorn', false],
  ['fastapi dev main.py', true],
  ['fastapi run main.py', false],
  ['gunicorn shop.wsgi', true],
  ['gunicorn -b :8000 app:app', false],
  ['gunicorn -c settings.py app:app', false],
  ['PORT=8000 gunicorn app:app', false],
  ['python manage.py runserver', true],
  ['python manage.py runserver 8000', true],
  ['python manage.py runserver --noreload 0:8000', false],
  ['bundle exec rails server', true],
  ['RAILS_ENV=production bin/rails s', false],
  ['php -S localhost:8000', true],
  ['php -S 0.0.0.0:8000', false],
  ['php artisan serve', true],
  ['npx vite', true],
  ['vite --host', false],
])('%s serves only on loopback: %s', (line, expected) => {
  const words = line.split(' ')
  const isVariable = (word: string) => /^[A-Z_]+=/.test(word)
  const process = {
    args: words.filter((word) => !isVariable(word)),
    variables: new Map(words.filter(isVariable).map((word) => word.split('=') as [string, string])),
    files: { list: () => ({ ok: true, value: [] }) },
    computer: {},
  }
  expect(bindsLoopback(process as unknown as Process, 8000)).toBe(expected)
})

it.each([
  ['app = Flask(__name__)\napp.run()', true],
  ['app = Flask(__name__)\napp.run(debug=True, port=int(os.getenv("PORT", 80)))', true],
  ['app = Flask(__name__)\napp.run(port=80, host=os.getenv("HOST"))', false],
  ['app = Flask(__name__)\napp.run("0.0.0.0", 80)', false],
  ['app = Flask(__name__)\n# app.run()\napp.run(host="0.0.0.0")', false],
  ['uvicorn.run("main:app", port=80)', true],
  ['uvicorn.run(app, host="0.0.0.0")', false],
  ["const hostname = '127.0.0.1';\nserver.listen(port, hostname, () => {})", true],
  ["server.listen(3000, 'localhost')", true],
  ['server.listen(3000, onListening)', false],
  ['fastify.listen({ port: 3000 })', true],
  ["fastify.listen({ port: 3000, host: '0.0.0.0' })", false],
])('the source %j listens only on loopback: %s', (code, expected) => {
  expect(listensOnLoopback(code)).toBe(expected)
})
