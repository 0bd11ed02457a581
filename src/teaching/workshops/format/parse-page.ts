import type { Code, InlineCode, Nodes, Parents, Root } from 'mdast'
import { toString as textIn } from 'mdast-util-to-string'
import { descendants, lineOf } from '../../lessons/format/markdown'
import { firstWord, splitBlock, startsCommand } from './commands'
import { type FoundBlock, isFileText, suggestFiles } from './file-names'
import { readText } from './files'
import { positionAt } from './html-code'
import { linkedFiles } from './links'
import { splitAtManifests } from './manifests'
import { parseMarkdown } from './markdown'
import { withoutOwnNames } from './placeholders'
import { unreadInBlock, unreadInProse } from './unread'
import { findWorkingDirectory, type WorkingDirectory } from './working-directory'
import { type Block, commandsOf, type Unread, type Workshop } from './workshop'

export interface ParsedPage extends WorkingDirectory {
  readonly tree: Root
  /** In the order of the text. */
  readonly blocks: ReadonlyMap<Nodes, Block>
  /** One sentence for each include or code block that wasn't read, in the order of the text. */
  readonly unread: readonly Unread[]
}

const annotationPattern = /\{\{ *((?:exec|execute|copy|open|interrupt)\b[^}]*)?\}\}/
/** In a task such as "Command: `sleep 1000`", the command is a container's. */
const containerCommand =
  /^(sh|bash) -c|^(while|for|echo) .*\bsleep \d|^sleep \d+$|^tail -f|^echo [^|>]*$/
const shellTag = /^(bash|console|sh|shell(-?session|script)?|terminal|zsh)$/i

/** Throws an `OpenError` if the page isn't text, or is beyond a limit. */
export function parsePage(workshop: Workshop, path: string): ParsedPage {
  const text = readText(workshop, path)
  const { tree, lines, included, unread } = parseMarkdown(workshop, path, text)
  splitMixedBlocks(tree)
  const { found, spans } = findBlocks(tree, (line) => lines[line - 1] ?? 1)
  const all = withoutOwnNames([...found.values()])
  const linked = [...included, ...linkedFiles(workshop, path, text)]
  const place = findWorkingDirectory(workshop, { path, linked, commands: commandsOf(all) })
  const files = suggestFiles(all, { ...place, files: workshop.files })
  const blocks = all.map(({ lead, info, ...block }, at): Block => ({ ...block, file: files[at] }))
  const inBlocks = blocks.flatMap(
    (block, at) => unreadInBlock(block, languageOf(all[at]!.info)) ?? [],
  )
  return {
    tree,
    blocks: new Map([...found.keys()].map((node, at) => [node, blocks[at]!])),
    unread: [...unread, ...inBlocks, ...unreadInProse(spans, blocks)].sort(
      (a, b) => a.line - b.line,
    ),
    ...place,
  }
}

/** `spans` is the paragraphs' other inline code. `fileLine` converts a line of the tree. */
function findBlocks(tree: Root, fileLine: (line: number) => number) {
  const found = new Map<Nodes, FoundBlock>()
  const spans: Unread[] = []
  const parents: Nodes[] = []
  let [detailsDepth, section, lead] = [0, 0, [] as string[]]
  for (const { node, depth } of descendants(tree)) {
    parents[depth] = node
    if (node.type === 'html')
      detailsDepth += node.value.split(/<details/i).length - node.value.split(/<\/details/i).length
    if (node.type === 'heading') [section, lead] = [section + 1, []]
    if (node.type === 'paragraph' || node.type === 'heading') lead.push(textIn(node))
    if (node.type !== 'code' && node.type !== 'inlineCode') continue
    const parent = parents[depth - 1] as Parents
    const block =
      node.type === 'code'
        ? readBlock(node.value, firstLineOf(node), infoOf(node))
        : readInline(node, parent)
    if (block) {
      const parts = block.parts.map((part) =>
        typeof part === 'string' ? part : { ...part, line: fileLine(part.line) },
      )
      const place = { line: fileLine(block.line), isInDetails: detailsDepth > 0, section, lead }
      found.set(node, { ...block, parts, ...place })
    } else if (isProse(parent)) spans.push({ line: fileLine(lineOf(node)), text: node.value })
    if (node.type === 'code') lead = []
  }
  return { found, spans }
}

const infoOf = ({ lang, meta }: Code): string => `${lang ?? ''} ${meta ?? ''}`
const languageOf = (info: string): string => info.split(/[ :{]/)[0]!
/** Inline code that was HTML may be outside a paragraph. */
const isProse = ({ type }: Parents): boolean => /^(paragraph|root|listItem|blockquote)$/.test(type)

function firstLineOf({ position, value }: Code): number {
  const { start, end } = position!
  const isFenced = end.line - start.line >= value.split('\n').length
  return start.line + Number(isFenced)
}

/** Gives each manifest between commands a block of its own. */
function splitMixedBlocks(tree: Root): void {
  const split = (node: Nodes): readonly Nodes[] => {
    if (node.type !== 'code' || /\{\{ *exec/.test(infoOf(node))) return [node]
    const pieces = node.value.startsWith('#!') ? [] : splitAtManifests(node.value)
    if (pieces.length < 2) return [node]
    const line = firstLineOf(node)
    return pieces.map(({ text, offset }) => ({
      ...node,
      value: text,
      position: positionAt(line + offset),
    }))
  }
  for (const { node } of descendants(tree))
    if ('children' in node) Object.assign(node, { children: node.children.flatMap(split) })
}

/** Like `textIn`, with a line break for each of HTML's blocks other than a table's cell. */
const proseIn = (node: Nodes | undefined): string =>
  node?.type === 'html'
    ? node.value.replace(/<\/?(b|em|i|strong)>/gi, '').replace(/<(?!\/?t[dh]\b)[^<>]*>/gi, '\n')
    : textIn(node)

/** Removes the annotation after the code. Without one, only a command that stands alone counts. */
function readInline(node: InlineCode, parent: Parents) {
  const siblings: readonly Nodes[] = parent.children
  const [before, after] = [-1, 1].map((offset) => siblings[siblings.indexOf(node) + offset])
  const match = after?.type === 'text' ? annotationPattern.exec(after.value) : null
  const annotation = match && textIn(after).slice(0, match.index).trim() === '' ? match[0] : ''
  if (annotation && after?.type === 'text')
    after.value = after.value.trimStart().slice(annotation.length)
  const isAlone =
    isProse(parent) &&
    /(^|[:：\n])\s*$/.test(proseIn(before).slice(-100)) &&
    /^[.。 ]*(\n|$)/.test(proseIn(after))
  const command = node.value.replace(/^\$ /, '')
  const wordsMin = /^(kubectl|k)$/.test(firstWord(command)) ? 3 : 2
  const isCommand =
    command.split(' ').length >= wordsMin &&
    startsCommand(command) &&
    !containerCommand.test(command)
  if (!/exec|copy/.test(annotation) && !(isAlone && isCommand && !annotation)) return undefined
  const block = readBlock(node.value, lineOf(node), annotation)
  return block.parts.length > 0 ? block : undefined
}

/** `info` has the fence's language and title, and the annotation. */
function readBlock(text: string, line: number, info: string) {
  const [, annotation = ''] = annotationPattern.exec(info) ?? []
  const isAnnotated = annotation.startsWith('exec')
  const language = languageOf(info)
  const options = { line, isAnnotated, hasShellTag: shellTag.test(language) }
  const found = !isAnnotated && isFileText(text, language) ? [] : splitBlock(text, options)
  const terminal = Number(/\bT(\d)\b/.exec(annotation)?.[1]) || undefined
  const first = found.find((part) => typeof part !== 'string')
  const parts = found.map((part) =>
    typeof part === 'string'
      ? part
      : { ...part, terminal, interrupts: part === first && annotation.includes('interrupt') },
  )
  return { text, line, parts, isAnnotated, info }
}
