// Markdown continues a code block that lacks its closing fence, up to the next one or the file's end.
import type { Code, Root } from 'mdast'
import type { Problem } from './lesson'
import { descendants, lineOf } from './markdown'
import { sectionNames } from './outline'

const sectionHeading = new RegExp(`^### (${sectionNames.join('|')}) *(:|$)`, 'im')

/** Returns the problem of the first code block that isn't closed. Undefined if all are. */
export function findUnclosedBlock(source: string, root: Root): Problem | undefined {
  const blocks = [...descendants(root)].flatMap(({ node }) => {
    if (node.type !== 'code') return []
    const text = source.slice(node.position?.start.offset, node.position?.end.offset)
    const fence = /^(`{3,}|~{3,})/.exec(text)?.[0]
    return fence ? { node, fence, isUnclosed: isUnclosed(text, fence, node) } : []
  })
  if (!blocks.some((one) => one.isUnclosed)) return undefined
  // A block without a language closes an earlier one, and then seems to be unclosed itself.
  const { node, fence } = blocks.find(
    (one) => one.isUnclosed || sectionHeading.test(one.node.value),
  )!
  const message = `This code block isn't closed. Add a line with ${fence} at its end.`
  return { line: lineOf(node), message }
}

/** Whether the block's last line is no fence, or an earlier one opens the next block. */
function isUnclosed(text: string, fence: string, { value }: Code): boolean {
  const last = text.split('\n').slice(1).at(-1) ?? ''
  // An indented fence is content, such as Markdown in a ConfigMap.
  const opensBlock = (line: string) => line.startsWith(fence) && /^[`~]+ *\w/.test(line)
  return !last.replace(/^[\s>]*/, '').startsWith(fence) || value.split('\n').some(opensBlock)
}
