import { isReady } from '../api/machinery/conditions'
import { type KubeObject, type ResourceRef, resourcePath } from '../api/object'
import {
  CLUSTERROLEBINDINGS,
  CLUSTERROLES,
  CONFIGMAPS,
  CUSTOMRESOURCEDEFINITIONS,
  DAEMONSETS,
  DEPLOYMENTS,
  NODES,
  SERVICEACCOUNTS,
  SERVICES,
} from '../api/resources'
import { ApiClient } from '../client/api-client'
import { isAlreadyExists, isInvalid } from '../client/result'
import type { ClusterSpec } from '../lab/spec'
import type { ProcessEnv, ProcessFactory } from '../sim/process'
import { type Task, wait } from '../sim/task'
import { millis, seconds } from '../sim/time'
import { autoscalerAddOn } from './add-ons/cluster-autoscaler'
import { gatewayAddOn, gatewayDefinitions } from './add-ons/gateway'
import { ingressNginxAddOn } from './add-ons/ingress-nginx'
import { metallbAddOn } from './add-ons/metallb'
import { dnsAddress } from './addresses'
import {
  dnsConfiguration,
  dnsDeployment,
  dnsRole,
  dnsRoleBinding,
  dnsService,
} from './control-plane/dns-add-on'
import { kubernetesVersion } from './control-plane/images'
import { proxyConfiguration, proxyDaemonSet } from './control-plane/proxy-add-on'
import { administrator } from './outside'

const doneFile = 'kubeadm/done'
const retryDelay = millis(500)
const joinPatience = seconds(10)

const controlPlaneLabels = {
  'node-role.kubernetes.io/control-plane': '',
  'node.kubernetes.io/exclude-from-external-load-balancers': '',
}

const clusterConfiguration = `apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: ${kubernetesVersion}
controlPlaneEndpoint: lb-1:6443
`

const inKubeSystem = (kind: string, name: string) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, namespace: 'kube-system' },
})

/** What one master does through its own API server, again and again until it is done. */
class Kubeadm {
  readonly #env: ProcessEnv
  readonly #client: ApiClient

  constructor(env: ProcessEnv) {
    this.#env = env
    this.#client = new ApiClient(env, {
      server: 'localhost:6443',
      identity: administrator,
      userAgent: 'kubeadm',
    })
  }

  *markControlPlane(name: string): Task<void> {
    const labels = { metadata: { labels: controlPlaneLabels } }
    while (!(yield* this.#client.patch(NODES, { name }, 'strategic-merge', labels)).ok) {
      yield* this.#later()
    }
  }

  *uploadConfig(): Task<void> {
    const data = { ClusterConfiguration: clusterConfiguration }
    yield* this.#create(CONFIGMAPS, { ...inKubeSystem('ConfigMap', 'kubeadm-config'), data })
  }

  *installProxy(spec: ClusterSpec): Task<void> {
    yield* this.#create(CONFIGMAPS, proxyConfiguration(spec))
    yield* this.#create(SERVICEACCOUNTS, inKubeSystem('ServiceAccount', 'kube-proxy'))
    yield* this.#create(DAEMONSETS, proxyDaemonSet)
  }

  /** What lets requests in from outside. */
  *installIngress(spec: ClusterSpec): Task<void> {
    if (!spec.ingress) return
    yield* this.#awaitNetwork(spec)
    for (const definition of gatewayDefinitions) yield* this.#define(definition)
    const manifests = [...ingressNginxAddOn(spec), ...gatewayAddOn(spec)]
    for (const [ref, manifest] of manifests) yield* this.#create(ref, manifest)
  }

  /** What buys nodes, or gives Services addresses where nobody rents out machines. */
  *installForProvider(spec: ClusterSpec): Task<void> {
    // A managed offering has its autoscaler beside its masters.
    const isOwnCloud = spec.provider === 'cloud' && !spec.hosted
    const manifests = [
      ...(isOwnCloud ? autoscalerAddOn(spec) : []),
      ...(spec.provider === 'metallb' ? metallbAddOn(spec) : []),
    ]
    for (const [ref, manifest] of manifests) yield* this.#create(ref, manifest)
  }

  /**
   * Waits until all nodes have joined, so that the name servers run apart, and go on without the masters.
   * kubeadm's manual has CoreDNS restarted for that.
   */
  awaitNodes(spec: ClusterSpec): Task<void> {
    const client = this.#client
    return this.#untilAsMany(spec, function* () {
      const listed = yield* client.list(NODES, { resourceVersion: '0' })
      return listed.ok ? listed.value.items.filter(isReady).length : 0
    })
  }

  /** Waits until Services can be reached from every node: the cluster is up. */
  #awaitNetwork(spec: ClusterSpec): Task<void> {
    const client = this.#client
    return this.#untilAsMany(spec, function* () {
      const proxies = yield* client.get(DAEMONSETS, proxyDaemonSet.metadata)
      return proxies.ok ? (proxies.value.status?.numberReady ?? 0) : 0
    })
  }

  /** Until as many are there as the cluster has nodes, but not for ever: one may never join. */
  *#untilAsMany({ hosted, masters, workers }: ClusterSpec, count: () => Task<number>): Task<void> {
    const { clock } = this.#env
    const until = clock.monotonic() + joinPatience
    const nodes = (hosted ? 0 : masters) + workers
    while (clock.monotonic() < until) {
      if ((yield* count()) >= nodes) return
      yield* this.#later()
    }
  }

  *installDns(spec: ClusterSpec): Task<void> {
    yield* this.#create(CONFIGMAPS, dnsConfiguration)
    yield* this.#create(SERVICEACCOUNTS, inKubeSystem('ServiceAccount', 'coredns'))
    yield* this.#create(CLUSTERROLES, dnsRole)
    yield* this.#create(CLUSTERROLEBINDINGS, dnsRoleBinding)
    yield* this.#create(SERVICES, dnsService(dnsAddress(spec)))
    yield* this.#create(DEPLOYMENTS, dnsDeployment)
  }

  *#create(ref: ResourceRef<KubeObject>, object: object): Task<void> {
    for (;;) {
      const created = yield* this.#client.create(ref, object)
      // A Service that is there already holds the address that this one asks for.
      if (created.ok || isAlreadyExists(created.error) || isInvalid(created.error)) return
      yield* this.#later()
    }
  }

  /** `kubectl apply --server-side`: who applies a newer version in that way meets no conflict. */
  *#define(definition: { readonly metadata: { readonly name: string } }): Task<void> {
    const request = {
      method: 'PATCH',
      path: resourcePath(CUSTOMRESOURCEDEFINITIONS, definition.metadata),
      contentType: 'application/apply-patch+yaml',
      query: { fieldManager: 'kubectl' },
      body: {
        apiVersion: 'apiextensions.k8s.io/v1',
        kind: 'CustomResourceDefinition',
        ...definition,
      },
    } as const
    for (;;) {
      const applied = yield* this.#client.request(request)
      if (applied.ok || applied.error.code === 409) return
      yield* this.#later()
    }
  }

  *#later(): Task<void> {
    yield* wait(this.#env.clock.sleep(retryDelay, 'kubeadm.retry'))
  }
}

/** What is done once for a machine, whatever becomes of it later: its disk remembers. */
function job(work: (kubeadm: Kubeadm) => Task<void>): ProcessFactory {
  return (env) => ({
    start: () => {
      if (env.disk.read(doneFile)) env.exit(0)
      else env.spawn(once(env, work)).onDone(() => env.exit(0))
    },
  })
}

function* once(env: ProcessEnv, work: (kubeadm: Kubeadm) => Task<void>): Task<void> {
  yield* work(new Kubeadm(env))
  env.disk.put(doneFile, [])
  yield* wait(env.disk.sync())
}

function* installOthers(kubeadm: Kubeadm, spec: ClusterSpec): Task<void> {
  yield* kubeadm.awaitNodes(spec)
  yield* kubeadm.installDns(spec)
  yield* kubeadm.installForProvider(spec)
  yield* kubeadm.installIngress(spec)
}

/** `kubeadm init`, as far as it speaks to the API: marks the node, records, installs add-ons. */
export function initialise(nodeName: string, spec: ClusterSpec): ProcessFactory {
  return job(function* (kubeadm) {
    yield* kubeadm.installProxy(spec)
    yield* kubeadm.uploadConfig()
    yield* kubeadm.markControlPlane(nodeName)
    yield* installOthers(kubeadm, spec)
  })
}

/** `kubeadm join --control-plane`: marks the node. */
export function joinControlPlane(nodeName: string): ProcessFactory {
  return job((kubeadm) => kubeadm.markControlPlane(nodeName))
}

/** What a managed offering installs where its masters are no Nodes. */
export function installAddOns(spec: ClusterSpec): ProcessFactory {
  return job(function* (kubeadm) {
    yield* kubeadm.installProxy(spec)
    yield* installOthers(kubeadm, spec)
  })
}
