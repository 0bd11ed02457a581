// The simulated add-ons that run in pods, by image repository.
import type { ScriptRegistry } from '../add-ons/scripts/registry'
import { controllerImage } from '../lab/inspections/scripts'
import type { ClusterSpec } from '../lab/spec/spec'
import type { PublicAddresses } from '../node/network/public-addresses'
import type { PodProgram } from '../node/runtime/pod-program'
import { LazyModule } from '../sim/lazy-module'
import { csiDriverRepository } from './add-ons/csi-driver'
import { metricsServerRepository } from './add-ons/metrics-server'
import { apiServerOf, outsideName } from './addresses'
import { withModule } from './control-plane/command'
import { componentImages } from './control-plane/images'
import type { Extras } from './extras'
import type { ClusterStorage } from './storage'

type PodPrograms = { readonly [repository: string]: PodProgram }

const scriptsModule = new LazyModule(() => import('../add-ons/scripts/manager'))
const localStorageModule = new LazyModule(() => import('../add-ons/local-storage/programs'))

const coreDnsProgram = (apiServer: string, extras: () => Extras): PodProgram => ({
  path: '/coredns',
  start: (context) => extras().coreDns(apiServer, context),
})

/**
 * Maps image repositories to the add-ons that run in pods and use the API: CoreDNS, flannel,
 * MetalLB, the ingress controllers and an operator.
 */
export function podProgramsOf(
  spec: ClusterSpec,
  publicAddresses: PublicAddresses,
  extras: () => Extras,
): PodPrograms {
  const apiServer = apiServerOf(spec)
  const flannel: PodProgram = {
    path: '/opt/bin/flanneld',
    start: (context) => extras().flanneld(apiServer, context),
  }
  const provisioner = (path: string): PodProgram => ({
    path,
    start: (context) =>
      withModule(localStorageModule, ({ provisionerProgram }) =>
        provisionerProgram(path, apiServer, context),
      ),
  })
  return {
    'gcr.io/k8s-minikube/storage-provisioner': provisioner('/storage-provisioner'),
    'docker.io/rancher/local-path-provisioner': provisioner('local-path-provisioner'),
    'docker.io/kindest/local-path-provisioner': provisioner('local-path-provisioner'),
    'ghcr.io/flannel-io/flannel': flannel,
    'docker.io/flannel/flannel': flannel,
    [componentImages.coredns]: coreDnsProgram(apiServer, extras),
    'docker.io/coredns/coredns': coreDnsProgram(apiServer, extras),
    'quay.io/metallb/controller': {
      path: '/controller',
      logsNotes: true,
      start: (context) => extras().metallbController(apiServer, context),
    },
    'quay.io/metallb/speaker': {
      path: '/speaker',
      logsNotes: true,
      start: (context) =>
        extras().metallbSpeaker(apiServer, {
          router: outsideName(spec),
          routes: publicAddresses,
          context,
        }),
    },
    'registry.k8s.io/ingress-nginx/controller': {
      path: '/nginx-ingress-controller',
      logsNotes: true,
      start: (context) => extras().ingressNginx(apiServer, context),
    },
    [metricsServerRepository]: {
      path: '/metrics-server',
      start: (context) => extras().metricsServer(apiServer, context),
    },
    'docker.io/kubarium/redis-operator': {
      path: '/redis-operator',
      start: (context) => extras().redisOperator(apiServer, context),
    },
    'docker.io/kubarium/gateway-controller': {
      path: '/gateway-controller',
      start: (context) => extras().gatewayController(apiServer, context),
    },
  }
}

/** The CSI driver's program. Without a storage backend, the driver's image has none. */
export function storagePrograms(
  spec: ClusterSpec,
  storage: ClusterStorage | undefined,
  extras: () => Extras,
): PodPrograms {
  if (!storage) return {}
  const start: PodProgram['start'] = (context) =>
    extras().csiDriver(storage.driverOptions(apiServerOf(spec)), context)
  return { [csiDriverRepository]: { path: '/csi-disk-driver', logsNotes: true, start } }
}

/** The program that runs a user's own controller. */
export function scriptPrograms(spec: ClusterSpec, registry: ScriptRegistry): PodPrograms {
  const server = apiServerOf(spec)
  const start: PodProgram['start'] = (context) =>
    withModule(
      scriptsModule,
      ({ Manager }) =>
        (env) =>
          new Manager(env, context, { server, registry }),
    )
  return { [controllerImage]: { path: '/controller', start } }
}
