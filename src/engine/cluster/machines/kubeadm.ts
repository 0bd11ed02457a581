import { isReady } from '../../api/machinery/conditions'
import { type KubeObject, type ResourceRef, resourcePath } from '../../api/object'
import {
  CONFIGMAPS,
  CUSTOMRESOURCEDEFINITIONS,
  DAEMONSETS,
  DEPLOYMENTS,
  INGRESSES,
  NODES,
  SERVICES,
} from '../../api/resources'
import { ApiClient } from '../../client/api-client'
import { isAlreadyExists, isInvalid } from '../../client/result'
import { installerOf } from '../../lab/spec/installers'
import { type ClusterSpec, hasAutoscaler } from '../../lab/spec/spec'
import type { ProcessEnv, ProcessFactory } from '../../sim/process'
import { type Future, type Task, wait } from '../../sim/task'
import { millis, seconds } from '../../sim/time'
import { autoscalerAddOn } from '../add-ons/cluster-autoscaler'
import { csiDriverAddOn } from '../add-ons/csi-driver'
import { fitToNodes } from '../add-ons/fit-to-nodes'
import { gatewayAddOn, gatewayDefinitions } from '../add-ons/gateway'
import { ingressController, ingressNginxAddOn } from '../add-ons/ingress-nginx'
import { awaitAddOnNeed, isInstalledEarly } from '../add-ons/late-add-ons'
import { localStorageAddOn } from '../add-ons/local-storage'
import { metallbAddOn } from '../add-ons/metallb'
import { metricsServerAddOn } from '../add-ons/metrics-server'
import { autoscalerRoles, cloudManagerRoles, policyAgentRoles } from '../add-ons/roles'
import type { Manifests } from '../add-ons/shared-manifests'
import { installedNetworking } from '../addresses'
import { dnsAddOn, proxyAddOn } from '../control-plane/essential-add-ons'
import { kubeadmConfigMaps } from '../control-plane/kubeadm-config'
import {
  adminBinding,
  bootstrapRoles,
  configurationRoles,
  kubeletClientBinding,
  proxyBinding,
} from '../control-plane/kubeadm-roles'
import { proxyDaemonSet } from '../control-plane/proxy-add-on'
import { administrator, superAdministrator } from '../outside'
import type { Unit } from './installed-units'

const retryDelay = millis(500)
/** CRDs need the lazily loaded code, which arrives this long after CoreDNS's Deployment at most. */
const extrasDelay = millis(118)
const joinTimeout = seconds(10)
const webhookTimeout = seconds(40)

const webhookProbe = {
  method: 'POST',
  path: resourcePath(INGRESSES, { namespace: ingressController.namespace }),
  query: { dryRun: 'All' },
  body: { metadata: { name: 'probe' }, spec: { rules: [{ host: 'probe.invalid' }] } },
} as const

const controlPlaneLabels = {
  'node-role.kubernetes.io/control-plane': '',
  'node.kubernetes.io/exclude-from-external-load-balancers': '',
}

/**
 * The kubeadm phases that call the API: `upload-config`, `mark-control-plane` and `addon`. Each
 * uses the master's local API server and retries until it succeeds.
 */
class Kubeadm {
  readonly #env: ProcessEnv
  readonly #client: ApiClient
  readonly #listedNodes: ClusterSpec['nodes']

  constructor(env: ProcessEnv, { nodes }: ClusterSpec) {
    this.#listedNodes = nodes
    this.#env = env
    this.#client = new ApiClient(env, {
      server: 'localhost:6443',
      identity: administrator,
      userAgent: 'kubeadm',
    })
  }

  /** Binds the administrator, as the super administrator, and then the cluster's components. */
  *grantAccess(spec: ClusterSpec): Task<void> {
    yield* this.#create(...adminBinding, this.#client.as(superAdministrator, 'kubeadm'))
    if (spec.provider === 'cloud') yield* this.#install([...cloudManagerRoles, ...autoscalerRoles])
    yield* this.#install([kubeletClientBinding, proxyBinding, ...policyAgentRoles])
  }

  *markControlPlane(name: string, spec: ClusterSpec): Task<void> {
    if (this.#listedNodes) return
    const own = installerOf(spec)?.masterLabels?.(spec, name)
    const labels = { metadata: { labels: { ...controlPlaneLabels, ...own } } }
    while (!(yield* this.#client.patch(NODES, { name }, 'strategic-merge', labels)).ok) {
      yield* this.#sleepBeforeRetry()
    }
  }

  *uploadConfig(spec: ClusterSpec): Task<void> {
    for (const map of kubeadmConfigMaps(spec)) yield* this.#create(CONFIGMAPS, map)
    yield* this.#install([...bootstrapRoles, ...configurationRoles])
  }

  *installProxy(spec: ClusterSpec): Task<void> {
    yield* this.#install(proxyAddOn(installedNetworking(spec)))
  }

  /** Installs ingress-nginx and the Gateway API, if the cluster spec enables them. */
  *installIngress(spec: ClusterSpec): Task<void> {
    if (!spec.ingress) return
    yield* this.#awaitNetwork(spec)
    yield* wait(this.#env.clock.sleep(extrasDelay, 'kubeadm.extras'))
    for (const definition of gatewayDefinitions) yield* this.#applyDefinition(definition)
    const { manifests, webhook } = ingressNginxAddOn(spec)
    yield* this.#installDuringBoot([...manifests, ...gatewayAddOn(spec)], spec)
    if (!spec.lateAddOns) yield* this.#installIngressWebhook(webhook)
  }

  #installDuringBoot(manifests: Manifests, { lateAddOns }: ClusterSpec): Task<void> {
    return this.#install(lateAddOns ? manifests.filter(isInstalledEarly) : manifests)
  }

  /** Installs what `lateAddOns` has left out of the boot, once it is needed. */
  *installLateAddOns(spec: ClusterSpec): Task<void> {
    yield* awaitAddOnNeed(this.#env, this.#client)
    const { manifests, webhook } = ingressNginxAddOn(spec)
    const install = (addOn: Manifests) => this.#env.spawn(this.#installAfterBoot(addOn))
    const installations = [
      spec.ingress && install([...manifests, ...gatewayAddOn(spec)]),
      spec.storage && install(csiDriverAddOn(spec)),
      spec.metrics && install(metricsServerAddOn(spec)),
    ]
    for (const installed of installations) if (installed) yield* wait(installed)
    if (spec.ingress) yield* this.#installIngressWebhook(webhook)
  }

  *#installAfterBoot(manifests: Manifests): Task<void> {
    const late = manifests.filter((one) => !isInstalledEarly(one))
    // A Service that came before its Deployment would be diagnosed as selecting nothing.
    yield* this.#install(late.filter(([ref]) => ref !== SERVICES))
    yield* this.#install(late.filter(([ref]) => ref === SERVICES))
  }

  /**
   * Registers ingress-nginx's webhook once the controller is ready, and waits until it accepts a dry
   * run. Gives up waiting after a timeout, because no node may be able to run the controller.
   */
  *#installIngressWebhook(webhook: Manifests): Task<void> {
    const { clock } = this.#env
    const deadline = clock.monotonic() + webhookTimeout
    while (clock.monotonic() < deadline) {
      const found = yield* this.#client.get(DEPLOYMENTS, ingressController)
      if (found.ok && found.value.status?.readyReplicas) break
      yield* this.#sleepBeforeRetry()
    }
    yield* this.#install(webhook)
    do yield* this.#sleepBeforeRetry()
    while (clock.monotonic() < deadline && !(yield* this.#client.request(webhookProbe)).ok)
  }

  /** Starts to install the provisioners and default classes that the cluster spec enables. */
  startInstallingStorage(spec: ClusterSpec): Future<void> {
    return this.#env.spawn(this.#installStorage(spec))
  }

  /** Waits for the network first, so that the driver's pods don't delay the cluster's readiness. */
  *#installStorage(spec: ClusterSpec): Task<void> {
    yield* this.#install(localStorageAddOn(spec))
    if (!spec.storage) return
    yield* this.#awaitNetwork(spec)
    yield* wait(this.#env.clock.sleep(extrasDelay, 'kubeadm.extras'))
    yield* this.#installDuringBoot(csiDriverAddOn(spec), spec)
  }

  /** Starts to install metrics-server, if the cluster spec enables it. */
  startInstallingMetrics(spec: ClusterSpec): Future<void> {
    return this.#env.spawn(
      this.#installDuringBoot(spec.metrics ? metricsServerAddOn(spec) : [], spec),
    )
  }

  /** Installs the cluster autoscaler or MetalLB, depending on the provider. */
  *installForProvider(spec: ClusterSpec): Task<void> {
    // A hosted control plane runs the autoscaler on its masters, not in a pod.
    const isSelfManaged = hasAutoscaler(spec) && !spec.hosted
    yield* this.#install([
      ...(isSelfManaged ? autoscalerAddOn(spec) : []),
      ...(spec.provider === 'metallb' ? metallbAddOn(spec) : []),
    ])
  }

  /**
   * Waits until all nodes are Ready, so that the CoreDNS pods are spread over different nodes and
   * survive the loss of the masters. With real kubeadm, the user has to restart CoreDNS for that.
   */
  awaitNodes(spec: ClusterSpec): Task<void> {
    const client = this.#client
    return this.#awaitNodeCount(spec, function* () {
      const listed = yield* client.list(NODES, { resourceVersion: '0' })
      return listed.ok ? listed.value.items.filter(isReady).length : 0
    })
  }

  /** Waits until kube-proxy is ready on every node, so that Services are reachable. */
  #awaitNetwork(spec: ClusterSpec): Task<void> {
    const client = this.#client
    return this.#awaitNodeCount(spec, function* () {
      const proxies = yield* client.get(DAEMONSETS, proxyDaemonSet().metadata)
      return proxies.ok ? (proxies.value.status?.numberReady ?? 0) : 0
    })
  }

  /**
   * Polls the `count` callback until it returns at least the cluster's expected number of Nodes.
   * Gives up after a timeout, because a node may never join.
   */
  *#awaitNodeCount(
    { hosted, masters, workers }: ClusterSpec,
    count: () => Task<number>,
  ): Task<void> {
    const { clock } = this.#env
    const deadline = clock.monotonic() + joinTimeout
    const nodes = (hosted ? 0 : masters) + workers
    while (clock.monotonic() < deadline) {
      if ((yield* count()) >= nodes) return
      yield* this.#sleepBeforeRetry()
    }
  }

  *installDns(spec: ClusterSpec): Task<void> {
    yield* this.#install(
      dnsAddOn(installedNetworking(spec), installerOf(spec)?.dnsReplicas?.(spec)),
    )
  }

  *#install(manifests: Manifests): Task<void> {
    for (const [ref, manifest] of manifests) yield* this.#create(ref, manifest)
  }

  *#create(ref: ResourceRef<KubeObject>, manifest: object, client = this.#client): Task<void> {
    const object = fitToNodes(manifest, ref.kind, this.#listedNodes)
    for (;;) {
      const created = yield* client.create(ref, object)
      // Recreating an existing Service fails as Invalid rather than AlreadyExists, because its
      // cluster IP is already allocated.
      if (created.ok || isAlreadyExists(created.error) || isInvalid(created.error)) return
      yield* this.#sleepBeforeRetry()
    }
  }

  /**
   * Applies a CustomResourceDefinition as `kubectl apply --server-side` would, so that a user who
   * applies a newer version that way gets no conflict.
   */
  *#applyDefinition(definition: { readonly metadata: { readonly name: string } }): Task<void> {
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
      yield* this.#sleepBeforeRetry()
    }
  }

  *#sleepBeforeRetry(): Task<void> {
    yield* wait(this.#env.clock.sleep(retryDelay, 'kubeadm.retry'))
  }
}

/**
 * Creates a process that runs `work` once in a machine's lifetime. A marker file on disk prevents a
 * second run after a restart.
 */
function oneShotProcess(
  spec: ClusterSpec,
  work: (kubeadm: Kubeadm) => Task<void>,
  doneFile = 'kubeadm/done',
): ProcessFactory {
  return (env) => ({
    start: () => {
      if (env.disk.read(doneFile)) return env.exit(0)
      const task = runAndMarkDone(env, work(new Kubeadm(env, spec)), doneFile)
      env.spawn(task).onDone(() => env.exit(0))
    },
  })
}

function* runAndMarkDone(env: ProcessEnv, work: Task<void>, doneFile: string): Task<void> {
  yield* work
  env.disk.put(doneFile, [])
  yield* wait(env.disk.sync())
}

function* installRemainingAddOns(kubeadm: Kubeadm, spec: ClusterSpec): Task<void> {
  yield* kubeadm.awaitNodes(spec)
  yield* kubeadm.installDns(spec)
  const storage = kubeadm.startInstallingStorage(spec)
  const metrics = kubeadm.startInstallingMetrics(spec)
  yield* kubeadm.installForProvider(spec)
  yield* kubeadm.installIngress(spec)
  yield* wait(storage)
  yield* wait(metrics)
}

/**
 * The API phases of `kubeadm init`: installs the add-ons, uploads the configuration and labels the
 * node as a control plane node.
 */
export function initControlPlane(nodeName: string, spec: ClusterSpec): ProcessFactory {
  return oneShotProcess(spec, function* (kubeadm) {
    yield* kubeadm.grantAccess(spec)
    yield* kubeadm.installProxy(spec)
    yield* kubeadm.uploadConfig(spec)
    yield* kubeadm.markControlPlane(nodeName, spec)
    yield* installRemainingAddOns(kubeadm, spec)
  })
}

/** The API phase of `kubeadm join --control-plane`: labels the node as a control plane node. */
export function joinControlPlane(nodeName: string, spec: ClusterSpec): ProcessFactory {
  return oneShotProcess(spec, (kubeadm) => kubeadm.markControlPlane(nodeName, spec))
}

/** Installs the add-ons of a hosted control plane, whose masters aren't Nodes. */
export function installAddOns(spec: ClusterSpec): ProcessFactory {
  return oneShotProcess(spec, function* (kubeadm) {
    yield* kubeadm.grantAccess(spec)
    yield* kubeadm.installProxy(spec)
    yield* installRemainingAddOns(kubeadm, spec)
  })
}

/**
 * The one-off unit that starts the add-ons of a cluster with `lateAddOns`. It runs on the first
 * two masters, because the user may power one off before then.
 */
export function lateAddOnUnits(spec: ClusterSpec, master: number): Unit[] {
  if (!spec.lateAddOns || master > 2) return []
  const name = 'start-add-ons'
  const factory = oneShotProcess(spec, (kubeadm) => kubeadm.installLateAddOns(spec), `${name}/done`)
  return [{ name, factory, once: true, description: 'Start the optional add-ons' }]
}
