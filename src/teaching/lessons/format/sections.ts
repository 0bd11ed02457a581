// Parses the `###` sections that are more than text.
import type { RootContent } from 'mdast'
import { presets } from '#engine/lab/spec/presets'
import { closestWord } from '#engine/std/closest-word'
import { attachedBlocks, hasCheck, parseCheckedItem, reportStrayChecks } from './checked-items'
import type { CheckedItem, Mistake, Move, Prediction, Start, Text } from './lesson'
import { choicesMax } from './limits'
import { lineOf, type ParseContext, toText } from './markdown'
import { movesOf } from './moves'
import type { Section } from './outline'

/** Converts blocks that are played but never shown, and reports code that wouldn't be played. */
function parseMoves(nodes: readonly RootContent[], context: ParseContext): readonly Move[] {
  return nodes.flatMap((node) => {
    const text = toText([node], context)
    if (node.type === 'code' && text[0]?.type === 'listing') reportListing(node, context)
    return movesOf(text)
  })
}

function reportListing(node: RootContent, { problems }: ParseContext): void {
  const message = 'This block is never run. Mark commands as "sh", or a file like "yaml web.yaml".'
  problems.push({ line: lineOf(node), message })
}

export function parseStart({ title, line, nodes }: Section, context: ParseContext): Start {
  const heading = title.replace(/^start\s*:?\s*/i, '')
  const name = heading.replace(/\swith calls$/i, '').trim()
  const preset = name.toLowerCase()
  const ids = presets.map(({ id }) => id)
  if (!ids.includes(preset)) {
    const closest = closestWord(preset, ids)
    const advice = closest ? `Did you mean "${closest}"?` : `Use one of ${ids.join(', ')}.`
    const message =
      name === ''
        ? 'Start needs a preset. Write "### Start: default".'
        : `Unknown preset "${name}". ${advice}`
    context.problems.push({ line, message })
  }
  const calls = name === heading ? {} : { hasCalls: true }
  return { preset, ...calls, moves: parseMoves(nodes, context), line }
}

/** The choices are the section's last list, and any other list with checks. */
export function parsePrediction({ line, nodes }: Section, context: ParseContext): Prediction {
  const report = (message: string): void => void context.problems.push({ line, message })
  const lists = nodes.filter((node) => node.type === 'list')
  const withChecks = lists.filter(({ children }) => children.some(hasCheck))
  const choiceLists: readonly RootContent[] = withChecks.length > 0 ? withChecks : lists.slice(-1)
  const items = lists.filter((list) => choiceLists.includes(list)).flatMap((list) => list.children)
  const question = toText(
    nodes.filter((node) => !choiceLists.includes(node)),
    context,
  )
  if (question.length === 0) report('Predict has no question. Write it above the choices.')
  if (items.length < 2) {
    report('Predict needs at least two choices. Write each as a list item that ends in a check.')
  }
  if (items.length > choicesMax) report(`Predict has more than ${choicesMax} choices. Remove some.`)
  const choices = items.flatMap((item) => parseCheckedItem(item, 'choice', context) ?? [])
  reportStrayChecks(choiceLists, choices, context)
  return { question, choices, line }
}

/** Each list item is a hint, or each paragraph without a list. Code joins the hint before it. */
export function parseHints({ nodes }: Section, context: ParseContext): readonly Text[] {
  const hasList = nodes.some(({ type }) => type === 'list')
  const hints: Text[] = []
  let lead: Text = []
  for (const node of nodes) {
    if (node.type === 'list') {
      hints.push(...node.children.map(({ children }) => toText(children, context)))
      continue
    }
    const text = toText([node], context)
    if (!hasList && (node.type === 'paragraph' || hints.length === 0)) hints.push(text)
    else if (hints.length === 0) lead = [...lead, ...text]
    else hints.push([...(hints.pop() ?? []), ...text])
  }
  return hints
    .map((hint, index) => (index === 0 ? [...lead, ...hint] : hint))
    .filter((hint) => hint.length > 0)
}

/** Each list item is a message. Its commands are the blocks after it, or else those before it. */
export function parseMistakes({ line, nodes }: Section, context: ParseContext): readonly Mistake[] {
  const mistakes: { message: CheckedItem | undefined; moves: Move[] }[] = []
  const leading: Move[] = []
  for (const node of nodes) {
    if (node.type !== 'list') {
      const moves = mistakes.at(-1)?.moves ?? leading
      moves.push(...parseMoves([node], context))
      continue
    }
    for (const item of node.children) {
      const moves = [...leading.splice(0), ...parseMoves(attachedBlocks(item), context)]
      mistakes.push({ message: parseCheckedItem(item, 'message', context), moves })
    }
  }
  if (mistakes.length === 0) {
    const message = 'Mistake has no message. Write it as a list item that ends in a check.'
    context.problems.push({ line, message })
  }
  return mistakes.flatMap(({ message, moves }) => (message ? [{ message, moves }] : []))
}

export function parseSolution({ nodes }: Section, context: ParseContext): Text {
  const text = toText(nodes, context)
  const code = nodes.find(({ type }) => type === 'code')
  if (code && movesOf(text).length === 0) reportListing(code, context)
  return text
}
