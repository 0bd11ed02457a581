// The methods of the `k8s` object that a script receives: controller-runtime's `client.Client`.
import { matchesLabels } from '../../api/machinery/selectors'
import { apiVersionOf, type KubeObject, type ResourceRef, resourcePath } from '../../api/object'
import type { EventRecorder } from '../../client/event-recorder'
import type { ScriptCall } from '../../lab/inspections/scripts'
import type { Task } from '../../sim/task'
import { closestWord } from '../../std/closest-word'
import type { Caches } from './caches'
import type { K8sCall } from './script'
import { parseSelector } from './selector'
import {
  CallError,
  fieldsOf,
  nameLengthMax,
  optionsOf,
  requireFields,
  requireName,
  requireString,
  type ScriptFields,
  stringOf,
} from './values'
import type { ScriptWriter } from './writer'

export interface CallContext extends Pick<K8sCall, 'chargeScan'> {
  readonly caches: Caches
  readonly writer: ScriptWriter
  readonly recorder: EventRecorder
  readonly fieldManager: string
  /** The pod's namespace. */
  readonly defaultNamespace: string
  /** Adds to what the close-up shows about this call. */
  record(details: Partial<ScriptCall>): void
}

type Method = (context: CallContext, args: readonly unknown[]) => Task<unknown>

const eventTextLengthMax = 1_024

const methods: Record<string, Method> = {
  *get(context, [resource, name, options]) {
    const { ref, target } = yield* findTarget(context, [resource, name, options])
    const key = target.namespace ? `${target.namespace}/${target.name}` : target.name
    const object = (yield* context.caches.storeOf(ref)).get(key)
    context.record({ count: object ? 1 : 0 })
    return object ? withType(ref, object) : null
  },
  *list({ caches, record, chargeScan }, [resource, options]) {
    const { namespace, labelSelector } = optionsOf(options, 'namespace', 'labelSelector')
    const selector = parseSelector(labelSelector ?? '')
    const ref = yield* caches.resourceNamed(requireString(resource, 'the resource'))
    record({ kind: ref.kind })
    const store = yield* caches.storeOf(ref)
    const all =
      ref.namespaced && namespace
        ? store.byIndex('namespace', requireName(namespace, 'the namespace'))
        : [...store.values()]
    chargeScan(all.length * Math.max(1, selector.length))
    const matching = all.filter(({ metadata }) => matchesLabels(selector, metadata.labels))
    record({ count: matching.length })
    return matching.map((object) => withType(ref, object))
  },
  *create(context, args) {
    const { ref, namespace, body } = yield* readObject(context, args)
    const path = resourcePath(ref, { namespace })
    const query = { fieldManager: context.fieldManager }
    const stored = yield* context.writer.send({ method: 'POST', path, query, body }, true)
    context.record({ name: (stored as Partial<KubeObject>).metadata?.name ?? '' })
    return stored
  },
  *update(context, args) {
    const { pathTo, body } = yield* readObject(context, args)
    return yield* context.writer.send({ method: 'PUT', path: pathTo(), body })
  },
  *updateStatus(context, args) {
    const { ref, pathTo, body } = yield* readObject(context, args)
    try {
      return yield* context.writer.send({ method: 'PUT', path: pathTo('status'), body })
    } catch (error) {
      const isNotFound = error instanceof CallError && error.code === 404
      if (!isNotFound || ref.subresources.includes('status')) throw error
      const message = `${error.message} (${ref.kind} has no status subresource)`
      throw new CallError({ ...error, message })
    }
  },
  *apply(context, args) {
    const { pathTo, body } = yield* readObject(context, args)
    const query = { fieldManager: context.fieldManager, force: 'true' }
    const contentType = 'application/apply-patch+yaml'
    const request = { method: 'PATCH', path: pathTo(), query, contentType, body } as const
    return yield* context.writer.send(request, true)
  },
  *patch(context, [resource, name, patch, options]) {
    const { path } = yield* findTarget(context, [resource, name, options])
    const body = requireFields(patch, 'the patch')
    const contentType = 'application/merge-patch+json'
    return yield* context.writer.send({ method: 'PATCH', path, contentType, body })
  },
  *delete(context, args) {
    const { path } = yield* findTarget(context, args)
    const body = { apiVersion: 'v1', kind: 'DeleteOptions', propagationPolicy: 'Background' }
    yield* context.writer.send({ method: 'DELETE', path, body })
  },
  *bind(context, [pod, nodeName]) {
    const { name, namespace, uid } = requireFields(fieldsOf(pod).metadata, "the pod's metadata")
    const target = { kind: 'Node', name: requireName(nodeName, "the node's name") }
    const { path } = yield* findTarget(context, ['pods', name, { namespace }])
    context.record({ node: target.name })
    const body = { apiVersion: 'v1', kind: 'Binding', metadata: { name, uid }, target }
    yield* context.writer.send({ method: 'POST', path: `${path}/binding`, body })
  },
  *event(context, [object, reason, message, extra]) {
    if (extra) throw new CallError('k8s.event takes (object, reason, message), and no type')
    const { ref, namespace, body } = yield* readObject(context, [object])
    const name = requireName(body.metadata.name, 'metadata.name')
    const subject = withType(ref, {
      metadata: { namespace, name, uid: stringOf(body.metadata.uid) },
    })
    const text = (value: unknown, what: string) =>
      requireString(value, what).slice(0, eventTextLengthMax)
    const texts = [text(reason, 'the reason'), text(message, 'the message')] as const
    yield* context.writer.throttle(1)
    context.recorder.event(subject, 'Normal', ...texts)
  },
}

export function callMethod(
  context: CallContext,
  name: string,
  args: readonly unknown[],
): Task<unknown> {
  if (Object.hasOwn(methods, name)) return methods[name]!(context, args)
  const names = Object.keys(methods)
  const closest = closestWord(name, names)
  const advice = closest ? `Did you mean k8s.${closest}?` : `It has ${names.join(', ')}.`
  throw new CallError(`k8s.${name} is not a function. ${advice}`)
}

/** The items of a plain list have no type. */
const withType = (ref: ResourceRef, object: Pick<KubeObject, 'metadata'>): KubeObject => ({
  apiVersion: apiVersionOf(ref),
  kind: ref.kind,
  ...object,
})

function namespaceFor(context: CallContext, ref: ResourceRef, given: unknown): string | undefined {
  return ref.namespaced
    ? requireName(given || context.defaultNamespace, 'the namespace')
    : undefined
}

function* findTarget(context: CallContext, [resource, name, options]: readonly unknown[]) {
  const ref = yield* context.caches.resourceNamed(requireString(resource, 'the resource'))
  const target = {
    name: requireName(name, 'the name'),
    namespace: namespaceFor(context, ref, optionsOf(options, 'namespace').namespace),
  }
  context.record({ kind: ref.kind, name: target.name })
  return { ref, target, path: resourcePath(ref, target) }
}

function* readObject(context: CallContext, [value, options]: readonly unknown[]) {
  const object = requireFields(value, 'the first argument')
  const { owner } = optionsOf(options, 'owner')
  const apiVersion = requireString(object.apiVersion, "the object's apiVersion")
  const kind = requireString(object.kind, "the object's kind")
  const ref = yield* context.caches.resourceOfKind(apiVersion, kind)
  const given = fieldsOf(object.metadata)
  context.record({ kind, name: stringOf(given.name).slice(0, nameLengthMax) })
  const ownerNamespace = fieldsOf(fieldsOf(owner).metadata).namespace
  const namespace = namespaceFor(context, ref, given.namespace || ownerNamespace)
  const placed: ScriptFields = { ...given, namespace }
  const metadata = owner === undefined ? placed : withController(placed, owner)
  const pathTo = (subresource?: string) =>
    resourcePath(ref, { namespace, name: requireName(given.name, 'metadata.name'), subresource })
  return { ref, namespace, pathTo, body: { ...object, metadata } }
}

/** `controllerutil.SetControllerReference`, with its messages. */
function withController(metadata: ScriptFields, owner: unknown): ScriptFields {
  const { apiVersion, kind, metadata: ownerMetadata } = requireFields(owner, 'the owner')
  const { name, uid, namespace } = requireFields(ownerMetadata, "the owner's metadata")
  if (namespace && namespace !== metadata.namespace) {
    const place = `owner's namespace ${stringOf(namespace)}`
    throw new CallError(
      metadata.namespace
        ? `cross-namespace owner references are disallowed, ${place}, obj's namespace ${metadata.namespace}`
        : `cluster-scoped resource must not have a namespace-scoped owner, ${place}`,
    )
  }
  const groupOf = (version: unknown) => stringOf(version).split('/').at(-2)
  const others = [metadata.ownerReferences ?? []].flat().filter((one) => {
    const other = fieldsOf(one)
    const isSameKind = other.kind === kind && groupOf(other.apiVersion) === groupOf(apiVersion)
    return !isSameKind || other.name !== name
  })
  const rival = others.map(fieldsOf).find(({ controller }) => controller === true)
  if (rival) {
    const object = `${stringOf(metadata.namespace)}/${stringOf(metadata.name)}`
    throw new CallError(
      `Object ${object} is already owned by another ${stringOf(rival.kind)} controller ${stringOf(rival.name)}`,
    )
  }
  const reference = { apiVersion, kind, name, uid, controller: true, blockOwnerDeletion: true }
  return { ...metadata, ownerReferences: [...others, reference] }
}
