import type { Pod, Service } from '#engine/api/generated/core-v1'
import type { LabelSelector } from '#engine/api/generated/meta-v1'
import { type Labels, matchesLabels, selectorRequirements } from '#engine/api/machinery/selectors'
import type { KubeObject } from '#engine/api/object'
import { predictLabels } from '#engine/explain/references/pod-template'
import type { Services } from '#engine/lab/calls/call'
import { idOf, nodeId, type ObjectIdentifier } from './node-id'
import { hostOf, type ObjectsByUid } from './workloads'

/** An object that can be a node. */
export interface GraphEntry extends ObjectIdentifier {
  readonly id: string
  /** Undefined for the owner of pods that is deleted or not loaded. */
  object?: KubeObject
  readonly pods: Pod[]
  /** The labels of its existing and future pods. Empty unless it is a workload. */
  readonly podLabels: Labels[]
}

/** The latest lists of Services, live and planned. Calls are cached by such a list's identity. */
let servicesCache: readonly Services[] = []

function internServices(services: Services): Services {
  const isEqual = (other: Services) =>
    other.length === services.length && other.every((service, at) => service === services[at])
  const interned = servicesCache.find(isEqual) ?? services
  servicesCache = [interned, ...servicesCache.filter((other) => other !== interned)].slice(0, 2)
  return interned
}

/** A set of objects, indexed by ID, by kind and by the labels of their pods. */
export class GraphIndex {
  readonly entries = new Map<string, GraphEntry>()
  readonly byUid: ObjectsByUid
  /** Keeps its identity from one index to the next, until a Service changes. */
  readonly services: Services
  readonly #byType = new Map<string, Set<GraphEntry>>()
  /** The workloads by `namespace`, and by `namespace key=value`. */
  readonly #workloads = new Map<string, Set<GraphEntry>>()

  /** `replaced` has the IDs of the workloads whose existing pods don't count. */
  constructor(objects: readonly KubeObject[], replaced?: ReadonlySet<string>) {
    this.byUid = new Map(objects.map((object) => [object.metadata.uid, object]))
    for (const object of objects) {
      const host = hostOf(object, this.byUid)
      const id = nodeId(host)
      const entry = this.entries.get(id) ?? { id, pods: [], podLabels: [], ...host }
      this.entries.set(id, entry)
      if (id === idOf(object)) {
        entry.object = object
        addTo(this.#byType, entry.type, entry)
        for (const labels of predictLabels(object)) this.#addLabels(entry, labels)
      } else if (object.kind === 'Pod' && !replaced?.has(id)) {
        entry.pods.push(object as Pod)
        this.#addLabels(entry, object.metadata.labels ?? {})
      }
    }
    this.services = internServices(this.list('Service').map(({ object }) => object as Service))
  }

  /** Returns the objects of a type in a namespace, or in all if `namespace` is undefined. */
  list(type: string, namespace?: string): readonly GraphEntry[] {
    const all = [...(this.#byType.get(type) ?? [])]
    return namespace === undefined ? all : all.filter((entry) => entry.namespace === namespace)
  }

  /** Returns the workloads of which the selector matches at least one pod. */
  select(namespace: string, selector: LabelSelector): readonly GraphEntry[] {
    const requirements = selectorRequirements(selector)
    if (!requirements) return []
    const labels = Object.entries(selector.matchLabels ?? {})
    const candidates = [namespace, ...labels.map(([key, value]) => `${namespace} ${key}=${value}`)]
      .map((key) => this.#workloads.get(key) ?? new Set<GraphEntry>())
      .reduce((a, b) => (b.size < a.size ? b : a))
    return [...candidates].filter(({ podLabels }) =>
      podLabels.some((labels) => matchesLabels(requirements, labels)),
    )
  }

  #addLabels(entry: GraphEntry, labels: Labels): void {
    entry.podLabels.push(labels)
    addTo(this.#workloads, entry.namespace, entry)
    for (const [key, value] of Object.entries(labels)) {
      addTo(this.#workloads, `${entry.namespace} ${key}=${value}`, entry)
    }
  }
}

function addTo(index: Map<string, Set<GraphEntry>>, key: string, entry: GraphEntry): void {
  index.set(key, (index.get(key) ?? new Set<GraphEntry>()).add(entry))
}
