import type { Server } from 'node:http'
import type { AddressInfo } from 'node:net'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Pod } from '#engine/api/generated/core-v1'
import type { LabCommand } from '#engine/lab/commands/commands'
import type { StepSummary } from '#engine/lab/explanations/story'
import { defaultSpec } from '#engine/lab/spec/spec'
import { firstExample } from '../../ui/editor/examples/first'
import { Engine } from '../worker/engine'
import { createHttpApi } from './http-api'

let session: Engine
let server: Server

const settle = (command: LabCommand) => session.command([command, { type: 'settle' }])
const type = (line: string) => settle({ type: 'typeLine', session: 'a', line })

beforeAll(async () => {
  session = new Engine({ spec: { ...defaultSpec, masters: 1 }, speed: 0, onFailure: expect.fail })
  server = createHttpApi(session)
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))
  await settle({ type: 'writeFile', path: 'web.yaml', text: firstExample.yaml })
  await type('kubectl apply -f web.yaml')
})

afterAll(async () => {
  session.close()
  server.closeAllConnections()
  await new Promise((resolve) => server.close(resolve))
})

const get = (route: string) =>
  fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/lab/v1/${route}`)

async function steps(route: string): Promise<readonly StepSummary[]> {
  return ((await (await get(route)).json()) as { steps: StepSummary[] }).steps
}

async function pods(): Promise<readonly Pod[]> {
  const all = (await session.objects(['Pod'])) as readonly Pod[]
  return all.filter(({ metadata }) => metadata.namespace === 'default')
}

const actions = (list: readonly StepSummary[]) =>
  list.map(({ actor, verb, object }) => `${actor} ${verb} ${object.kind}`)

it("follows the user's write, oldest first and unfolded", async () => {
  const followed = await steps('follow?kind=Deployment&namespace=default&name=web')
  expect(followed[0]).toEqual({
    time: expect.any(Number),
    actor: 'user',
    machine: 'outside',
    verb: 'create',
    object: { kind: 'Deployment', namespace: 'default', name: 'web' },
  })
  const times = followed.map(({ time }) => time)
  expect(times).toEqual(times.toSorted((a, b) => a - b))
  expect(actions(followed).filter((action) => action === 'kube-scheduler bind Pod')).toHaveLength(3)
  expect(actions(followed)).toEqual(
    expect.arrayContaining(['kubelet start Pod', 'kube-proxy syncRules Service']),
  )
})

it('traces a pod to the apply, even after its deletion, and its replacement to that', async () => {
  const before = (await pods()).map(({ metadata }) => metadata.name)
  await type(`kubectl delete pod ${before[0]}`)
  expect(actions(await steps(`why?kind=Pod&name=${before[0]}`))).toEqual([
    'user create Deployment',
    'deployment-controller create ReplicaSet',
    'replicaset-controller create Pod',
  ])
  const added = (await pods()).find(({ metadata }) => !before.includes(metadata.name))
  expect(
    actions(await steps(`why?kind=Pod&namespace=default&name=${added?.metadata.name}`)),
  ).toEqual(['user delete Pod', 'replicaset-controller create Pod'])
})

it('follows the latest of several writes', async () => {
  await type('kubectl scale deployment/web --replicas=4')
  const followed = actions(await steps('follow?kind=Deployment&name=web'))
  expect(followed[0]).toBe('user patch Deployment')
  expect(followed.filter((action) => action === 'replicaset-controller create Pod')).toHaveLength(1)
})

it('traces a replacement to the power cut, and follows the fault from its Node', async () => {
  const before = await pods()
  const machine = before[0]?.spec.nodeName as string
  await settle({ type: 'powerOff', machine })
  const names = before.map(({ metadata }) => metadata.name)
  const added = (await pods()).find(({ metadata }) => !names.includes(metadata.name))
  const chain = await steps(`why?kind=Pod&namespace=default&name=${added?.metadata.name}`)
  const object = { kind: 'Node', namespace: '', name: machine }
  expect(chain[0]).toMatchObject({ actor: 'user', verb: 'powerOff', machine, object })
  expect([...new Set(chain.map(({ actor }) => actor))]).toEqual([
    'user',
    'node-controller',
    'taint-eviction-controller',
    'replicaset-controller',
  ])
  expect((await steps(`follow?kind=Node&name=${machine}`))[0]).toEqual(chain[0])
})

it.each([
  ['why?kind=Pod', 400, /"kind" and "name" are required/],
  ['follow?name=web', 400, /"kind" and "name" are required/],
  ['why?kind=Pod&namespace=default&name=absent', 404, /no creation of Pod "default\/absent"/],
  ['follow?kind=Service&name=kubernetes', 404, /no write of the user to Service "kubernetes"/],
])('rejects %s', async (route, status, message) => {
  const response = await get(route)
  expect(response.status).toBe(status)
  expect(((await response.json()) as { message: string }).message).toMatch(message)
})
