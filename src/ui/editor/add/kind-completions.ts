// Completes a kind's name, typed on a line of its own after a document, to its additions or its skeleton.
import type { Offer, Skeleton } from '#manifest/additions/addition'
import { offersFor } from '#manifest/additions/offers'
import { skeletons } from '#manifest/additions/skeletons'
import type { Session } from '../../session/owners/session'
import { isAddOffered } from '../../session/work/add-menu'
import { enqueue, queueOf } from '../edits/replace-text'
import { findTab } from '../tabs/tabs'
import { type NamedText, readFile } from './read-file'
import { writeAddition } from './write-addition'

export interface KindCompletion {
  /** The kind, or the short name that is being typed. */
  readonly name: string
  readonly detail: string
  /** In Monaco's syntax for snippets. Empty for an addition, whose `run` writes it. */
  readonly snippet: string
  run?(): void
}

/** A kind completes to the additions for this many objects, the nearest first. */
const TARGETS_MAX = 10

const isSeparator = (line: string) => /^---(\s|$)/.test(line)
const hasContent = (line: string) => !/^\s*(#|$)/.test(line)

/** `line` counts from 1, and has only the typed word. */
export async function completeKind(
  session: Session,
  { name, text }: NamedText,
  line: number,
): Promise<readonly KindCompletion[]> {
  const lines = text.split('\n')
  const word = lines[line - 1]!.toLowerCase()
  const next = lines.slice(line).find(hasContent)
  const previous = lines.slice(0, line - 1).findLastIndex(hasContent)
  const isInEmpty = previous < 0 || isSeparator(lines[previous]!)
  if ((next !== undefined && !isSeparator(next)) || (!isInEmpty && word === '')) return []
  const nameIn = ({ kindNames }: Offer | Skeleton) =>
    kindNames.find((one) => one.toLowerCase().startsWith(word))
  const plain = skeletons.filter(nameIn).map(async (skeleton) => ({
    name: nameIn(skeleton)!,
    detail: skeleton.detail,
    snippet: (isInEmpty ? '' : '---\n') + (await snippetOf(session, skeleton)),
  }))
  if (!isAddOffered(session.page)) return Promise.all(plain)
  // The addition writes its own separator, but one with a comment must stay.
  const isSpare = lines[previous]?.trim() === '---'
  const rest = lines.filter((_, at) => at !== line - 1 && !(isSpare && at === previous))
  const file = await readFile(session, { name, text: rest.join('\n') })
  const distanceOf = (index: number) => Math.abs(file.drafts[index]!.lines!.last - line)
  const nearest = [...file.drafts.keys()].sort((a, b) => distanceOf(a) - distanceOf(b))
  const offers = (file.error ? [] : [...nearest.slice(0, TARGETS_MAX), undefined])
    .flatMap((target) => offersFor(file.app, target))
    .filter((offer) => !offer.disabled && nameIn(offer))
  const additions = offers.map((offer) => ({
    name: nameIn(offer)!,
    detail: `Add ${offer.plan().summary}`,
    snippet: '',
    run: () => void writeAddition(session, file, offer, findTab(session.page, name)?.text),
  }))
  return [...additions, ...(await Promise.all(plain))]
}

/** Returns a skeleton's text, in which each tab stop is a placeholder. */
async function snippetOf({ page }: Session, { objects, tabStops }: Skeleton): Promise<string> {
  const places = tabStops.flatMap((tabStop) => tabStop.places)
  const request = { text: '', locations: [], plan: { fields: [], objects }, places }
  const result = await enqueue(page, () => queueOf(page).client.write(request))
  const written = result && 'text' in result ? result : undefined
  const lines = written?.text.split('\n') ?? []
  const stops = tabStops.flatMap((tabStop, index) => tabStop.places.map(() => index + 1))
  // From the right, so that the columns of a line's other values stay valid.
  const ranges = stops
    .flatMap((stop, at) =>
      written?.places[at]?.value ? { stop, ...written.places[at].value } : [],
    )
    .sort((a, b) => b.startColumn - a.startColumn)
  for (const { stop, startLine, startColumn, endColumn } of ranges) {
    const text = lines[startLine - 1]!
    const [start, end] = [startColumn - 1, endColumn - 1]
    lines[startLine - 1] =
      `${text.slice(0, start)}\${${stop}:${text.slice(start, end)}}${text.slice(end)}`
  }
  return lines.join('\n')
}
