// Finds the parts of a command that only the student can fill in.
import { unquotedText, withoutDocument } from './shell-text'
import { type Block, commandsOf } from './workshop'

/** `<pod-name>`, in any script. A here-document, a redirection and a named group don't match. */
const angled = /(?<![<?])<\p{L}[\p{L}\p{N} _./:|'-]{0,60}(?<![\s]|\s\d)>/gu
const htmlTag = /^<(b|body|br|em|h\d|head|hr|html|i|li|nil|none|p|pre|strong|title|ul)>$/i
/** The letters of Kubernetes' generated names. */
const random = '[bcdfghjklmnpqrstvwxz2456789]'

/** The suffix of a Deployment's pod, or five random letters that aren't a usual abbreviation. */
const podSuffix = [
  `(?:${random}{8,10}|\\d{8,10})-[a-z\\d]{5}`,
  `(?!\\d{5}|https|[a-z]{4}\\d|\\w{0,3}(?:sql|db|svc|pvc|tls|k8s))${random}{5}`,
].join('|')

/** Each has an example. They apply only outside quotes. */
const patterns = Object.values({
  '[POD_IP]': /(?<=[\s=/:])\[[A-Za-z][\w-]{3,}(?: [\w-]+){0,4}\](?=[\s:/]|$)/g,
  '{name}': /(?<=[\s=/:])\{[A-Za-z][\w-]{2,}\}(?=[\s:/]|$)/g,
  'web-xxxx':
    /(?<![\w$.{-])(?:[\w-]{1,60}-)?(?:x{4,}|X{4,}|xxx(?:\.xxx)+|(?<=-)xxx\b|X(?:\.X){3})[\w-]*/g,
  YOUR_NAME: /(?<![\w${-])(?:YOUR|[Yy]our|REPLACE|SEU|SUA|VOTRE)[_-][\w-]+(?![\w=])/g,
  'web-*****': /(?<=[ /=])(?:[\w-]{1,60}\*{3}[*-]*|\*{3,}(?=\.\w))/g,
  'web-...': /(?<=[ /=])\w{1,60}[-:][\w-]{0,60}(?:\.{3}|…)\w*/g,
  '/path/to/file': /(?<=[ =])\/?path\/to\/[\w./-]*/g,
  POD_IP: /(?<=\b(?:curl|wget|ping|nc)(?: [^|;&\n]{0,60})?[ /])[A-Z]+[_-]IP\b/g,
  MY_POD:
    /(?<=\b(?:logs|exec|-it|pods?|nodes?|deployment|service)[ /])[A-Z]+[_-][A-Z_-]+(?![\w=-])/g,
  'A,B,...': /(?<=[ =])\w{1,30}(?:,\w{1,30}){0,9},(?:\.{3}|…)/g,
  '...': /(?<= )(?:\.{3}|…)(?= |$)/g,
  'pvc-6a09c69a-…': /\bpvc-[\da-f]{8}-[\da-f-]{27}/g,
  'web-x2x7q': new RegExp(`(?<=[ /])[a-z][a-z\\d-]{0,60}-(?:${podSuffix})(?=[\\s:]|$)`, 'g'),
})
const unquotedPlaceholder = new RegExp(patterns.map(({ source }) => source).join('|'), 'g')

const nameWord = /^(name|naam|nazwa|nom|nombre|nome|id)$/
const subjectWord =
  /^(chart|cluster|configmap|container|conteneur|contexto?|deploy(ment)?|file|image[mn]?|ingress|job|namespace|node|noeud|pod|port|pvc?|release|replicaset|resource|revision|secret|service|svc|tag|type|user)$/
const fillerWord = /^(d[aeou]|del|des|la|le|my|of|the)$/

/** `POD`, `NOME-DO-CSR`, `pod-name`, `podName` or `nom_du_pod`, but not `my-pod` or `TCP`. */
function describesName(text: string): boolean {
  const words = text
    .replace(/(?<=[a-z])(?=[A-Z]|name$)/g, '-')
    .toLowerCase()
    .split(/[-_]/)
  const has = (pattern: RegExp) => words.some((word) => pattern.test(word))
  if (!/[a-z]/.test(text)) return has(nameWord) || has(subjectWord)
  const isKnown = (word: string) =>
    [nameWord, subjectWord, fillerWord].some((one) => one.test(word))
  return has(nameWord) && has(subjectWord) && words.every(isKnown)
}

/** Returns the arguments of kubectl, Helm and Docker that describe a name instead of being one. */
function describedNames(command: string): readonly string[] {
  const words = withoutDocument(command).match(/(?:[^\s'"|;&()]|'[^']*'|"[^"]*")+|[|;&()\n]/g) ?? []
  let isArgument = false
  return words.flatMap((word, at) => {
    if (/^(kubectl|k|helm|docker)$/.test(word)) isArgument = true
    // What follows is another command, a file, a comment, or the names of variables.
    if (/^([|;&()\n]|--|-e|--env|--build-arg|(print)?env)$|^[#<>]/.test(word)) isArgument = false
    // kubectl accepts a kind in any case.
    if (words[at - 1] === 'get' && /^(POD|PVC?|SVC)$/.test(word)) return []
    // `POD`, `"POD"`, `pod/POD` or `--namespace=NS`.
    const [, , name] = /^(?:--[\w-]+=|[a-z]+\/)?(["']?)([A-Za-z][\w-]*\w)\1$/.exec(word) ?? []
    return isArgument && name && describesName(name) ? [name] : []
  })
}

/** A valid name is real if the page creates its object, as `kubectl run pod-name` does. */
export function withoutOwnNames<Found extends Block>(blocks: readonly Found[]): readonly Found[] {
  const texts = [...blocks.filter(({ parts }) => parts.length === 0), ...commandsOf(blocks)]
  const created = /(?<=\bname: |\b(?:run|install|create(?: [a-z]+){1,2}) )[a-z][a-z-]*(?!\S)/g
  const names = new Set(
    texts.flatMap(({ text }) => text.match(created)?.filter(describesName) ?? []),
  )
  return blocks.map((block) => ({
    ...block,
    parts: block.parts.map((part) =>
      typeof part === 'string'
        ? part
        : { ...part, placeholders: part.placeholders.filter((one) => !names.has(one)) },
    ),
  }))
}

const client = /\b(curl|wget|ping|nc|telnet) /
/** A private address, or a port that a tunnel chose at random. */
const ownAddress =
  /(?<=[ /])(10\.\d+|172\.(1[6-9]|2\d|3[01])|192\.168)\.\d+\.\d+|(?<=127\.0\.0\.1:)[4-6]\d{4}/g
/** The API server's and CoreDNS's Services, and the nodes of minikube and Killercoda. */
const fixedAddress = /^(10\.96\.0\.10?|192\.168\.49\.\d|172\.30\.[12]\.2)$/

/** In a file, only a field's value counts, because scripts and notes quote usage lines. */
export const placeholdersInFile = (text: string): readonly string[] =>
  angledIn((text.match(/^[ -]*[a-z][\w.-]*: +[^\s<]*<.*/gm) ?? []).join('\n'), text)

function angledIn(text: string, context: string): readonly string[] {
  const closed = new Set(context.match(/(?<=<\/)[\w:-]+/g))
  return (text.match(angled) ?? []).filter(
    (found) => !htmlTag.test(found) && !closed.has(found.slice(1, -1).split(' ')[0]!),
  )
}

/** The addresses in a command with Killercoda's button are meant as they are. */
export function findPlaceholders(command: string, isAnnotated = false): readonly string[] {
  const unquoted = unquotedText(command)
  if (/^echo (-e )?(''\s*|[\w .*…:-]*)$/.test(unquoted)) return []
  const addresses = (!isAnnotated && client.test(unquoted) && unquoted.match(ownAddress)) || []
  return [
    ...new Set([
      ...angledIn(withoutDocument(command).replace(/(?<!\S)#[^'"#\n]*$/gm, ''), command),
      ...placeholdersInFile(command),
      ...(maskPlaceholders(unquoted).match(unquotedPlaceholder) ?? []),
      ...describedNames(command),
      ...addresses.filter((address) => !fixedAddress.test(address)),
    ]),
  ]
}

/** Makes a command parse as the student's version will. */
export const maskPlaceholders = (command: string): string => command.replace(angled, 'x')
