import { expect, test } from 'vitest'
import { scenario } from '../../../testing/scenario/scenario'
import type { ConnectionFrame } from '../../client/connection'
import { shellPath } from '../../lab/lab'
import { seconds } from '../../sim/time'

test('a single program runs on the laptop, and its output and exit code are sent back', () => {
  const lab = scenario({ workers: 1 })
  lab.boot()
  const { cluster } = lab
  const framesOf = (command: readonly string[]) => {
    const frames: ConnectionFrame[] = []
    cluster.sim.inject('test.run', () => {
      cluster.connect({ method: 'POST', path: shellPath, command }, (frame) => frames.push(frame))
    })
    lab.advance(seconds(2))
    return frames
  }
  const done = (code: number) => ({
    type: 'done',
    response: { status: 200, body: { kind: 'Status', code }, action: expect.any(Number) },
  })
  expect(framesOf(['kubectl', 'create', 'deployment', 'web', '--image=nginx'])).toEqual([
    { type: 'open' },
    { type: 'bytes', channel: 1, bytes: 'deployment.apps/web created\n' },
    done(0),
  ])
  expect(framesOf(['kubectl', 'scale', 'deployment/api', '--replicas=2'])).toEqual([
    { type: 'open' },
    {
      type: 'bytes',
      channel: 2,
      bytes: 'Error from server (NotFound): deployments.apps "api" not found\n',
    },
    done(1),
  ])
  expect(framesOf(['kubectk'])).toContainEqual(done(127))
})

test('kubectl reports an outcome for each object of a manifest, also in a pipeline', () => {
  const lab = scenario({ masters: 1, workers: 1 })
  lab.boot()
  const config = (name: string, data: string) =>
    `apiVersion: v1\nkind: ConfigMap\nmetadata: {name: ${name}}\ndata: ${data}\n`
  const outcomes = (line: string, text: string) => {
    const frames: ConnectionFrame[] = []
    lab.cluster.sim.inject('test.run', () => {
      const command = ['bash', '-c', line]
      const body = { files: { 'tea.yaml': text } }
      const request = { method: 'POST', path: shellPath, command, body } as const
      lab.cluster.connect(request, (frame) => frames.push(frame))
    })
    lab.advance(seconds(2))
    return frames.flatMap((frame) => (frame.type === 'outcome' ? frame.outcome : []))
  }
  const path = '/api/v1/namespaces/default/configmaps/tea'
  const identity = { index: 0, name: 'configmap/tea', path }
  const green = config('tea', '{leaf: green}')
  expect(outcomes('kubectl apply -f tea.yaml', green)).toEqual([
    {
      ...identity,
      operation: 'created',
      after: expect.objectContaining({ data: { leaf: 'green' } }),
    },
  ])
  const black = `${config('tea', '{leaf: black}')}---\n${config('milk', '{fat: 3}')}---\nkind: Cup\n`
  expect(outcomes('sed -n 1,99p tea.yaml | kubectl apply -f -', black)).toMatchObject([
    { index: 2, failure: { message: expect.stringContaining('apiVersion not set') } },
    {
      ...identity,
      operation: 'configured',
      before: { data: { leaf: 'green' } },
      after: { data: { leaf: 'black' } },
    },
    {
      index: 1,
      name: 'configmap/milk',
      failure: { message: expect.stringContaining('json: cannot unmarshal number into') },
    },
  ])
  const deleted = { ...identity, operation: 'deleted' }
  expect(outcomes('kubectl delete -f tea.yaml --wait=false', green)).toEqual([deleted])
  expect(outcomes('kubectl delete -f tea.yaml --wait=false', green)).toMatchObject([
    { ...identity, failure: { reason: 'NotFound' } },
  ])
})
