// A few seeds of the narrator's swarm, and the lectures in which it once said something false.
import { expect, it } from 'vitest'
import { seconds } from '#engine/sim/time'
import { sampleOf } from '../../../tools/test-run/landing'
import { stopComponent } from './actions'
import { applyLine, appNames, policyOf, webOf } from './apps'
import { Lecture, runNarratorSeed } from './run-seed'

const apps = appNames[0]!
const web = (replicas: number, image: string) => applyLine(webOf(apps, { replicas, image }))
const scheduler = stopComponent(['master-1'], 'kube-scheduler')
const controllers = stopComponent(['master-1'], 'kube-controller-manager')
const wrongPort = { httpGet: { port: 8080 }, periodSeconds: 5 }

function patch(fields: object): string {
  const template = { spec: { containers: [{ name: 'main', ...fields }] } }
  return `kubectl patch deploy web -p '${JSON.stringify({ spec: { template } })}'`
}

/** A number is a pause in seconds. After any other line, the lecture waits for the result. */
const lectures: readonly (readonly [string, readonly (string | number)[], RegExp])[] = [
  [
    'a new claim',
    ['kubectl delete --wait=false pvc/data-db-0 pod/db-0'],
    /Claim data-db-0 was deleted.* db-0 is back, with the same name but a new claim/,
  ],
  [
    'fewer pods with a new image',
    [web(6, 'nginx:1.27'), web(2, 'nginx:1.28')],
    /2 pods of web were replaced\./,
  ],
  [
    'two kinds of replacement',
    ["kubectl delete pod --wait=false -l 'app in (web,files)'"],
    /of Deployment files mounts the same claim/,
  ],
  [
    'a lost bare pod',
    [
      `lab powerOff $(kubectl get pod alone -o jsonpath='{.spec.nodeName}')`,
      5,
      `kubectl delete node $(kubectl get pod alone -o jsonpath='{.spec.nodeName}')`,
    ],
    /Nothing replaces pod alone/,
  ],
  [
    'an earlier outage',
    [
      'lab powerOff worker-1',
      60,
      'lab powerOn worker-1',
      1,
      scheduler.line,
      'kubectl scale deploy/web --replicas=4',
    ],
    /^(?!.*visits failed).*1 new pod is Pending/,
  ],
  [
    'a fault during an earlier action',
    [web(5, 'nginx:1.27'), 1, 'lab powerOff worker-1'],
    /^Healed after \d min.* lost pods? w\w+ replaced/,
  ],
  [
    'a stopped runtime',
    [stopComponent(['worker-1'], 'containerd').line],
    /^(?!.*heartbeats).*container runtime/,
  ],
  [
    'a repair without pods',
    [web(3, 'nginx:1.2.7.9'), web(0, 'nginx:1.25')],
    /^(?!.*works now).*no pods/,
  ],
  [
    'a policy that still drops the visits',
    [applyLine(policyOf(apps, undefined)), applyLine(policyOf(apps, apps.store))],
    /^(?!.*works now).*NetworkPolicy/,
  ],
  [
    'stopped API servers',
    [
      stopComponent(['master-1'], 'kube-apiserver').line,
      stopComponent(['worker-1'], 'kubelet').line,
    ],
    /nothing can be changed/,
  ],
  [
    'a repair with a probe that kills',
    [
      patch({ readinessProbe: wrongPort }),
      patch({ readinessProbe: null, livenessProbe: wrongPort }),
      45,
    ],
    /^(?!.*works now).*liveness/,
  ],
  [
    'a paused rollout with nothing to replace',
    ['kubectl rollout pause deploy/web', web(5, 'nginx:1.28'), web(3, 'nginx:1.27')],
    /^(?!.*paused).*from 5 to 3 pods/,
  ],
  [
    'a rollout that a ConfigMap resumes',
    [patch({ envFrom: [{ configMapRef: { name: 'cfg' } }] }), 'kubectl create configmap cfg'],
    /^(?!.*made 2 pods).*web works now/,
  ],
  [
    'pods without a Node',
    [controllers.line, 'kubectl delete node worker-1', controllers.undo!, 5],
    /running without a Node on worker-1/,
  ],
  [
    'a claim that a quota once refused',
    [
      'kubectl create quota small --hard=persistentvolumeclaims=2',
      'kubectl scale statefulset/db --replicas=2',
      'kubectl scale statefulset/db --replicas=1',
      controllers.line,
      'kubectl delete pod db-0',
    ],
    /^(?!.*ResourceQuota).*Nothing replaces/,
  ],
  [
    'a label that a StatefulSet restores',
    ['kubectl label pod db-0 statefulset.kubernetes.io/pod-name=other --overwrite'],
    /The StatefulSet controller undid your change to .* of Pod db-0\. Change StatefulSet db instead/,
  ],
  [
    'a ReplicaSet with another image',
    ['kubectl set image rs -l app=web main=nginx:1.28'],
    /The Deployment controller replaced ReplicaSet web-\w+ with a new one\. Change Deployment web/,
  ],
  [
    'a label that was put back during a healing',
    [
      `lab powerOff $(kubectl get pod -l app=web -o jsonpath='{.items[0].spec.nodeName}')`,
      5,
      'kubectl label pod -l app=web app=off --overwrite',
      3,
      'kubectl label pod -l app=off app=web --overwrite',
      3,
    ],
    /^(?!.*no longer has|.*no longer have).*adopted/,
  ],
]

it.each(lectures)('NR1–NR4: the narrator is true about %s', (_, lines, words) => {
  const lecture = new Lecture({ masters: 1 }, apps)
  for (const [index, line] of lines.entries()) {
    if (typeof line === 'number') continue
    const next = lines[index + 1]
    lecture.type(line)
    if (typeof next === 'number') lecture.watch(seconds(next))
    else lecture.awaitResult()
  }
  expect(lecture.result).toMatch(words)
})

it('shows an unrelated action its own result, and then the healing that went on behind it', () => {
  const lecture = new Lecture({ masters: 1 }, apps)
  lecture.type(`lab powerOff $(kubectl get pod -l app=web -o jsonpath='{.items[0].spec.nodeName}')`)
  lecture.watch(seconds(70))
  lecture.type('kubectl create configmap settings')
  lecture.awaitResult()
  expect(lecture.result).toMatch(/^ConfigMap settings was created\..* is off\./)
  lecture.watch(seconds(330))
  expect(lecture.result).toMatch(/^(?!ConfigMap).*evicted/)
})

it.each(sampleOf([1, 2, 4], 3))('NR1–NR4: the narrator is true in seed %i', (seed) => {
  expect(runNarratorSeed(seed).counts.size).toBeGreaterThan(5)
})
