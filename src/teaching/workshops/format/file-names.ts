// Decides whether a code block is a file, and finds the name that the text gives it.

import { baseName } from '#engine/import-export/app/paths'
import { joinPath } from '#engine/std/go-path'
import { exampleLabel, startsCommand } from './commands'
import { compareName, isManifest, isTemplate, kindsIn, objectName } from './manifests'
import { prompt } from './prompts'
import type { WorkingDirectory } from './working-directory'
import { type Block, commandsOf, type SuggestedFile, type WorkshopFiles } from './workshop'

export interface FoundBlock extends Block {
  /** The text after the opening fence. */
  readonly info: string
  /** The paragraphs since the previous code block or heading. */
  readonly lead: readonly string[]
}

const fileName =
  /(?<![\w./~:-])(?:[\w.~/-]{0,200}\w\.[a-z]{2,10}|[\w./-]{0,200}Dockerfile)(?![\w/-]|\.\w)/g
const endings = new Set(
  'conf css env go html ini java js json php properties py sql toml yaml'.split(' '),
)
/** The fences' languages that differ from their files' ending. */
const aliases = new Map(
  Object.entries({ golang: 'go', javascript: 'js', nginx: 'conf', python: 'py', yml: 'yaml' }),
)
/** YAML files that need no `kind`. */
const otherYaml = /(^|[/-])((values|Chart|compose)[^/]*|helmfile\.yaml)$/
const writtenFile = /(?:> ?|^(?:vim?|nano) )([\w./-]+)$/
/** "Save the YAML below as a.yaml" is about the next block. */
const pointsDown = /\b(below|following|abaixo|dessous|siguiente|suivant)|[:：]$/i
const manifestsInRowMax = 10
const elision = /^[ \t#-]*(\.{3,}|…|[[(<] ?(\.{3}|snip) ?[\])>]).*$/m

const endingFor = (word: string): string => aliases.get(word.toLowerCase()) ?? word.toLowerCase()
const firstLineOf = (text: string): string =>
  text.split('\n').find((line) => !/^\s*(#|---|$)/.test(line)) ?? ''
const isDockerfile = (text: string): boolean => /^(FROM|ARG) /.test(firstLineOf(text))

/** Whether a block is a file's content, whose lines aren't commands even if they look like them. */
export function isFileText(text: string, language: string): boolean {
  const first = firstLineOf(text)
  if (text.startsWith('#!') || isDockerfile(text)) return true
  if (prompt.test(first) || startsCommand(first.replace(exampleLabel, '')) || /^[>%] /.test(first))
    return false
  return (
    endings.has(endingFor(language)) ||
    /^(md|markdown|mermaid)$/.test(language) ||
    /^\s*(- )?[a-z][\w.-]*:( |$)|^\s*[{[<]|^\s*\.{3}/.test(first)
  )
}

type ExistingFiles = WorkingDirectory & Pick<WorkshopFiles, 'files'>

/** Returns each block's file. Undefined for commands, output and a fragment of a file. */
export function suggestFiles(
  blocks: readonly FoundBlock[],
  { directory, links, files }: ExistingFiles,
): readonly (SuggestedFile | undefined)[] {
  const texts = new Map<string, string>()
  return blocks.map(({ text, parts, info }, index) => {
    for (const command of commandsIn(blocks, index, index + 1))
      texts.set(writtenFile.exec(command)?.[1] ?? '', '')
    const ending = parts.length === 0 && !isFragment(text) && endingOf(text, info)
    if (!ending) return undefined
    const { stated = '', name = usualName(text) } = findName(blocks, index, ending)
    const isWhole = isManifest(text) || otherYaml.test(stated) || stated.includes('kustomization')
    if (ending === 'yaml' && !isWhole) return undefined
    // A manifest doesn't replace one of another kind, unless the text says so.
    const earlier = kindsIn(texts.get(name ?? '') ?? '')
    const isOther =
      !stated && earlier.length > 0 && !kindsIn(text).some((one) => earlier.includes(one))
    const madeUp = `${objectName(text) ?? 'manifest'}.yaml`
    if (isTemplate(text) && name) return { name, origin: 'template' }
    if (!name || isOther) return isManifest(text) ? { name: madeUp, origin: 'made-up' } : undefined
    // The student changes a file that the page has generated, or has shown with other content.
    const isChanged = (texts.get(name) ?? text) !== text
    texts.set(name, text)
    const exists = files.has(joinPath(directory, name)) || links.has(name)
    const previous = commandsIn(blocks, index - 1, index).at(-1) ?? ''
    const isPrinted = /^cat [^<>]*$/.test(previous) && previous.includes(baseName(name))
    return { name, origin: (exists && !isChanged) || isPrinted ? 'shown' : 'text' }
  })
}

const commandsIn = (blocks: readonly FoundBlock[], from: number, to: number): readonly string[] =>
  commandsOf(blocks.slice(Math.max(0, from), to)).map(({ text }) => text)

/** An excerpt, or an object as the API server returns it or Helm prints it. */
const isFragment = (text: string): boolean =>
  elision.test(text) ||
  /^ +(uid|resourceVersion): |^# Source: /m.test(text) ||
  (isDockerfile(text) && !/^FROM .*\n\s*\S/m.test(text))

function usualName(text: string): string | undefined {
  if (isDockerfile(text)) return 'Dockerfile'
  return text.startsWith('package main') && text.includes('func main(') ? 'main.go' : undefined
}

/** `stated` is the name in the block's title or in the text before it. A command may add its directory. */
function findName(blocks: readonly FoundBlock[], index: number, ending: string) {
  const { text, info, lead, section } = blocks[index]!
  const hasEnding = (name: string) =>
    (name.includes('Dockerfile') ? 'Dockerfile' : endingFor(name.split('.').at(-1)!)) === ending &&
    !(otherYaml.test(name) && isManifest(text))
  const titlesIn = (source = '') => (source.match(fileName) ?? []).filter(hasEnding)
  const fits = (name: string) => !isManifest(text) || compareName(name, text) !== 'other'
  const namesIn = (source = '') => titlesIn(source).filter(fits)
  const { row, end } = manifestsAround(blocks, index)
  const following = commandsIn(blocks, end, end + 2)
  const written = following.filter((command) => />|https?:/.test(command)).flatMap(titlesIn)
  const used = [...new Set(following.flatMap(titlesIn))].filter((name) => !written.includes(name))
  const previous = commandsIn(blocks, index - 1, index).at(-1) ?? ''
  const stated =
    titlesIn(info.replace(':', ' '))[0] ??
    titlesIn(/^(#!.*\n|---\n)?(#|\/\/|<!--).*/.exec(text)?.[0])[0] ??
    namesIn(lead.at(-1)).at(-1) ??
    namesIn(/^(#.*\n)+/.exec(text)?.[0]).at(-1) ??
    namesIn(/^(sudo )?(vim?|nano|code|touch) .*/.exec(previous)?.[0])[0] ??
    lead.flatMap(namesIn).findLast((name) => used.includes(name))
  if (stated)
    return { stated, name: used.find((one) => baseName(one) === baseName(stated)) ?? stated }
  if (!row.includes(index)) return {}
  // Several manifests in a row are applied in the same order, unless their names show another.
  const position = row.indexOf(index) - (used.length >= row.length ? 0 : row.length - 1)
  const isNamedFor = (at: number) => (name: string) =>
    compareName(name, blocks[at]!.text) === 'same'
  const [own, second] = used.filter(
    (name) => isNamedFor(index)(name) && !row.some((at) => at !== index && isNamedFor(at)(name)),
  )
  const guess = own && !second ? own : used[position]
  // Below another heading, a file of any name may be the student's own.
  const user = blocks.slice(end, end + 2).find((block) => guess && block.text.includes(guess))
  const isSure =
    guess &&
    fits(guess) &&
    (isNamedFor(index)(guess) ||
      ((user?.section === section || !isManifest(text)) &&
        !row.some((at) => isNamedFor(at)(guess))))
  // The last paragraph before another file is about that file.
  const next = blocks[index + 1]
  const isAbout = next?.parts.length || (next?.lead[1] && !pointsDown.test(next.lead[0]!))
  const after = isAbout && next.section === section ? next.lead[0] : undefined
  return { name: isSure ? guess : namesIn(after)[0] }
}

/** The indexes of the manifests that no other block separates. Templates count only if all are. */
function manifestsAround(blocks: readonly FoundBlock[], index: number) {
  const isManifestAt = (at: number) => blocks[at]?.parts.length === 0 && isManifest(blocks[at].text)
  let [first, end] = [index, index + 1]
  while (isManifestAt(first - 1) && index - first < manifestsInRowMax) first--
  while (isManifestAt(end) && end - index < manifestsInRowMax) end++
  const all = Array.from({ length: end - first }, (_, at) => first + at)
  const complete = all.filter((at) => !isTemplate(blocks[at]!.text))
  return { row: complete.length > 0 ? complete : all, end }
}

/** Undefined if the block's kind is unknown. */
function endingOf(text: string, info: string): string | undefined {
  if (isDockerfile(text)) return 'Dockerfile'
  if (/^#!.*sh\b/.test(text)) return 'sh'
  if (isManifest(text)) return 'yaml'
  const ending = endingFor(info.split(/[ :{]/)[0]!)
  return endings.has(ending) ? ending : undefined
}
