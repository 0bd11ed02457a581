// Sends only the captions that have changed across the worker's port.
import type { Caption } from '#engine/lab/explanations/caption'
import type { CaptionChange } from './protocol'

export function captionChange(
  before: readonly Caption[],
  after: readonly Caption[],
): CaptionChange {
  const unchanged = new Set(before)
  const ids = new Set(after.map(({ id }) => id))
  return {
    changed: after.filter((caption) => !unchanged.has(caption)),
    removed: before.map(({ id }) => id).filter((id) => !ids.has(id)),
  }
}

export function applyCaptionChange(
  before: readonly Caption[],
  { changed, removed }: CaptionChange,
): readonly Caption[] {
  const byId = new Map([...before, ...changed].map((caption) => [caption.id, caption]))
  for (const id of removed) byId.delete(id)
  return [...byId.values()]
}
