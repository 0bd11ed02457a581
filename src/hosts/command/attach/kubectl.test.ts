import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Status } from '#engine/api/generated/meta-v1'
import { STRATEGIC_MERGE_PATCH } from '#engine/api/patch/patch'
import type { ObjectOutcome } from '#engine/client/connection'
import type { ApiRequest, ApiResponse } from '#engine/client/request'
import type { Transport } from '#engine/client/transport'
import type { AttachedProgramBody } from '#engine/lab/host/attached-program'
import { shellPath } from '#engine/lab/lab'
import { defaultSpec } from '#engine/lab/spec/spec'
import { Engine } from '../../worker/engine'
import { runKubectl } from './kubectl'

const manifest = `
apiVersion: v1
kind: Namespace
metadata: {name: tea}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: pot}
spec:
  selector: {matchLabels: {app: pot}}
  template:
    metadata: {labels: {app: pot}}
    spec:
      containers: [{name: pot, image: 'nginx:1.27'}]
`
const deploymentPath = '/apis/apps/v1/namespaces/tea/deployments/pot'

let session: Engine

/** Returns a response instead of the cluster. Undefined passes the request on. */
type Override = (request: ApiRequest) => ApiResponse | undefined

interface RunOptions extends AttachedProgramBody {
  readonly override?: Override
  /** Hangs up when kubectl prints an error. */
  readonly hangsUp?: boolean
}

function run(line: string, { override, hangsUp, ...body }: RunOptions = {}) {
  const requests: ApiRequest[] = []
  const outcomes: ObjectOutcome[] = []
  let output = ''
  const transport: Transport = {
    async send<T>(request: ApiRequest) {
      requests.push(request)
      return (override?.(request) as ApiResponse<T>) ?? session.transport.send<T>(request)
    },
    watch: (request, sink) => session.transport.watch(request, sink),
    connect: () => expect.unreachable(),
  }
  const request = { method: 'POST', path: shellPath, command: line.split(' '), body } as const
  return new Promise<ApiResponse>((resolve) => {
    const connection = runKubectl(transport, 'tea', request, (frame) => {
      if (frame.type === 'bytes') output += frame.bytes
      if (frame.type === 'outcome') outcomes.push(frame.outcome)
      if (frame.type === 'done') resolve(frame.response)
      if (frame.type === 'bytes' && frame.channel === 2 && hangsUp)
        connection.send({ type: 'hangUp' })
    })
  }).then(({ status, body }) => {
    const writes = requests.filter(({ method }) => method !== 'GET')
    return { status, code: (body as Status).code, output, outcomes, requests, writes }
  })
}

const files = { 'tea.yaml': manifest }

beforeAll(async () => {
  const spec = { ...defaultSpec, masters: 1, workers: 1 }
  session = new Engine({ spec, speed: 10, onFailure: (message) => expect.unreachable(message) })
  await session.booted
  const { output } = await run('kubectl apply -f tea.yaml', { files })
  expect(output).toBe('namespace/tea created\ndeployment.apps/pot created\n')
})
afterAll(() => session.close())

it.each([
  'bash -c id',
  'kubectl',
  'kubectl exec pot -- id',
  'kubectl get secrets',
  'kubectl -n apply proxy',
  'kubectl apply -n tea edit-last-applied deployment/pot',
  'kubectl set env deployment/pot A=b',
])('refuses `%s`', async (line) => {
  expect(await run(line)).toMatchObject({ status: 400, requests: [] })
})

it.each([
  ['kubectl apply -f /etc/hosts', 'does not exist'],
  ['kubectl apply -f http://files.invalid/tea.yaml', 'no network'],
  ['kubectl cordon worker-1 --kubeconfig=/etc/hosts', 'no such file or directory'],
])('has no real files or URLs: `%s`', async (line, error) => {
  expect(await run(line)).toMatchObject({ output: expect.stringContaining(error), writes: [] })
})

it("sends kubectl's field manager to the transport, whatever the server flag", async () => {
  const { writes } = await run('kubectl scale deployment/pot --replicas=1 -s http://other.invalid')
  expect(writes).toMatchObject([{ query: { fieldManager: 'kubectl' } }])
})

describe('a dry run', () => {
  it.each([
    ['kubectl scale deployment/pot --replicas=4', 'configured'],
    ['kubectl set image deployment/pot pot=nginx:1.28', 'configured'],
    ['kubectl rollout restart deployment/pot', 'configured'],
    ['kubectl rollout pause deployment/pot', 'configured'],
    ['kubectl cordon worker-1', 'configured'],
    ['kubectl delete deployment pot', 'deleted'],
    ['kubectl delete deployment pot --wait=false --dry-run=none', 'deleted'],
  ])('of `%s` reports the write and stores nothing', async (line, operation) => {
    const { code, outcomes, writes } = await run(line, { isDryRun: true })
    expect({ code, outcomes }).toMatchObject({ code: 0, outcomes: [{ operation, before: {} }] })
    for (const { method, query, body } of writes) {
      expect(query?.dryRun).toBe('All')
      if (method === 'DELETE') expect(body).toMatchObject({ dryRun: ['All'] })
    }
    const { body } = await session.transport.send({ method: 'GET', path: deploymentPath })
    expect(body).toMatchObject({ metadata: { generation: 1 } })
  })

  it("is in the body of kubectl's own DELETE, where a real API server reads it", async () => {
    const { writes } = await run('kubectl delete deployment pot --dry-run=server')
    expect(writes).toMatchObject([{ body: { dryRun: ['All'] } }])
  })
})

describe('a drain that a budget blocks', () => {
  const pod = { metadata: { name: 'cup', namespace: 'tea' } }
  const override: Override = ({ path }) => {
    if (path === '/api/v1/pods') return { status: 200, body: { metadata: {}, items: [pod] } }
    const body = { kind: 'Status', code: 429, message: 'Cannot evict pod' }
    return path.endsWith('/eviction') ? { status: 429, body } : undefined
  }

  it('fails in a dry run instead of retrying', async () => {
    const result = await run('kubectl drain worker-1 --force', { isDryRun: true, override })
    const outcomes = [{ operation: 'configured' }, { failure: { code: 429 } }]
    expect(result).toMatchObject({ code: 1, outcomes })
  })

  it('ends on a hang-up', async () => {
    const line = 'kubectl drain worker-1 --force --dry-run=server'
    expect(await run(line, { override, hangsUp: true })).toMatchObject({ code: 129 })
  })
})

describe('other API servers', () => {
  const changed = { 'tea.yaml': manifest.replace('1.27', '1.28') }

  it('takes the patch type from the OpenAPI document', async () => {
    const builtIn = await run('kubectl apply -f tea.yaml', { files: changed, isDryRun: true })
    expect(builtIn.writes).toMatchObject([{ contentType: STRATEGIC_MERGE_PATCH }])
    const kind = { group: 'apps', version: 'v1', kind: 'Deployment' }
    const body = { paths: { pot: { patch: { 'x-kubernetes-group-version-kind': kind } } } }
    const override: Override = ({ path }) =>
      path === '/openapi/v3/apis/apps/v1' ? { status: 200, body } : undefined
    const options = { files: changed, isDryRun: true, override }
    const { writes } = await run('kubectl apply -f tea.yaml', options)
    expect(writes).toMatchObject([{ contentType: 'application/merge-patch+json' }])
  })

  it('falls back to unaggregated discovery, and prints warnings', async () => {
    const groups = [{ name: 'apps', versions: [{ version: 'v1' }] }]
    const override: Override = ({ path }) => {
      const headers = { warning: '299 - "old server"' }
      if (path === '/api') return { status: 200, body: { versions: ['v1'] }, headers }
      return path === '/apis' ? { status: 200, body: { groups } } : undefined
    }
    const { output } = await run('kubectl scale deploy/pot --replicas=1', { override })
    expect(output).toBe('Warning: old server\ndeployment.apps/pot scaled\n')
  })
})
