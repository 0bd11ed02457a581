import type { Session } from '../../session/owners/session'

const ORIGIN_PREFIX = '# Read from the context '

/** Opens a live object's YAML in the editor. On a real cluster, a comment names its origin. */
export function openObjectText({ page, attachment }: Session, name: string, yaml: string): void {
  const origin =
    attachment && `${attachment.context} (${attachment.server})`.replace(/[\r\n]/g, ' ')
  page.editor.open(name, origin ? `${ORIGIN_PREFIX}${origin}\n${yaml}` : yaml)
}

/** The context and server that a manifest was read from. Undefined if it has no such comment. */
export function originOf(text: string): string | undefined {
  return text
    .split('\n')
    .find((line) => line.startsWith(ORIGIN_PREFIX))
    ?.slice(ORIGIN_PREFIX.length)
    .trim()
}
