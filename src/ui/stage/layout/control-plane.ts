// Lays out the top half of both the tile and the row layout: the top row, the masters and any etcd machines.

import type { Rect } from '../../base/rect'
import { masterRowCount, NAMES_WIDTH_MIN, ONE_LINE_WIDTH_MIN } from './component-slots'
import type { RowGeometry, Span } from './sizes'
import {
  CARD_WIDTH_MIN,
  EDGE_MARGIN,
  GAP,
  LOW_HEIGHT,
  MARGIN,
  MASTER_LINE,
  middleOf,
  PHONE_WIDTH,
  rowWidth,
  SPACING,
} from './sizes'
import type { StageInput } from './stage-layout'
import type { TopRow } from './top-row'
import { placeTopRow } from './top-row'

interface ControlPlane extends TopRow {
  /** The control plane's tinted area inside the cluster's outline. Its height is 0 if the masters run workloads. */
  readonly control: Rect
  readonly controlLabel: Rect
  readonly entranceBottom: number
  readonly curtain?: Rect
  readonly hasMasterNames: boolean
  readonly masterHead: number
}

/** The extra gap below the masters while the network is split. */
export const SPLIT_GAP = 26
/** The extra gap above several rows of masters during a network split, for the etcd votes of the upper side. */
const SPLIT_GAP_ABOVE = 14
const MASTER_WIDTH_MAX = 380
/** The extra height of the single card that replaces collapsed masters, for the names of their components. */
const FOLDED_COMPONENTS = 24
const LABEL_LINE = 16
/** The room beside the control plane for the wire from the Visitors card, whose requests bypass the masters. */
const BYPASS_WIDTH = 14

/** `wantsNames` is false if the masters should have dots in place of their components' names. */
export function placeControlPlane(
  input: StageInput,
  given: RowGeometry,
  wantsNames: boolean,
): ControlPlane {
  const { masters, etcd = [] } = input
  const { m, density, width } = given
  const { padding, wireRow, head, componentRow } = SPACING[density]
  const row = { ...given, ...chooseSpan(input, given, wantsNames) }
  const top = placeTopRow({ ...input, hasEdge: true }, row)
  const machines = new Map(top.machines)
  let bottom = top.bottom
  const placeGrid = (ids: readonly string[], gap: number, height: number) => {
    const { columns, cardWidth } = gridIn(row, ids.length)
    const [left, y] = [middleOf(row) - rowWidth(columns, cardWidth) / 2, bottom + gap * m]
    ids.forEach((id, index) => {
      const card = {
        x: left + (index % columns) * (cardWidth + GAP),
        y: y + Math.floor(index / columns) * (height * m + GAP),
        width: cardWidth,
        height: height * m,
      }
      machines.set(id, card)
      bottom = card.y + card.height
    })
  }

  const curtain = input.hasCurtain ? placeCurtain(input, row, bottom) : undefined
  if (curtain) bottom = curtain.y + curtain.height
  const { columns, cardWidth } = gridIn(row, masters.length)
  // Only a phone's stage has the height to list a narrow master's components in a single column.
  const hasMasterNames = wantsNames && (cardWidth / m >= NAMES_WIDTH_MIN || width < PHONE_WIDTH)
  // On a low stage, a narrow master gets no extra row for its components' status dots.
  const rows =
    hasMasterNames || input.height >= LOW_HEIGHT ? masterRowCount(cardWidth / m, hasMasterNames) : 0
  const masterHead = head + rows * componentRow + (rows && padding / 2)
  const votesGap = input.isSplit && masters.length > columns ? SPLIT_GAP_ABOVE : 0
  const labelGap =
    row.left === MARGIN && !curtain && input.height >= LOW_HEIGHT ? SPACING.roomy.wireRow + 2 : 0
  placeGrid(
    masters,
    Math.max(wireRow, labelGap) + votesGap,
    masterHead + input.masterLines * MASTER_LINE,
  )
  placeGrid(etcd, wireRow, head)
  const hasPlane = bottom > top.bottom || !!input.components
  bottom += ((hasPlane ? padding : 0) + (input.isSplit ? SPLIT_GAP : 0)) * m

  const right = input.hasTopVisitors ? row.right + GAP / 2 : width - EDGE_MARGIN
  const height = hasPlane ? bottom - top.insideTop : 0
  const control = { x: EDGE_MARGIN, y: bottom - height, width: right - EDGE_MARGIN, height }
  return {
    ...top,
    control,
    controlLabel: placeLabel(row, control, top),
    entranceBottom: top.bottom,
    machines,
    curtain,
    hasMasterNames,
    masterHead,
    bottom,
  }
}

/** Returns the horizontal range of the masters: that of the workers, or a wider one if their cards need it. */
function chooseSpan(input: StageInput, row: RowGeometry, wantsNames: boolean): Span {
  const right = row.width - MARGIN - (input.hasTopVisitors ? BYPASS_WIDTH : 0)
  const spans = [
    { left: row.left, right: Math.min(row.right, right) },
    { left: row.left, right },
    { left: MARGIN, right },
  ]
  const count = Math.max(input.masters.length, input.etcd?.length ?? 0)
  const holding = (cardWidth: number) =>
    spans.find(({ left, right }) => rowWidth(count, cardWidth * row.m) <= right - left)
  const named = wantsNames ? holding(NAMES_WIDTH_MIN) : undefined
  return named ?? holding(ONE_LINE_WIDTH_MIN) ?? holding(CARD_WIDTH_MIN) ?? spans.at(-1)!
}

/** Spreads `count` cards evenly over as few lines as hold them. */
function gridIn({ left, right, m }: RowGeometry, count: number) {
  const most = Math.max(1, Math.floor((right - left + GAP) / (CARD_WIDTH_MIN * m + GAP)))
  const columns = Math.ceil(count / Math.ceil(count / most)) || 1
  return {
    columns,
    cardWidth: Math.min(MASTER_WIDTH_MAX * m, (right - left + GAP) / columns - GAP),
  }
}

/** Places the control plane's label left of the masters, or above them if they take the stage's full width. */
function placeLabel({ left, m }: RowGeometry, control: Rect, { apiEndpoint }: TopRow): Rect {
  const edgePortLeft = apiEndpoint?.x ?? Number.POSITIVE_INFINITY
  if (left === MARGIN) {
    const width = Math.min(edgePortLeft, control.width) - MARGIN
    return { x: MARGIN, y: control.y + m, width, height: LABEL_LINE * m }
  }
  const width = Math.min(left, edgePortLeft) - GAP - MARGIN
  return { x: MARGIN, y: control.y, width, height: control.height }
}

/** Places the single card (the curtain) that replaces hosted or collapsed masters. */
function placeCurtain(input: StageInput, row: RowGeometry, top: number): Rect {
  const { left, right, m, density } = row
  const { line, wireRow } = SPACING[density]
  const height = line + (input.isFolded && !('rows' in input) ? FOLDED_COMPONENTS : 0)
  return { x: left, y: top + wireRow * m, width: right - left, height: height * m }
}
