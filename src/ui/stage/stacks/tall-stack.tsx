import { widthOf } from '../../base/text-width'
import { PodIcon } from '../../marks/pod-icon'
import { cellLook, PodName, WORD } from '../../marks/pod-name'
import { REVISION_PART, RevisionTag } from '../../marks/revision-tag'
import { TALL_HEAD, TALL_SIDE } from '../layout/cell-grid'
import type { Cell } from '../pods/cell-book'
import { usePlaces } from '../stage-context'
import { StackField } from './stack-field'
import { revisionOf } from './stack-revision'
import { type Count, wordsOf } from './stack-words'

interface Props {
  readonly cell: Cell
  readonly counts: readonly Count[]
}

/**
 * The content of a tall stack cell: a header with the pod count and, if it fits, the count per
 * state, above one square per pod.
 */
export function TallStack({ cell, counts }: Props) {
  const { pods, name, rect, squares } = cell
  const revision = revisionOf(cell)
  const worst = pods.find(({ view }) => view.state === counts[0]!.state)!
  const look = cellLook('tall', usePlaces().layout.minTextSize)
  const tail = `\u00a0×${pods.length}`
  const width = rect.width - 2 * TALL_SIDE
  const beside = look.beside + (revision ? REVISION_PART * look.size : 0)
  const words = wordsOf(counts)
  const forWords = widthOf(words, WORD.weight) * WORD.size + beside
  const hasWords = forWords + widthOf(name + tail, look.weight) * look.size < width
  return (
    <span className="tall-stack" style={{ padding: `0 ${TALL_SIDE - 1}px` }}>
      <span className="stack-head" style={{ height: TALL_HEAD - 1 }}>
        <PodIcon view={worst.view} size={look.sign} />
        {revision && <RevisionTag {...revision} />}
        <PodName
          head={name || 'other'}
          tail={tail}
          room={width - (hasWords ? forWords : beside)}
          look={look}
        />
        {hasWords && <span className="pod-word">{words}</span>}
      </span>
      {squares && (
        <StackField
          pods={pods}
          squares={squares}
          width={width}
          height={rect.height - TALL_HEAD - TALL_SIDE}
        />
      )}
    </span>
  )
}
