import type { Service } from '../../../api/generated/core-v1'
import type { KubeObject } from '../../../api/object'
import { kindOf, statusWithoutRelated, summaryOf } from '../../kinds/built-in-kinds'
import type { KindIcon, Tone } from '../../kinds/kind'
import { imagesOf } from '../../kinds/pod/names'
import { revisionOf } from '../../kinds/revisions'
import { portsText } from '../../kinds/service/endpoints'
import { customKindFor, pathOf, subjectOfPath } from '../../session/object-path'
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

/**
 * Builds the card of a custom resource's dependent. The status of a kind such as Service depends on
 * other objects, so its card has a summary instead.
 */
export function dependentCard(object: KubeObject, epochMs: number): OwnerCard {
  const card = { ...ownerCard(object, epochMs), subtitle: object.kind }
  const hasOwnStatus = kindOf(object).template || customKindFor(object)
  if (hasOwnStatus || object.metadata.deletionTimestamp) return card
  const summary = object.kind === 'Service' ? portsText(object as Service) : summaryOf(object)
  return { ...card, tone: 'grey', statusText: summary || 'stored' }
}
