// What a teacher ordinarily does, as the lines that she would type. The page's buttons send the same.
import type { Random } from '#engine/sim/random'
import { pick } from '../faults'
import { type Apps, applyLine, bareOf, dbOf, policyOf, twinNamespace, twinsOf, webOf } from './apps'

export interface TeacherAction {
  readonly line: string
  /** What Undo would run, or another repair. Undefined if it has none. */
  readonly undo?: string
  /** True if it may stop the API, so that most other actions fail until it is undone. */
  readonly mayStopApi?: boolean
}

export interface SwarmScene {
  readonly apps: Apps
  readonly masters: readonly string[]
  readonly random: Random
}

const workers = ['worker-1', 'worker-2', 'worker-3']
const badImage = 'nginx:1.2.7.9'
const images = ['nginx:1.26', 'nginx:1.27', 'nginx:1.28', badImage]
const manifests = '/etc/kubernetes/manifests'

const shapeOf = (random: Random, max: number) => ({
  replicas: random.between(0, max),
  image: pick(random, images),
})

export function stopComponent(machines: readonly string[], component: string): TeacherAction {
  const onEach = (command: string) =>
    `for host in ${machines.join(' ')}; do ssh -n $host sudo ${command}; done`
  if (component === 'kubelet' || component === 'containerd')
    return {
      line: onEach(`systemctl stop ${component}`),
      undo: onEach(`systemctl start ${component}`),
    }
  return {
    line: onEach(`mv ${manifests}/${component}.yaml /etc/kubernetes/`),
    undo: onEach(`mv /etc/kubernetes/${component}.yaml ${manifests}/`),
  }
}

const grant = (scope: string) =>
  `kubectl create rolebinding alice -n ${scope} --clusterrole=view --user=alice`

const deniedLines = ['get pods', 'get pods -A', 'get secrets', 'get nodes', 'create cm mine']

export const addressOf = {
  pod: (name: string) => `$(kubectl get pod ${name} -o jsonpath='{.status.podIP}')`,
  service: (name: string) => `$(kubectl get service ${name} -o jsonpath='{.spec.clusterIP}')`,
}

const power = (machine: string) => ({
  line: `lab powerOff ${machine}`,
  undo: `lab powerOn ${machine}`,
})

export const teacherActions: readonly ((stage: SwarmScene) => TeacherAction)[] = [
  ({ apps, random }) => ({
    line: applyLine(webOf(apps, shapeOf(random, 6))),
    undo: `kubectl rollout undo deploy/${apps.web}`,
  }),
  ({ apps, random }) => ({
    line: applyLine(webOf(apps, shapeOf(random, 6)), dbOf(apps, shapeOf(random, 2))),
  }),
  ({ apps, random }) => ({
    line: `kubectl set image deploy/${apps.web} main=${pick(random, images)}`,
    undo: `kubectl rollout undo deploy/${apps.web}`,
  }),
  ({ apps, random }) => ({
    line: `kubectl set image deploy/${apps.web} main=${badImage}`,
    undo: applyLine(webOf(apps, { replicas: random.between(0, 2), image: 'nginx:1.25' })),
  }),
  ({ apps, random }) => ({
    line: `kubectl scale deploy/${apps.web} --replicas=${random.between(0, 5)}`,
    undo: `kubectl scale deploy/${apps.web} --replicas=3`,
  }),
  ({ apps, random }) => ({
    line: `kubectl scale statefulset/${apps.db} --replicas=${random.between(0, 2)}`,
  }),
  ({ apps, random }) => ({
    line: `kubectl delete pod --wait=false -l app=${pick(random, [apps.web, apps.store, apps.db])}`,
  }),
  ({ apps, random }) => ({
    line: `kubectl delete pod --wait=false -l 'app in (${apps.web},${pick(random, [apps.store, apps.db])})'`,
  }),
  ({ apps }) => ({ line: `kubectl delete --wait=false pvc/data-${apps.db}-0 pod/${apps.db}-0` }),
  ({ apps }) => ({
    line: `kubectl delete pod --wait=false ${apps.bare}`,
    undo: applyLine(bareOf(apps)),
  }),
  ({ apps, random }) => ({
    line: applyLine(policyOf(apps, undefined)),
    undo: random.chance(500)
      ? applyLine(policyOf(apps, apps.store))
      : `kubectl delete netpol ${apps.web}`,
  }),
  ({ apps, random }) => ({
    line: `curl -m 15 ${random.chance(500) ? addressOf.pod(apps.bare) : addressOf.service(apps.web)}`,
  }),
  ({ random }) => {
    const scope = pick(random, ['default', 'kube-public'])
    const line = `kubectl --as alice ${pick(random, deniedLines)}`
    return random.chance(300)
      ? { line }
      : { line: `${grant(scope)}; ${line}`, undo: `kubectl delete rolebinding alice -n ${scope}` }
  },
  ({ apps, random }) => ({
    line: applyLine(...twinsOf(apps, shapeOf(random, 3))),
    undo: `kubectl delete --wait=false -n ${twinNamespace} deploy/${apps.web} pod/${apps.bare}`,
  }),
  ({ apps, random }) => ({
    line: applyLine(...twinsOf(apps, shapeOf(random, 3)), webOf(apps, shapeOf(random, 3))),
  }),
  ({ apps, random }) => ({
    line: `kubectl label --overwrite $(kubectl get pod -l app=${apps.web} -o name | head -1) app=debug${random.between(0, 9)}`,
  }),
  ({ random }) => ({ line: `kubectl delete node ${pick(random, workers)}` }),
  ({ random }) => {
    const node = pick(random, workers)
    const line = random.chance(500)
      ? `kubectl cordon ${node}`
      : `kubectl drain ${node} --ignore-daemonsets --force --timeout=40s`
    return { line, undo: `kubectl uncordon ${node}` }
  },
  ({ random }) => power(pick(random, workers)),
  ({ random, masters }) => ({ ...power(pick(random, masters)), mayStopApi: true }),
  ({ random }) => stopComponent([pick(random, workers)], pick(random, ['kubelet', 'containerd'])),
  ({ random, masters }) =>
    stopComponent(masters, pick(random, ['kube-scheduler', 'kube-controller-manager'])),
  ({ random, masters }) => ({
    ...stopComponent(masters, pick(random, ['kube-apiserver', 'etcd'])),
    mayStopApi: true,
  }),
]
