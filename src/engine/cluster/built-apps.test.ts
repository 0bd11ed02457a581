import { beforeAll, describe, expect, it } from 'vitest'
import { scenario } from '../../testing/scenario/scenario'
import { typistAt } from '../../testing/workstation/typist'
import { minutes } from '../sim/time'

const files = {
  'app.py': `app = Flask(__name__)
store = Redis(port=6379)
@app.route("/")
def home():
    return "home"
# app.run(port=5000)
app.run(host="0.0.0.0", port=8000)`,
  'manage.py': 'main()',
  'requirements.txt': 'flask\ngunicorn',
  'package.json':
    '{"scripts":{"start":"nodemon a.js","build":"tsc","dev":"vite"},"dependencies":{"nodemon":"*","vite":"*"}}',
  'server.js': 'app.listen(process.env.PORT || 3000)',
}
const python = 'FROM python:3.12-slim\nWORKDIR /app\nCOPY . .\n'
const node = 'FROM node:22-alpine\nWORKDIR /app\nCOPY . .\nRUN npm ci\n'
const install = 'pip install -r requirements.txt'
const gunicorn = 'CMD ["gunicorn", "-b", ":8000", "app:app"]'
const venv = `${python}RUN python -m venv /v\nRUN . /v/bin/activate && `
const fromVenv = `\n${python}COPY --from=0 /v /v\nENV PATH=/v/bin:$PATH\n${gunicorn}`

const correct = {
  flask: `${python}CMD ["python", "app.py"]`,
  venv: `${venv}${install}${fromVenv}`,
  prefix: `${python}RUN ${install} --prefix=/i\n${python}COPY --from=0 /i /usr/local\n${gunicorn}`,
  user: `${python}RUN useradd -m a\nUSER a\nRUN python -m ${install}\nENV PATH=/home/a/.local/bin:$PATH\n${gunicorn}`,
  uv: `${python}RUN pip install --no-cache-dir uv && uv sync\n${python}COPY --from=0 /app /app\n${gunicorn}`,
  project: `${python}RUN pip install .\n${gunicorn}`,
  config: `${python}RUN ${install}\nCMD ["gunicorn", "-c", "settings.py", "app:app"]`,
  download: `FROM python:3.12\nRUN curl -sSL https://example.com | python3 -\nRUN poetry install\n${gunicorn}`,
  account: `${python}RUN useradd -G users a && ${install}\nCOPY --chown=a . .\nUSER a\n${gunicorn}`,
  variable: `${node}ENV PORT=8000\nCMD ["node", "-r", "dotenv/config", "server"]`,
  nodemon: `${node}CMD ["npm", "start"]`,
  flags: `${node}CMD ["npm", "run", "dev", "--", "--host"]`,
  compiled: `${node}RUN npm run build\n${node}COPY --from=0 /app/dist dist\nCMD ["node", "dist/a.js"]`,
  global: 'FROM node:22\nRUN npm i -g pm2\nCMD ["pm2-runtime", "a.js"]',
  corepack: `${node}RUN corepack enable && pnpm i\nCMD ["pnpm", "start"]`,
  npx: `${node}CMD npx prisma migrate deploy && npx next start`,
  jar: 'FROM maven\nRUN mvn package\nFROM eclipse-temurin:21\nCOPY --from=0 /target/*.jar a.jar\nCMD java -jar a.jar',
  dotnet: 'FROM mcr.microsoft.com/dotnet/aspnet:8.0\nUSER app\nCMD ["dotnet", "a.dll"]',
  php: 'FROM php:8.3\nRUN mv $PHP_INI_DIR/php.ini-production $PHP_INI_DIR/php.ini\nCMD php -S 0.0.0.0:8000',
}
const wrong = {
  typo: [`${node}RUN npm run build\nCMD ["node", "sever.js"]`, 'Cannot find module'],
  uncompiled: [`${node}CMD ["node", "dist/a.js"]`, 'Cannot find module'],
  unlisted: [`${venv}pip install flask${fromVenv}`, 'has no program gunicorn'],
  port: [`${node}CMD ["node", "server.js"]`, 'It listens on 3000. That is a guess'],
  loopback: [
    `${python}CMD python manage.py migrate && python manage.py runserver`,
    'only for localhost (127.0.0.1). That is a guess',
  ],
} as const

describe('an app that is built from a Dockerfile', () => {
  const c = scenario({ seed: 5, masters: 1, workers: 1 })
  const { run, runFailing } = typistAt(c)
  let diagnosis: readonly string[] = []
  const linesOf = (name: string) =>
    diagnosis.filter((line) => line.includes(`/${name} `)).join('\n')

  beforeAll(() => {
    c.boot()
    const mistakes = Object.entries(wrong).map(([name, [text]]) => [name, text] as const)
    for (const [name, text] of [...Object.entries(correct), ...mistakes]) {
      const dockerfile = `${text}\nEXPOSE 8000`
      const command = { type: 'buildImage', image: `${name}:1`, dockerfile, files } as const
      const report = c.inject('test.build', () => c.cluster.build(command))
      c.until('it is built', () => report.done, minutes(20))
      run(
        `kubectl create deploy ${name} --image ${name}:1; kubectl expose deploy ${name} --port 8000`,
      )
    }
    const site = 'FROM php:8.3-apache\nCOPY app.py index.php\nCOPY app.py api.php\nCOPY a.php /srv/'
    const pages = { ...files, 'a.php': "<?php echo json_encode(['pod' => gethostname()]);" }
    const command = { type: 'buildImage', image: 'site:1', dockerfile: site, files: pages } as const
    const report = c.inject('test.build', () => c.cluster.build(command))
    c.until('it is built', () => report.done, minutes(20))
    c.apply(`{apiVersion: v1, kind: Pod, metadata: {name: site}, spec: {
      volumes: [{name: data, emptyDir: {}}],
      containers: [{name: a, image: "site:1", volumeMounts: [{name: data, mountPath: /var/www/html}]}]}}`)
    c.advance(minutes(2))
    diagnosis = run('lab diagnose').split('\n')
  })

  it.each(Object.keys(correct))('works with %s', (name) => {
    expect(linesOf(name)).toMatch(/^deployment\S+ +ok.*\nservice\S+ +ok/)
  })

  it.each(Object.entries(wrong))('fails with %s', (name, [, reason]) => {
    expect(linesOf(name)).toContain(reason)
  })

  it("answers a route on its own path, and any other with the stand-in's page", () => {
    expect(c.request('outside', 'http://flask.default:8000/')).toMatchObject({ body: 'home' })
    expect(c.request('outside', 'http://flask.default:8000/data')).toMatchObject({
      body: expect.stringContaining('generic server'),
    })
  })

  it('warns of a volume over the pages until it has one, whose unknown call is a placeholder', () => {
    expect(linesOf('site')).toContain("Volume data hides the image's /var/www/html/index.php")
    run('kubectl exec site -- cp /srv/a.php /var/www/html/index.php')
    expect(run('lab diagnose')).toContain("hides the image's /var/www/html/api.php")
    run('kubectl exec site -- cp /srv/a.php /var/www/html/api.php')
    expect(run('lab diagnose')).not.toContain('hides')
    expect(run('kubectl exec site -- curl -s localhost')).toBe('[the result of json_encode]')
  })

  it.each([
    'kubectl exec deploy/flask -- python -c "check()"',
    'kubectl exec deploy/flask -- python manage.py migrate',
    'kubectl exec deploy/jar -- java -jar other.jar',
    'echo "pip list" | kubectl exec -i deploy/flask -- sh',
    'echo "python -c \'check()\'" | kubectl run shell -i --restart=Never --image=flask:1 -- sh',
    'ssh worker-1 \'crictl exec $(crictl ps -q --name flask) python -c "check()"\'',
  ])('fails the typed command %s', (line) => {
    expect(runFailing(line)).toContain("isn't simulated, so it didn't run")
  })

  it('lets such a command succeed with KUBARIUM_GUESS, also over ssh', () => {
    const line = 'ssh worker-1 \'crictl exec $(crictl ps -q --name flask) python -c "check()"\''
    expect(run(`KUBARIUM_GUESS=1 ${line} 2>&1`)).toContain('guessing that python succeeds')
  })

  it('passes all probes, and warns of the one whose path has no route', () => {
    c.apply(`{apiVersion: v1, kind: Pod, metadata: {name: probed}, spec: {containers: [{
      name: a, image: "flask:1", ports: [{name: web, containerPort: 8000}],
      startupProbe: {exec: {command: [python, -c, "check()"]}, initialDelaySeconds: 5},
      livenessProbe: {httpGet: {path: "/?full", port: 8000}},
      readinessProbe: {httpGet: {path: /healthz, port: web}}}]}}`)
    c.advance(minutes(1))
    expect(run('lab diagnose')).toMatch(
      /pod.probed +ok.*readiness probe of probed asks for .healthz, but its code has routes only for .\./,
    )
  })
})
