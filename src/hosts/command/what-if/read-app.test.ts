import fs from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { zipSync } from 'fflate'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { defaultSpec, newClusterDefaults } from '#engine/lab/spec/spec'
import { localPool, tier } from '../../../testing/what-if/local-pool'
import { readApp } from './read-app'

let cwd: string
let notes: string[]
beforeEach(() => {
  cwd = fs.realpathSync(fs.mkdtempSync(path.join(os.tmpdir(), 'kubarium-read-app-')))
  notes = []
})
afterEach(() => fs.rmSync(cwd, { recursive: true }))

function write(files: { readonly [name: string]: string | Uint8Array }): void {
  for (const [name, content] of Object.entries(files)) {
    fs.mkdirSync(path.dirname(path.join(cwd, name)), { recursive: true })
    fs.writeFileSync(path.join(cwd, name), content)
  }
}

const read = (arg: string, flags = {}) =>
  readApp([arg], cwd, { ...flags, onNote: (note) => notes.push(note) })
const filesOf = (arg: string) => read(arg).directories[0]?.files.map(({ name }) => name)

async function install(arg: string, flags = {}) {
  const spec = { ...defaultSpec, ...newClusterDefaults, masters: 1, workers: 1 }
  const result = await localPool().run({
    type: 'install',
    spec,
    past: undefined,
    ...read(arg, flags),
  })
  if ('refusal' in result) throw new Error(result.refusal)
  return [...result.refused, ...result.notes]
}

const web = tier('web')
const config = 'apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n'
const monitor = 'apiVersion: example.com/v1\nkind: Monitor\nmetadata: {name: m}\n'
const chart = {
  'chart/Chart.yaml': 'apiVersion: v2\nname: my_shop\nversion: 1.0.0',
  'chart/templates/web.yaml': web,
}
const large = 'x'.repeat(6e6)

it("finds an overlay's base, a chart, and the likely app of a repository", () => {
  write({
    'repo/base/web.yaml': web,
    'repo/base/kustomization.yaml': 'resources: [web.yaml]',
    'repo/prod/kustomization.yaml': 'resources: [../base]',
    'repo/chart/Chart.yaml': 'name: shop',
    'repo/chart/templates/web.yaml': web,
  })
  expect(read('repo/prod').line).toBe('kubectl apply -k repo/prod')
  expect(filesOf('repo/prod')).toContain('base/web.yaml')
  expect(read('repo/chart').line).toBe('helm upgrade --install shop ./shop')
  expect(notes).toEqual([])
  expect(read('repo').leftOut).toEqual([])
  expect(notes).toEqual([expect.stringContaining('You can also name repo/prod, repo/chart.')])
  expect(read('repo', { set: ['a=1'] }).line).toMatch(/^helm .* --set a=1$/)
  expect(() => read('repo/prod', { set: ['a=1'] })).toThrow('need a Helm chart')
})

it.each([
  ['db/a.yaml', 'lacks "kind"', config.replace('kind', 'Kind')],
  ['db/a.yaml', 'syntax error', config.replace('kind', ' kind')],
  ['db/a.yaml', 'syntax error', config.replace('kind:', 'kind')],
  ['db/a.yaml', 'lacks "kind"', ` ${config}`],
  ['a.json', 'syntax error', '{"apiVersion": "v1", "kind": "Pod"'],
  ['a.json', 'is a list', '[{"apiVersion": "v1", "kind": "Pod"}]'],
  ['a.yaml', "isn't text", `${config}\0`],
  ['a.yaml', 'too large', large],
  ['a.yaml.txt', "doesn't end in", config],
  ['web/vendor/a.yaml', 'below vendor', config],
])('names %s, which is left out: %s', (name, reason, text) => {
  write({ 'k8s/web/web.yaml': web, [`k8s/${name}`]: text, 'k8s/ci.yaml': 'on: {kind: a, spec: b}' })
  expect(read('k8s').leftOut).toEqual([expect.stringMatching(`^${name} was left out.*${reason}`)])
})

it('warns of a left-out file that adds to the app, but not of another variant', () => {
  const app = web + tier('db')
  write({ 'k8s/a.yaml': app, 'k8s/b.yaml': `${app}---\n${config}`, 'k8s/c.yaml': monitor })
  expect(filesOf('k8s')).toContain('a.yaml')
  expect(read('k8s').leftOut).toEqual([expect.stringMatching(/^c.yaml was left out/)])
})

it.each(['vendor', '.github', 'node_modules'])(
  'reads legacy comments and large JSON below %s',
  (top) => {
    const json = { apiVersion: 'v1', kind: 'ConfigMap', data: { a: 'x'.repeat(6e5) } }
    write({
      [`${top}/k8s/a.yaml`]: Buffer.from(`# \xcd\xe8\xea\xee\n${config}`, 'latin1'),
      [`${top}/k8s/b.json`]: JSON.stringify(json),
    })
    expect(filesOf(`${top}/k8s`)).toEqual(['a.yaml', 'b.json', '.kubarium-app'])
  },
)

it('reads an archive, and names its links', () => {
  const zip = (name: string, text: string) =>
    zipSync({
      [name]: Buffer.from(text),
      'db.yaml': [Buffer.from('../db.yaml'), { os: 3, attrs: 0o120777 << 16 }],
    })
  write({ 'app.zip': zip('web.yaml', web), 'chart.zip': zip('Chart.yaml', 'name: a') })
  expect(filesOf('app.zip')).toEqual(['web.yaml', '.kubarium-app'])
  expect(read('app.zip').leftOut).toEqual([expect.stringMatching(/^db.yaml .* is a link/)])
  expect(() => read('chart.zip')).toThrow('Its db.yaml is a link')
})

it('installs a chart with its flags, and placeholders for values and kinds', async () => {
  write({
    ...chart,
    'prod.yaml': 'b: x',
    'chart/.helmignore': 'docs/',
    'chart/docs/demo.mp4': large,
    'chart/values.yaml': 'db: {user: me}',
    'chart/values.schema.json': '{"required": ["host"]}',
    'chart/templates/monitor.yaml': monitor,
    'chart/templates/_a.tpl':
      '{{ define "key" }}{{ .Values.key | required "No key" | quote }}{{ end }}',
    'chart/templates/a.yaml': `${config}data:
  a: {{ required "a" .Values.a }}{{ required "b" .Values.b }}
  key: {{ include "key" . }}
  password: {{ with .Values.db }}{{ required "Set it" .password }}{{ end }}
  token: {{ required (printf "%s needs it" .Chart.Name) $.Values.token }}
{{ if not .Values.db.name }}{{ fail "db.name must be set, or db.secret must name one" }}{{ end }}`,
  })
  expect(await install('chart', { set: ['a=x; y'], values: ['prod.yaml'] })).toMatchInlineSnapshot(`
    [
      "The chart requires a value for host. Helm installs nothing without it. The placeholder is a made-up value. Remedy: Set placeholder.",
      "The chart requires a value for key. Helm installs nothing without it. The placeholder is a made-up value. Remedy: Set placeholder.",
      "The chart requires a value for db.password. Helm installs nothing without it. The placeholder is a made-up value. Remedy: Set placeholder.",
      "The chart requires a value for token. Helm installs nothing without it. The placeholder is a made-up value. Remedy: Set placeholder.",
      "The chart requires a value for db.name. Helm installs nothing without it. The placeholder is a made-up value. Remedy: Set placeholder.",
      "No operator here provides example.com. A placeholder CRD stores the objects of Monitor, but they stay inactive. Remedy: Create placeholder.",
      "Monitor m is inactive.",
    ]
  `)
})

it("creates a generator's files, and reads transformers and vendored bases", async () => {
  const container =
    'env: [{name: A, valueFrom: {secretKeyRef: {name: a, key: POSTGRES_PASSWORD}}}],'
  write({
    'k/kustomization.yaml': `bases: [vendor/web]
transformers: [../more]
secretGenerator: [{name: a, envs: [.env], files: [keys/a.pem]}]`,
    'k/.env.sample': 'POSTGRES_PASSWORD=\r\n',
    'k/patch.yaml': '{apiVersion: v1, kind: Service, metadata: {name: web, labels: {a: b}}}',
    'k/forgotten.yaml': config,
    'k/vendor/web/kustomization.yaml': 'resources: [web.yaml]',
    'k/vendor/web/web.yaml': tier('web', {
      container,
      pod: 'volumes: [{name: unused, secret: {secretName: absent}}],',
    }),
    'more/kustomization.yaml': 'resources: [a.yaml]',
    'more/a.yaml':
      '{apiVersion: builtin, kind: PatchTransformer, metadata: {name: a}, path: patch.yaml}',
  })
  const lines = [...read('k').leftOut, ...(await install('k'))]
  expect(lines.map((line) => line.replace(path.basename(cwd), 'top'))).toMatchInlineSnapshot(`
    [
      "The file top/k/.env doesn't exist. A generator of the kustomization reads it. The new file has the sample's values. Remedy: Copy .env.sample.",
      "The file top/k/keys/a.pem doesn't exist. A generator of the kustomization reads it. The new file is empty. Remedy: Create empty file.",
    ]
  `)
})

it('names each object that is refused', async () => {
  write({
    ...chart,
    'chart/templates/api.yaml': tier('api').replace('{labels: {app: api', '{labels: {app: b'),
    'chart/templates/a.yaml': `${config}wheels: 4`,
  })
  expect(await install('chart')).toMatchInlineSnapshot(`
    [
      "ConfigMap a was refused: .wheels: field not declared in schema.",
      "Deployment api was refused: spec.template.metadata.labels: \`selector\` does not match template \`labels\`.",
    ]
  `)
  expect(await install('chart/templates')).toMatchInlineSnapshot(`
    [
      "ConfigMap in templates/a.yaml was refused: strict decoding error: unknown field "wheels".",
      "Deployment api was refused: spec.template.metadata.labels: \`selector\` does not match template \`labels\`.",
    ]
  `)
})
