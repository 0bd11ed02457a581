import type { Nodes } from 'mdast'
import { descendants, isComment, normalizeSource, parseMarkdown } from './markdown'
import { repairMarkers } from './markers'
import { outlineOf, type Section, sectionNameOf } from './outline'
import { declaredFormatVersion } from './version'

/**
 * Returns a valid lesson's Markdown without what only the teacher should read: the content of
 * `Solution`, the commands of `Mistake`, and comments. Hints and `Why` stay, because they are
 * written for the learner. The `Solution` heading stays, or `Do` would become the solution.
 * Steps before `fromStep` keep their solutions, which are played to open that step. An exam's
 * tasks are independent, so none keeps them.
 */
export function withoutSolutions(text: string, fromStep = 0): string {
  return removeSecrets(text, { fromStep, removesWhy: false })
}

/** Like `withoutSolutions`, but an exam also loses each `Why`, which often gives the answer away. */
export function withoutReview(text: string, fromStep = 0): string {
  return removeSecrets(text, { fromStep, removesWhy: true })
}

export interface Withholding {
  readonly hidesSolutions: boolean
  /** Also hides the solutions. */
  readonly hidesReview?: boolean | undefined
}

/** Returns a lesson's text as a link or a package hands it to students. */
export function textForStudents(
  text: string,
  { hidesSolutions, hidesReview }: Withholding,
  fromStep = 0,
): string {
  if (hidesReview) return withoutReview(text, fromStep)
  return hidesSolutions ? withoutSolutions(text, fromStep) : text
}

interface Removal {
  readonly fromStep: number
  readonly removesWhy: boolean
}

function removeSecrets(text: string, { fromStep, removesWhy }: Removal): string {
  const source = repairMarkers(normalizeSource(text))
  const root = parseMarkdown(source)
  const version = declaredFormatVersion(source)
  const [head, ...steps] = outlineOf(root.children, {
    source,
    version,
    definitions: new Map(),
    problems: [],
    warnings: [],
  })
  const isExam = head?.sections.some((section) => sectionNameOf(section) === 'Time')
  const removed = [
    ...steps.flatMap(({ sections }, index) =>
      sections.flatMap((section) => hiddenNodes(section, !isExam && index < fromStep)),
    ),
    ...(isExam && removesWhy ? steps.flatMap(({ sections }) => sections.flatMap(whyNodes)) : []),
    // The first comment of a later version is its marker.
    ...nodesBelow(root)
      .filter(isComment)
      .slice(version > 1 ? 1 : 0),
  ]
  const ranges = removed
    .map(({ position }) => ({ start: position?.start.offset ?? 0, end: position?.end.offset ?? 0 }))
    .toSorted((a, b) => a.start - b.start)
  let result = ''
  let offset = 0
  for (const { start, end } of ranges) {
    result += source.slice(offset, Math.max(offset, start))
    offset = Math.max(offset, end)
  }
  return result + source.slice(offset)
}

const nodesBelow = (root: Nodes): Nodes[] => Array.from(descendants(root), ({ node }) => node)

const contentOf = ({ nodes }: Section) => nodes.filter(({ type }) => type !== 'definition')

const whyNodes = (section: Section): readonly Nodes[] =>
  sectionNameOf(section) === 'Why' ? [section.heading, ...contentOf(section)] : []

function hiddenNodes(section: Section, keepsSolution: boolean): readonly Nodes[] {
  const name = sectionNameOf(section)
  const nodes = contentOf(section)
  if (name === 'Solution') return keepsSolution ? [] : nodes
  if (name !== 'Mistake') return []
  return nodes.flatMap((node) =>
    node.type === 'list' ? nodesBelow(node).filter(({ type }) => type === 'code') : [node],
  )
}
