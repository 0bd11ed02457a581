import { type KubeObject, keyOf } from '../../../api/object'
import type { ReflectorTarget } from '../cluster-store'

/** Gives a reflector's sink those of the recorded objects that its list would return. */
export function fillTable<T extends KubeObject>(
  { resource, only, sink, onHealth }: ReflectorTarget<T>,
  objects: readonly KubeObject[],
): void {
  const selected = objects.filter(
    ({ kind, apiVersion = '', metadata }) =>
      kind === resource.kind &&
      (apiVersion.split('/').at(-2) ?? '') === resource.group &&
      (!only?.namespace || metadata.namespace === only.namespace) &&
      (!only?.name || metadata.name === only.name),
  )
  for (const object of selected) sink.put(object as T)
  sink.retain(new Set(selected.map(keyOf)))
  onHealth?.({ state: 'live' })
}
