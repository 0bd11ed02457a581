import { expect, it } from 'vitest'
import { parseManifest } from '#manifest/parse/parse-manifest'
import type { FieldRef } from '#manifest/protocol'
import { readDrafts } from '../drafts/read-drafts'
import { indexMatchingFields } from './matching-fields'

const object = (type: string, name: string, rest = '') => {
  const [apiVersion, kind] = type.split(' ')
  return `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}\n---\n`
}
const pod = (spec: string, labels = 'app: web') =>
  object('v1 Pod', `web, labels: {${labels}}`, `spec: {${spec}}`)
const container = (fields: string) => `containers: [{name: web, image: shop/web, ${fields}}]`
const service = (spec: string, name = 'web') => object('v1 Service', name, `spec: {${spec}}`)
const workload = (kind: string, spec: string) => object(`apps/v1 ${kind}`, 'web', `spec: {${spec}}`)
const ingress = (backend: string) =>
  object('networking.k8s.io/v1 Ingress', 'web', `spec: {defaultBackend: {service: {${backend}}}}`)
const policy = (spec: string) =>
  object('networking.k8s.io/v1 NetworkPolicy', 'web', `spec: {${spec}}`)
const keyRef = (name: string, key: string) =>
  container(`env: [{name: A, valueFrom: {secretKeyRef: {name: ${name}, key: ${key}}}}]`)

/** Returns the text with the matching fields at each `«` or `|` marked as `«word»`. */
async function markedFromEach(marked: string): Promise<readonly string[]> {
  const text = marked.replace(/[«»|]/g, '')
  const manifest = parseManifest(text)
  expect(manifest.errors).toEqual([])
  const client = {
    parse: async () => manifest,
    locate: async (fields: readonly FieldRef[]) =>
      fields.map(({ document, path }) => manifest.locate(document, path)),
  }
  const matchingFieldsAt = indexMatchingFields(
    await readDrafts(text, { client, defaultNamespace: 'default' }),
  )
  return [...marked.matchAll(/[«|]/g)].map(({ index }) => {
    const before = marked.slice(0, index).replace(/[«»|]/g, '').split('\n')
    const words = matchingFieldsAt({ line: before.length, column: before.at(-1)!.length + 1 })
    const lines = text.split('\n')
    for (const { line, start, end } of words.toSorted((a, b) => b.start - a.start)) {
      const old = lines[line - 1]!
      lines[line - 1] =
        `${old.slice(0, start - 1)}«${old.slice(start - 1, end - 1)}»${old.slice(end - 1)}`
    }
    return lines.join('\n')
  })
}

it.each(
  Object.entries({
    "a workload's selector": workload(
      'Deployment',
      'selector: {matchLabels: {«app: web»}}, template: {metadata: {labels: {«app: web», tier: web}}}',
    ),
    "a Service's selector, with quotes and CRLF": (
      pod('', '«app: "web"»') + service('selector: {«app: web»}')
    ).replaceAll('\n', '\r\n'),
    "a budget's selector":
      pod('', '«app: web»') +
      object(
        'policy/v1 PodDisruptionBudget',
        'web',
        'spec: {selector: {matchLabels: {«app: web»}}}',
      ),
    "a policy's peer":
      pod('', '«app: web»') +
      policy('ingress: [{from: [{podSelector: {matchLabels: {«app: web»}}}]}]'),
    'an expression':
      pod('', '«app»: web') +
      policy('podSelector: {matchExpressions: [{key: «app», operator: Exists}]}'),
    'a mount': pod(`${container('volumeMounts: [{name: «web»}]')}, volumes: [{name: «web»}]`),
    'a claim template': workload(
      'StatefulSet',
      `template: {spec: {${container('volumeMounts: [{name: «data»}]')}}}, volumeClaimTemplates: [{metadata: {name: «data»}}]`,
    ),
    'a claim':
      pod('volumes: [{name: data, persistentVolumeClaim: {claimName: «data»}}]') +
      object('v1 PersistentVolumeClaim', '«data»'),
    'a storage class':
      object('v1 PersistentVolumeClaim', 'a', 'spec: {storageClassName: «fast»}') +
      object('storage.k8s.io/v1 StorageClass', '«fast»'),
    'a target port':
      pod(container('ports: [{containerPort: «80»}]')) +
      service('selector: {app: web}, ports: [{port: 80, targetPort: «80»}]'),
    'a port without a target':
      pod(container('ports: [{containerPort: «80»}, {containerPort: 80, protocol: UDP}]')) +
      service('selector: {app: web}, ports: [{port: «80»}]'),
    'a named port':
      pod(container('ports: [{name: «http», containerPort: 80}]')) +
      service('selector: {app: web}, ports: [{name: http, port: 80, targetPort: «http»}]'),
    "a probe's port": pod(
      container('ports: [{containerPort: «80»}], readinessProbe: {httpGet: {port: «80»}}'),
    ),
    'a backend': ingress('name: «web»') + service('', '«web»') + pod(''),
    "a backend's port":
      ingress('name: web, port: {number: «80»}') +
      service('ports: [{port: «80»}]') +
      service('ports: [{port: 80}]', 'db'),
    'a key':
      pod(keyRef('db', '«password»')) +
      object('v1 Secret', 'db', 'stringData:\n  «password»: password') +
      object('v1 ConfigMap', 'db', 'data: {password: a}'),
    'a pull secret': pod('imagePullSecrets: [{name: «hub»}]') + object('v1 Secret', '«hub»'),
    "a variable's host":
      pod(container('env: [{name: DB_HOST, value: «db»}]')) +
      service('selector: {app: db}, ports: [{port: 5432}]', '«db»'),
    'a role':
      object(
        'rbac.authorization.k8s.io/v1 RoleBinding',
        'read',
        'roleRef: {kind: Role, name: «read»}',
      ) + object('rbac.authorization.k8s.io/v1 Role', '«read»'),
  }),
)('finds both ends of %s from either end', async (_, marked) => {
  expect(await markedFromEach(marked)).toEqual([marked, marked])
})

it.each(
  Object.entries({
    'a selector that matches only in part': pod('') + service('selector: {|app: web, tier: db}'),
    'another namespace': pod('') + service('selector: {|app: web}', 'web, namespace: shop'),
    'the port of a pod that is not selected':
      pod(container('ports: [{containerPort: |80}]')) +
      service('selector: {app: db}, ports: [{port: 80}]'),
    "another pod's volume":
      pod(container('volumeMounts: [{name: |data}]')) +
      object('v1 Pod', 'db', 'spec: {volumes: [{name: data}]}'),
    'another kind': pod(keyRef('|db', 'a')) + object('v1 ConfigMap', 'db'),
  }),
)('finds no partner in %s', async (_, marked) => {
  expect(await markedFromEach(marked)).toEqual([marked.replace('|', '')])
})
