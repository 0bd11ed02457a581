import { expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { typistAt } from '../workstation/typist'
import { scenario } from './scenario'

const c = scenario({ masters: 1, workers: 1 })
c.boot()
const { run } = typistAt(c)

const servers = [
  ['python:3.12', 8000, '-- python -m http.server -b HOST'],
  ['busybox', 80, '-- httpd -f -p HOST:80'],
  ['busybox', 80, '-- nc -lk -s HOST -p 80 -e cat'],
  ['hashicorp/http-echo', 80, '-- -text=a -listen=HOST:80'],
  ['redis', 6379, '-- --bind HOST -::1'],
  ['memcached', 11211, '-- -l HOST'],
  ['mongo', 27017, '-- --bind_ip localhost,HOST'],
  ['postgres:17', 5432, '--env POSTGRES_PASSWORD=p -- -c listen_addresses=HOST'],
  ['mysql', 3306, '--env MYSQL_ROOT_PASSWORD=p -- --bind-address=HOST'],
  ['prom/node-exporter', 9100, '-- --web.listen-address=HOST:9100'],
  ['stefanprodan/podinfo', 9898, '--env PODINFO_HOST=HOST'],
  ['registry:2', 5000, '--env REGISTRY_HTTP_ADDR=HOST:5000'],
  ['node', 80, `-- node -e "http.createServer((_, res) => res.end('a')).listen(80, 'HOST')"`],
  [
    'nginx',
    80,
    `-- sh -c "echo 'server { listen HOST:80; }' > /etc/nginx/conf.d/default.conf; nginx -g 'daemon off;'"`,
  ],
  ['httpd', 80, `-- sh -c "sed -i 's/^Listen /&HOST:/' conf/httpd.conf; httpd-foreground"`],
  ['example/app', 8000, '-- uvicorn main:app --host HOST'],
  ['example/app', 8000, '--command -- python manage.py runserver HOST:8000'],
  ['example/app', 8000, '--env GUNICORN_CMD_ARGS=--bind=HOST --command -- gunicorn app:app'],
  ['example/app', 5000, '--env FLASK_RUN_HOST=HOST --command -- sh -c "migrate; flask run"'],
  ['example/app', 80, '-- --host=localhost --admin-listen=localhost:81 --bind HOST --port 80'],
] as const

it.each(servers)('%s opens port %d at the address in `%s`', (image, port, rest) => {
  const pods = { local: '127.0.0.1', open: '0.0.0.0' }
  const probe = {
    op: 'add',
    path: '/spec/containers/0/readinessProbe',
    value: { tcpSocket: { port } },
  }
  const flags = `--image ${image} --port ${port} --override-type json --overrides '${JSON.stringify([probe])}'`
  run('kubectl delete pods --all --force')
  for (const [name, host] of Object.entries(pods))
    run(`kubectl run ${name} ${flags} ${rest.replace(/\bHOST\b/, host)}`)
  c.advance(seconds(60))
  expect(run('kubectl get pods')).toMatch(/local +0\/1 +Running +0 .*\nopen +1\/1/)
  expect(run('kubectl logs local')).not.toMatch(/0\.0\.0\.0|simulate \S*(bind|listen|-[ls]\b)/)
})

it('keeps the address of an idle server, and of its later replicas', () => {
  run(
    'kubectl create deployment notes --image python:3.12-alpine -- python -m http.server -b localhost',
  )
  c.advance(seconds(120))
  run('kubectl scale deployment notes --replicas 2; kubectl expose deployment notes --port 8000')
  c.advance(seconds(120))
  expect(run('lab diagnose')).toMatch(/service\/notes +stuck .*only for localhost/)
  expect(run('kubectl exec deploy/notes -- netstat -ltn')).toContain('127.0.0.1:8000')
  expect(run('kubectl exec deploy/notes -- wget -qO- localhost:8000')).toContain('Directory')
})
