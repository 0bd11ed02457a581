// What a block's text shows about the manifest in it.
import { baseName } from '#engine/import-export/app/paths'
import { splitBlock } from './commands'
import { placeholdersInFile } from './placeholders'
import { commandsOf } from './workshop'

export const isManifest = (text: string): boolean =>
  /^ *apiVersion:( |$)/m.test(text) && /^ *kind:( |$)/m.test(text)

/** Each has an example. */
const blanks = Object.values({
  'image:': /^( *)(?:apiVersion|kind|name|image): *(?:#.*)?\n(?!\1[ -])/m,
  '- name:': /^( *)- (?:name|image): *(?:#.*)?\n(?!\1 {3})/m,
  'replicas: ???': /^[ -]*[\w.-]+: +(_{3,}|\?+|\.{3}|TO ?DO|FIX ?ME|FILL\w*) *(#.*)?$/m,
  '# TO COMPLETE': /\bTO[ _-]?(BE[ _-])?COMPLETED?\b/,
})

/** Whether the student has to complete a manifest. */
export const isTemplate = (text: string): boolean =>
  isManifest(text) &&
  (blanks.some((blank) => blank.test(`${text}\n`)) || placeholdersInFile(text).length > 0)

export const kindsIn = (text: string): readonly string[] =>
  [...text.matchAll(/^ {0,4}kind: *["']?(\w+)/gm)].map(([, kind]) => kind!.toLowerCase())

export const objectName = (text: string): string | undefined =>
  /\bname: *["']?(\w[\w.-]*)/.exec(text)?.[1]

/** The kinds that files are named after, each with its short names. */
const kindsByWord = new Map(
  `configmap,cm cronjob daemonset,ds deployment,deploy horizontalpodautoscaler,hpa ingress job
namespace,ns networkpolicy,netpol persistentvolume,pv persistentvolumeclaim,pvc pod replicaset,rs
resourcequota,quota role rolebinding secret service,svc serviceaccount,sa statefulset,sts storageclass,sc`
    .split(/\s/)
    .map((entry) => entry.split(','))
    .flatMap((words) => words.map((word) => [word, words[0]!] as const)),
)

/** The ending of `pods` and `ingresses`, but not of `ingress` or `sts`. */
const plural = /(?<=ss)es$|(?<=\w\w[^s])s$/

/** Returns `service` for `svc` and `services`. */
export function fullKind(word: string): string {
  const singular = word.toLowerCase().replace(/ies$/, 'y').replace(plural, '')
  return kindsByWord.get(singular) ?? singular
}

/** Whether a file's name has the manifest's kind or name, another kind, or neither. */
export function compareName(file: string, text: string): 'same' | 'other' | 'unknown' {
  const stem = baseName(file)
    .toLowerCase()
    .replace(/\.\w+$/, '')
  const words: readonly string[] = stem.match(/[a-z]+/g) ?? []
  const named = words.flatMap((word) => kindsByWord.get(word.replace(plural, '')) ?? [])
  const isOwn = (kind: string) =>
    named.includes(kind.replace(/^cluster/, '')) || words.join('').includes(kind)
  if (kindsIn(text).some(isOwn) || stem === objectName(text)) return 'same'
  // `use-secret.yaml` may be a pod, and `deny-ingress.yaml` a policy.
  const isMentioned = (kind: string) => words.length > 1 && text.toLowerCase().includes(kind)
  if (named.length > 0 && !named.some(isMentioned)) return 'other'
  return objectName(text)
    ?.split('-')
    .some((word) => words.includes(word))
    ? 'same'
    : 'unknown'
}

/** `metadata:`, `  name: a`, `- b`, `---`, a comment or an empty line. */
const yamlLine = /^([a-z]\w*:( |$)|\s|- |---|#|$)/
/** `kubectl get pod a -o yaml`, unless it writes a file. */
const printsManifest = /(yaml|^cat [^<]*|kustomize .*|template .*|config view.*)$/

/** Cuts a block that has both manifests and commands. `offset` counts the lines before a piece. */
export function splitAtManifests(text: string): readonly { text: string; offset: number }[] {
  if (!isManifest(text)) return [{ text, offset: 0 }]
  const lines = text.split('\n')
  const parts = splitBlock(text, { line: 0, isAnnotated: false, hasShellTag: false })
  // An indented line belongs to a manifest, such as the script of a container.
  const commands = commandsOf([{ parts }]).filter(({ line }) => !/^\s/.test(lines[line]!))
  const cuts = [0]
  for (let index = 0; index < lines.length && commands.length > 0; index++) {
    if (!/^(apiVersion|kind):/.test(lines[index]!)) continue
    const previous = commands.findLast(({ line }) => line < index)
    const after = previous ? previous.line + previous.text.split('\n').length : 0
    if (index < after) continue
    let [start, end] = [index, index + 1]
    while (start > Math.max(after, cuts.at(-1)!) && /^(#|---)/.test(lines[start - 1]!)) start--
    // Without `---`, the same first field begins another file.
    const field = lines[index]!.split(':')[0]
    for (let isOpen = true; end < lines.length && yamlLine.test(lines[end]!); end++) {
      if (isOpen && lines[end]!.startsWith(`${field}:`)) break
      isOpen = lines[end]!.startsWith('---') ? false : isOpen || lines[end]!.startsWith(`${field}:`)
    }
    while (/^(#|\s*$)/.test(lines[end - 1]!)) end--
    const isOutput =
      start === index &&
      previous &&
      printsManifest.test(previous.text) &&
      !/>|-f /.test(previous.text)
    if (!isOutput) cuts.push(start, end)
    index = end - 1
  }
  return cuts
    .map((offset, at) => ({ text: lines.slice(offset, cuts[at + 1]).join('\n'), offset }))
    .filter((piece) => piece.text.trim() !== '')
}
