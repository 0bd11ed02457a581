import { expect, it } from 'vitest'
import type { KubeObject } from '#engine/api/object'
import type { ControllerPart } from '#engine/lab/lessons/mark'
import type { LabState } from '#engine/lab/state'
import { controllerFigure } from './controller-figures'

const lab = { time: 20e6, epochMs: Date.UTC(2026, 0, 1) } as LabState
const bounds = { rollingUpdate: { maxSurge: '25%', maxUnavailable: '25%' } }
const template = (restartPolicy: string) => ({ spec: { restartPolicy } })
const jobTemplate = { spec: { parallelism: 2, template: template('Never') } }

it.each<[string, ControllerPart, object, object, RegExp]>([
  ['Deployment', 'strategy', { replicas: 10, strategy: bounds }, {}, /at most 13.*at least 8/],
  ['Deployment', 'strategy', { strategy: { type: 'Recreate' } }, {}, /all old pods end before/],
  [
    'DaemonSet',
    'updateStrategy',
    { updateStrategy: { rollingUpdate: { maxUnavailable: '25%' } } },
    { desiredNumberScheduled: 10 },
    /at most 10.*at least 7/,
  ],
  [
    'StatefulSet',
    'updateStrategy',
    { replicas: 3, ordinals: { start: 5 }, updateStrategy: { rollingUpdate: { partition: 2 } } },
    {},
    /down to web-7/,
  ],
  ['Job', 'backoffLimit', { backoffLimit: 2, template: template('Never') }, {}, /3 failed pods/],
  ['Job', 'backoffLimit', { backoffLimit: 2, template: template('OnFailure') }, {}, /2 restarts/],
  ['CronJob', 'parallelism', { jobTemplate }, {}, /at most 2.*No Job/],
  ['CronJob', 'schedule', { schedule: '* * * * *' }, {}, /due in 40\Ws.*then 1\Wmin later/],
  ['CronJob', 'suspend', { schedule: '* * * * *', suspend: true }, {}, /none while suspended/],
  [
    'PodDisruptionBudget',
    'maxUnavailable',
    { maxUnavailable: 1 },
    { expectedPods: 3, currentHealthy: 2, desiredHealthy: 2, disruptionsAllowed: 0 },
    /2 of 3, needs 2.*0 allowed/,
  ],
])("draws a %s's %s: %j", (...[kind, field, spec, status, expected]) => {
  const object = { kind, metadata: { name: 'web' }, spec, status } as KubeObject
  const figure = controllerFigure(object, field, { pods: [], jobs: [], lab })
  expect(JSON.stringify(figure)).toMatch(expected)
})
