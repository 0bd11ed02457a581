import type { KubeObject } from '../../../api/object'
import { kindOf, statusWithoutRelated } from '../../kinds/built-in-kinds'
import type { KindIcon, Tone } from '../../kinds/kind'
import { imagesOf } from '../../kinds/pod/names'
import { revisionOf } from '../../kinds/revisions'
import { pathOf, subjectOfPath } from '../../session/object-path'
import type { Subject } from '../../session/ui-state'

/** The content of a card in the ownership arrangement, as plain data. */
export interface OwnerCard {
  /** The owner's API path, or a synthetic id for a group of pods without an owner. */
  readonly id: string
  /** The object that the card selects. Undefined for a group that is not an API object. */
  readonly subject?: Subject
  readonly icon?: KindIcon
  readonly kind: string
  readonly name: string
  readonly namespace: string
  /** Labeled counts taken directly from spec and status, such as `desired 3` and `ready 2`. */
  readonly numbers: readonly (readonly [label: string, value: string])[]
  /** A short description of what the owner's controller is doing. */
  readonly statusText: string
  readonly tone: Tone
  readonly revision?: string
  /** The owner's images, or other text that distinguishes it from its siblings. */
  readonly subtitle?: string
}

/**
 * Builds a workload's card for the ownership arrangement, with the counts and status that its Kind
 * defines.
 */
export function ownerCard(object: KubeObject, epochMs: number): OwnerCard {
  const { icon, figures, subtitle, template } = kindOf(object)
  const { tone, word, brief = word } = statusWithoutRelated(object, epochMs)
  const { name, namespace = '' } = object.metadata
  const id = pathOf(object)
  const revision = revisionOf(object)
  return {
    id,
    subject: subjectOfPath(id),
    icon,
    kind: object.kind ?? '',
    name,
    namespace,
    numbers: (figures?.(object) ?? []).map(([label, value]) => [label, String(value)]),
    statusText: brief,
    tone,
    revision: revision > 0 ? String(revision) : undefined,
    subtitle: subtitle?.(object) ?? imagesOf(template?.(object)).join(', '),
  }
}
