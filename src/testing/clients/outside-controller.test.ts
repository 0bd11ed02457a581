import { generateKeyPairSync } from 'node:crypto'
import net from 'node:net'
import * as k8s from '@kubernetes/client-node'
import { afterAll, beforeAll, expect, it, vi } from 'vitest'
import { createCertificateRequest } from '#engine/api/pki/certificate-request'
import { subjectFor } from '#engine/api/pki/name'
import { type PrivateKey, parsePrivateKey } from '#engine/api/pki/private-key'
import { type ServedTestCluster, serveCluster } from './served-cluster'

let cluster: ServedTestCluster
const admin = new k8s.KubeConfig()

beforeAll(async () => {
  cluster = await serveCluster()
  admin.loadFromFile(cluster.kubeconfig)
})

afterAll(() => cluster.close())

const namespace = 'default'
const greetings = { group: 'example.com', version: 'v1', namespace, plural: 'greetings' }
const eventually = <T>(check: () => Promise<T>) => vi.waitFor(check, { timeout: 40_000 })
const base64 = (text: string) => Buffer.from(text).toString('base64')

/** A kubeconfig for the same server, with other credentials. */
function configFor(user: Omit<k8s.User, 'name'>): k8s.KubeConfig {
  const config = new k8s.KubeConfig()
  config.loadFromClusterAndUser(admin.getCurrentCluster()!, { name: 'user', ...user })
  return config
}

async function whoAmI(config: k8s.KubeConfig): Promise<string | undefined> {
  const api = config.makeApiClient(k8s.AuthenticationV1Api)
  return (await api.createSelfSubjectReview({ body: {} })).status?.userInfo?.username
}

const installation = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: greetings.example.com }
spec:
  group: example.com
  scope: Namespaced
  names: { kind: Greeting, plural: greetings }
  versions:
    - name: v1
      served: true
      storage: true
      subresources: { status: {} }
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: { type: object, properties: { to: { type: string } } }
            status: { type: object, properties: { configMap: { type: string } } }
---
{ apiVersion: v1, kind: ServiceAccount, metadata: { name: greeter, namespace: default } }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: greeter, namespace: default }
rules:
  - { apiGroups: [example.com], resources: [greetings], verbs: [list, watch] }
  - { apiGroups: [example.com], resources: [greetings/status], verbs: [update] }
  - { apiGroups: [""], resources: [configmaps], verbs: [create] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: { name: greeter, namespace: default }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: Role, name: greeter }
subjects: [{ kind: ServiceAccount, name: greeter }]
`

interface Greeting extends k8s.KubernetesObject {
  spec: { to: string }
}

/** A controller that creates one ConfigMap for each Greeting, and names it in the status. */
function greeter(config: k8s.KubeConfig, errors: unknown[]): k8s.Informer<Greeting> {
  const custom = config.makeApiClient(k8s.CustomObjectsApi)
  const path = `/apis/example.com/v1/namespaces/${namespace}/greetings`
  const list = () => custom.listNamespacedCustomObject(greetings)
  const informer = k8s.makeInformer<Greeting>(config, path, list)
  const reconcile = async (greeting: Greeting) => {
    const { name = '', uid = '' } = greeting.metadata ?? {}
    const ownerReferences = [{ apiVersion: 'example.com/v1', kind: 'Greeting', name, uid }]
    const body = {
      metadata: { name, ownerReferences },
      data: { text: `Hello, ${greeting.spec.to}` },
    }
    await config.makeApiClient(k8s.CoreV1Api).createNamespacedConfigMap({ namespace, body })
    const updated = { ...greeting, status: { configMap: name } }
    await custom.replaceNamespacedCustomObjectStatus({ ...greetings, name, body: updated })
  }
  informer.on('add', (greeting) => reconcile(greeting).catch((error) => errors.push(error)))
  return informer
}

it("runs a controller over TLS, with a ServiceAccount's token, against a custom resource", async () => {
  const objects = k8s.KubernetesObjectApi.makeApiClient(admin)
  for (const object of k8s.loadAllYaml(installation)) await objects.create(object)
  const core = admin.makeApiClient(k8s.CoreV1Api)
  const custom = admin.makeApiClient(k8s.CustomObjectsApi)
  const body = { spec: { audiences: [], expirationSeconds: 86_400 } }
  const request = { name: 'greeter', namespace, body }
  const { token } = (await core.createNamespacedServiceAccountToken(request)).status!
  const config = configFor({ token })
  expect(await whoAmI(config)).toBe('system:serviceaccount:default:greeter')
  await eventually(() => custom.listNamespacedCustomObject(greetings))

  const errors: unknown[] = []
  const informer = greeter(config, errors)
  await informer.start()
  const name = 'first'
  const greeting = { apiVersion: 'example.com/v1', kind: 'Greeting', metadata: { name } }
  await custom.createNamespacedCustomObject({
    ...greetings,
    body: { ...greeting, spec: { to: 'world' } },
  })
  await eventually(async () => {
    const { status } = await custom.getNamespacedCustomObject({ ...greetings, name })
    expect(status).toEqual({ configMap: name })
  })
  await informer.stop()
  expect(errors).toEqual([])
  const readConfigMap = () => core.readNamespacedConfigMap({ name, namespace })
  expect((await readConfigMap()).data).toEqual({ text: 'Hello, world' })

  const secrets = config.makeApiClient(k8s.CoreV1Api).listNamespacedSecret({ namespace })
  await expect(secrets).rejects.toMatchObject({ code: 403 })
  await custom.deleteNamespacedCustomObject({ ...greetings, name })
  await eventually(() => expect(readConfigMap()).rejects.toMatchObject({ code: 404 }))
})

it("authenticates a certificate from the cluster's CA", async () => {
  const { privateKey } = generateKeyPairSync('rsa', { modulusLength: 2048 })
  const key = privateKey.export({ type: 'pkcs8', format: 'pem' }).toString()
  const csr = createCertificateRequest(
    { subject: subjectFor('mira') },
    parsePrivateKey(key) as PrivateKey,
  )
  const api = admin.makeApiClient(k8s.CertificatesV1Api)
  const name = 'mira'
  const signerName = 'kubernetes.io/kube-apiserver-client'
  const spec = { request: base64(csr), signerName, usages: ['client auth'] }
  const created = await api.createCertificateSigningRequest({ body: { metadata: { name }, spec } })
  const status = { conditions: [{ type: 'Approved', status: 'True' }] }
  await api.replaceCertificateSigningRequestApproval({ name, body: { ...created, status } })
  const certData = await eventually(async () => {
    const { status } = await api.readCertificateSigningRequest({ name })
    expect(status?.certificate).toBeDefined()
    return status?.certificate
  })
  expect(await whoAmI(configFor({ certData, keyData: base64(key) }))).toBe('mira')
})

it('takes a request without credentials for the admin only over plain HTTP', async () => {
  expect(await whoAmI(admin)).toBe('kubernetes-admin')
  await expect(whoAmI(configFor({}))).rejects.toMatchObject({
    code: 403,
    body: expect.stringContaining('system:anonymous'),
  })
  await expect(whoAmI(configFor({ token: 'forged' }))).rejects.toMatchObject({ code: 401 })
  const url = `http://127.0.0.1:${cluster.port}/api/v1/secrets`
  expect((await fetch(url)).status).toBe(200)
  expect((await fetch(url, { headers: { authorization: 'Bearer forged' } })).status).toBe(401)
})

it('keeps serving after an empty connection and a broken handshake', async () => {
  for (const bytes of ['', '\x16\x03\x01\x00\x04junk']) {
    const socket = net.connect(cluster.port, '127.0.0.1').end(bytes, 'latin1').resume()
    await new Promise((resolve) => socket.on('error', resolve).on('close', resolve))
  }
  expect(await whoAmI(admin)).toBe('kubernetes-admin')
})
