import type { Point, Rect } from '../../base/rect'
import { roundedPath } from '../layout/wires'
import { type Branch, type OwnerTree, olderId, type PodGroup } from './owner-trees'
import { assignSlots, type PodSlots } from './pod-slots'

/**
 * The layout of the ownership arrangement, in stage pixels. Cards in one column share their left
 * edge across all trees.
 */
export interface OwnershipLayout {
  readonly width: number
  readonly height: number
  readonly blocks: readonly TreeBlock[]
  readonly columns: readonly [workloads: Rect, middle: Rect, pods: Rect]
}

/** One ownership tree, with its layout and the y coordinate of its top edge. */
export interface TreeBlock {
  readonly tree: OwnerTree
  readonly top: number
  readonly layout: TreeLayout
}

/** The positions within one ownership tree, relative to the tree's top edge. */
export interface TreeLayout {
  readonly height: number
  /** The rectangles of the owner cards, keyed by card id. */
  readonly cards: ReadonlyMap<string, Rect>
  /** The rectangles of the pods, keyed by pod key. */
  readonly pods: ReadonlyMap<string, Rect>
  /**
   * The rectangles of a group's stacks, buttons, notes and bracket, keyed by `group id|state` or
   * `group id|name`.
   */
  readonly cells: ReadonlyMap<string, Rect>
  /** The button that expands older revisions. Undefined if there are none. */
  readonly older?: Rect
  /** The rectangles of the Services that select the tree's pods, keyed by Service key. */
  readonly services: ReadonlyMap<string, Rect>
  readonly edges: readonly OwnerEdge[]
}

interface OwnerEdge {
  /** The edge's key, `owner>owned`, made of two API paths. `*` stands for all pods of a group. */
  readonly key: string
  /** The line from an owner to its dependent, as SVG path data. */
  readonly path: string
  /** The position of the edge's focusable tag. */
  readonly tag: Point
}

const MARGIN = 14
const HEAD = 30
const COLUMN_GAP = 36
const CARD_WIDTH_MIN = 204
const CARD_WIDTH_MAX = 256
const ROOT_HEIGHT = 106
const MIDDLE_HEIGHT = 66
const ROW = 30
const CELL = 26
const CELL_WIDTH_MIN = 132
const CELL_WIDTH_MAX = 172
const CELL_GAP = 6
const BRANCH_GAP = 12
const TREE_GAP = 24
/** The distance from a card's top edge to the point where its wires attach. */
const PORT = 22
const BRACKET = 9
const LINE = 28

/** The minimum width of the layout. A narrower viewport scrolls horizontally. */
const WIDTH_MIN = 2 * MARGIN + 2 * CARD_WIDTH_MIN + 2 * COLUMN_GAP + CELL_WIDTH_MIN

interface Measures {
  readonly width: number
  readonly cardWidth: number
  readonly middleX: number
  readonly podsX: number
  readonly podsWidth: number
}

function measuresFor(availableWidth: number): Measures {
  const width = Math.max(availableWidth, WIDTH_MIN)
  const cardWidth = Math.min(CARD_WIDTH_MAX, CARD_WIDTH_MIN + (width - WIDTH_MIN) / 6)
  const middleX = MARGIN + cardWidth + COLUMN_GAP
  const podsX = middleX + cardWidth + COLUMN_GAP
  return { width, cardWidth, middleX, podsX, podsWidth: width - MARGIN - podsX }
}

interface TreeEntry {
  readonly tree: OwnerTree
  readonly width: number
  readonly slots: PodSlots
  readonly layout: TreeLayout
}

/**
 * Lays out ownership trees one below the other, each from left to right. Keeps the previous result,
 * so that an unchanged tree reuses its layout and each pod keeps its cell.
 */
export class IncrementalOwnershipLayout {
  readonly #entries = new Map<string, TreeEntry>()

  layOut(trees: readonly OwnerTree[], availableWidth: number): OwnershipLayout {
    const measures = measuresFor(availableWidth)
    const { width, cardWidth, middleX, podsX, podsWidth } = measures
    const blocks: TreeBlock[] = []
    let y = HEAD + 8
    const treeIds = new Set<string>()
    for (const tree of trees) {
      treeIds.add(tree.id)
      const { layout } = this.#entryFor(tree, measures)
      blocks.push({ tree, top: y, layout })
      y += layout.height + TREE_GAP
    }
    for (const id of this.#entries.keys()) {
      if (!treeIds.has(id)) this.#entries.delete(id)
    }
    const column = (x: number, columnWidth: number): Rect => ({
      x,
      y: 0,
      width: columnWidth,
      height: HEAD,
    })
    const columns = [
      column(MARGIN, cardWidth),
      column(middleX, cardWidth),
      column(podsX, podsWidth),
    ] as const
    return { width, height: y, blocks, columns }
  }

  #entryFor(tree: OwnerTree, measures: Measures): TreeEntry {
    const before = this.#entries.get(tree.id)
    if (before?.tree === tree && before.width === measures.width) return before
    const slots =
      before?.tree === tree ? before.slots : assignSlots(before?.slots ?? new Map(), tree)
    const layout = new TreeLayoutBuilder(measures, slots).layOut(tree)
    const entry = { tree, width: measures.width, slots, layout }
    this.#entries.set(tree.id, entry)
    return entry
  }
}

interface BranchOptions {
  readonly y: number
  /** The Services to list below the pods of this branch of an ownership tree. */
  readonly services: OwnerTree['services']
}

class TreeLayoutBuilder {
  readonly #cards = new Map<string, Rect>()
  readonly #pods = new Map<string, Rect>()
  readonly #cells = new Map<string, Rect>()
  readonly #services = new Map<string, Rect>()
  readonly #edges: OwnerEdge[] = []
  readonly #measures: Measures
  readonly #slots: PodSlots
  readonly #columns: number
  readonly #cellWidth: number
  /** The bottom edge of the last card in the middle column (ReplicaSets and Jobs). */
  #middleEnd = 0

  constructor(measures: Measures, slots: PodSlots) {
    this.#measures = measures
    this.#slots = slots
    const { podsWidth } = measures
    this.#columns = Math.max(1, Math.floor((podsWidth + CELL_GAP) / (CELL_WIDTH_MIN + CELL_GAP)))
    const evenWidth = (podsWidth + CELL_GAP) / this.#columns - CELL_GAP
    this.#cellWidth = Math.min(CELL_WIDTH_MAX, evenWidth)
  }

  layOut(tree: OwnerTree): TreeLayout {
    const { cardWidth, middleX } = this.#measures
    this.#cards.set(tree.id, { x: MARGIN, y: 0, width: cardWidth, height: ROOT_HEIGHT })
    let y = 0
    const { branches } = tree
    const last = Math.max(
      0,
      branches.findLastIndex(({ group }) => group.total > 0),
    )
    branches.forEach((branch, index) => {
      const services = index === last ? tree.services : []
      y = this.#placeBranch(tree, branch, { y, services }) + BRANCH_GAP
    })
    let older: Rect | undefined
    if (tree.older.length > 0) {
      const top = this.#middleEnd + BRANCH_GAP
      older = { x: middleX, y: top, width: cardWidth, height: CELL }
      this.#connect(`${tree.id}>${olderId(tree.id)}`, tree.id, { x: middleX, y: top + CELL / 2 })
      y = Math.max(y, top + CELL + BRANCH_GAP)
    }
    return {
      height: Math.max(y - BRANCH_GAP, ROOT_HEIGHT),
      cards: this.#cards,
      pods: this.#pods,
      cells: this.#cells,
      older,
      services: this.#services,
      edges: this.#edges,
    }
  }

  #placeBranch(
    tree: OwnerTree,
    { card, group, isLeaf }: Branch,
    { y, services }: BranchOptions,
  ): number {
    const { cardWidth, middleX } = this.#measures
    if (card) {
      this.#cards.set(card.id, { x: middleX, y, width: cardWidth, height: MIDDLE_HEIGHT })
      this.#middleEnd = y + MIDDLE_HEIGHT
      this.#connect(`${tree.id}>${card.id}`, tree.id, { x: middleX, y: y + PORT })
    }
    if (isLeaf) return y + MIDDLE_HEIGHT
    const first = y + PORT - CELL / 2
    const lines = this.#placeGroup(group, first)
    const end = first + lines * ROW - (ROW - CELL)
    if (group.total > 0) this.#addBracket(card?.id ?? tree.id, y, { first, end })
    const below = this.#placeServices(services, end + 8)
    return Math.max(below, card ? y + MIDDLE_HEIGHT : below)
  }

  /**
   * Lays out the Services that select a tree's pods, below those pods. Returns the y coordinate
   * below them.
   */
  #placeServices(services: OwnerTree['services'], top: number): number {
    const span = this.#columns > 1 ? 2 : 1
    const columns = Math.floor(this.#columns / span)
    const pitch = span * (this.#cellWidth + CELL_GAP)
    services.forEach(({ service }, index) => {
      const x = this.#measures.podsX + (index % columns) * pitch
      const y = top + Math.floor(index / columns) * LINE
      this.#services.set(service, { x, y, width: pitch - CELL_GAP, height: 24 })
    })
    const rows = Math.ceil(services.length / columns)
    return rows === 0 ? top - 8 : top + rows * LINE
  }

  /**
   * Lays out a group's pods, stacks and buttons. Returns the number of rows they fill, at least 1.
   */
  #placeGroup(group: PodGroup, first: number): number {
    let last = 0
    const slotRect = (slot: number): Rect => {
      last = Math.max(last, slot)
      return {
        x: this.#measures.podsX + (slot % this.#columns) * (this.#cellWidth + CELL_GAP),
        y: first + Math.floor(slot / this.#columns) * ROW,
        width: this.#cellWidth,
        height: CELL,
      }
    }
    for (const key of group.pods) this.#pods.set(key, slotRect(this.#slots.get(key)?.slot ?? 0))
    group.stacks.forEach(({ state }, index) => {
      this.#cells.set(`${group.id}|${state}`, slotRect(index))
    })
    const shown = group.pods.length + group.stacks.length
    let next = shown === 0 ? 0 : last + 1
    const add = (what: string) => {
      this.#cells.set(`${group.id}|${what}`, slotRect(next))
      next += 1
    }
    if (group.stackable) add('toggle')
    if (group.hidden > 0) add('hidden')
    if (group.total === 0) add('none')
    return Math.floor(last / this.#columns) + 1
  }

  #connect(key: string, from: string, to: Point): void {
    const card = this.#cards.get(from)!
    const start = { x: card.x + card.width, y: card.y + PORT }
    const trunk = start.x + COLUMN_GAP / 2 - 6
    const path = roundedPath([start, { x: trunk, y: start.y }, { x: trunk, y: to.y }, to])
    this.#edges.push({ key, path, tag: { x: to.x - 11, y: to.y } })
  }

  /** Adds the edge from an owner to the vertical bracket that spans all of its pods. */
  #addBracket(owner: string, y: number, { first, end }: { first: number; end: number }): void {
    const card = this.#cards.get(owner)!
    const x = this.#measures.podsX - BRACKET
    const level = y + PORT
    const path = roundedPath([
      { x: card.x + card.width, y: level },
      { x, y: level },
    ])
    this.#edges.push({ key: `${owner}>*`, path, tag: { x: x - 9, y: level } })
    this.#cells.set(`${owner}|bracket`, { x, y: first, width: 2, height: end - first })
  }
}
