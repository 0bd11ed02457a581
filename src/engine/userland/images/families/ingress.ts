import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { newFile, newProgram } from '../../files/node'
import type { Process } from '../../shell/process'
import { alpine } from '../bases/alpine'
import { programsIn } from '../bases/base'
import { distroless } from '../bases/distroless'
import { image, images } from '../define'
import { certgen } from '../ingress/certgen'
import { nginxOf } from '../nginx/nginx'

const owner = { uid: 101, gid: 82 }

/**
 * ingress-nginx's `/wait-shutdown`: the preStop hook that gives nginx time to finish in-flight
 * requests.
 */
function* waitShutdown(process: Process): Task<number> {
  yield* wait(process.computer.sleep(seconds(1)))
  return 0
}

/**
 * Images of the Ingress and Gateway controllers. The controllers themselves run as simulation
 * processes, in `src/engine/add-ons/ingress`.
 */
export const ingressImages = [
  image(
    'registry.k8s.io/ingress-nginx/controller',
    112,
    {
      on: alpine(),
      files: {
        ...programsIn('usr/bin', 'dumb-init curl nginx', 'gnu/'),
        'etc/nginx/nginx.conf': newFile('', { ...owner, mode: 0o644 }),
        dbg: newProgram('dbg'),
        'nginx-ingress-controller': newProgram('nginx-ingress-controller'),
        'wait-shutdown': newProgram('wait-shutdown'),
      },
      users: ['www-data:x:101:82:www-data:/usr/local/nginx:/sbin/nologin'],
      entrypoint: ['/usr/bin/dumb-init', '--'],
      cmd: ['/nginx-ingress-controller'],
      user: 'www-data',
      isComplete: true,
      workingDir: '/etc/nginx',
      programs: { nginx: nginxOf({ version: '1.27.1' }), 'wait-shutdown': waitShutdown },
    },
    { version: '1.15.1' },
  ),
  image('kubarium/gateway-controller', 18.4, {
    on: distroless,
    files: { 'gateway-controller': newProgram('gateway-controller') },
    entrypoint: ['/gateway-controller'],
    isComplete: true,
    user: '65532:65532',
  }),
  ...images(
    'registry.k8s.io/ingress-nginx/kube-webhook-certgen ghcr.io/jkroepke/kube-webhook-certgen',
    23.2,
    {
      on: distroless,
      files: { 'kube-webhook-certgen': newProgram('kube-webhook-certgen') },
      entrypoint: ['/kube-webhook-certgen'],
      isComplete: true,
      user: '65532:65532',
      programs: { 'kube-webhook-certgen': certgen },
    },
  ),
]
