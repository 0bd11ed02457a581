import { type Task, wait } from '../../../sim/task'
import { seconds } from '../../../sim/time'
import { newFile, newProgram } from '../../files/node'
import type { Process } from '../../shell/process'
import { isNamedAbsent } from '../absent-names'
import { alpine } from '../bases/alpine'
import { programsIn } from '../bases/base'
import { distroless } from '../bases/distroless'
import type { FindImageResult } from '../catalogue'
import { catalogueEntry } from '../catalogue-entry'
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
 * The images of a default cluster's add-ons. The add-ons themselves run as simulation processes, in
 * `src/add-ons`.
 */
export const addOnImages = [
  catalogueEntry('registry.k8s.io/ingress-nginx/controller', 112, () => ({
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
  })),
  catalogueEntry('kubarium/gateway-controller', 18.4, () => ({
    on: distroless,
    files: { 'gateway-controller': newProgram('gateway-controller') },
    entrypoint: ['/gateway-controller'],
    isComplete: true,
    user: '65532:65532',
  })),
  catalogueEntry('registry.k8s.io/metrics-server/metrics-server', 19, () => ({
    on: distroless,
    files: { 'metrics-server': newProgram('metrics-server') },
    entrypoint: ['/metrics-server'],
    isComplete: true,
    user: '65534',
  })),
  catalogueEntry('kubarium/csi-disk-driver', 28.4, () => ({
    on: distroless,
    files: { 'csi-disk-driver': newProgram('csi-disk-driver') },
    entrypoint: ['/csi-disk-driver'],
    isComplete: true,
  })),
]

/** Like `findImage`, but without the catalogue. Undefined for any image but an add-on's. */
export function findAddOnImage(repository: string, tag: string): FindImageResult | undefined {
  const entry = addOnImages.find((each) => each.repository === repository)
  return entry && !isNamedAbsent(tag) ? { ok: true, image: entry.image(tag) } : undefined
}
