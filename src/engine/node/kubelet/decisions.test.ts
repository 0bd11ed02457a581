import { describe, expect, it } from 'vitest'
import type { Container, Pod } from '../../api/generated/core-v1'
import { seconds } from '../../sim/time'
import type { ContainerStatus, PodRuntimeStatus, SandboxStatus } from '../runtime/cri'
import { Backoff, formatGoMillis, formatGoSeconds } from './backoff'
import { containerEnv, expandEnvReferences } from './containers/container-config'
import { nextAttempt } from './lost-container'
import { computePodActions } from './pod-actions'
import { podStatus } from './pod-status'
import type { KubeletPod } from './pod-view'
import { statusPatch } from './status-manager'

const sandbox: SandboxStatus = {
  id: 's1',
  config: {
    uid: 'u',
    name: 'web',
    namespace: 'default',
    attempt: 0,
    hostname: 'web',
    hostNetwork: false,
    hostPorts: [],
    limits: {},
  },
  ready: true,
  ip: '10.244.1.2',
  createdAt: 0,
}

/**
 * Parses container statuses from a string such as `main=running main=exit:1`, in order of creation.
 */
function containers(text: string): ContainerStatus[] {
  return text
    .split(' ')
    .filter(Boolean)
    .map((part, i) => {
      const [name = '', state = ''] = part.split('=')
      const exitCode = Number(state.split(':')[1] ?? 0)
      const config = {
        name,
        image: 'i',
        attempt: 0,
        env: {},
        ports: [],
        files: {},
        annotations: {},
      }
      return {
        id: `c${i}`,
        sandboxId: 's1',
        podUid: 'u',
        config,
        state: state === 'running' ? 'running' : 'exited',
        createdAt: i,
        startedAt: 1,
        finishedAt: state === 'running' ? 0 : 2,
        exitCode,
        reason: exitCode === 0 ? 'Completed' : 'Error',
        message: '',
        imageName: 'i',
        imageId: 'i@1',
      }
    })
}

function view(restartPolicy: string, names: string, runtimeText: string, ready = true): KubeletPod {
  const inits: Container[] = []
  const mains: Container[] = []
  for (const name of names.split(' ')) {
    if (name.startsWith('init')) inits.push({ name, image: 'i' })
    else if (name.startsWith('side')) inits.push({ name, image: 'i', restartPolicy: 'Always' })
    else mains.push({ name, image: 'i' })
  }
  const pod: Pod = {
    metadata: { name: 'web', namespace: 'default', uid: 'u' },
    spec: { restartPolicy, initContainers: inits, containers: mains },
    status: {},
  }
  const runtime: PodRuntimeStatus = {
    sandboxes: [{ ...sandbox, ready }],
    containers: containers(runtimeText),
  }
  const probe = () => ({ started: true, ready: true, unhealthy: undefined })
  return { pod, runtime, probe, waiting: new Map() }
}

const table: readonly [
  policy: string,
  names: string,
  runtime: string,
  phase: string,
  next: string,
][] = [
  ['Always', 'a', '', 'Pending', 'start a'],
  ['Always', 'a', 'a=running', 'Running', ''],
  ['Always', 'a', 'a=exit:0', 'Running', 'start a'],
  ['Always', 'a b', 'a=running', 'Pending', 'start b'],
  ['OnFailure', 'a', 'a=exit:0', 'Succeeded', 'end'],
  ['OnFailure', 'a', 'a=exit:2', 'Running', 'start a'],
  ['Never', 'a', 'a=exit:2', 'Failed', 'end'],
  ['Never', 'a b', 'a=exit:0 b=exit:0', 'Succeeded', 'end'],
  ['Never', 'a b', 'a=exit:1 b=running', 'Running', ''],
  ['Always', 'init1 init2 a', '', 'Pending', 'start init1'],
  ['Always', 'init1 init2 a', 'init1=running', 'Pending', ''],
  ['Always', 'init1 init2 a', 'init1=exit:0', 'Pending', 'start init2'],
  ['Always', 'init1 a', 'init1=exit:1', 'Pending', 'start init1'],
  ['Never', 'init1 a', 'init1=exit:1', 'Failed', 'end'],
  ['Always', 'init1 a', 'init1=exit:0', 'Pending', 'start a'],
  ['Never', 'side a', 'side=running', 'Pending', 'start a'],
  ['Never', 'side a', 'side=running a=exit:0', 'Running', 'end'],
  ['Never', 'side a', 'side=exit:0 a=running', 'Running', 'start side'],
  ['Never', 'side a', 'side=exit:0 a=exit:0', 'Succeeded', 'end'],
]

describe('kubelet decisions', () => {
  it.each(table)('%s [%s] with [%s]: %s, %s', (policy, names, runtime, phase, next) => {
    const podView = view(policy, names, runtime)
    const context = {
      runtime: 'containerd',
      hostIps: ['10.0.0.1'],
      now: 0,
      previous: undefined,
      terminal: false,
    }
    expect(podStatus(podView, context).phase).toBe(phase)
    const actions = computePodActions(podView)
    const start = actions.start.map((c) => c.name).join(' ')
    expect(actions.killPod ? 'end' : start ? `start ${start}` : '').toBe(next)
  })

  it('does not return a pod to Pending when a power loss erased the record of its container', () => {
    const context = {
      runtime: 'containerd',
      hostIps: ['10.0.0.1'],
      now: 0,
      previous: undefined,
      terminal: false,
    }
    const running = podStatus(view('Always', 'a', 'a=running'), context)
    const lost = view('Always', 'a', '', false)
    const after = podStatus(lost, { ...context, previous: running })
    const [status] = after.containerStatuses ?? []
    expect(after.phase).toBe('Running')
    expect(status).toMatchObject({
      restartCount: 1,
      state: { waiting: { reason: 'ContainerCreating' } },
      lastState: { terminated: { reason: 'ContainerStatusUnknown', exitCode: 137 } },
    })
    expect(podStatus(lost, { ...context, previous: after }).containerStatuses).toEqual([status])
    expect(nextAttempt(undefined, running.containerStatuses?.[0])).toBe(1)
    expect(nextAttempt(undefined, status)).toBe(1)
    expect(nextAttempt(undefined, podStatus(lost, context).containerStatuses?.[0])).toBe(0)
  })

  it('creates a new sandbox only if a container has to run again', () => {
    expect(computePodActions(view('Always', 'a', 'a=exit:255', false)).createSandbox).toBe(1)
    expect(computePodActions(view('Never', 'a', 'a=exit:255', false)).killPod).toBe(true)
    expect(computePodActions(view('OnFailure', 'a', 'a=exit:0', false)).killPod).toBe(true)
  })

  it('backs off from 10 s to 5 min, and resets after 10 min', () => {
    const backoff = new Backoff()
    const delays: string[] = []
    let now = 0
    for (let i = 0; i < 8; i++) {
      now += backoff.remaining('k', now, now)
      backoff.next('k', now, now)
      delays.push(formatGoSeconds(backoff.delay('k')))
    }
    expect(delays).toEqual(['10s', '20s', '40s', '1m20s', '2m40s', '5m0s', '5m0s', '5m0s'])
    now += seconds(601)
    expect(backoff.remaining('k', now, now)).toBe(0)
    backoff.next('k', now, now)
    expect(formatGoSeconds(backoff.delay('k'))).toBe('10s')
    expect([
      formatGoMillis(432_100),
      formatGoMillis(1_250_000),
      formatGoMillis(61_000_000),
    ]).toEqual(['432ms', '1.25s', '1m1s'])
  })

  it('patches changed status fields and deletes removed ones', () => {
    const before = { phase: 'Running', podIP: '1', podIPs: [{ ip: '1' }], reason: 'x' }
    expect(statusPatch(before, before)).toBeUndefined()
    expect(statusPatch(before, { phase: 'Running', podIP: '2', podIPs: [{ ip: '2' }] })).toEqual({
      podIP: '2',
      podIPs: [{ ip: '2' }, { ip: '1', $patch: 'delete' }],
      reason: null,
    })
  })

  it('builds the environment of a container', () => {
    const { pod } = view('Always', 'a', '')
    const secretKeyRef = { name: 's', key: 'password' }
    const container: Container = {
      name: 'a',
      env: [
        { name: 'A', value: '1' },
        { name: 'B', value: '$(A)-$$(A)-$(C)' },
        { name: 'P', valueFrom: { secretKeyRef } },
        { name: 'N', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } },
      ],
    }
    const context = {
      podIps: [''],
      runtime: 'containerd',
      hostIps: [''],
      nodeName: 'n',
      services: {},
      allocatable: {},
      readEnvFile: () => undefined,
    }
    const secret = { metadata: { name: 's' }, data: { password: 'w6TDtg==' } }
    const sources = { configMaps: new Map(), secrets: new Map([['s', secret]]) }
    expect(containerEnv(pod, container, sources, context)).toEqual({
      ok: true,
      env: { A: '1', B: '1-$(A)-$(C)', P: 'äö', N: 'web' },
    })
    const none = { configMaps: new Map(), secrets: new Map() }
    expect(containerEnv(pod, container, none, context)).toEqual({
      ok: false,
      error: 'secret "s" not found',
    })
    expect(expandEnvReferences('$(A)', {})).toBe('$(A)')
  })
})
