import { expect, it, vi } from 'vitest'
import type { ConfigMap, Pod, PodSpec } from '#engine/api/generated/core-v1'
import { bytesOf } from '#engine/std/bytes'
import { type ConfigurationInput, configurationModel, excerpt } from './configuration-model'

const style = { metadata: { name: 'style' }, data: { color: 'green', size: 'S' } } as ConfigMap
const color = { name: 'COLOR', valueFrom: { configMapKeyRef: { name: 'style', key: 'color' } } }
const specOf = (container: object): PodSpec => ({ containers: [{ name: 'web', ...container }] })

function podWith(env: { [name: string]: string }, spec = specOf({ env: [color] })) {
  const containers = [{ name: 'web', isRunning: true, env, mounts: [] }]
  const kubelet = { copies: [{ kind: 'ConfigMap', object: style, isFrozen: false }] } as const
  const pod = { metadata: { name: 'shop' }, spec } as Pod
  return { pod, inspection: { kind: 'configuration', containers, kubelet } as const }
}

const draw = (input: Omit<ConfigurationInput, 'lookup'>) =>
  configurationModel({
    ...input,
    lookup: ({ name }) => (name === 'style' ? style : 'missing'),
  }).map(({ value, lines }) => [
    value,
    ...lines.map((line) => `${line.pods.length} ${line.use.place}=${line.value} ${line.outlook}`),
  ])

it('joins the pods that have the same, puts outdated ones first, and lists unused keys', () => {
  const pods = ['green', 'purple', 'purple'].map((COLOR) => podWith({ COLOR }))
  expect(draw({ source: { kind: 'ConfigMap', name: 'style' }, pods })).toEqual([
    ['green', '2 COLOR=purple restart', '1 COLOR=green current'],
    ['S'],
  ])
})

it("tells envFrom's removed keys from a Service's variables, and notices an override", () => {
  const spec = specOf({
    envFrom: [{ configMapRef: { name: 'style' } }],
    env: [{ name: 'size', value: 'L' }],
  })
  const env = { color: 'green', size: 'L', OLD_PORT: '1', DB_SERVICE_HOST: 'ip', DB_PORT: '2' }
  expect(draw({ pods: [podWith(env, spec)] })).toEqual([
    [undefined, '1 OLD_PORT=1 restart'],
    ['green', '1 color=green current'],
    ['S', '1 size=undefined overridden'],
    [undefined, '1 size=L fixed'],
  ])
})

it("shows a template's marked variable before any pod has it", () => {
  const template = specOf({ env: [color, { name: 'NEW', value: '1' }] })
  const pods = [podWith({ COLOR: 'green' })]
  expect(draw({ template, pods, mark: { part: 'env', item: 'NEW' } })).toEqual([
    [undefined, '0 NEW=undefined noPod'],
    ['green', '1 COLOR=green current'],
  ])
})

it('shortens a long value around its first difference', () => {
  const fileOf = (port: number) =>
    `# The proxy's settings\nserver {\n  listen ${port};\n  root /srv/www;\n}`
  expect(excerpt(fileOf(80), fileOf(90))).toBe('…  listen 80;↵  root /srv…')
  expect(excerpt(fileOf(80), undefined)).toBe("# The proxy's settings↵s…")
})

it('cuts no emoji in two', () => {
  const start = 'a'.repeat(23)
  expect(excerpt(bytesOf(`${start}😀b`), undefined)).toBe(`${start}…`)
  const [one, other] = ['a1', 'a2'].map((end) => bytesOf('😀'.repeat(12) + end))
  expect(excerpt(one!, other)).toBe(`…${'😀'.repeat(6)}a1`)
})

it('marks only one of two mounts of a volume', () => {
  const volumeMounts = ['color', 'size'].map((subPath) => {
    return { name: 'files', subPath, mountPath: `/etc/${subPath}` }
  })
  const volumes = [{ name: 'files', configMap: { name: 'style' } }]
  const groups = configurationModel({
    template: { ...specOf({ volumeMounts }), volumes },
    pods: [],
    lookup: () => style,
    mark: { part: 'volume', item: 'files', mountPath: '/etc/size' },
  })
  expect(groups.filter(({ isLit }) => isLit).map(({ value }) => value)).toEqual(['S'])
})

it('reads a value no more often if there are more keys or more replicas', () => {
  const readsOf = (keys: number, replicas: number) => {
    const values = Object.fromEntries(Array.from({ length: keys }, (_, at) => [`K${at}`, 'new']))
    const read = vi.fn(() => 'new')
    const data = Object.defineProperty({ ...values }, 'K0', { get: read })
    const spec = specOf({ envFrom: [{ configMapRef: { name: 'style' } }] })
    const pods = Array.from({ length: replicas }, () => podWith(values, spec))
    configurationModel({ pods, lookup: () => ({ ...style, data }) })
    return read.mock.calls.length
  }
  expect(readsOf(50, 10)).toBe(readsOf(1, 1))
})
