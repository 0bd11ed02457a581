// Looks up the app's objects: those of the open files first, and then the cluster's.
import type { ConfigMap, Secret, Service } from '#engine/api/generated/core-v1'
import { serviceSelects } from '#engine/api/networking/service-selector'
import { type KubeObject, keyOf } from '#engine/api/object'
import { containersOf } from '#engine/api/workloads/pod-containers'
import { typeOf } from '#engine/explain/references/object-type'
import { referencesOf } from '#engine/explain/references/references'
import type { Caller } from '#engine/lab/calls/call'
import { findCalls } from '#engine/lab/calls/find-calls'
import { groupBy } from '#engine/std/group-by'
import type { App } from './addition'
import type { Metadata } from './builders'
import { firstFree, tabStop } from './draft'
import { type FileWorkload, workloadOf } from './workload'

/** The longest generated name. It leaves room for `-2`, and for the suffix that a CronJob or StatefulSet appends. */
const nameLengthMax = 48

/** A call that a workload's configuration names. `port` is undefined if nothing gives one. */
interface ServiceCall {
  readonly service: Service
  readonly port: number | undefined
}

export class AppIndex {
  readonly app: App
  /** The workloads of the open files that have a container. */
  readonly workloads: readonly FileWorkload[]
  readonly #byType: ReadonlyMap<string, readonly KubeObject[]>
  readonly #byId = new Map<string, KubeObject>()
  /** Each workload's calls. Finding them reads all its configuration. */
  readonly #callsCache = new Map<FileWorkload, readonly ServiceCall[]>()

  constructor(app: App) {
    this.app = app
    const declared = [...app.file, ...app.otherFiles]
    for (const object of [...declared, ...app.live]) {
      const id = `${typeOf(object)} ${keyOf(object)}`
      if (!this.#byId.has(id)) this.#byId.set(id, object)
    }
    this.#byType = groupBy([...this.#byId.values()], typeOf)
    this.workloads = declared.flatMap(
      (object, at) => workloadOf(object, at < app.file.length ? at : undefined) ?? [],
    )
  }

  /** Without a namespace, returns the objects of all namespaces. */
  all<T extends KubeObject>(type: string, namespace?: string): readonly T[] {
    const objects = (this.#byType.get(type) ?? []) as readonly T[]
    return namespace ? objects.filter(({ metadata }) => metadata.namespace === namespace) : objects
  }

  inNamespace(namespace: string): readonly KubeObject[] {
    return [...this.#byId.values()].filter(({ metadata }) => metadata.namespace === namespace)
  }

  find<T extends KubeObject>(type: string, name: string, namespace?: string): T | undefined {
    return this.#byId.get(`${type} ${namespace ? `${namespace}/` : ''}${name}`) as T | undefined
  }

  /** The cluster's version of an object. Undefined if it hasn't been applied. */
  live<T extends KubeObject>(object: T): T | undefined {
    const isSame = (one: KubeObject) => one.kind === object.kind && keyOf(one) === keyOf(object)
    return this.app.live.find(isSame) as T | undefined
  }

  /** Returns a name like `base` that no object of these types has. */
  freeName(base: string, types: readonly string[], namespace?: string): string {
    const label = base.replaceAll('.', '-').slice(0, nameLengthMax).replace(/-+$/, '')
    return firstFree(label, (name) => types.some((type) => this.find(type, name, namespace)))
  }

  /** Returns the metadata of a new object, whose name is a tab stop. */
  metadata(base: string, types: readonly string[], namespace: string): Metadata {
    const name = tabStop(this.freeName(base, types, namespace))
    return { name, namespace: namespace === this.app.defaultNamespace ? undefined : namespace }
  }

  servicesOf({ namespace, labels }: FileWorkload): readonly Service[] {
    return this.all<Service>('Service').filter((one) => serviceSelects(one, { namespace, labels }))
  }

  workloadsOf(service: Service): readonly FileWorkload[] {
    return this.workloads.filter((workload) => serviceSelects(service, workload))
  }

  /** Returns the objects of a type in the target's namespace that name it. */
  referrers(type: string, target: KubeObject): readonly KubeObject[] {
    const { name, namespace } = target.metadata
    return this.all(type, namespace).filter((object) =>
      [...referencesOf(object)].some(
        (one) => 'type' in one && one.type === target.kind && one.name === name,
      ),
    )
  }

  callerOf({ namespace, metadata, spec, main }: FileWorkload, container = main): Caller {
    return {
      namespace,
      metadata,
      spec,
      container,
      configMap: (name) => this.find<ConfigMap>('ConfigMap', name, namespace),
      secret: (name) => this.find<Secret>('Secret', name, namespace),
    }
  }

  /** Whether the caller's configuration names a Service of the callee. */
  calls(caller: FileWorkload, callee: FileWorkload): boolean {
    return (
      caller !== callee &&
      this.callsOf(caller).some(({ service }) => serviceSelects(service, callee))
    )
  }

  callersOf(workload: FileWorkload): readonly FileWorkload[] {
    return this.workloads.filter((other) => this.calls(other, workload))
  }

  callsOf(workload: FileWorkload): readonly ServiceCall[] {
    const cached = this.#callsCache.get(workload)
    if (cached) return cached
    const calls = containersOf(workload.spec)
      .flatMap((one) => findCalls(this.callerOf(workload, one), this.all<Service>('Service')))
      .flatMap(({ target, port }) => {
        const service =
          target.type === 'service' && this.find<Service>('Service', target.name, target.namespace)
        return service ? { service, port } : []
      })
    this.#callsCache.set(workload, calls)
    return calls
  }
}
