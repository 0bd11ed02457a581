// Sets a number, a map or a list in a manifest's text, in the style of the text around it.
import {
  isCollection,
  isMap,
  isNode,
  isPair,
  isSeq,
  type Node,
  stringify,
  type YAMLMap,
  type YAMLSeq,
} from 'yaml'
import { withField } from '../../../std/plain-object'
import type { FieldRef } from './manifest-protocol'
import { indentAt, lineEnd, type Splice } from './splice'

/** Returns the edit that sets a field below `root`. A list's length as the last step adds an item. */
export function spliceValue(
  text: string,
  root: unknown,
  path: FieldRef['path'],
  value: unknown,
): Splice | undefined {
  let node = root
  let isInFlow = false
  let depth = 0
  for (; depth < path.length && isCollection(node) && node.has(path[depth]); depth++) {
    isInFlow = node.flow === true
    node = node.get(path[depth], true)
  }
  if (!isNode(node) || !node.range) return undefined
  const isJson = isMap(root) && root.flow === true
  const inline = (data: unknown) =>
    isJson
      ? JSON.stringify(data)
      : stringify(data, {
          collectionStyle: 'flow',
          flowCollectionPadding: false,
          lineWidth: 0,
        }).trimEnd()
  const [step, ...rest] = path.slice(depth)
  const inner = withField(undefined, rest, value)
  const addition = step === undefined ? value : isSeq(node) ? [inner] : { [step]: inner }
  const [start] = node.range
  if (step !== undefined && isCollection(node)) {
    if (!node.flow) return addToBlock(text, node, addition, typeof value !== 'object')
    const entry = inline(addition).slice(1, -1)
    const last = node.items.at(-1)
    return last
      ? { start: endOf(text, last), text: `, ${entry}` }
      : { start: start + 1, text: entry }
  }
  const end = endOf(text, node)
  if (isCollection(node) && !node.flow && !isInFlow) {
    return { start, end, text: block(addition, indentAt(text, start)).trimStart() }
  }
  return {
    start,
    end,
    text: `${text[start - 1] === ':' ? ' ' : ''}${inline(addition)}${text[end] === '#' ? ' ' : ''}`,
  }
}

function block(data: unknown, indent: string): string {
  return stringify(data, { lineWidth: 0, aliasDuplicateObjects: false })
    .trimEnd()
    .replace(/^/gm, indent)
}

/** A single line comes first in its map, where people look for `replicas`. Anything else comes last. */
function addToBlock(
  text: string,
  node: YAMLMap | YAMLSeq,
  addition: unknown,
  isShort: boolean,
): Splice {
  const start = node.range?.[0] ?? 0
  const indent = indentAt(text, start)
  const lines = block(addition, indent)
  const lineStart = start - indent.length
  const isFirst = isShort && isMap(node) && text.startsWith(indent, lineStart)
  if (isFirst)
    return {
      start: text.slice(0, lineStart).replace(/(\r?\n[ \t]*(#.*)?)+$/, '').length,
      text: `\n${lines}`,
    }
  return { start: lineEnd(text, endOf(text, node)), text: `\n${lines}` }
}

/** Returns the end of a node's last value, before any comment that follows. */
function endOf(text: string, node: unknown): number {
  if (isPair(node)) return endOf(text, node.value ?? node.key)
  if (isCollection(node) && !node.flow) return endOf(text, node.items.at(-1))
  const [start = 0, end = 0] = (node as Node).range ?? []
  return start + text.slice(start, end).trimEnd().length
}
