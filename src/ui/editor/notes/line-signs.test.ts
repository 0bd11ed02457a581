import { expect, it } from 'vitest'
import { parseManifest } from '#manifest/parse/parse-manifest'
import { readDrafts } from '../drafts/read-drafts'
import { isEdited, signsOf, signsToDraw } from './line-signs'

function draftsOf(text: string) {
  const parsed = parseManifest(text)
  return readDrafts(text, {
    client: {
      parse: async () => parsed,
      locate: async (fields) => fields.map(({ document, path }) => parsed.locate(document, path)),
    },
    defaultNamespace: 'default',
  })
}

/** Checks each line's sign against its comment: `kind part container item`, or `…` if it continues one. */
async function expectSigns(text: string): Promise<void> {
  const signs = (await draftsOf(text)).flatMap(signsOf)
  const actual = text.split('\n').map((line, index) => {
    const sign = signs.find((one) => one.line === index + 1)
    const code = line.replace(/ # .*/, '')
    if (!sign) return code
    const { kind, mark } = sign.picture
    const words = [kind, mark.part, mark.container, mark.item].filter(Boolean)
    return `${code} # ${sign.isContinued ? '…' : words.join(' ')}`
  })
  expect(actual.join('\n')).toBe(text)
}

const podSpec = `restartPolicy: OnFailure # pod restartPolicy
nodeSelector: { disk: ssd } # scheduler nodeSelector
initContainers: # pod initContainers
  - name: wait # pod initContainers wait
    image: busybox # pod image wait
containers:
  - name: web
    command: # pod command web
      - nginx # …
    livenessProbe: # pod livenessProbe web
      periodSeconds: 5 # …
    resources:
      limits: { memory: 1Gi } # pod limits web
      requests: # scheduler requests web
        cpu: 1 # scheduler requests web cpu
    ports: # service containerPort web
      - containerPort: 80 # service containerPort web 80
    env: # configuration env web
      - name: MOOD # configuration env web MOOD
        value: calm # …
    volumeMounts:
      - { name: files, mountPath: /a } # configuration volume web files
      - { name: disk, mountPath: /b } # claim volume web disk
      - { name: scratch, mountPath: /c } # pod volume web scratch
volumes:
  - name: files # configuration volume files
    secret: { secretName: files } # …
  - { name: disk, persistentVolumeClaim: { claimName: disk } } # claim volume disk
  - { name: scratch, emptyDir: {} } # pod volume scratch`

it.each([
  ['v1', 'Pod', ['spec']],
  ['apps/v1', 'DaemonSet', ['spec', 'template', 'spec']],
  ['batch/v1', 'CronJob', ['spec', 'jobTemplate', 'spec', 'template', 'spec']],
])("gives a pod's fields the same pictures in a %s %s", (apiVersion, kind, path) => {
  const parents = path.map((key, depth) => `${'  '.repeat(depth)}${key}:`)
  const head = [`apiVersion: ${apiVersion}`, `kind: ${kind}`, 'metadata: { name: a }', ...parents]
  return expectSigns([...head, podSpec.replace(/^/gm, '  '.repeat(path.length))].join('\n'))
})

it("names the items of other kinds' fields", () =>
  expectSigns(`apiVersion: v1
kind: Service
metadata: { name: a }
spec:
  ports: # service ports
    - port: 80 # service port 80
      targetPort: 8080 # service targetPort 80
---
apiVersion: v1
kind: ConfigMap
metadata: { name: a }
data: # configuration data
  app.conf: | # configuration data app.conf
    listen 80
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: a }
spec:
  rules: # wires rules
    - host: a.example # wires rules 0
      http: # …
        paths: # …
          - path: /b # wires paths 0.0
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: a }
spec:
  podSelector: # labels selector
    matchExpressions: [{ key: app, operator: Exists }] # …
  ingress: # wires ingress
    - from: # wires ingress 0
        - podSelector: {} # labels from 0.0
        - podSelector: {} # wires ingress 0
          namespaceSelector: {} # …
---
apiVersion: batch/v1
kind: CronJob
metadata: { name: a, labels: { app: a } }
spec:
  jobTemplate:
    spec:
      template:
        metadata:
          labels: # labels labels
            app: a # …
---
apiVersion: example.com/v1
kind: Service
metadata: { name: a }
spec:
  selector: { app: a }`))

/** Returns a list's items with each key first: as blocks, and then each on one line. */
function spellingsOf(items: readonly (readonly string[])[]): readonly (readonly string[])[] {
  const orders = items[0]!.map((_, at) =>
    items.map((all) => [...all.slice(at), ...all.slice(0, at)]),
  )
  return [
    ...orders.map((order) => order.map((fields) => `- ${fields.join('\n  ')}`)),
    ...orders.map((order) => order.map((fields) => `- { ${fields.join(', ')} }`)),
  ]
}

const serviceHead = 'kind: Service\nspec:\n  ports:'
const podHead = (list: string) => `kind: Pod
spec:
  volumes: [{ name: files, configMap: { name: files } }]
  containers:
  - name: web
    ${list}:`

it.each<[string, string, (n: number) => readonly string[], (n: number) => object]>([
  [
    "a Service's ports",
    serviceHead,
    (n) => [`name: p${n}`, 'protocol: UDP', `port: 8${n}`, 'targetPort: 90', 'appProtocol: dns'],
    (n) => ({ item: `8${n}/UDP` }),
  ],
  [
    "a container's ports",
    podHead('ports'),
    (n) => [`name: p${n}`, 'protocol: TCP', `containerPort: 8${n}`],
    (n) => ({ item: `8${n}` }),
  ],
  ['variables', podHead('env'), (n) => [`name: V${n}`, 'value: a'], (n) => ({ item: `V${n}` })],
  [
    'envFrom',
    podHead('envFrom'),
    (n) => [`prefix: P${n}`, 'configMapRef: { name: files }'],
    (n) => ({ item: `${n}` }),
  ],
  [
    'mounts',
    podHead('volumeMounts'),
    (n) => ['name: files', `mountPath: /etc/${n}`, `subPath: key${n}`],
    (n) => ({ item: 'files', mountPath: `/etc/${n}` }),
  ],
])('gives each item of %s its own picture, in any spelling', async (_, head, fieldsOf, markOf) => {
  const start = `apiVersion: v1\nmetadata: { name: a }\n${head}`
  for (const items of spellingsOf([fieldsOf(0), fieldsOf(1)])) {
    const text = `${start}\n${items.join('\n').replace(/^/gm, '    ')}`
    const signs = (await draftsOf(text))
      .flatMap(signsOf)
      .filter(({ line }) => line > start.split('\n').length)
    const expected = items.flatMap((item, n) => item.split('\n').map(() => markOf(n)))
    expect(
      signs.map(({ picture }) => picture.mark),
      text,
    ).toMatchObject(expected)
  }
})

it('calls a line by its field, or by the name of its item', async () => {
  const drafts = await draftsOf(`apiVersion: v1
kind: Service
metadata: { name: a }
spec:
  selector:
    name: a
  ports:
    - name: http
      port: 80
    - { protocol: UDP, name: dns, port: 53 }
    - { protocol: TCP, port: 53 }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: a }
subjects:
  - name: ada`)
  expect(
    drafts
      .flatMap(signsOf)
      .map(({ subject }) => subject)
      .join(' '),
  ).toBe('selector selector ports http port dns protocol subjects ada')
})

it('draws the signs in and next to the view of a long text, also below a folded block', () => {
  const signs = Array.from({ length: 5000 }, (_, at) => ({ line: at + 1 }))
  const visible = [
    { first: 1, last: 1 },
    { first: 4961, last: 4992 },
  ]
  const lines = signsToDraw(signs, visible).map(({ line }) => line)
  expect(lines).toEqual(expect.arrayContaining([1, 2, 4960, 4961, 4979, 4992, 4993]))
  expect(lines.length).toBeLessThan(200)
})

it('finds the fields that differ from the applied manifest', async () => {
  const text = (replicas: number) =>
    `{ apiVersion: apps/v1, kind: Deployment, metadata: { name: a },
  spec: { replicas: ${replicas},
    strategy: { type: Recreate } } }`
  const [[applied], [edited]] = await Promise.all([draftsOf(text(1)), draftsOf(text(2))])
  const states = (last: unknown) =>
    signsOf(edited!).map((one) => isEdited(one, edited!.manifest!, last))
  expect(states(applied!.manifest)).toEqual([true, false])
  expect(states(undefined)).toEqual([false, false])
})
