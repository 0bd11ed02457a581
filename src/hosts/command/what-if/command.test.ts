import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { localPool, tier } from '../../../testing/what-if/local-pool'
import { whatIfCommand } from './command'

let cwd: string
beforeEach(() => {
  cwd = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-what-if-')))
})
afterEach(() => {
  fs.rmSync(cwd, { recursive: true })
  vi.restoreAllMocks()
})

function write(files: { readonly [name: string]: string | Buffer }): void {
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true })
    fs.writeFileSync(path.join(cwd, name), content)
  }
}

async function run(line: string) {
  const output = { log: '', error: '' }
  for (const name of ['log', 'error'] as const) {
    vi.spyOn(console, name).mockImplementation((text) => {
      output[name] += text
    })
  }
  const code = await whatIfCommand(
    [...line.split(' '), '--masters=1', '--no-fixes'],
    cwd,
    localPool,
  )
  return { code, ...output }
}

const custom = (apiVersion: string, kind: string) =>
  `\n---\napiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: db}\n`
const web = tier('web', { service: 'type: NodePort,' })

it('applies remedies, reads UTF-16, and exits with 1 for a longer outage than allowed', async () => {
  const text = web
    .replaceAll('{name: web}', '{name: web, namespace: shop}')
    .replaceAll('\n', '\r\n')
  write({ 'k8s/WEB.YML': Buffer.from(`\ufeff${text}`, 'utf16le') })
  const { code, log, error } = await run('k8s --only delete-pod --max-outage 1s --json')
  expect(JSON.parse(log)).toMatchObject({
    experiments: [
      { id: 'delete-pod/shop/Deployment/web', recovered: true, finished: true, lostData: [] },
    ],
    notes: [expect.stringMatching(/shop.* Remedy: /)],
  })
  expect([code, error]).toEqual([
    1,
    'Worse than --max-outage allows: delete-pod/shop/Deployment/web',
  ])
  expect((await run('k8s --only delete-pod --max-outage 1m --json')).log).toBe(log)
})

it('keeps the ids, fields and verdicts of the report that 719c7fdf printed', async () => {
  const saved = path.join(import.meta.dirname, '../../../testing/stored/testdata/719c7fdf/what-if')
  await fs.promises.cp(saved, cwd, { recursive: true })
  const report = JSON.parse(fs.readFileSync(path.join(saved, 'report.json'), 'utf8'))
  const verdicts = report.experiments.map((experiment: { [field: string]: unknown }) => {
    const { id, recovered, finished, lostData } = experiment
    const fields = Object.keys(experiment).map((field) => [field, expect.anything()])
    return { ...Object.fromEntries(fields), id, recovered, finished, lostData }
  })
  const { log } = await run('recipes.yaml --only delete-pod --json')
  expect(JSON.parse(log)).toMatchObject({ ...report, experiments: verdicts })
})

it.each([
  ['a missing file', undefined, "Can't read app.yaml. It doesn't exist."],
  ['text without a manifest', 'hello', 'It has no manifest'],
  ['a Compose file', 'services:\n  web:\n    image: nginx\n', 'Docker Compose'],
  ['a syntax error', `${web}---\napiVersion: v1\nkind: Pod\nmetadata: [\n`, 'error parsing'],
  [
    'a refused workload',
    web.replace(/replicas: (\d+)/, 'replicas: "$1"'),
    /^Deployment .* was refused.*\nSimulated visits .* The app has no pods, so nothing was tested\.$/,
  ],
  [
    'a no-break space',
    `apiVersion:\u00a0v1\nkind: ConfigMap\nmetadata: {name: a}\n---\n${web}`,
    /mapping values are not allowed.*\napp.yaml: Replace the no-break space \(U\+00A0\) on line 1 /,
  ],
  ['only no-break spaces', 'apiVersion:\u00a0v1\nkind:\u00a0Pod\n', /U\+00A0\) on line 1 /],
  ['an app without a Service', web.split('---')[1], 'The app has no Service'],
  [
    'an app that fails already',
    web.replace('acme/web:1', 'nginx:nope'),
    /fail before any fault.*The registry has no image nginx:nope/,
  ],
])('exits with 2 for %s', async (_, text, message) => {
  if (text) write({ 'app.yaml': text })
  expect(await run('app.yaml')).toEqual({ code: 2, log: '', error: expect.stringMatching(message) })
})

it.each([
  ['api', 1],
  ['grafana', 0],
])('gates the Service %s, which no visit reaches, with the exit code %d', async (name, code) => {
  write({ 'app.yaml': web + tier(name) })
  const only = `--only delete-pod/default/Deployment/${name}`
  expect(await run(`app.yaml ${only} --max-outage 0 --json`)).toMatchObject({ code })
})

it.each([
  ['a file was left out', tier('api').replaceAll('kind', 'Kind'), 'api.yaml'],
  ['an object was refused', tier('api', { replicas: -1 }), 'Deployment'],
  ['a built-in kind is misspelled', custom('apps/v1', 'Deploymnt'), 'Deploymnt db was refused'],
  ['a Rollout is inactive', custom('argoproj.io/v1alpha1', 'Rollout'), '--ignore-kind Rollout'],
])("doesn't pass the gate if %s", async (_, text, name) => {
  write({ 'k8s/web.yaml': web, 'k8s/api.yaml': text })
  expect(await run('k8s --max-outage 1h --ignore-kind Deploymnt')).toMatchObject({
    code: 2,
    error: expect.stringContaining(name),
  })
})

it('tests a chart without its operators, hosts and dependencies, and names them', async () => {
  const hosts = ['db-rw', 'pg.shared.svc', 'pg.example.com']
  write({
    'shop/Chart.yaml': `{apiVersion: v2, name: shop, version: 1.0.0,
      dependencies: [{name: redis, alias: cache, version: 2.x.x, condition: cache.enabled}]}`,
    'shop/values.yaml': 'cache: {enabled: false}',
    'shop/templates/all.yaml': `# {{ required "Set it" (.Values.license | default dict).id }}
${tier('web', {
  container: `resources: {limits: {nvidia.com/gpu: 1}}, volumeMounts: [{name: a, mountPath: /a}],
        env: [${hosts.map((host, at) => `{name: DB${at}_URL, value: "postgres://${host}"}`)}],`,
  pod: `runtimeClassName: nvidia, volumes: [{name: a, nfs: {server: nas.lan, path: /a}}],
        initContainers: [{name: wait, image: busybox, command: [sh, -c, "until nc -z db-rw 5432; do sleep 1; done"]}],`,
})}`,
    'shop/templates/db.yaml':
      custom('postgresql.cnpg.io/v1', 'Cluster') + custom('monitoring.coreos.com/v1', 'PodMonitor'),
  })
  const line = 'shop --only delete-pod --max-outage 1h --ignore-kind cluster'
  const { code, log, error } = await run(line)
  expect([code, error]).toEqual([0, ''])
  expect(log).toMatch(/assumed to work: db-rw, pg, and pg.example.com.*PodMonitor db is inactive/s)
  expect(log).not.toContain('Apply with kubectl')
  expect((await run(`${line} --set cache.enabled=true`)).error).toContain('cache is enabled')
})

it.each(['app.yaml --only fire', 'app.yaml --max-outage soon', '--json'])('refuses %s', (line) =>
  expect(run(line)).rejects.toMatchObject({ name: 'UsageError' }),
)
