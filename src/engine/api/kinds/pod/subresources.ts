import type { Container, Pod, PodSpec } from '../../generated/core-v1'
import { type FieldError, forbidden, invalid, Path, wholeObject } from '../../machinery/field'
import { semanticEqual } from '../../machinery/semantic-equal'
import { put } from '../copy-on-write'
import { internalDiff } from '../internal-form'
import type { KindStrategy } from '../strategy'
import { MIRROR_POD_ANNOTATION } from './annotations'
import { qosClass } from './qos'
import { podStrategy } from './strategy'
import { validatePod } from './validate-update'

const SPEC = Path.of('spec')
const containerLists = ['initContainers', 'containers'] as const

/** Returns the stored pod with a new spec, and increments the generation if the spec changed. */
function withSpec(old: Pod, next: Pod, spec: PodSpec): Pod {
  const { resourceVersion } = next.metadata
  const increment = semanticEqual(spec, old.spec) ? 0 : 1
  const generation = (old.metadata.generation ?? 0) + increment
  return { ...old, metadata: { ...old.metadata, resourceVersion, generation }, spec }
}

const isMirrorPod = ({ metadata }: Pod) =>
  metadata.annotations?.[MIRROR_POD_ANNOTATION] !== undefined

/**
 * The strategy of `pods/ephemeralcontainers`: ephemeral containers may be added, but never changed
 * or removed (`ValidatePodEphemeralContainersUpdate`).
 */
export const ephemeralContainersStrategy: KindStrategy<Pod> = {
  ...podStrategy,
  prepareForStatusUpdate: (next, old) =>
    withSpec(old, next, put(old.spec, 'ephemeralContainers', next.spec.ephemeralContainers)),
  validateStatusUpdate(next, old) {
    if (isMirrorPod(old)) {
      return [forbidden(wholeObject, 'static pods do not support ephemeral containers')]
    }
    const errors: FieldError[] = []
    validatePod(next, errors)
    const updated = new Map(
      next.spec.ephemeralContainers?.map((container) => [container.name, container]),
    )
    for (const before of old.spec.ephemeralContainers ?? []) {
      const after = updated.get(before.name)
      if (after && semanticEqual(after, before)) continue
      const problem = after
        ? `changed\n${internalDiff('EphemeralContainer', before, after)}`
        : 'removed\n'
      const detail = `existing ephemeral containers "${before.name}" may not be ${problem}`
      errors.push(forbidden(SPEC.child('ephemeralContainers'), detail))
    }
    return errors
  },
}

/** The strategy of `pods/resize`, which changes a pod's CPU and memory (`ValidatePodResize`). */
export const resizeStrategy: KindStrategy<Pod> = {
  ...podStrategy,
  prepareForStatusUpdate(next, old) {
    if (containerLists.some((list) => !sameNames(next.spec[list], old.spec[list]))) return next
    let spec = put(old.spec, 'resources', next.spec.resources)
    for (const list of containerLists) {
      const resized = old.spec[list]?.map((container, i) => {
        const { resources, resizePolicy } = next.spec[list]?.[i] ?? container
        return put(put(container, 'resources', resources), 'resizePolicy', resizePolicy)
      })
      spec = put(spec, list, resized as Container[])
    }
    return withSpec(old, next, spec)
  },
  validateStatusUpdate(next, old) {
    if (isMirrorPod(old)) return [forbidden(wholeObject, 'static pods cannot be resized')]
    const errors: FieldError[] = []
    validatePod(next, errors)
    if (qosClass(next.spec) !== (old.status?.qosClass ?? qosClass(old.spec))) {
      const detail = 'Pod QOS Class may not change as a result of resizing'
      errors.push(invalid(SPEC, next.status?.qosClass ?? '', detail))
    }
    if (!isResizable(old)) {
      errors.push(forbidden(SPEC, 'Pod running on node without support for resize'))
    }
    if (old.spec.resources && !next.spec.resources) {
      errors.push(forbidden(SPEC.child('resources'), 'pod-level resources cannot be removed'))
    } else checkResizedResources(next.spec, old.spec, SPEC, errors)
    for (const list of containerLists) checkResizedContainers(next.spec, old.spec, list, errors)
    return errors
  },
}

type ContainerList = (typeof containerLists)[number]

function sameNames(
  next: readonly Container[] | undefined,
  old: readonly Container[] | undefined,
): boolean {
  const names = (containers: readonly Container[] = []) => containers.map(({ name }) => name)
  return semanticEqual(names(next), names(old))
}

/**
 * Whether the pod's kubelet supports in-place resize, which it shows by reporting `resources` for
 * running containers. A pod with no running container is assumed to be resizable.
 */
function isResizable({ status }: Pod): boolean {
  const running = status?.containerStatuses?.find(({ state }) => state?.running)
  return !running || running.resources !== undefined
}

function checkResizedContainers(
  next: PodSpec,
  old: PodSpec,
  list: ContainerList,
  errors: FieldError[],
): void {
  const [updated, before] = [next[list] ?? [], old[list] ?? []]
  const at = SPEC.child(list)
  if (updated.length !== before.length) {
    errors.push(forbidden(at, `${list} may not be added or removed on resize`))
    return
  }
  before.forEach((container, i) => {
    const after = updated[i] as Container
    if (after.name !== container.name) {
      const detail = `${list} may not be renamed or reordered on resize`
      errors.push(forbidden(at.index(i).child('name'), detail))
    } else checkResizedResources(after, container, at.index(i), errors)
  })
}

function checkResizedResources(
  next: Container | PodSpec,
  old: Container | PodSpec,
  path: Path,
  errors: FieldError[],
): void {
  const [prefix, suffix] = path === SPEC ? ['pod-level ', ' at pod-level'] : ['', '']
  for (const kind of ['requests', 'limits'] as const) {
    const [updated, before] = [next.resources?.[kind] ?? {}, old.resources?.[kind] ?? {}]
    if (Object.keys(before).some((resource) => updated[resource] === undefined)) {
      errors.push(
        forbidden(path.child('resources', kind), `${prefix}resource ${kind} cannot be removed`),
      )
    }
    const names = new Set([...Object.keys(updated), ...Object.keys(before)])
    names.delete('cpu')
    names.delete('memory')
    if ([...names].every((resource) => semanticEqual(updated[resource], before[resource]))) continue
    errors.push(forbidden(SPEC, `only cpu and memory resources are mutable${suffix}`))
  }
}
