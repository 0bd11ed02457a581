// Groups a file's blocks under their headings.
import type { Heading, RootContent } from 'mdast'
import { lineOf, type ParseContext, toInlines } from './markdown'
import { plainText } from './plain-text'

/** A heading and the blocks up to the next heading of level 1 to 3. */
export interface Section {
  readonly title: string
  readonly line: number
  readonly heading: Heading
  readonly nodes: RootContent[]
}

/** A `#` or `##` heading, with the `###` sections below it. */
export interface Chapter extends Section {
  readonly sections: Section[]
}

/** Blocks before the first `#` or `##` heading are dropped. */
export function outlineOf(nodes: readonly RootContent[], context: ParseContext): Chapter[] {
  const chapters: Chapter[] = []
  let current: Section | undefined
  for (const node of nodes) {
    if (node.type !== 'heading' || node.depth > 3) {
      current?.nodes.push(node)
      continue
    }
    const title = plainText(toInlines(node.children, context)).trim()
    current = { title, line: lineOf(node), heading: node, nodes: [] }
    if (node.depth === 3) chapters.at(-1)?.sections.push(current)
    else chapters.push({ ...current, sections: [] })
  }
  return chapters
}

export const sectionNames = [
  'Start',
  'Show',
  'Predict',
  'Do',
  'Hints',
  'Mistake',
  'Solution',
  'Why',
  'Vary',
  'Time',
  'Points',
  'Topic',
  'Example',
] as const
export type SectionName = (typeof sectionNames)[number]

/** The sections whose heading has a value after a colon, with an example. */
export const headingValues: { readonly [name: string]: string } = {
  Start: 'PRESET',
  Time: '60m',
  Points: '4',
  Topic: 'Storage',
}

/** Returns a section's name, ignoring case, a colon and a value. Undefined if it is unknown. */
export function sectionNameOf({ title }: Section): SectionName | undefined {
  const [word = '', value] = title.toLowerCase().split(':')
  const name = sectionNames.find((known) => known.toLowerCase() === word.trim())
  return name && (!value || headingValues[name] || name === 'Do') ? name : undefined
}
