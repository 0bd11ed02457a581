import { stepChecksMax } from '#engine/lab/commands/parse-command'
import { closestWord } from '#engine/std/closest-word'
import { parseCheckedItem, reportStrayChecks, separateGoals } from './checked-items'
import { parsePoints, parseTopic } from './exam-sections'
import type { Step } from './lesson'
import { mistakesMax } from './limits'
import { type ParseContext, toText } from './markdown'
import {
  type Chapter,
  headingValues,
  type Section,
  type SectionName,
  sectionNameOf,
  sectionNames,
} from './outline'
import { parseHints, parseMistakes, parsePrediction, parseSolution, parseStart } from './sections'
import { parseShow, separateWhyShow, shownNames } from './show'

/** Groups sections by name, and reports those that are unknown or repeated. */
export function groupSections(
  sections: readonly Section[],
  { problems }: ParseContext,
): ReadonlyMap<SectionName, readonly Section[]> {
  const groups = new Map<SectionName, readonly Section[]>()
  for (const section of sections) {
    const { line, title } = section
    const name = sectionNameOf(section)
    if (!name) {
      problems.push({ line, message: `Unknown section "${title}". ${suggestSection(title)}` })
    } else if (name !== 'Mistake' && name !== 'Solution' && groups.has(name)) {
      const message = `There is already a ${name} section. Merge them, or begin a step with "##".`
      problems.push({ line, message })
    } else groups.set(name, [...(groups.get(name) ?? []), section])
  }
  return groups
}

function suggestSection(title: string): string {
  const [word = ''] = title.split(/[\s:]/)
  const lower = word.toLowerCase()
  const name =
    sectionNames.find((known) => lower.startsWith(known.toLowerCase())) ??
    closestWord(word, sectionNames)
  if (!name) return `Use one of ${sectionNames.join(', ')}.`
  return `Did you mean "${headingValues[name] ? `${name}: ${headingValues[name]}` : name}"?`
}

export function parseStep(chapter: Chapter, context: ParseContext): Step {
  const { title, line } = chapter
  const report = (message: string, at = line): void =>
    void context.problems.push({ line: at, message })
  const groups = groupSections(chapter.sections, context)
  const parse = <T>(name: SectionName, parser: (section: Section, context: ParseContext) => T) =>
    (groups.get(name) ?? []).map((section) => parser(section, context))
  const [action] = groups.get('Do') ?? []
  const { instructions, goals } = separateGoals(action?.nodes ?? [])
  const parsedGoals = goals.flatMap((item) => parseCheckedItem(item, 'goal', context) ?? [])
  reportStrayChecks(action?.nodes ?? [], parsedGoals, context)
  const mistakes = parse('Mistake', parseMistakes).flat()
  const [show] = parse('Show', ({ nodes }) => parseShow(nodes, context))
  const [why] = parse('Why', ({ nodes }) => separateWhyShow(nodes, show, context))
  const onlyShows = show && [...groups.keys()].every((name) => /Start|Show|Why/.test(name))

  const button = action?.title.replace(/^[^:]*:?/, '').trim() || undefined
  if (button && context.version < 3)
    report('A label after "Do:" needs the first line "<!-- kubarium-lesson: 3 -->".', action?.line)
  if (title === '') report('This step has no title. Write one after "##".')
  if (goals.length === 0 && !onlyShows) {
    const where = action ? 'Add' : 'Add a "### Do" section with'
    report(`This step has no goal. ${where} a list item that ends in a check.`, action?.line)
  }
  if (goals.length > stepChecksMax)
    report(`This step has more than ${stepChecksMax} goals. Split it.`)
  const excess = shownNames({ show, whyShow: why?.whyShow })[stepChecksMax]
  if (excess) report(`This step shows more than ${stepChecksMax} names. Remove some.`, excess.line)
  if (mistakes.length > mistakesMax) {
    report(`This step has more than ${mistakesMax} mistakes. Remove some.`)
  }
  for (const [name, [section]] of groups) {
    if (!/Vary|Time|Example/.test(name)) continue
    report(`${name} belongs to the whole lesson. Move it above the first step.`, section?.line)
  }
  return {
    title,
    line,
    intro: toText(chapter.nodes, context),
    start: parse('Start', parseStart)[0],
    show,
    prediction: parse('Predict', parsePrediction)[0],
    button,
    instructions: toText(instructions, context),
    goals: parsedGoals,
    hints: parse('Hints', parseHints).flat(),
    mistakes,
    solutions: parse('Solution', parseSolution),
    points: parse('Points', parsePoints)[0],
    topic: parse('Topic', parseTopic)[0],
    why: toText(why?.text ?? [], context),
    whyShow: why?.whyShow,
  }
}
