import { expect, it } from 'vitest'
import { type DemoFacts, demoStep } from './demo-step'

it.each<[string[], Partial<DemoFacts>, string | undefined]>([
  [[], {}, 'Now break it.'],
  [['master-1'], {}, "Visitors don't need the masters."],
  [['worker-2'], {}, 'worker-2 is off.'],
  [['worker-2'], { readyOn: ['worker-1'] }, 'Kubernetes has detected it.'],
  [['worker-2'], { readyOn: ['worker-1', 'worker-1'] }, 'That was reconciliation.'],
  [['worker-2', 'master-1'], { isApiUp: false }, "Lost pods can't be replaced."],
  [['worker-1', 'worker-2'], {}, "Lost pods can't be replaced."],
  [['worker-2'], { replicas: 0, readyOn: [] }, undefined],
])('with %j off and %j, the title is %s', (off, changes, title) => {
  const machines: DemoFacts['machines'] = ['master-1', 'worker-1', 'worker-2'].map((id) => ({
    id,
    role: id === 'master-1' ? 'master' : 'worker',
    power: off.includes(id) ? 'off' : 'on',
  }))
  const facts = { machines, readyOn: ['worker-1', 'worker-2'], replicas: 2, isApiUp: true }
  expect(demoStep({ ...facts, ...changes })?.title).toBe(title)
})
