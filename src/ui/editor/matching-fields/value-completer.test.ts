import { expect, it, vi } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { valueCompleter } from './value-completer'

const otherTab = `apiVersion: v1
kind: ConfigMap
metadata: {name: settings}
data: {color: blue}
---
not: [parsed
---
apiVersion: v1
kind: Pod
metadata: {name: web, labels: {app: web, version: "1"}}
spec:
  containers: [{name: web, image: "nginx:1.27", ports: [{name: http, containerPort: 8080}]}]
`
const liveObject = (kind: string, name: string, namespace?: string, fields = {}): KubeObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace },
  ...fields,
})
const live = [
  liveObject('ConfigMap', 'settings', 'default', { data: { removed: '' } }),
  liveObject('ConfigMap', 'applied', 'default'),
  liveObject('ConfigMap', 'elsewhere', 'shop'),
  liveObject('Secret', 'db', 'default', { data: { password: 'c2VjcmV0' } }),
  liveObject('Service', 'db', 'default', { spec: { ports: [{ name: 'sql', port: 5432 }] } }),
  liveObject('StorageClass', 'standard'),
  liveObject('IngressClass', 'nginx'),
]
const readContext = () => ({ otherTexts: [otherTab], live, defaultNamespace: 'default' })

const spec = (kind: string, lines: string, apiVersion = 'v1') =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: new}\nspec:\n  ${lines}`
const container = (lines: string) => spec('Pod', `containers:\n  - name: main\n    ${lines}`)
const variable = (source: string) =>
  container(`env:\n    - name: A\n      valueFrom:\n        ${source}`)
const ingress = (lines: string) => spec('Ingress', lines, 'networking.k8s.io/v1')

/** Completes at `|`, or else at the end. */
function complete(marked: string, completer = valueCompleter({ parse }, readContext)) {
  const before = marked.split('|')[0]!.split('\n')
  return completer(marked.replace('|', ''), {
    line: before.length,
    column: before.at(-1)!.length + 1,
  })
}

async function parse(text: string) {
  return parseManifest(text)
}

it.each([
  [variable('configMapKeyRef:\n          name: '), ['settings', 'applied']],
  [variable('configMapKeyRef:\n          name: "se'), ['settings']],
  [variable('configMapKeyRef: {name: settings, key: |}'), ['color']],
  [variable('secretKeyRef:\n          key: |\n          name:'), ['password']],
  [variable('configMapKeyRef: {name: |}').replace('new', 'new, namespace: shop'), ['elsewhere']],
  [container('env:\n    - name: DB_HOST\n      value: '), ['db']],
  [container('env:\n    - name: COLOR\n      value: '), []],
  [container('volumeMounts:\n    - name: |\n  volumes: [{name: data}]'), ['data']],
  [container('volumeMounts: [{name: data}]\n  volumes:\n  - name: '), ['data']],
  [
    container('resources:\n      limits:\n        cpu: 1\n        '),
    ['memory: ', 'ephemeral-storage: '],
  ],
  [container('resources:\n      requests:\n        memory: 1'), ['128Mi', '1Gi']],
  [container('image: nginx:'), ['nginx:1.27']],
  [container('image: postgre'), expect.arrayContaining(['postgres', 'bitnami/postgresql'])],
  [container('image: my-app'), []],
  [container('# image: '), []],
  [spec('Service', 'selector:\n    '), ['app: web', 'version: "1"']],
  [spec('Service', 'selector:\n    app: web\n    ve'), ['version: "1"']],
  [spec('Service', 'selector: {version: |}'), ['"1"']],
  [spec('Service', 'selector: {app: web}\n  ports:\n  - targetPort: '), ['http', '8080']],
  [
    spec(
      'Deployment',
      'selector: {matchLabels: {app: api}}\n  template: {metadata: {labels: {|}}}',
      'apps/v1',
    ),
    ['app: api'],
  ],
  [spec('PersistentVolumeClaim', 'storageClassName: '), ['standard']],
  [spec('PersistentVolumeClaim', 'resources:\n    requests:\n      st'), ['storage: ']],
  [spec('PersistentVolumeClaim', 'resources: {requests: {storage: |}}'), ['1Gi', '5Gi', '10Gi']],
  [ingress('ingressClassName: '), ['nginx']],
  [ingress('defaultBackend: {service: {name: db, port: {number: |}}}'), ['5432']],
  [ingress('defaultBackend: {service: {name: db, port: {name: |}}}'), ['sql']],
])('completes %j', async (marked, expected) => {
  const { values = [] } = (await complete(marked)) ?? {}
  expect(values.map(({ text }) => text)).toEqual(expected)
})

it('replaces the whole word inside its quotes, and parses only the document that changed', async () => {
  const client = { parse: vi.fn(parse) }
  const completer = valueCompleter(client, readContext)
  await complete(container('image: '), completer)
  client.parse.mockClear()
  expect(await complete(spec('Service', 'selector: {version: "|2"}'), completer)).toEqual({
    word: { line: 5, start: 24, end: 25 },
    values: [{ text: '1', detail: 'Pod web' }],
  })
  expect(client.parse).toHaveBeenCalledTimes(1)
})
