import { expect, it } from 'vitest'
import type { Container, Pod, PodSpec } from '#engine/api/generated/core-v1'
import type { ContainerInspection } from '#engine/lab/inspections/inspection'
import { type FigurePart, podFigure } from './pod-figures'
import { podModel } from './pod-model'

interface Given {
  readonly container?: Partial<Container>
  readonly spec?: Partial<PodSpec>
  readonly actual?: Partial<ContainerInspection>
  readonly isHidden?: boolean
}

function figureOf(part: FigurePart, { container, spec, actual, isHidden = false }: Given) {
  const containers = [{ name: 'other' }, { name: 'web', ...container }]
  const pod = { metadata: { name: 'web', uid: '1' }, spec: { containers, ...spec } } as Pod
  const inspected = [{ name: 'web', probes: [], ...actual }]
  const model = podModel(pod, { kind: 'pod', containers: inspected })
  return podFigure(pod, model, { mark: { part, container: 'web' }, isHidden })
}

it.each<[Partial<Container>, string]>([
  [{}, 'entry default'],
  [{ args: ['a b'] }, 'entry "a b"'],
  [{ command: ['own'] }, 'own'],
  [{ command: ['own'], args: ['a'] }, 'own a'],
])('combines %j with the ENTRYPOINT and CMD', (container, process) => {
  const image = { entrypoint: ['entry'], cmd: ['default'], stopSignal: 'SIGTERM' }
  expect(figureOf('command', { container, actual: { image } }).steps?.at(-1)?.text).toBe(process)
})

it("shows a probe's results in order, its latest failure, and what follows", () => {
  const history = { count: 3, successBits: 0b100, lastFailure: 'statuscode: 404' }
  const state = { check: '', periodMicros: 1, streak: 2, passing: false, threshold: 3, history }
  const given: Given = {
    container: { livenessProbe: { httpGet: { path: '/healthz', port: 80 } } },
    actual: { probes: [{ type: 'liveness', ...state }] },
  }
  const [, latest, outcome] = figureOf('livenessProbe', given).steps!
  expect(latest?.results?.map(({ isSuccess }) => isSuccess)).toEqual([true, false, false])
  expect(latest).toMatchObject({ label: '2 failures in a row', note: 'statuscode: 404' })
  expect(outcome).toMatchObject({ text: 'the container is killed and restarted', isAbsent: true })

  const spec = { restartPolicy: 'Never' } as const
  const { steps } = figureOf('livenessProbe', { ...given, spec, isHidden: true })
  expect(steps?.[1]?.note).toBeUndefined()
  expect(steps?.[2]?.text).toContain('not restarted')
})

it("prefers a container's restartPolicy to the pod's", () => {
  const given: Given = {
    container: { restartPolicy: 'OnFailure' },
    spec: { restartPolicy: 'Never' },
  }
  const { value, steps = [] } = figureOf('restartPolicy', given)
  expect([value, steps[0]?.isAbsent, steps[1]?.isAbsent]).toEqual(['OnFailure', true, false])
})

it.each<[PodSpec['restartPolicy'], Partial<Container>, readonly boolean[]]>([
  ['Always', {}, [false, true]],
  ['Never', { restartPolicy: 'Always' }, [true, true]],
])(
  'forecasts the restarts under %s of a failing init container with %j',
  (policy, own, restarts) => {
    const lastState = { terminated: { exitCode: 1 } }
    const state = { waiting: { reason: 'CrashLoopBackOff' } }
    const initContainers = [{ name: 'wait', ...own }]
    const pod = {
      metadata: { name: 'web', uid: '1' },
      spec: { restartPolicy: policy, initContainers, containers: [{ name: 'web' }] },
      status: { initContainerStatuses: [{ name: 'wait', restartCount: 1, state, lastState }] },
    } as unknown as Pod
    const request = { mark: { part: 'restartPolicy' }, isHidden: false } as const
    const { value, steps = [] } = podFigure(pod, podModel(pod), request)
    expect([value, steps.at(-1)?.label]).toEqual([policy, 'wait so far'])
    expect(steps.slice(0, 2).map(({ isAbsent }) => !isAbsent)).toEqual(restarts)
  },
)

it("explains a command that can't be started, also during the back-off", () => {
  const message = 'failed to create containerd task: exec: "nosuch": executable file not found'
  const lastState = { terminated: { exitCode: 128, reason: 'StartError', message } }
  const run = { name: 'web', image: '', imageID: '', ready: false, restartCount: 1, lastState }
  const status: Pod['status'] = { containerStatuses: [run] }
  const pod = {
    metadata: { name: 'web', uid: '1' },
    spec: { containers: [{ name: 'web' }] } as PodSpec,
    status,
  } as Pod
  const { sentence } = podFigure(pod, podModel(pod), { mark: { part: 'command' }, isHidden: false })
  expect(sentence).toBe('exec: "nosuch": executable file not found')
})

it('says that a container ran out of memory, and draws no empty bar for it', () => {
  const lastState = { terminated: { exitCode: 137, reason: 'OOMKilled' } }
  const containers = [{ name: 'web', resources: { limits: { memory: '32Mi' } } }]
  const pod = {
    metadata: { name: 'web', uid: '1' },
    spec: { containers },
    status: { containerStatuses: [{ name: 'web', restartCount: 1, lastState }] },
  } as unknown as Pod
  const figure = podFigure(pod, podModel(pod), { mark: { part: 'limits' }, isHidden: false })
  expect([figure.meters, figure.steps?.at(-1)?.text]).toEqual([undefined, 'OOMKilled'])
})

it('measures use against each limit that is set', () => {
  const container = { resources: { limits: { memory: '32Mi' } } }
  const actual = { usage: { cpu: 5, memory: 2 ** 23 } }
  const { meters } = figureOf('limits', { container, actual })
  expect(meters).toMatchObject([{ text: 'uses 8 MiB of 32 MiB', value: 2 ** 23, max: 2 ** 25 }])
})
