// What controllers and kubelets do together, on healthy nodes.
import type { WorkerScripts } from '../script'
import {
  allReady,
  apply,
  ask,
  client,
  deployment,
  field,
  idle,
  inClient,
  job,
  nginx,
  request,
  rolledOut,
  service,
  shell,
  spec,
  statefulSet,
  waitFor,
} from './parts'

const jobEnds = (condition: string) => [
  `${waitFor('job work', `condition=${condition}`)}; sleep 6`,
  field('job work', '{.status.succeeded}/{.status.failed} {.status.conditions[*].reason}'),
]

export const workloadScripts: WorkerScripts = {
  'job-with-sidecar': {
    steps: [
      apply(
        job(
          'work',
          spec(shell('sleep 6'), {
            initContainers: [shell(idle, { name: 'side', restartPolicy: 'Always' })],
          }),
          { completions: 2 },
        ),
      ),
      ...jobEnds('Complete'),
    ],
  },
  'job-back-off': {
    steps: [
      apply(job('work', spec(shell('sleep 3; exit 1')), { backoffLimit: 2 })),
      ...jobEnds('Failed'),
    ],
    timers: { "a Job's second retry": [/work#2 0\/1 Error/, /work#3/, 3] },
  },
  'job-on-failure': {
    steps: [
      apply(
        job('work', spec(shell('sleep 6; exit 1'), { restartPolicy: 'OnFailure' }), {
          backoffLimit: 2,
        }),
      ),
      ...jobEnds('Failed'),
    ],
  },
  'job-deadline': {
    steps: [
      apply(job('work', spec(shell(idle)), { activeDeadlineSeconds: 20 })),
      ...jobEnds('Failed'),
    ],
    timers: { 'a deadline of 20 s': [/work#1/, /Terminating/, 3] },
  },
  'stuck-rollout': {
    steps: [
      apply(deployment('web', spec(nginx()), { progressDeadlineSeconds: 30 }), service('web')),
      allReady,
      apply(
        deployment(
          'web',
          spec(
            nginx({
              readinessProbe: {
                httpGet: { path: '/nope', port: 80 },
                initialDelaySeconds: 5,
                timeoutSeconds: 5,
              },
            }),
          ),
          { progressDeadlineSeconds: 30 },
        ),
      ),
      ask(`${rolledOut} 2>&1 | tail -1`),
      'kubectl rollout undo deployment web; sleep 12',
    ],
    timers: { 'a progress deadline of 30 s': [/web#2/, /step .*undo/, 3] },
  },
  'stateful-set': {
    steps: [
      apply(
        service('db', { clusterIP: 'None' }),
        statefulSet('db', spec(nginx()), { serviceName: 'db', replicas: 2 }),
        client,
      ),
      'kubectl rollout status statefulset db --timeout 200s; sleep 6',
      ask(inClient(request('db-1.db'))),
      'kubectl delete pod db-0',
      allReady,
      'kubectl scale statefulset db --replicas 1; sleep 12',
      ask(inClient(request('db-1.db'))),
    ],
  },
  'forced-deletion': {
    steps: [
      apply(client, statefulSet('db', spec(shell('echo up >index.html; exec httpd -f')))),
      allReady,
      `kubectl exec client -- sh -c "echo $(kubectl get pod db-0 -o jsonpath='{.status.podIP}') >/ip"`,
      ask('kubectl delete pod db-0 --force --grace-period 0'),
      'sleep 12',
      ask(inClient('wget -T 3 -qO- $(cat /ip) 2>/dev/null || echo down')),
      'sleep 25',
      ask(inClient('wget -T 3 -qO- $(cat /ip) 2>/dev/null || echo down')),
    ],
  },
}
