import { expect, it } from 'vitest'
import { parseManifest } from '../../commands/manifest/parse-manifest'
import { readDrafts } from '../drafts/read-drafts'
import { isEdited, signsOf } from './line-signs'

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
apiVersion: example.com/v1
kind: Service
metadata: { name: a }
spec:
  selector: { app: a }`))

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
