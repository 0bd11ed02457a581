// How the kubelet starts, probes, restarts and stops containers.
import type { WorkerScripts } from '../script'
import {
  allReady,
  apply,
  ask,
  field,
  idle,
  nginx,
  pod,
  service,
  shell,
  spec,
  waitFor,
} from './parts'

const tcp = (port: number, periodSeconds: number, more: object = {}) => ({
  tcpSocket: { port },
  periodSeconds,
  timeoutSeconds: 5,
  ...more,
})
const exec = (script: string) => ({ exec: { command: ['sh', '-c', script] } })
const never = { restartPolicy: 'Never' }
const mount = { volumeMounts: [{ name: 'v', mountPath: '/v' }] }
const volume = (source: object) => ({ volumes: [{ name: 'v', ...source }] })
const sidecar = (name: string, script: string) => shell(script, { name, restartPolicy: 'Always' })
const stopsAfter = (length: number) => `trap "sleep ${length}; exit 0" TERM; sleep 9999 & wait`
const resize = (resources: object) =>
  `kubectl patch pod a --subresource resize -p '${JSON.stringify({ spec: { containers: [{ name: 'c', resources }] } })}'; sleep 15`
const cgroup = ask('kubectl exec a -- cat /sys/fs/cgroup/memory.max')

export const containerScripts: WorkerScripts = {
  'probe-timers': {
    steps: [
      apply(pod('healthy', spec(nginx({ startupProbe: tcp(80, 60) })))),
      'sleep 5',
      apply(pod('startup', spec(nginx({ startupProbe: tcp(81, 20) })))),
      'sleep 8',
      apply(
        pod(
          'liveness',
          spec(
            nginx({ livenessProbe: tcp(81, 30, { initialDelaySeconds: 5, failureThreshold: 1 }) }),
          ),
        ),
      ),
      'sleep 5',
      apply(
        pod('delayed', spec(nginx({ readinessProbe: tcp(80, 20, { initialDelaySeconds: 5 }) }))),
      ),
      'sleep 128',
    ],
    timers: {
      'ready behind a startup probe with a period of 60 s': [/healthy/, /healthy 1\/1/, 5],
      'killed by a startup probe of 3 × 20 s': [/pod\/startup/, /startup .*Killing/, 3],
      'killed by it again': [/startup .*Killing/, /startup .*Killing/, 3],
      'killed by a liveness probe with a period of 30 s': [
        /pod\/liveness/,
        /liveness .*Killing/,
        3,
      ],
      'ready with a delay of 5 s and a period of 20 s': [/delayed 0\/1 Running/, /delayed 1\/1/, 4],
    },
  },
  'crash-loop': {
    steps: [
      apply(pod('a', spec(shell('sleep 6; echo boom; exit 1')))),
      waitFor('pod a', 'jsonpath={.status.containerStatuses[0].restartCount}=4'),
      waitFor('pod a', 'jsonpath={.status.containerStatuses[0].state.terminated.exitCode}=1'),
      'sleep 3',
      ask('kubectl logs a'),
      ask('kubectl logs a --previous'),
    ],
    timers: {
      'the first restart': [/a 0\/1 Error 0/, /Started/, 3],
      'a back-off of 40 s': [/a 0\/1 Error 3/, /Started/, 22],
    },
  },
  'bad-command': {
    steps: [
      apply(pod('a', spec(shell('', { command: ['nope'] })))),
      waitFor('pod a', 'jsonpath={.status.containerStatuses[0].restartCount}=3'),
      'sleep 6',
    ],
  },
  'never-starts': {
    steps: [
      apply(pod('no-config', spec(nginx({ envFrom: [{ configMapRef: { name: 'absent' } }] })))),
      apply(pod('no-volume', spec(nginx(mount), volume({ secret: { secretName: 'absent' } })))),
      'sleep 4',
      apply(pod('non-root', spec(nginx({ securityContext: { runAsNonRoot: true } })))),
      'sleep 4',
      apply(
        pod(
          'no-init',
          spec(nginx(), {
            initContainers: [{ name: 'init', image: 'absent:1', imagePullPolicy: 'Never' }],
          }),
        ),
      ),
      'sleep 4',
      apply(pod('no-image', spec(nginx({ image: 'registry.invalid/app:1' })))),
      'sleep 20',
      ask('kubectl logs no-config'),
      'kubectl delete pod --all',
    ],
    timers: { 'the first ErrImagePull lasts': [/0\/1 ErrImagePull/, /0\/1 ImagePullBackOff/, 6] },
  },
  'final-states': {
    steps: [
      apply(
        pod(
          'oom',
          spec(
            shell('sleep 5; tail /dev/zero; sleep 9999', {
              resources: { limits: { memory: '32Mi' } },
            }),
            never,
          ),
        ),
      ),
      apply(pod('deadline', spec(nginx(), { activeDeadlineSeconds: 25 }))),
      'sleep 8',
      apply(
        pod(
          'init',
          spec(nginx(), { ...never, initContainers: [shell('sleep 2; exit 3', { name: 'init' })] }),
        ),
      ),
      apply(
        pod(
          'full',
          spec(
            shell(`sleep 5; dd if=/dev/zero of=/v/f bs=1M count=5; exec sleep 9999`, mount),
            volume({ emptyDir: { sizeLimit: '1Mi' } }),
          ),
        ),
      ),
      apply(pod('rejected', spec(nginx(), { nodeSelector: { a: 'b' } }))),
      waitFor('pod --all', 'jsonpath={.status.phase}=Failed'),
      'sleep 8',
    ],
    timers: { 'a deadline of 25 s': [/pod\/deadline/, /deadline .*Killing/, 3] },
  },
  hooks: {
    steps: [
      apply(
        pod(
          'long',
          spec(shell('exec sleep 9999', { lifecycle: { preStop: exec('sleep 100') } }), {
            terminationGracePeriodSeconds: 15,
          }),
        ),
      ),
      allReady,
      'kubectl delete pod long',
      apply(
        pod(
          'post-start',
          spec(nginx({ lifecycle: { postStart: exec('sleep 8; echo no; exit 1') } })),
        ),
      ),
      waitFor('pod post-start', 'jsonpath={.status.containerStatuses[0].restartCount}=1'),
      'sleep 3',
    ],
    timers: { 'killed after a hook that outlasts 15 s': [/long .*Killing/, /long 0\/1/, 5] },
  },
  'grace-period': {
    steps: [
      apply(
        pod('ignores', spec(shell('exec sleep 9999'))),
        pod('traps', spec(shell(stopsAfter(8)))),
        pod('sleeps', spec(nginx({ lifecycle: { preStop: { sleep: { seconds: 15 } } } }))),
        service('sleeps'),
      ),
      allReady,
      'kubectl delete pod --all',
    ],
    timers: {
      'a program that ignores SIGTERM is killed': [/ignores .*Killing/, /ignores 0\/1/, 5],
      'a handler of 8 s ends': [/traps .*Killing/, /traps 0\/1/, 5],
      'a preStop sleep of 15 s ends': [/sleeps .*Killing/, /sleeps 0\/1/, 5],
    },
  },
  'sidecars-at-shutdown': {
    steps: [
      apply(
        pod(
          'a',
          spec(shell(stopsAfter(8)), {
            initContainers: [sidecar('first', stopsAfter(6)), sidecar('second', stopsAfter(6))],
          }),
        ),
      ),
      allReady,
      'kubectl delete pod a',
    ],
    timers: { 'three containers stop in turn': [/Killing/, /a 0\/3/, 5] },
  },
  'init-order': {
    steps: [
      apply(
        pod(
          'a',
          spec(nginx(), {
            initContainers: [
              shell('sleep 7', { name: 'first' }),
              nginx({ name: 'side', restartPolicy: 'Always', startupProbe: tcp(80, 25) }),
              shell('sleep 7', { name: 'last' }),
            ],
            containers: [shell(idle)],
          }),
        ),
      ),
      allReady,
    ],
    timers: { "a sidecar's startup probe lets the next one start": [/pod\/a/, /Init:2\/3/, 3] },
  },
  readiness: {
    steps: [
      apply(
        pod(
          'web',
          spec(
            nginx({
              readinessProbe: {
                ...exec('! test -e /tmp/busy'),
                periodSeconds: 5,
                timeoutSeconds: 5,
              },
            }),
          ),
        ),
        service('web'),
      ),
      allReady,
      'kubectl exec web -- touch /tmp/busy; sleep 28',
      'kubectl exec web -- rm /tmp/busy; sleep 12',
    ],
    timers: { 'unready at the third failure': [/Unhealthy/, /web 0\/1/, 2] },
  },
  liveness: {
    steps: [
      apply(
        pod(
          'a',
          spec(
            shell(idle, {
              ...mount,
              livenessProbe: {
                exec: { command: ['test', '!', '-e', '/tmp/ill'] },
                periodSeconds: 5,
                timeoutSeconds: 5,
              },
            }),
            volume({ emptyDir: {} }),
          ),
        ),
      ),
      allReady,
      'kubectl exec a -- touch /tmp/ill /v/kept; sleep 28',
      ask('kubectl exec a -- ls /v /tmp'),
    ],
    timers: { 'killed at the third failure': [/Unhealthy/, /Killing/, 2] },
  },
  'changed-image': {
    steps: [
      apply(pod('a', spec(nginx()))),
      allReady,
      'kubectl set image pod/a c=nginx:1.28; sleep 15',
      field('pod a', '{.status.containerStatuses[0].image}'),
      'kubectl set image pod/a c=registry.invalid/app:1; sleep 45',
      'kubectl set image pod/a c=nginx:1.27',
      allReady,
    ],
  },
  'config-map-update': {
    steps: [
      'kubectl create configmap config --from-literal k=old',
      apply(
        pod(
          'a',
          spec(
            shell(idle, {
              envFrom: [{ configMapRef: { name: 'config' } }],
              volumeMounts: [...mount.volumeMounts, { name: 'v', mountPath: '/one', subPath: 'k' }],
            }),
            volume({ configMap: { name: 'config' } }),
          ),
        ),
      ),
      allReady,
      `kubectl patch configmap config -p '{"data":{"k":"new"}}'`,
      `kubectl exec a -- sh -c 'until grep -q new /v/k; do sleep 2; done'`,
      ask(`kubectl exec a -- sh -c 'echo $k $(cat /v/k) $(cat /one)'`),
      `kubectl patch configmap config -p '{"data":{"k":"newer"}}'; sleep 5`,
      ask('kubectl exec a -- cat /v/k'),
      'kubectl annotate pod a changed=yes; sleep 5',
      ask('kubectl exec a -- cat /v/k'),
    ],
    timers: { "a new pod's file changes": [/a 1\/1/, /step .*echo \$k/, 32] },
  },
  'late-config-map': {
    steps: [
      apply(
        pod('variable', spec(nginx({ envFrom: [{ configMapRef: { name: 'late' } }] }))),
        pod('volume', spec(nginx(mount), volume({ configMap: { name: 'late' } }))),
      ),
      'sleep 20',
      'kubectl create configmap late --from-literal k=v',
      allReady,
    ],
    timers: { 'the mount is retried': [/FailedMount/, /volume .*Pulled/, 5] },
  },
  resize: {
    steps: [
      apply(
        pod(
          'a',
          spec(
            shell(idle, {
              resources: { requests: { cpu: '100m', memory: '32Mi' }, limits: { memory: '64Mi' } },
              resizePolicy: [{ resourceName: 'cpu', restartPolicy: 'RestartContainer' }],
            }),
          ),
        ),
      ),
      allReady,
      resize({ limits: { memory: '128Mi' } }),
      cgroup,
      resize({ requests: { cpu: '200m' } }),
      field('pod a', '{.status.containerStatuses[0].allocatedResources}'),
    ],
  },
}
