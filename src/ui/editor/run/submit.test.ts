import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { type AppTarget, appFileName } from '#engine/lab/inspections/charts'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from '#hosts/worker/engine'
import { findNotes } from '#manifest/notes/find-notes'
import { type Manifest, parseManifest } from '#manifest/parse/parse-manifest'
import type { ManifestClient } from '../../commands/manifest/manifest-client'
import { shellHistoryStore } from '../../commands/shell/shell-history'
import { undoLatest } from '../../commands/undo-history'
import { lab as labStore } from '../../kinds/machine/lab-fixture'
import type { Session as PageSession } from '../../session/owners/session'
import { sessionFixture } from '../../session/owners/session-fixture'
import { lastApplyOf } from '../../session/work/last-apply'
import { readApp } from '../app/read-app'
import type { LineSpan } from '../text/text-editor'
import { fetchLiveObjects } from './deletion'
import type { ManifestAction } from './manifest-command'
import { summarizeMessages } from './message-list'
import { parseManifestObjects } from './objects'
import { type SubmitOptions, submit } from './submit'

let engine: Engine
let session: PageSession
/** The last parsed manifest, for a fake `ManifestClient` that runs without a Web Worker. */
let manifest: Manifest
const client = {
  parse: async (text: string) => {
    manifest = parseManifest(text)
    return manifest
  },
  locate: async (locations: readonly { document: number; path: readonly (string | number)[] }[]) =>
    locations.map(({ document, path }) => manifest.locate(document, path)),
  review: async () => [],
} as unknown as ManifestClient

beforeAll(async () => {
  const onFailure = (message: string) => expect.fail(message)
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  engine = new Engine({ spec, speed: 0, onFailure })
  await engine.booted
})
beforeEach(() => {
  const parts = { engine: { lab: engine, transport: engine.transport } }
  session = sessionFixture(labStore([]), parts).session
})
afterAll(() => engine.close())

interface RunOptions extends Partial<Pick<SubmitOptions, 'deleted' | 'signal' | 'onProgress'>> {
  readonly span?: LineSpan
}

async function run(action: ManifestAction, text: string, { span, ...overrides }: RunOptions = {}) {
  const parsed = await parseManifestObjects(client, text, span)
  if (!parsed.ok) expect.fail(JSON.stringify(parsed.messages))
  const { objects, lines } = parsed
  return submit(session, {
    locate: client.locate,
    action,
    objects,
    manifest: { name: 'web.yaml', text, lines },
    signal: new AbortController().signal,
    onProgress: () => {},
    ...overrides,
  })
}

const runForMessages = async (...args: Parameters<typeof run>) =>
  (await run(...args)).messages.map(({ text, range }) =>
    range ? `${range.startLine}: ${text}` : text,
  )

const config = (name: string, a: string) =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  a: ${a}\n`
const stored = async (name: string) => {
  const path = `/api/v1/namespaces/default/configmaps/${name}`
  const { status, body } = await engine.transport.send<{ data?: object }>({ method: 'GET', path })
  return status === 200 ? (body as { data?: object }).data : status
}
/** Advances virtual time so that Undo's requests can complete, then reads the ConfigMap. */
const storedAfterAdvance = async (name: string) => {
  await engine.command([{ type: 'advance', by: '1s' }])
  return stored(name)
}
const lastLine = () => shellHistoryStore(session.page).getState().typedLines.at(-1)

describe('the editor', () => {
  it("runs kubectl on the tab's file and reports the outcome of each object", async () => {
    expect(await runForMessages('apply', config('tea', 'x'))).toEqual(['configmap/tea created'])
    expect(lastLine()).toBe('kubectl apply -f web.yaml')
    const text = `${config('tea', 'x')}---\n${config('milk', 'x')}`
    const seen: number[] = []
    const onProgress = (done: number) => seen.push(done)
    const { messages } = await run('apply', text, { onProgress })
    expect(messages).toMatchObject([
      { tone: 'plain', text: 'configmap/tea unchanged', outcome: 'unchanged' },
      { tone: 'good', subject: { key: '/api/v1/namespaces/default/configmaps/milk' } },
    ])
    expect(seen).toEqual([1, 2])
  })

  it('runs a server-side dry run without storing anything', async () => {
    await run('apply', config('dry', 'x'))
    const { messages, previews } = await run('dry-run', config('dry', 'z'))
    expect(lastLine()).toBe('kubectl apply -f web.yaml --dry-run=server')
    expect(messages[0]).toMatchObject({
      text: 'configmap/dry configured (server dry run)',
      outcome: 'to be configured',
    })
    expect(previews).toMatchObject([{ live: { data: { a: 'x' } }, result: { data: { a: 'z' } } }])
    expect(await stored('dry')).toEqual({ a: 'x' })
  })

  it('applies only the selected documents', async () => {
    const text = ['one', 'two', 'three'].map((name) => config(name, 'x')).join('---\n')
    expect(await runForMessages('apply', text, { span: { first: 10, last: 16 } })).toEqual([
      'configmap/two created',
      'configmap/three created',
    ])
    expect(lastLine()).toBe('sed -n 8,20p web.yaml | kubectl apply -f -')
    expect(await stored('one')).toBe(404)
    const invalid = text.replace('name: two\ndata:\n  a: x', 'name: two\ndata:\n  a: 5')
    expect(await runForMessages('apply', invalid, { span: { first: 9, last: 10 } })).toEqual([
      expect.stringMatching(
        /^13: configmap\/two: .*cannot unmarshal number.* Put the value in quo/,
      ),
    ])
  })

  it('undoes an Apply', async () => {
    await run('apply', config('back', 'x'))
    await run('apply', `${config('back', 'z')}---\n${config('new', 'z')}`)
    undoLatest(session)
    await expect.poll(() => storedAfterAdvance('back')).toEqual({ a: 'x' })
    expect(await stored('new')).toBe(404)
  })

  it('previews a delete, deletes the objects, and recreates them on undo', async () => {
    await run('apply', config('gone', 'x'))
    const text = `${config('gone', 'x')}---\n${config('never', 'x')}`
    const { outcomes, messages } = await run('delete-preview', text)
    expect(messages.map(({ text: one }) => one)).toContain('configmap/never not found')
    const deleted = await fetchLiveObjects(session, outcomes)
    expect([...deleted.keys()]).toEqual(['/api/v1/namespaces/default/configmaps/gone'])
    expect(await stored('gone')).toEqual({ a: 'x' })
    expect(await runForMessages('delete', text, { deleted })).toEqual([
      'configmap/gone deleted',
      'configmap/never not found',
    ])
    expect(lastLine()).toBe('kubectl delete -f web.yaml --wait=false')
    undoLatest(session)
    await expect.poll(() => storedAfterAdvance('gone')).toEqual({ a: 'x' })
  })

  it('stops applying when canceled', async () => {
    const controller = new AbortController()
    const text = Array.from({ length: 30 }, (_, at) => config(`many-${at}`, 'x')).join('---\n')
    const onProgress = (done: number) => done === 3 && controller.abort()
    const [first] = await runForMessages('apply', text, { signal: controller.signal, onProgress })
    expect(first).toMatch(/^Canceled after \d+ of 30 objects\. The rest weren't applied\.$/)
    await engine.command([{ type: 'advance', by: '2s' }])
    expect(await stored('many-29')).toBe(404)
  })
})

const web = (spec: string) =>
  `apiVersion: apps/v1\nkind: Deployment\nmetadata:\n  name: web\nspec:\n  selector: {matchLabels: {app: web}}\n${spec}`
const pods = `  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
        - name: a
          image: nginx
`

describe('a rejected object is reported at its line, with a suggested fix', () => {
  it.each([
    [
      web(`  replica: 2\n${pods}`),
      /^7: deployment.apps\/web: unknown field "spec.replica". Did you mean replicas\?$/,
    ],
    [
      web(`${pods}          imagePullPolcy: Always\n`),
      /^13: .*unknown field "spec.template.spec.containers\[0\].imagePullPolcy". Did you mean imagePullPolicy\?$/,
    ],
    [
      web(`${pods}  volumes: []\n`),
      /unknown field "spec.volumes". Check its indentation, because volumes is a field of spec.template.spec.$/,
    ],
    [web(`${pods}          replicas: 2\n`), /because replicas is a field of spec.$/],
    [web(`  wheels: 4\n${pods}`), /^7: deployment.apps\/web: unknown field "spec.wheels"$/],
    [
      web(`  replicas: '2'\n${pods}`),
      /^7: .*cannot unmarshal string .* of type int32. Remove the quotes.$/,
    ],
    [
      config('x', '1').replace('ConfigMap', 'Confgmap'),
      /^2: x: no matches for kind "Confgmap" in version "v1". Did you mean ConfigMap\?$/,
    ],
    [
      web(pods).replace('apps/v1', 'v1'),
      /^1: web: no matches for kind "Deployment" in version "v1". Use apps\/v1.$/,
    ],
    [
      config('x', 'z').replace('v1', 'example.com/v1').replace('ConfigMap', 'Spaceship'),
      /^2: x: no matches for kind "Spaceship" in version "example.com\/v1"$/,
    ],
    [
      config('x', 'z').replace('name: x', 'generateName: x-'),
      /^4: .*cannot use generate name with apply$/,
    ],
    [config('x', 'z').replace('apiVersion: v1\n', ''), /^1: x: .*apiVersion not set/],
    [
      config('x', 'z').replace('name: x', 'name: x\n  namespace: far'),
      /^5: configmap\/x: namespaces "far" not found$/,
    ],
  ])('%s', async (text, message) => {
    expect(await runForMessages('apply', text)).toEqual([expect.stringMatching(message)])
  })
})

it('applies a repeated key as kubectl does, and has a note on its line', async () => {
  const text = `${config('settings', 'slow')}  a: fast\n---\n${config('second', 'x')}`
  expect(await runForMessages('apply', text)).toEqual([
    'configmap/settings created',
    'configmap/second created',
  ])
  expect(await stored('settings')).toEqual({ a: 'fast' })
  expect(findNotes(parseManifest(text))).toMatchObject([
    { field: 'a', fact: 'is repeated', range: { startLine: 7 } },
  ])
  expect(findNotes(parseManifest('kind: Pod\nkind: Job'))[0]?.sentence).toContain('with ---')
})

it('names a Compose file, and points to kompose', async () => {
  const parsed = await parseManifestObjects(client, 'services:\n  site:\n    image: nginx:1.27\n')
  expect(!parsed.ok && parsed.messages[0]?.text).toMatch(
    /^This is a Docker Compose file\. Kubernetes needs Deployments and Services\. .*kompose/,
  )
})

describe('an app', () => {
  async function applyApp(path: string, target: AppTarget, texts: { [name: string]: string }) {
    const all = Object.entries({ ...texts, [appFileName]: JSON.stringify(target) })
    const files = all.map(([name, data]) => ({ name, data }))
    await engine.command([{ type: 'writeDirectory', path, files }])
    const plan = await readApp(session, client, path)
    const options = {
      action: 'apply',
      signal: new AbortController().signal,
      onProgress() {},
    } as const
    const { messages } = 'messages' in plan ? plan : await submit(session, { ...plan, ...options })
    const lines = messages.map(({ text, range }) =>
      range ? `${range.file}:${range.startLine}: ${text}` : text,
    )
    return { lines, summary: summarizeMessages(messages) }
  }
  const k8s = { kind: 'manifests', path: 'k8s' } as const
  const inNamespace = (name: string, namespace: string) =>
    config(name, 'x').replace('\ndata', `\n  namespace: ${namespace}\ndata`)

  it('is applied by one command, with each error at its file and line', async () => {
    const { lines } = await applyApp('site', k8s, {
      'k8s/a.yaml': `${config('a1', 'x').replace('apiVersion: v1\n', '')}---\n${config('a2', 'x')}`,
      'k8s/b/c.yaml': `${config('c1', 'x')}---\n${config('c2', '5')}`,
      'k8s/d.yml': config('d', 'x'),
    })
    expect(lastLine()).toBe('kubectl apply -R -f site/k8s')
    expect(lines).toEqual([
      expect.stringMatching(/^site\/k8s\/a.yaml:1: a1: .*apiVersion not set/),
      expect.stringMatching(/^site\/k8s\/b\/c.yaml:13: configmap\/c2: .*cannot unmarshal/),
      'configmap/c1 created',
      'configmap/d created',
    ])
  })

  it('is not applied if a file has a syntax error', async () => {
    const { lines } = await applyApp('broken', k8s, {
      'k8s/a.yaml': config('fine', 'x'),
      'k8s/b.yaml': 'kind: Pod\na: b: c',
    })
    expect(lines).toEqual([
      expect.stringMatching(/^broken\/k8s\/b.yaml:2: /),
      'Nothing was applied.',
    ])
  })

  it('gets its own namespace first', async () => {
    const { lines } = await applyApp('late', k8s, {
      'k8s/config.yaml': inNamespace('early', 'late'),
      'k8s/namespace.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata: {name: late}\n',
    })
    expect(lastLine()).toBe('kubectl apply -R -f late/k8s/namespace.yaml -f late/k8s')
    expect(lines).toEqual(['namespace/late created', 'configmap/early created'])
  })

  it('has one error for a missing namespace, and a line that works again in a shell', async () => {
    const path = "-it's $(k8s)"
    const { lines, summary } = await applyApp(
      'odd',
      { ...k8s, path },
      {
        [`${path}/a.yaml`]: inNamespace('a', 'shop'),
        [`${path}/b.yaml`]: inNamespace('b', 'shop'),
      },
    )
    expect(lines).toEqual([
      `odd/${path}/a.yaml:5: namespaces "shop" not found, so 2 objects were refused.`,
    ])
    expect(summary).toBe('2 refused')
    const last = lastApplyOf(session).get()
    expect(last?.errors).toContain('namespaces "shop" not found')
    const line = `kubectl create namespace shop && ${last?.line}`
    const [result] = await engine.command([{ type: 'typeLine', session: 'a', line }])
    expect(result).toMatchObject({ typed: { exitCode: 0 } })
  })

  it("reports a kustomization's error in its patch, and previews unsaved edits", async () => {
    const { lines } = await applyApp(
      'layers',
      { kind: 'kustomization', path: 'dev' },
      {
        'base/kustomization.yaml': 'resources: [all.yaml]',
        'base/all.yaml': `${config('good', 'x')}---\n${config('bad', 'x')}`,
        'dev/kustomization.yaml':
          'namePrefix: dev-\nresources: [../base]\npatches: [{path: p.yaml}]',
        'dev/p.yaml': `${config('bad', 'x')}wheels: 4\n`,
      },
    )
    expect(lastLine()).toBe('kubectl apply -k layers/dev')
    expect(lines).toEqual([
      'layers/dev/p.yaml:7: configmap/dev-bad: unknown field "wheels"',
      'configmap/dev-good created',
    ])
    const edits = [{ path: 'layers/base/all.yaml', text: config('bad', 'x') }]
    const found = await engine.inspect({ kind: 'appManifests', chart: 'layers', edits })
    expect(found).toMatchObject({ built: [{ metadata: { name: 'dev-bad' } }] })
  })
})

it('reports an error when no API server responds', async () => {
  await engine.command([
    { type: 'powerOff', machine: 'master-1' },
    { type: 'advance', by: '15s' },
  ])
  const { messages } = await run('apply', config('tea', 'x'))
  const text = expect.stringMatching(/^tea: The API server didn't respond: .*connection refused/)
  expect(messages).toEqual([{ tone: 'bad', text, outcome: 'unanswered', range: undefined }])
})
