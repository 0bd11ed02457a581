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
/** The languages of files, each with its names' ending. */
const endings = new Map(
  Object.entries({
    conf: 'conf',
    css: 'css',
    env: 'env',
    go: 'go',
    golang: 'go',
    html: 'html',
    ini: 'ini',
    java: 'java',
    javascript: 'js',
    js: 'js',
    json: 'json',
    nginx: 'conf',
    php: 'php',
    properties: 'properties',
    py: 'py',
    python: 'py',
    sql: 'sql',
    toml: 'toml',
    yaml: 'ya?ml',
    yml: 'ya?ml',
  }),
)
const elision = /^[\s#-]*(\.{3,}|…|[[(<] ?(\.{3}|snip) ?[\])>]).*$/m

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
    endings.has(language.toLowerCase()) ||
    /^\s*(- )?[a-z][\w.-]*:( |$)|^\s*[{[<]|^\s*\.{3}/.test(first)
  )
}

/** Undefined for commands, output and a fragment of a file. */
export function suggestFile(
  blocks: readonly FoundBlock[],
  index: number,
  { directory, links, files }: WorkingDirectory & Pick<WorkshopFiles, 'files'>,
): SuggestedFile | undefined {
  const { text, parts, info, lead } = blocks[index]!
  const ending = endingOf(text, info)
  if (parts.length > 0 || !ending || elision.test(text)) return undefined
  const namesIn = (source = '') =>
    (source.match(fileName) ?? []).filter((name) => new RegExp(`${ending}$`).test(name))
  const commandsAt = (from: number, to: number) =>
    commandsOf(blocks.slice(Math.max(0, from), to)).map((one) => one.text)
  const exists = (name: string) => files.has(joinPath(directory, name)) || links.has(name)
  const nextFile = blocks.findIndex((other, at) => at > index && isManifest(other.text))
  const following = commandsAt(index + 1, nextFile < 0 ? index + 3 : Math.min(nextFile, index + 3))
  const used = following.filter((command) => !/>|https?:/.test(command)).flatMap(namesIn)
  const previous = commandsAt(index - 1, index).at(-1) ?? ''
  const stated =
    namesIn(info.replace(':', ' '))[0] ??
    namesIn(/^(#|\/\/|<!--).*/.exec(text)?.[0])[0] ??
    namesIn(lead.at(-1)).at(-1) ??
    namesIn(/^(sudo )?(vim?|nano|code|touch) .*/.exec(previous)?.[0])[0] ??
    lead.flatMap(namesIn).findLast((name) => used.includes(name))
  const name = used.find((one) => baseName(one) === baseName(stated ?? '')) ?? stated ?? used[0]
  const isWhole =
    ending !== '\\.ya?ml' || isManifest(text) || /values|kustomization|Chart/.test(stated ?? '')
  if (!isWhole || /^ +(uid|resourceVersion): /m.test(text)) return undefined
  if (name) return { name, origin: exists(name) || previous.startsWith('cat ') ? 'shown' : 'text' }
  if (isDockerfile(text))
    return { name: 'Dockerfile', origin: exists('Dockerfile') ? 'shown' : 'text' }
  const [, own = 'manifest'] = /\bname: *["']?(\w[\w.-]*)/.exec(text) ?? []
  return isManifest(text) ? { name: `${own}.yaml`, origin: 'made-up' } : undefined
}

/** Returns the pattern for the end of the file's name. Undefined if the block's kind is unknown. */
function endingOf(text: string, info: string): string | undefined {
  if (isDockerfile(text)) return 'Dockerfile(\\.\\w+)?'
  const language = isManifest(text) ? 'yaml' : info.toLowerCase().split(/[ :{]/)[0]!
  const ending = /^#!.*sh\b/.test(text) ? 'sh' : endings.get(language)
  return ending && `\\.${ending}`
}
