import { afterAll, assert, beforeAll, expect, it } from 'vitest'
import { withoutHistory } from '#engine/lab/runs/run'
import { defaultSpec } from '#engine/lab/spec/spec'
import { unpackArchive } from '#engine/terminal-tools/helm/chart/archive'
import { Engine } from './engine'

const options = {
  spec: { ...defaultSpec, masters: 1, workers: 1 },
  speed: 0,
  onFailure: assert.fail,
}
const session = new Engine(options)
const files = Object.entries({
  'Chart.yaml': 'apiVersion: v2\nname: tea\nversion: 1.0.0\n',
  'values.yaml': `cups: 1\n${'# A long comment.\n'.repeat(5000)}`,
  'values-prod.yaml': 'cups: 9\n',
  '.helmignore': '*.bak\n',
  'logo.png': '\x89PNG\xff',
  'templates/_names.tpl': '{{ define "name" }}{{ .Release.Name }}{{ end }}',
  'templates/pot.yaml': `apiVersion: v1
kind: ConfigMap
metadata: {name: {{ include "name" . }} }
data: {cups: "{{ .Values.cups }}"}`,
  'charts/milk/Chart.yaml': 'apiVersion: v2\nname: milk\nversion: 1.0.0\n',
  'charts/milk/values.yaml': '',
}).map(([name, data]) => ({ name, data }))

beforeAll(async () => {
  await session.booted
  const results = await session.command([
    { type: 'writeDirectory', path: 'shop', files },
    { type: 'typeLine', session: 'a', line: 'helm install green ./shop --set cups=2' },
  ])
  expect(results).toMatchObject([{ ok: true }, { typed: { stderr: '' } }])
})
afterAll(() => session.close())

async function preview(name: string, text?: string) {
  const file = `shop/${name}`
  const edits = text === undefined ? [] : [{ path: file, text }]
  const found = await session.inspect({ kind: 'chartPreview', chart: 'shop', file, edits })
  assert(found?.kind === 'chartPreview', JSON.stringify(found))
  return found
}

it("previews an upgrade with the release's values, or with the edited values file", async () => {
  const { release, rendered, reusedValues } = await preview('values.yaml')
  expect(release).toMatchObject({ name: 'green', namespace: 'default', isUpgrade: true })
  expect(reusedValues).toEqual(['cups'])
  expect(rendered?.text).toContain('cups: "2"')
  expect((await preview('values-prod.yaml')).rendered?.text).toContain('cups: "9"')
})

it("reads the cluster, but doesn't change the run", async () => {
  const before = await session.run()
  const text = `# {{ (lookup "v1" "ConfigMap" "default" "green").data.cups }}
# {{ .Capabilities.APIVersions.Has "apps/v1/Deployment" }} {{ randAlpha 8 }}`
  const first = await preview('templates/pot.yaml', text)
  expect(first.rendered?.text).toMatch(/^# 2\n# true \w{8}$/)
  expect(await preview('templates/pot.yaml', text)).toEqual(first)
  expect(await session.run()).toEqual(before)
})

it.each([
  ['templates/pot.yaml', '\n{{ nope }}', 2],
  ['templates/pot.yaml', '\n\n{{ fail "no" }}', 3],
  ['templates/pot.yaml', 'a: 1\nb: c: d', undefined],
  ['templates/_names.tpl', '{{ define "name" }}\n{{ .Values.a.b }}{{ end }}', 2],
  ['values.yaml', 'a: 1\nb: c: d', 2],
  ['values-prod.yaml', 'a: 1\nb: c: d', 2],
  ['Chart.yaml', 'a: 1\nb: c: d', 2],
  ['charts/milk/values.yaml', 'a: 1\nb: c: d', 2],
])('locates the error in %s with %j', async (name, text, line) => {
  const { error } = await preview(name, text)
  expect([error?.path, error?.line], error?.message).toEqual([`shop/${name}`, line])
})

it("packs a binary file, but doesn't offer it as text", async () => {
  const packed = await session.inspect({ kind: 'packChart', chart: 'shop', edits: [] })
  assert(packed?.kind === 'packChart')
  expect(unpackArchive(packed.data)).toContainEqual({ name: 'logo.png', data: '\x89PNG\xff' })
  expect(await session.inspect({ kind: 'fileText', path: 'shop/logo.png' })).toBeUndefined()
})

it('writes neither into an existing directory nor outside the new one', async () => {
  const results = await session.command([
    { type: 'writeDirectory', path: 'shop', files: [] },
    { type: 'writeDirectory', path: 'new', files: [{ name: '../x', data: '' }] },
  ])
  expect(results).toMatchObject([{ error: 'shop: File exists' }, { ok: false }])
})

it.each(['with', 'without'])('restores the chart and its release %s the history', async (mode) => {
  const run = await session.run()
  const restore = { ...run, mentions: '' }
  const past = mode === 'with' ? { ...run, restore } : withoutHistory(run, restore)
  const restored = new Engine({ ...options, past })
  expect((await restored.restoreReport())?.problems).toEqual([])
  const request = { kind: 'chartPreview', chart: 'shop', file: '', edits: [] } as const
  expect(await restored.inspect(request)).toEqual(await session.inspect(request))
  expect(await restored.inspect({ kind: 'charts' })).toEqual(
    await session.inspect({ kind: 'charts' }),
  )
  restored.close()
})
