import { beforeAll, expect, it } from 'vitest'
import { scenario } from '../../../../testing/scenario/scenario'
import { workstationAt } from '../../../../testing/workstation/workstation'
import { seconds } from '../../../sim/time'
import { alignColumns } from '../describers/align-columns'

const lab = scenario({ masters: 1, workers: 1 })
const { type } = workstationAt(lab)

beforeAll(() => {
  lab.boot()
  lab.apply(`
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec: {containers: [{name: web, image: 'nginx:1.27', ports: [{containerPort: 80, name: http}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}
---
apiVersion: v1
kind: Pod
metadata: {name: wrong}
spec: {containers: [{name: a, image: 'nginx:no-such-tag'}]}
`)
  lab.advance(seconds(20))
})

/** Runs `kubectl describe` with the given arguments and returns its output lines, untrimmed. */
const describeLines = (args: string) => type(`kubectl describe ${args}`).stdout.split('\n')

it('describes a Deployment with its spec, status and events', () => {
  const lines = describeLines('deploy web')
  expect(lines).toEqual(
    expect.arrayContaining([
      'Labels:                 app=web',
      'Replicas:               2 desired | 2 updated | 2 total | 2 available | 0 unavailable',
      '    Port:          80/TCP (http)',
      '  Available      True    MinimumReplicasAvailable',
      'OldReplicaSets:  <none>',
    ]),
  )
  expect(lines.at(-2)).toMatch(
    /ScalingReplicaSet .* deployment-controller {2}Scaled up replica set/,
  )
})

it('lists the ready endpoints of a Service', () => {
  const lines = describeLines('svc/web')
  expect(lines).toContain('TargetPort:               http/TCP')
  expect(lines.find((line) => line.startsWith('Endpoints:'))).toMatch(
    /^Endpoints: {16}10\.\S+:80,10\.\S+:80$/,
  )
})

it('shows why a pod is not running', () => {
  const lines = describeLines('pod wrong')
  expect(lines.join('\n')).toMatch(/Reason: +(ErrImagePull|ImagePullBackOff)/)
  expect(lines.some((line) => line.includes('spec.containers{a}: Failed to pull image'))).toBe(true)
})

it('matches a name prefix, and omits events for the matching objects', () => {
  const text = type('kubectl describe pod web').stdout
  expect(text.match(/^Name: +web-/gm)).toHaveLength(2)
  expect(text).not.toContain('Events:')
  expect(type('kubectl describe pod nobody')).toEqual({
    stdout: '',
    stderr: 'Error from server (NotFound): pods "nobody" not found\n',
    exitCode: 1,
  })
})

it('aligns each block of tabbed lines separately', () => {
  expect(alignColumns('a:\tb\nlong name:\tc\nplain\nd:\te\n')).toBe(
    ['a:          b', 'long name:  c', 'plain', 'd:  e', ''].join('\n'),
  )
  expect(alignColumns('x\ty\tz\nlonger\t\tw\n')).toBe('x       y  z\nlonger     w\n')
})
