import './labels.css'
import { useId, useMemo, useState } from 'react'
import { parseLabelSelector } from '#engine/api/machinery/selectors'
import { PODS } from '#engine/api/resources'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { resolveResource } from '#engine/lab/lessons/stage-targets'
import { formatCount } from '../../../base/words'
import { useTargetObjects } from '../../../kinds/cluster/targets'
import { useBlindSpot } from '../../../kinds/cluster/visibility'
import { subjectOf } from '../../../session/objects/object-path'
import {
  hidesExplanations,
  hidesMachineFaults,
  type Spoilers,
  spoilersStore,
} from '../../../session/teaching/spoilers'
import { useFitting } from '../fitting'
import { LastKnown } from '../object-parts'
import { Heading, Status } from '../parts'
import { type LabelsInput, labelsModel } from './labels-model'
import { LabelsTable } from './labels-table'
import { useNamespace } from './namespace-input'

/** With at most this many rows, the table draws them taller. */
const FEW_ROWS_MAX = 4

function hiddenBy(spoilers: Spoilers): LabelsInput['hides'] {
  if (hidesMachineFaults(spoilers)) return 'others'
  return hidesExplanations(spoilers) ? 'matches' : undefined
}

/** The labels of a namespace's pods and templates, against the selectors that read them. */
export default function LabelsCloseUp({ closeUp }: { readonly closeUp: CloseUp<'labels'> }) {
  const { objects: target, mark } = closeUp
  const subject = useTargetObjects(target).at(-1)
  const namespace = subject?.metadata.namespace ?? target?.namespace ?? 'default'
  const contents = useNamespace(namespace)
  const hides = spoilersStore.use(hiddenBy)
  const blindSpot = useBlindSpot(PODS, namespace)
  const [text, setText] = useState('')
  const parsed = useMemo(
    () => (hides || !text.trim() ? undefined : parseLabelSelector(text)),
    [text, hides],
  )
  const typed = parsed?.ok ? parsed.selector : undefined
  const error = parsed?.ok === false ? parsed.error : undefined
  const input = useMemo(
    () => ({ ...contents, subject, mark, typed, hides }),
    [contents, subject, mark, typed, hides],
  )
  const { columns, rows, moreCount } = useMemo(() => labelsModel(input), [input])
  const texts = rows.map(({ labels, cells }) => [labels, cells])
  const { ref, count, toggle } = useFitting(rows.length, JSON.stringify([error, texts]))
  const foundCount = rows.reduce(
    (sum, { pods, cells }) => sum + (cells[0]?.isMatch ? pods.length : 0),
    0,
  )
  const errorId = useId()
  const missing =
    !subject && target?.name && `${resolveResource(target.resource)?.kind} ${target.name}`
  return (
    <div
      ref={ref}
      className="cu-labels cu-table"
      data-few={rows.length <= FEW_ROWS_MAX || undefined}
    >
      <Heading cards={subject ? [subjectOf(subject)] : []}>
        <small className="cu-aside truncate">in namespace {namespace}</small>
        <LastKnown />
        {toggle}
        {!hides && (
          <input
            className="field cu-labels-input"
            aria-label="Try a selector"
            placeholder="Try a selector"
            autoCapitalize="off"
            autoComplete="off"
            spellCheck={false}
            aria-invalid={error !== undefined}
            aria-describedby={errorId}
            value={text}
            onChange={(event) => setText(event.target.value)}
          />
        )}
        <b className="cu-aside" role="status">
          {typed && `Finds ${formatCount(foundCount, 'pod')}`}
        </b>
      </Heading>
      <p id={errorId} aria-live="polite">
        {error && (
          <Status tone="red">
            Not a valid selector. Write it like <code>app=web,tier!=test</code>.
          </Status>
        )}
        <small className="block truncate" translate="no" title={error}>
          {error}
        </small>
      </p>
      <LabelsTable input={input} columns={columns} rows={rows.slice(0, count)} />
      <small>
        {missing && `There is no ${missing}. `}
        {blindSpot ?? (contents.pods.length === 0 && 'This namespace has no pods. ')}
        {moreCount > 0 && ` Not shown: ${formatCount(moreCount, 'more selector')}.`}
      </small>
    </div>
  )
}
