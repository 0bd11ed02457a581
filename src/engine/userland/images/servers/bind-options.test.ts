import { expect, it } from 'vitest'
import type { Process } from '../../shell/process'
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
