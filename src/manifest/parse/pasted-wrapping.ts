// Removes the wrapping that users copy along with a manifest: Markdown fences, shell commands,
// prompts and line numbers.

/**
 * Returns a predicate for lines that are indented no further than the manifest's first key. Only
 * those can be pasted Markdown fences or shell commands: a script or Markdown inside a ConfigMap is
 * indented further.
 */
function marginTest(lines: readonly string[]): (line: string) => boolean {
  const [, indent] = /^(\s*)(?:apiVersion|kind):/m.exec(lines.join('\n')) ?? []
  const margin = indent?.replace(/\n/g, '').length ?? Number.POSITIVE_INFINITY
  return (line) => line.length - line.trimStart().length <= margin
}

/** Extracts the fenced code blocks from Markdown, and joins them as YAML documents. */
export function extractFencedBlocks(text: string): string {
  const lines = text.split('\n')
  const isAtMargin = marginTest(lines)
  const isFence = (line: string) => /^\s*(```|~~~)/.test(line) && isAtMargin(line)
  if (!lines.some(isFence)) return text
  const blocks: string[][] = []
  let block: string[] = []
  let inside = !isFence(lines.find((line) => line.trim() !== '') ?? '') && !firstFenceOpens(lines)
  for (const line of lines) {
    if (!isFence(line)) {
      if (inside) block.push(line)
      continue
    }
    if (inside) blocks.push(block)
    block = []
    inside = !inside
  }
  if (inside) blocks.push(block)
  return joinDocuments(blocks)
}

/**
 * Whether the first fence opens a block rather than closes one: it names a language, or no YAML key
 * precedes it.
 */
function firstFenceOpens(lines: readonly string[]): boolean {
  const first = lines.findIndex((line) => /^\s*(```|~~~)/.test(line))
  const before = lines.slice(0, first)
  return /(```|~~~)\s*\S/.test(lines[first] ?? '') || !before.some(isKey)
}

const isKey = (line: string): boolean => /^\s*(- )?[\w./-]+:(\s|$)/.test(line)

const HEREDOC = /<<-?\s*(['"]?)([A-Za-z_]\w*)\1/

/** Extracts the bodies of here-documents (`<<EOF`), and drops the shell commands around them. */
export function extractHeredocs(text: string): string {
  const lines = text.split('\n')
  const isAtMargin = marginTest(lines)
  const blocks: string[][] = []
  let outside: string[] = []
  for (let position = 0; position < lines.length; position += 1) {
    const [, quote, delimiter] =
      (isAtMargin(lines[position]!) && HEREDOC.exec(lines[position]!)) || []
    if (delimiter === undefined) {
      outside.push(lines[position]!)
      continue
    }
    const end = lines.findIndex((line, index) => index > position && line.trim() === delimiter)
    const last = end < 0 ? lines.length : end
    const body = lines.slice(position + 1, last)
    blocks.push(outside.filter((line) => !isCommand(line)))
    outside = []
    // Unless the delimiter is quoted, the shell would remove the backslash escapes in the body.
    blocks.push(quote === '' ? body.map((line) => line.replace(/\\([$`\\])/g, '$1')) : body)
    position = last
  }
  if (blocks.length === 0) return text
  return joinDocuments([...blocks, outside.filter((line) => !isCommand(line))])
}

function isCommand(line: string): boolean {
  return /^\s*(sudo\s+)?(kubectl|k|cat|tee|echo|oc|helm|minikube|kind)\s/.test(line)
}

const PROMPT = /^\s*(?:[\w.-]+@[\w.-]+[^$#%\n]*|\([^)]*\)\s*|~?[\w/.-]*\s*)[$%❯➜]\s+(?=\S)/

/**
 * Removes shell prompts (`$ kubectl apply …`) and `> ` continuation prompts. A command without a
 * here-document, such as one that printed the manifest, is dropped entirely.
 */
export function withoutPrompts(text: string): string {
  const lines = text.split('\n')
  const isAtMargin = marginTest(lines)
  const isPrompt = (line: string) => isAtMargin(line) && PROMPT.test(line)
  if (!lines.some(isPrompt)) return withoutQuoteMarks(lines).join('\n')
  const hasHeredoc = lines.some((line) => isPrompt(line) && HEREDOC.test(line))
  const bare = lines.flatMap((line) => {
    if (!isPrompt(line)) return [line]
    return hasHeredoc ? [line.replace(PROMPT, '')] : []
  })
  return hasHeredoc ? withoutQuoteMarks(bare, HEREDOC).join('\n') : bare.join('\n')
}

/**
 * Removes the `>` of a quoted email or a shell's continuation prompt, if every line that doesn't
 * match `except` starts with it.
 */
function withoutQuoteMarks(lines: readonly string[], except?: RegExp): readonly string[] {
  const isMarked = (line: string) => /^\s*>( |$)/.test(line)
  const others = lines.filter((line) => line.trim() !== '' && !isMarked(line))
  const quoted = lines.some(isMarked) && others.every((line) => except?.test(line) ?? false)
  return quoted ? lines.map((line) => line.replace(/^\s*> ?/, '')) : lines
}

const NUMBERED = /^\s*(\d+)(?:[:|]? |$)/

/** Removes consecutive line numbers from the left margin, as web pages show them beside code. */
export function withoutLineNumbers(text: string): string {
  const lines = text.replace(/\n+$/, '').split('\n')
  const first = Number(NUMBERED.exec(lines[0] ?? '')?.[1])
  const isConsecutive = lines.every(
    (line, index) => Number(NUMBERED.exec(line)?.[1]) === first + index,
  )
  return isConsecutive && lines.length > 1
    ? lines.map((line) => line.replace(/^\s*\d+[:|]? ?/, '')).join('\n')
    : text
}

function joinDocuments(blocks: readonly (readonly string[])[]): string {
  const documents = blocks.map((block) => block.join('\n').replace(/^\n+|\s+$/g, ''))
  const nonEmpty = documents.filter((block) => block !== '')
  return nonEmpty.reduce((all, block) => {
    if (all === '') return `${block}\n`
    return /^---(\s|$)/.test(block) ? `${all}${block}\n` : `${all}---\n${block}\n`
  }, '')
}
