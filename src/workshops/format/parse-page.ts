import type { Code, InlineCode, Nodes, Parents, Root } from 'mdast'
import { toString as textIn } from 'mdast-util-to-string'
import { descendants, lineOf } from '../../lessons/format/markdown'
import { firstWord, splitBlock, startsCommand } from './commands'
import { type FoundBlock, isFileText, suggestFiles } from './file-names'
import { readText } from './files'
import { linkedFiles } from './links'
import { parseMarkdown } from './markdown'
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
const containerCommand = /^(sh|bash) -c|\bsleep \d|^tail -f|^echo [^|>]*$/
const shellTag = /^(bash|console|sh|shell(-?session|script)?|terminal|zsh)$/i

/** Throws an `OpenError` if the page isn't text, or is beyond a limit. */
export function parsePage(workshop: Workshop, path: string): ParsedPage {
  const text = readText(workshop, path)
  const { tree, lines } = parseMarkdown(path, text)
  const found = new Map<Nodes, FoundBlock>()
  const parents: Nodes[] = []
  let [detailsDepth, section, lead] = [0, 0, [] as string[]]
  for (const { node, depth } of descendants(tree)) {
    parents[depth] = node
    if (node.type === 'html')
      detailsDepth += node.value.split(/<details/i).length - node.value.split(/<\/details/i).length
    if (node.type === 'heading') [section, lead] = [section + 1, []]
    if (node.type === 'paragraph' || node.type === 'heading') lead.push(textIn(node))
    if (node.type !== 'code' && node.type !== 'inlineCode') continue
    const line = lines[lineOf(node) - 1] ?? 1
    const block =
      node.type === 'code'
        ? readCode(node, line)
        : readInline(node, line, parents[depth - 1] as Parents)
    if (block) found.set(node, { ...block, isInDetails: detailsDepth > 0, section, lead })
    if (node.type === 'code') lead = []
  }
  const all = [...found.values()]
  const linked = linkedFiles(workshop, path, text)
  const place = findWorkingDirectory(workshop, { path, linked, commands: commandsOf(all) })
  const files = suggestFiles(all, { ...place, files: workshop.files })
  const blocks = [...found].map(([node, { lead, info, ...block }], index): [Nodes, Block] => [
    node,
    { ...block, file: files[index] },
  ])
  return { tree, blocks: new Map(blocks), unread: [], ...place }
}

function readCode(node: Code, line: number) {
  const { start, end } = node.position!
  const isFenced = end.line - start.line >= node.value.split('\n').length
  return readBlock(node.value, line + Number(isFenced), `${node.lang ?? ''} ${node.meta ?? ''}`)
}

/** Removes the annotation after the code. Without one, only a command that stands alone counts. */
function readInline(node: InlineCode, line: number, parent: Parents) {
  const siblings: readonly Nodes[] = parent.children
  const [before, after] = [-1, 1].map((offset) => siblings[siblings.indexOf(node) + offset])
  const match = after?.type === 'text' ? annotationPattern.exec(after.value) : null
  const annotation = match && textIn(after).slice(0, match.index).trim() === '' ? match[0] : ''
  if (annotation && after?.type === 'text')
    after.value = after.value.trimStart().slice(annotation.length)
  const isAlone =
    parent.type === 'paragraph' &&
    /(^|[:：\n])\s*$/.test(textIn(before)) &&
    /^[.。 ]*(\n|$)/.test(textIn(after))
  const command = node.value.replace(/^\$ /, '')
  const wordsMin = /^(kubectl|k)$/.test(firstWord(command)) ? 3 : 2
  const isCommand =
    command.split(' ').length >= wordsMin &&
    startsCommand(command) &&
    !containerCommand.test(command)
  if (!/exec|copy/.test(annotation) && !(isAlone && isCommand && !annotation)) return undefined
  const block = readBlock(node.value, line, annotation)
  return block.parts.length > 0 ? block : undefined
}

/** `info` has the fence's language and title, and the annotation. */
function readBlock(text: string, line: number, info: string) {
  const [, annotation = ''] = annotationPattern.exec(info) ?? []
  const isAnnotated = annotation.startsWith('exec')
  const [language = ''] = info.split(/[ :{]/)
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
