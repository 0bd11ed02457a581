import { isDockerfile } from '#engine/lab/commands/dockerfile'
import type { Capability } from '../../session/owners/session'
import { isScriptName } from '../controller/names'
import type { Tab } from '../tabs/tab-storage'

/**
 * The type of a tab's content: a manifest to apply, a Dockerfile to build, a lesson to test, a Helm
 * template, Helm's values or other YAML of a chart, a kustomization, a controller's script, or
 * another file.
 */
export type TextKind =
  'manifest' | 'dockerfile' | 'lesson' | 'template' | 'values' | 'kustomization' | 'script' | 'file'

/** What a session needs in order to act on each kind of text. */
export const KIND_NEEDS: { readonly [kind in TextKind]?: Capability } = {
  dockerfile: 'setup',
  lesson: 'lessons',
  values: 'terminal',
  kustomization: 'terminal',
  script: 'xray',
  file: 'setup',
}

const HEAD_MAX = 4000
const CONTROLLER_EXPORT = /^export (const|(async )?function) (watches|reconcile)\b/m

/** Whether a text has a lesson's `Start` heading. */
export const hasLessonStart = (text: string): boolean =>
  /^###\s?Start:\s/m.test(text.slice(0, HEAD_MAX))

export function textKind({
  name,
  text,
  chart,
  app,
}: Pick<Tab, 'name' | 'text' | 'chart' | 'app'>): TextKind {
  if (chart !== undefined) {
    if (name.includes('/templates/', chart.length)) return 'template'
    return /\.(ya?ml|json|lock)$/.test(name) ? 'values' : 'file'
  }
  if (/(^|\/)kustomization\.ya?ml$/.test(name)) return 'kustomization'
  if (app !== undefined) return /\.(ya?ml|json)$/i.test(name) ? 'manifest' : 'file'
  const hasValuesName = /(\b|_|my)values\b[^/]*\.ya?ml$/.test(name)
  if (hasValuesName && !/^apiVersion:/m.test(text)) return 'values'
  const isMarkdown = /\.(md|markdown)$/i.test(name) && !/^readme\./i.test(name)
  if (isMarkdown || hasLessonStart(text)) return 'lesson'
  if (isScriptName(name) || CONTROLLER_EXPORT.test(text.slice(0, HEAD_MAX))) return 'script'
  if (/^\s*["']?(apiVersion|kind)["']?\s*:/m.test(text.slice(0, HEAD_MAX))) return 'manifest'
  if (isDockerfile(name, text)) return 'dockerfile'
  const isOther = /\.\w+$|(^|:)\//.test(name) && !/\.(ya?ml|json)$/i.test(name)
  return isOther || /^(package(-lock)?|tsconfig|composer)\.json$/.test(name) ? 'file' : 'manifest'
}
