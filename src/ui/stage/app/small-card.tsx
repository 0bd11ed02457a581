import { useMemo } from 'react'
import type { KubeObject } from '#engine/api/object'
import { markedRemarksOf, shortText } from '#engine/lab/diagnosis/text'
import { capitalize } from '../../base/words'
import { CorrectionButton, useCorrection } from '../../commands/correction-button'
import { statusOf, summaryOf } from '../../kinds/built-in-kinds'
import { diagnosisOf, entryFor, stuckText } from '../../kinds/cluster/diagnosis'
import { relatedTo } from '../../kinds/cluster/related'
import { viewsOf } from '../../kinds/cluster/views'
import { statusDetail } from '../../kinds/graph/card-state'
import type { GraphNode } from '../../kinds/graph/graph'
import { KindIcon } from '../../marks/kind-icon'
import { useSession } from '../../session/owners/contexts'
import { derive } from '../../session/sources/derive'
import { useValue } from '../../session/sources/hooks'
import { StageItem } from '../stage-item'
import { isDefined, type ObjectCard } from './app-map'
import {
  CardTitle,
  kindFits,
  kindLabel,
  roomFor,
  useCardAttributes,
  useLiveObject,
} from './card-parts'
import type { Size } from './layout/map'
import { TWO_LINES } from './layout/place-cards'

const PADDING = 20
const ICON_WIDTH = 22
/** A narrower card gives the icon's room to its text. */
const WIDTH_WITH_ICON_MIN = 150
const DETAIL_FONT_SIZE = 12

/** Whether the icon leaves room for each word of the detail. A host's name can't wrap. */
function iconFits({ width }: Size, detail = ''): boolean {
  const room = width - PADDING - ICON_WIDTH
  const fits = (word: string) => roomFor(word, 400, DETAIL_FONT_SIZE) <= room
  return width >= WIDTH_WITH_ICON_MIN && detail.split(' ').every(fits)
}

/** The card of an object without pods, or of a reference's missing target. */
export function SmallCard({ card, slot }: { readonly card: ObjectCard; readonly slot: Size }) {
  const { node, problem } = card
  const { detail, warning } = useDetail(card)
  const hasIcon = slot.height < TWO_LINES || iconFits(slot, detail)
  const textWidth = slot.width - PADDING - (hasIcon ? ICON_WIDTH : 0)
  const suggestion = problem?.nearMatch && `Did you mean ${problem.nearMatch}?`
  const correction = useCorrection(slot.height > TWO_LINES ? problem : undefined)
  const description = [`${node.kind} ${card.title}`, problem?.text ?? detail, suggestion]
  const hasKind =
    (card.role !== 'attachment' || slot.height < TWO_LINES) && kindFits(card, textWidth)
  const hasKindBelow = !hasKind && !problem && !warning
  return (
    <>
      <StageItem
        {...useCardAttributes(node)}
        className="card app-card app-small"
        title={description.filter(Boolean).join('\n')}
        data-tone={problem ? 'red' : warning && 'amber'}
      >
        {hasIcon && (isDefined(node) || !suggestion) && <KindIcon kind={node.kind} />}
        <span className="app-lines" data-inline={slot.height < TWO_LINES || undefined}>
          <CardTitle card={card} width={textWidth} hasKind={hasKind} />{' '}
          <span
            className="app-detail"
            data-wraps={(slot.height > TWO_LINES && !suggestion) || undefined}
          >
            {[hasKindBelow && kindLabel(node), detail]
              .filter(Boolean)
              .join(slot.height > TWO_LINES ? '\n' : ', ')}
          </span>{' '}
          {suggestion && slot.height > TWO_LINES && (
            <span className={`app-detail ${correction ? 'invisible' : ''}`}>{suggestion}</span>
          )}
        </span>
      </StageItem>
      <CorrectionButton
        correction={correction}
        className="nopan pointer-events-auto absolute bottom-1 left-2 h-4.5! max-w-[90%]! after:absolute after:-inset-1"
      />
    </>
  )
}

/** Returns the card's second line: its problem, or else its warning, or else what it is. */
export function useDetail(card: ObjectCard) {
  const { node, problem } = card
  const object = useLiveObject(node.id)
  const warning = useWarning(node, object)
  const detail = problem
    ? `${problem.brief}${problem.line ? `, line\u00a0${problem.line}` : ''}`
    : (warning ?? detailOf(card, object))
  return { detail, warning }
}

function detailOf({ node, usage }: ObjectCard, object: KubeObject | undefined): string | undefined {
  if (!object) return node.note ?? (isDefined(node) ? usage || 'not applied' : undefined)
  return statusDetail(object) ?? node.note ?? (usage || summaryOf(object))
}

/** Returns why an object can't do its job. Undefined if nothing is known to be wrong. */
function useWarning({ subject, role }: GraphNode, object: KubeObject | undefined) {
  const session = useSession()
  const warning = useMemo(() => {
    const { endpoints, entryPoints } = viewsOf(session)
    const diagnosis = diagnosisOf(session)
    return derive([endpoints, entryPoints, diagnosis], () => {
      if (object?.metadata.deletionTimestamp) return 'Terminating'
      const entry = object && entryFor(diagnosis.get(), object)
      // A problem that is inherited from another object (`via`) is shown only on that object's card.
      const stuck = entry?.via ? undefined : stuckText(entry)
      if (stuck) return stuck
      const [mistake] = markedRemarksOf(entry)
      if (mistake) return capitalize(shortText(mistake))
      const entryPoint = entryPoints.get().get(subject.key)
      if (entryPoint && !entryPoint.address) return 'No address yet'
      if (!object || role !== 'service') return undefined
      if (
        endpoints
          .get()
          .get(subject.key)
          ?.some(({ ready }) => ready)
      )
        return undefined
      const { tone, word } = statusOf(object, relatedTo(session, subject, object).related)
      return tone === 'amber' ? word : undefined
    })
  }, [session, subject, role, object])
  return useValue(warning)
}
