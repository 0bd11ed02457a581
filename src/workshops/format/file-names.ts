// Decides whether a code block is a file, and finds the name that the text gives it.
import { joinPath } from '../../std/go-path'
import { baseName } from '../../transfer/app/paths'
import { startsCommand } from './commands'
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
const otherYaml = /(^|[/-])(values|Chart|compose)[^/]*$/
const writtenFile = /(?:> ?|^(?:vim?|nano) )([\w./-]+)$/
const manifestsInRowMax = 10
const elision = /^[ \t#-]*(\.{3,}|…|[[(<] ?(\.{3}|snip) ?[\])>]).*$/m

const endingFor = (word: string): string => aliases.get(word.toLowerCase()) ?? word.toLowerCase()
const firstLineOf = (text: string): string =>
  text.split('\n').find((line) => !/^\s*(#|---|$)/.test(line)) ?? ''
const isDockerfile = (text: string): boolean => /^(FROM|ARG) /.test(firstLineOf(text))
const isManifest = (text: string): boolean =>
  /^ *apiVersion: /m.test(text) && /^ *kind: /m.test(text)

/** Whether a block is a file's content, whose lines aren't commands even if they look like them. */
export function isFileText(text: string, language: string): boolean {
  const first = firstLineOf(text)
  if (text.startsWith('#!') || isDockerfile(text)) return true
  if (prompt.test(first) || startsCommand(first) || /^[>%] /.test(first)) return false
  return (
    endings.has(endingFor(language)) ||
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
    const [, own = 'manifest'] = /\bname: *["']?(\w[\w.-]*)/.exec(text) ?? []
    if (!name) return isManifest(text) ? { name: `${own}.yaml`, origin: 'made-up' } : undefined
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

/** An excerpt, or an object as the API server returns it. */
const isFragment = (text: string): boolean =>
  elision.test(text) ||
  /^ +(uid|resourceVersion): /m.test(text) ||
  (isDockerfile(text) && !/^FROM .*\n\s*\S/m.test(text))

function usualName(text: string): string | undefined {
  if (isDockerfile(text)) return 'Dockerfile'
  return text.startsWith('package main') && text.includes('func main(') ? 'main.go' : undefined
}

/** `stated` is the name in the block's title or in the text before it. A command may add its directory. */
function findName(blocks: readonly FoundBlock[], index: number, ending: string) {
  const { text, info, lead } = blocks[index]!
  const fits = (name: string) =>
    (name.includes('Dockerfile') ? 'Dockerfile' : endingFor(name.split('.').at(-1)!)) === ending &&
    !(otherYaml.test(name) && isManifest(text))
  const namesIn = (source = '') => (source.match(fileName) ?? []).filter(fits)
  const isManifestAt = (at: number) => blocks[at]?.parts.length === 0 && isManifest(blocks[at].text)
  // Several manifests in a row are applied in the same order.
  let [first, end] = [index, index + 1]
  while (isManifestAt(first - 1) && index - first < manifestsInRowMax) first--
  while (isManifestAt(end) && end - index < manifestsInRowMax) end++
  const following = commandsIn(blocks, end, end + 2)
  const written = following.filter((command) => />|https?:/.test(command)).flatMap(namesIn)
  const used = [...new Set(following.flatMap(namesIn))].filter((name) => !written.includes(name))
  const previous = commandsIn(blocks, index - 1, index).at(-1) ?? ''
  const stated =
    namesIn(info.replace(':', ' '))[0] ??
    namesIn(/^(#!.*\n|---\n)?(#|\/\/|<!--).*/.exec(text)?.[0])[0] ??
    namesIn(lead.at(-1)).at(-1) ??
    namesIn(/^(sudo )?(vim?|nano|code|touch) .*/.exec(previous)?.[0])[0] ??
    lead.flatMap(namesIn).findLast((name) => used.includes(name))
  if (stated)
    return { stated, name: used.find((one) => baseName(one) === baseName(stated)) ?? stated }
  const position = used.length >= end - first ? index - first : index + 1 - end
  // The last paragraph before another file is about that file.
  const next = blocks[index + 1]
  const after = next?.parts.length || next?.lead[1] ? next.lead[0] : undefined
  return { name: used[position] ?? namesIn(after)[0] }
}

/** Undefined if the block's kind is unknown. */
function endingOf(text: string, info: string): string | undefined {
  if (isDockerfile(text)) return 'Dockerfile'
  if (/^#!.*sh\b/.test(text)) return 'sh'
  if (isManifest(text)) return 'yaml'
  const ending = endingFor(info.split(/[ :{]/)[0]!)
  return endings.has(ending) ? ending : undefined
}
