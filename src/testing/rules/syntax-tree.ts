import type { Node, SourceFile } from 'typescript/ast'
import { API } from 'typescript/sync'

/** The client of the native compiler's process, which ends with this one. */
const api = new API()

export const parseSource = (name: string, text: string): SourceFile =>
  api.createSourceFile(name, text).sourceFile

/** Returns `root` and all nodes below it, in source order. */
export function descendantsOf(root: Node): Node[] {
  const nodes: Node[] = []
  const collect = (node: Node): void => {
    nodes.push(node)
    node.forEachChild(collect)
  }
  collect(root)
  return nodes
}

/** Counts from 1. */
export const lineOf = (node: Node): number =>
  node.getSourceFile().getLineAndCharacterOfPosition(node.getStart()).line + 1
