import { expect, it } from 'vitest'
import { alarmTexts } from './alarms'
import type { Entry } from './diagnosis'
import type { Fate } from './workload-causes'

const off = (id: string): Entry => ({
  id: `machine/${id}`,
  type: 'machine',
  state: 'stuck',
  cause: { type: 'off', machine: id, isNodeReady: false },
  source: { type: 'machine', machine: id },
})

function deployment(name: string, verdict: Partial<Entry>): Entry {
  const object = { kind: 'Deployment', namespace: 'default', name }
  const counts = { wanted: 3, ready: 2, starting: 1, lost: 0 }
  return { id: `deployment/${name}`, type: 'workload', state: 'stuck', object, counts, ...verdict }
}

const plane = (verdict: Partial<Entry>): Entry => ({
  id: 'control-plane',
  type: 'control-plane',
  state: 'ok',
  ...verdict,
})
const mastersOff = plane({ state: 'stuck', cause: { type: 'mastersOff', count: 3 } })
const starting = deployment('web', { state: 'waiting', cause: { type: 'starting', pod: 'web-1' } })
const badImage = (name: string) =>
  deployment(name, { cause: { type: 'image', image: 'ngnix', problem: 'absent' } })
const figures = { count: 1, wanted: 3, machines: ['worker-1'], isRunning: false }
const lost = deployment('web', {
  state: 'waiting',
  cause: { type: 'podsLost', ...figures, fate: 'replaced' },
  source: { type: 'machine', machine: 'worker-1' },
  wait: { type: 'podEviction', until: 250_000_000 },
})
const only = ({ fate }: { fate: Fate }): Entry => ({
  ...lost,
  cause: { type: 'podsLost', ...figures, wanted: 1, fate },
  wait: { type: 'controller' },
})

it.each<[string, Entry[], string]>([
  ['nothing for pods that start', [plane({}), starting], ''],
  [
    'that nothing is ready while the last lost pod is left',
    [
      deployment('web', {
        counts: { wanted: 3, ready: 0, starting: 2, lost: 1 },
        cause: { type: 'podsLost', ...figures, fate: 'noWorker' },
      }),
    ],
    "web can't heal yet, and no pod is ready. 1 pod is lost on worker-1. No other worker can run a replacement.",
  ],
  ['machines together', [off('worker-1'), off('worker-2')], 'worker-1 and worker-2 are off.'],
  [
    'what becomes of lost pods',
    [off('worker-1'), lost],
    'worker-1 is off. In web, 1 of 3 pods is lost on worker-1, and will be replaced in 4:10. Kubernetes waits in case the machine returns.',
  ],
  [
    'the control plane before the machines',
    [mastersOff, off('worker-1')],
    'All masters are off, so nothing can be changed. Pods keep running, but none is replaced. \n worker-1 is off.',
  ],
  [
    'a second failure in place of the rest of an outage',
    [mastersOff, only({ fate: 'replaced' })],
    'All masters are off, so nothing can be changed. In web, the pod is lost on worker-1, and will be replaced.',
  ],
  [
    'the name of a lost bare pod',
    [only({ fate: 'noController' })],
    'Pod web is lost on worker-1. It has no controller, so nothing replaces it.',
  ],
  [
    'what is stuck before what waits',
    [lost, badImage('api')],
    'api has 2 of 3 pods ready. The registry has no image ngnix. In web, 1 of 3 pods is lost on worker-1, and will be replaced in 4:10. Kubernetes waits in case the machine returns.',
  ],
])('says %s', (_, entries, sentence) => {
  expect(alarmTexts(entries, 0).join(' ')).toBe(sentence)
})
