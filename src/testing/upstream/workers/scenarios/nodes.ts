// Faults and maintenance of one worker.
import { shellQuote, type WorkerScript, type WorkerScripts } from '../script'
import {
  allReady,
  apply,
  ask,
  client,
  daemonSet,
  deployment,
  field,
  idle,
  nginx,
  nodeIs,
  object,
  pod,
  request,
  service,
  shell,
  spec,
  statefulSet,
  unit,
  victim,
  waitFor,
} from './parts'

const web = deployment('web', victim(nginx()))
const db = statefulSet('db', victim(nginx()))
const onlyThere = { nodeSelector: { 'kubernetes.io/hostname': 'worker-2' } }
const agent = daemonSet('agent', victim(nginx(), onlyThere))
const drain = 'kubectl drain worker-2 --pod-selector app'
const volumeMounts = ['disk', 'memory'].map((name) => ({ name, mountPath: `/${name}` }))
const volumes = [
  { name: 'disk', emptyDir: {} },
  { name: 'memory', emptyDir: { medium: 'Memory' } },
]
const podIp = (name: string) => `$(kubectl get pod ${name} -o jsonpath='{.status.podIP}')`
const requestDb = ask(`kubectl exec client -- sh -c "${request(podIp('db-0'))}"`)
const tolerates = (more: object) => ({
  tolerations: [{ key: 'repair', operator: 'Exists', effect: 'NoExecute', ...more }],
})
const manifestPath = '/etc/kubernetes/manifests/web.json'
const writeManifest = (image: string) => {
  const metadata = { name: 'web', namespace: 'static-pod' }
  const manifest = { ...pod('web', { containers: [nginx({ image })] }), metadata }
  return { onNode: `echo ${shellQuote(JSON.stringify(manifest))} >${manifestPath}` }
}
const configPath = '/var/lib/kubelet/config.yaml'
const restartKubelet = [unit('stop', 'kubelet'), 'sleep 2', unit('start', 'kubelet'), 'sleep 20']

const scripts: WorkerScripts = {
  'power-loss': {
    steps: [
      apply(web, service('web'), db, agent, client),
      allReady,
      { fault: 'power-off' },
      'sleep 1',
      requestDb,
      'sleep 75',
      requestDb,
      ask('kubectl logs db-0'),
      field('daemonset agent', '{.status.desiredNumberScheduled} {.status.numberReady}'),
      'sleep 290',
      { fault: 'power-on' },
      nodeIs('Ready'),
      'sleep 40',
    ],
    timers: {
      "a dead worker's Node is Unknown": [/step power-off/, /node Ready=Unknown/, 15],
      'its pods are evicted': [/step power-off/, /Terminating/, 20],
      'the toleration ends': [/unreachable:NoExecute/, /Terminating/, 2],
    },
  },
  'stopped-services': {
    steps: [
      apply(db, service('db'), client),
      allReady,
      unit('stop', 'kubelet'),
      'sleep 70',
      requestDb,
      ask('kubectl logs db-0'),
      unit('start', 'kubelet'),
      'sleep 30',
      unit('stop', 'containerd'),
      'sleep 70',
      requestDb,
      unit('start', 'containerd'),
      'sleep 35',
    ],
    timers: {
      'NotReady without a runtime': [/step .*stop containerd/, /node Ready=False/, 15],
      'Ready after the runtime has returned': [/step .*start containerd/, /node Ready=True/, 15],
    },
  },
  'quick-reboot': {
    steps: [
      apply(
        pod(
          'bare',
          victim(shell(idle, { volumeMounts }), {
            volumes,
            initContainers: [
              shell('echo x >>/disk/n; echo x >>/memory/n', { name: 'init', volumeMounts }),
            ],
          }),
        ),
        pod('once', victim(shell(idle), { restartPolicy: 'Never' })),
      ),
      allReady,
      `kubectl exec bare -c c -- sh -c "echo ${podIp('bare')} ${podIp('once')} >/disk/ips"`,
      { onNode: 'sync' },
      { fault: 'power-off' },
      { fault: 'power-on' },
      'sleep 60',
      ask('kubectl exec bare -c c -- grep -c x /disk/n /memory/n'),
      ask(
        `kubectl exec bare -c c -- sh -c 'grep -qw $(hostname -i) /disk/ips && echo reused || echo new'`,
      ),
      field(
        'pod bare',
        '{.status.initContainerStatuses[0].lastState} {.status.initContainerStatuses[0].restartCount} {.status.containerStatuses[0].lastState.terminated.exitCode}',
      ),
    ],
  },
  'long-cut': {
    steps: [
      apply(web, service('web'), db),
      allReady,
      { fault: 'cut' },
      'sleep 385',
      { fault: 'heal' },
      nodeIs('Ready'),
      'sleep 70',
    ],
    timers: {
      'pods are evicted': [/step cut/, /Terminating/, 20],
      'Ready after the repair': [/step heal/, /node Ready=True/, 60],
    },
  },
  'short-cuts': {
    steps: [
      apply(db, service('db')),
      allReady,
      ...[1, 2].flatMap(
        () =>
          [
            { fault: 'cut' },
            'sleep 90',
            { fault: 'heal' },
            nodeIs('Ready'),
            allReady,
            'sleep 20',
          ] as const,
      ),
    ],
    timers: { 'Ready after a cut of 90 s': [/step heal/, /node Ready=True/, 60] },
  },
  'forced-deletion-on-a-dead-node': {
    steps: [
      apply(db),
      allReady,
      { onNode: 'sync' },
      { fault: 'power-off' },
      nodeIs('Ready=Unknown'),
      'sleep 10; kubectl delete pod db-0 --wait=false; sleep 40',
      'kubectl delete pod db-0 --force --grace-period 0',
      allReady,
      field('pod db-0', '{.spec.nodeName}'),
    ],
    cleanUp: [{ fault: 'power-on' }, nodeIs('Ready'), 'sleep 20'],
  },
  drain: {
    steps: [
      apply(web, agent, pod('bare', victim(nginx()))),
      allReady,
      ask(`${drain} --ignore-daemonsets 2>&1 | tail -1`),
      `${drain} --ignore-daemonsets --force; sleep 12`,
      'kubectl uncordon worker-2; sleep 15',
      field('pods', '{.items[*].spec.nodeName}'),
    ],
  },
  'drain-with-a-budget': {
    steps: [
      apply(
        web,
        object('policy/v1 PodDisruptionBudget', 'web', {
          spec: { minAvailable: 1, selector: { matchLabels: { app: 'web' } } },
        }),
      ),
      allReady,
      ask(`${drain} --timeout 12s 2>&1 | grep -m1 retry`),
      'kubectl scale deployment web --replicas 2',
      drain,
      allReady,
      'kubectl uncordon worker-2; sleep 12',
    ],
  },
  'no-execute-taint': {
    steps: [
      apply(
        pod('plain', victim(nginx())),
        pod('brief', victim(nginx(), tolerates({ tolerationSeconds: 15 }))),
        pod('stays', victim(nginx(), tolerates({}))),
      ),
      allReady,
      'kubectl taint node worker-2 repair:NoExecute; sleep 25',
      'kubectl taint node worker-2 repair-; sleep 3',
    ],
    timers: { 'a toleration of 15 s': [/node .*repair/, /brief .*Terminating/, 2] },
  },
  'static-pod': {
    steps: [
      writeManifest('nginx:1.27'),
      'sleep 20',
      'kubectl delete pod web-worker-2 --wait=false; sleep 25',
      writeManifest('nginx:1.28'),
      'sleep 30',
      field('pod web-worker-2', '{.spec.containers[0].image} {.metadata.ownerReferences[0].kind}'),
      { onNode: `rm ${manifestPath}` },
      'sleep 15',
    ],
  },
  'memory-pressure': {
    steps: [
      { onNode: `echo 'evictionHard: {memory.available: 1200Mi}' >>${configPath}` },
      ...restartKubelet,
      apply(pod('modest', victim(nginx({ resources: { requests: { memory: '64Mi' } } })))),
      allReady,
      apply(
        pod(
          'greedy',
          victim(
            shell('sleep 5; dd if=/dev/zero of=/memory/f bs=1M count=2000; exec sleep 9999', {
              volumeMounts,
            }),
            { volumes },
          ),
        ),
      ),
      waitFor('pod greedy', 'jsonpath={.status.phase}=Failed'),
      'sleep 12',
      apply(pod('late', spec(nginx(), { nodeName: 'worker-2' }))),
      'sleep 12',
    ],
    cleanUp: [{ onNode: `sed -i '$d' ${configPath}` }, ...restartKubelet],
  },
  // The kubelet deletes the node's images, so record this one last.
  'disk-pressure': {
    steps: [
      apply(web),
      allReady,
      { onNode: `fallocate -l $(df -k / | awk 'NR==2 {print $4 - int($2 / 20)}')K /var/big` },
      nodeIs('DiskPressure'),
      'sleep 60',
      { onNode: 'rm /var/big' },
      nodeIs('DiskPressure=False'),
      'sleep 6',
    ],
    timers: { 'disk pressure outlasts its cause': [/step rm/, /NodeHasNoDiskPressure/, 20] },
  },
}

export const nodeScripts: WorkerScripts = Object.fromEntries(
  Object.entries(scripts).map(([name, script]): [string, WorkerScript] => [
    name,
    { ...script, watchesNode: true },
  ]),
)
