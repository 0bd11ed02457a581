import type { Caption } from '#engine/lab/explanations/caption'

type Changes = Partial<Caption> & { readonly machines?: readonly string[] }

/** A caption for tests. Its step has the caption's id, and its subjects are `machines`. */
export function caption(
  id: number,
  text: string,
  { machines = [], ...changes }: Changes = {},
): Caption {
  const subjects = machines.map((name) => ({ apiVersion: 'v1', kind: 'Node', namespace: '', name }))
  return { id, step: id, time: 0, tone: 'plain', reason: 'Test', text, subjects, ...changes }
}
