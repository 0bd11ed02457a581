// Lists the code on a page that may be meant to run, but isn't played.
import { isFileText } from './file-names'
import { findPlaceholders } from './placeholders'
import { type Block, commandsOf, type Unread } from './workshop'

/** `1) kubectl get pods`, but no comment, quotation or field of a manifest. */
const strayCall =
  /^(?![\s-]*(#|\/\/|[a-z][\w./-]*:))[^'"`]{0,40}\b(kubectl|helm|minikube|docker) (-|(apply|build|create|delete|describe|exec|expose|get|install|logs|run|scale|start)\b)/
/** `{{% param cli %}} apply -f a.yaml` or `$BASE/certs.sh edge`, whose program only the site knows. */
const variableCall =
  /^(\$ )?(\{\{[%<][^{}]{1,80}\}\} [a-z-]|"?\$\{?[A-Za-z_]\w*\}?"?\/[\w./-]+( |$))/
/** `pnpm run build`, but not `pod deleted`. */
const plainCall = /^[a-z][\w-]*( [\w./=@-]+){1,8}(?<!ed|\d)$/
/** `kubectl scale deploy web --replicas=2`, which has enough words to do something. */
const changingCall =
  /^(kubectl|k|helm) (-n \S+ )?(annotate|apply|create|delete|expose|install|label|patch|run|scale|set|taint|upgrade) \S+ (?!--help|-h)\S/

const excerptOf = (text: string): string => text.replace(/\s+/g, ' ').replace(/(?<=^.{60}).+/, '…')

/** Undefined for commands, a file and output. `language` is the fence's. */
export function unreadInBlock(block: Block, language: string): Unread | undefined {
  const { text, line, parts, file } = block
  if (file?.origin === 'template')
    return { line, text: "The student completes this manifest, so it isn't saved." }
  if (file || (isFileText(text, language) && !variableCall.test(text))) return undefined
  const rest = parts.length > 0 ? parts.filter((part) => typeof part === 'string') : [text]
  const lines = rest.flatMap((part) => part.split('\n'))
  // Output indents the commands that it suggests.
  const stray = lines.find(
    (one) => /^\S/.test(one) && (strayCall.test(one) || variableCall.test(one)),
  )
  const first = lines.find((one) => /^[^#]/.test(one)) ?? ''
  const isScript =
    parts.length === 0 && /^(ba|z)?sh$|^shell$/.test(language) && plainCall.test(first)
  const found = stray ?? (isScript ? first : undefined)
  return found ? { line, text: `"${excerptOf(found)}" wasn't read as a command.` } : undefined
}

/** Returns the inline code that would change the cluster, unless a block has it or it has a placeholder. */
export function unreadInProse(
  spans: readonly Unread[],
  blocks: readonly Block[],
): readonly Unread[] {
  const played = commandsOf(blocks)
    .map(({ text }) => text)
    .join('\n')
  return spans
    .filter(({ text }) => changingCall.test(text) && !played.includes(text))
    .filter(({ text }) => findPlaceholders(text).length === 0)
    .map(({ line, text }) => ({
      line,
      text: `"${excerptOf(text)}" is inside a sentence, so it isn't played.`,
    }))
}
