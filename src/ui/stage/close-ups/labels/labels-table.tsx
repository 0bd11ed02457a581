import { Check, Minus, TriangleAlert } from 'lucide-react'
import { formatRequirements } from '#engine/api/machinery/selectors'
import { controllerOf } from '#engine/api/object'
import { shortPodName, workloadNameOf } from '../../../kinds/pod/names'
import { usePodHue } from '../../../kinds/workloads/hues'
import { Box, Name } from '../parts'
import type { MatchCell } from './cells'
import type { SelectorColumn } from './columns'
import { LabelButton } from './label-button'
import { isMarked, type LabelsInput, type LabelsRow as Row } from './labels-model'

/** The kinds whose names would widen their columns. */
const SHORT_KINDS: { readonly [kind: string]: string } = {
  PodDisruptionBudget: 'Budget',
  NetworkPolicy: 'Policy',
}

interface Props {
  readonly input: LabelsInput
  readonly columns: readonly SelectorColumn[]
  readonly rows: readonly Row[]
}

export function LabelsTable({ input, columns, rows }: Props) {
  const hasPods = rows.some(({ pods }) => pods.length > 0)
  return (
    <table aria-label="Labels and selectors">
      <thead>
        <tr>
          <td colSpan={2}>
            {hasPods && <small>Press a pod's label to change or remove it.</small>}
          </td>
          {columns.map((column) => (
            <ColumnHead
              key={`${column.object?.metadata.uid} ${column.part} ${column.item}`}
              column={column}
              isLit={isMarked(input, column)}
            />
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <LabelsRow key={row.object.metadata.uid} row={row} input={input} />
        ))}
      </tbody>
    </table>
  )
}

function ColumnHead({
  column,
  isLit,
}: {
  readonly column: SelectorColumn
  readonly isLit: boolean
}) {
  const { object, part, requirements } = column
  const terms = requirements?.map((one) => formatRequirements([one]))
  const { kind = 'Your selector' } = object ?? {}
  return (
    <th scope="col" data-testid="labels-column">
      <Box className="cu-flow" data-lit={isLit || undefined}>
        <span>
          <small title={kind}>{SHORT_KINDS[kind] ?? kind}</small>{' '}
          <b>
            <Name>{object?.metadata.name}</Name>
          </b>
        </span>
        <span className="cu-flow">
          {terms && <small>{part === 'selector' ? 'selects' : part}</small>}
          {[...new Set(terms)].map((term) => (
            <code key={term} className="cu-pair" title={term}>
              {term}
            </code>
          ))}
          {!terms?.length && <small>{terms ? 'all pods' : 'no selector in effect'}</small>}
        </span>
      </Box>
    </th>
  )
}

function LabelsRow({ row, input }: { readonly row: Row; readonly input: LabelsInput }) {
  const { object, pods, labels, foldedKeys, cells } = row
  const [pod] = pods
  const { name } = object.metadata
  const isLit = input.typed
    ? pod && cells[0]?.isMatch
    : input.mark?.part === 'labels' && object === input.subject
  return (
    <tr data-testid="labels-row" data-name={name}>
      <th scope="row" data-hue={usePodHue(pod)}>
        <Box tone={pod && 'hue'} look={pod ? undefined : 'absent'} data-lit={isLit || undefined}>
          <RowName row={row} />
        </Box>
      </th>
      <td>
        <span className="cu-flow">
          {labels.map(({ key, value, isLit }) =>
            pod ? (
              <LabelButton key={key} pod={pod} labelKey={key} isLit={isLit} />
            ) : (
              <code
                key={key}
                className="cu-pair"
                data-lit={isLit || undefined}
                title={`${key}=${value}`}
              >
                {key}={value}
              </code>
            ),
          )}
          {foldedKeys.length > 0 && (
            <small className="cu-aside" title={`Added by Kubernetes: ${foldedKeys.join(', ')}`}>
              {foldedKeys.includes('pod-template-hash') ? '+ hash' : '…'}
            </small>
          )}
          {labels.length + foldedKeys.length === 0 && <small>no labels</small>}
        </span>
      </td>
      {cells.map((cell, at) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a cell has no state, and its column is its index
        <CellView key={at} cell={cell} />
      ))}
    </tr>
  )
}

function RowName({ row: { object, pods } }: { readonly row: Row }) {
  const [pod] = pods
  const { name } = object.metadata
  if (!pod) {
    return (
      <span title={`The template of ${object.kind} ${name}`}>
        Template
        <span className="cu-aside">
          {' '}
          of <Name>{name}</Name>
        </span>
      </span>
    )
  }
  const isStack = pods.length > 1 && controllerOf(pod) !== undefined
  return (
    <b>
      <Name>{isStack ? workloadNameOf(pod) : shortPodName(pod)}</Name>
      {pods.length > 1 && (isStack ? ` ×${pods.length}` : ` +${pods.length - 1}`)}
    </b>
  )
}

function CellView({ cell: { isMatch, isException, text } }: { readonly cell: MatchCell }) {
  const Icon = isException ? TriangleAlert : isMatch ? Check : Minus
  const tone = isException ? 'amber' : isMatch ? 'green' : 'grey'
  return (
    <td data-testid="labels-cell" data-match={isMatch}>
      <span className="cu-labels-cell cu-line" data-tone={tone}>
        {isMatch !== undefined && <Icon aria-hidden />}
        {text}
      </span>
    </td>
  )
}
