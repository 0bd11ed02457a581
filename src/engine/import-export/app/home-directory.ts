// Turns the chosen candidate into a directory for the user's simulated computer.
import { type AppTarget, appFileName, type DirectoryFile } from '../../lab/inspections/charts'
import { bytesOf, fromByteArray } from '../../std/bytes'
import type { AppCandidate } from './candidates'
import { manifestText } from './classify'
import { baseName, isKustomization, isYamlOrJson } from './paths'

export interface HomeDirectory {
  /** Has no spaces or quotes, and is neither hidden nor a flag. */
  readonly name: string
  readonly files: readonly DirectoryFile[]
}

/** A chart becomes a directory with the chart's name. Other files keep their paths below `root`. */
export function homeDirectoryOf(
  root: string,
  { kind, path, files }: AppCandidate,
  contents: ReadonlyMap<string, Uint8Array>,
): HomeDirectory {
  const top = kind === 'chart' ? path : root
  const nameOf = (file: string) => {
    const name = file.slice(top.length + 1)
    if (isKustomization(name)) return name.replace(/[^/]+$/, spellKustomization)
    // kubectl and Helm skip upper-case endings, but a kustomization names its files exactly.
    return kind === 'kustomization' ? name : name.replace(/\.(ya?ml|json|tpl)$/i, toLowerCase)
  }
  const stored = files.map((file) => {
    return { name: nameOf(file), data: normalizedContent(file, contents.get(file)!) }
  })
  const metadata = stored.find((file) => kind === 'chart' && file.name === 'Chart.yaml')
  const [, title = baseName(top)] = /^name: *["']?([\w.-]+)/m.exec(metadata?.data ?? '') ?? []
  const name = title.replace(/[^\p{L}\p{N}_.-]+/gu, '-').replace(/^[.-]+|-+$/g, '') || 'app'
  if (kind === 'chart') return { name, files: stored }
  const target: AppTarget = {
    kind,
    path: files.includes(path) ? nameOf(path) : path.slice(top.length + 1),
  }
  return { name, files: [...stored, { name: appFileName, data: bytesOf(JSON.stringify(target)) }] }
}

const toLowerCase = (text: string): string => text.toLowerCase()

const spellKustomization = (name: string): string =>
  name.includes('.') ? name.toLowerCase() : 'Kustomization'

/** Converts the formats that the tools parse to UTF-8 with LF. Other files stay as they are. */
function normalizedContent(path: string, content: Uint8Array): string {
  const isYaml = isYamlOrJson(path) || isKustomization(path)
  const isText = isYaml || /\.(tpl|txt|env([._-]\w+)?|helmignore)$/i.test(path)
  const text = isText ? manifestText(content) : undefined
  if (text === undefined || (!isYaml && text.includes('\ufffd'))) return fromByteArray(content)
  return bytesOf(text.replaceAll('\r\n', '\n'))
}
