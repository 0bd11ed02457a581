// Reports the annotations that a real controller acts on, and that its counterpart here ignores.
import {
  ignoredOptions,
  type OptionSupport,
  unsimulatedOptions,
} from '../../api/machinery/not-simulated'
import type { KubeObject } from '../../api/object'
import type { EventRecorder } from '../../client/event-recorder'
import type { Reflector } from '../../client/reflector'

export interface AnnotationSupport extends OptionSupport {
  /** The prefixes of the annotations that are addressed to the controller. */
  readonly prefixes: readonly string[]
}

export function unsimulatedAnnotations(
  { metadata: { annotations } }: KubeObject,
  support: AnnotationSupport,
): readonly string[] {
  if (!annotations) return []
  const isAddressed = (name: string) => support.prefixes.some((prefix) => name.startsWith(prefix))
  return unsimulatedOptions(Object.keys(annotations).filter(isAddressed), support)
}

/** Records a `NotSimulated` event on each object in `store` that gains an ignored annotation. */
export function reportUnsimulatedAnnotations<T extends KubeObject>(
  store: Reflector<T>,
  recorder: EventRecorder,
  support: AnnotationSupport,
): void {
  const report = (object: T, old?: T) => {
    if (object.metadata.annotations === old?.metadata.annotations) return
    const reported = old ? unsimulatedAnnotations(old, support) : []
    const added = unsimulatedAnnotations(object, support).filter((name) => !reported.includes(name))
    const gap = ignoredOptions(added, 'annotation', 'field')
    if (gap) recorder.reportGap(object, gap)
  }
  store.addHandler({ onAdd: (object) => report(object), onUpdate: report })
}
