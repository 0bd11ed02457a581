import { isDockerfile } from '../../../lab/dockerfile'
import type { Tab } from '../tabs/tab-storage'

/** What a tab's text is: a manifest can be applied, a Dockerfile built, and a file copied by one. */
export type TextKind = 'manifest' | 'dockerfile' | 'file'

const HEAD_MAX = 4000

export function textKind({ name, text }: Pick<Tab, 'name' | 'text'>): TextKind {
  if (/^\s*["']?(apiVersion|kind)["']?\s*:/m.test(text.slice(0, HEAD_MAX))) return 'manifest'
  if (isDockerfile(name, text)) return 'dockerfile'
  const isOther = /\.\w+$/.test(name) && !/\.(ya?ml|json)$/i.test(name)
  return isOther || /^(package(-lock)?|tsconfig|composer)\.json$/.test(name) ? 'file' : 'manifest'
}
