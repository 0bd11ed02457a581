// Splits a Dockerfile into instructions, like BuildKit's `frontend/dockerfile/parser`.

/**
 * One instruction of a Dockerfile. The parser doesn't interpret its arguments; the image build
 * does.
 */
export interface Instruction {
  /** The number of the line on which the instruction starts, counted from 1. */
  readonly line: number
  /** The instruction's keyword in upper case, such as `COPY`. */
  readonly name: string
  /** The instruction's arguments, with continuation lines joined. */
  readonly text: string
  /** The here-documents that follow the instruction, as in `COPY <<EOF /app/page.html`. */
  readonly documents: readonly HereDocument[]
}

export interface HereDocument {
  readonly name: string
  readonly text: string
  /** Whether the delimiter was quoted, so that variables in the document are not expanded. */
  readonly isRaw: boolean
}

export interface DockerfileError {
  readonly line: number
  readonly text: string
}

export type ParsedDockerfile =
  | { readonly ok: true; readonly instructions: readonly Instruction[] }
  | { readonly ok: false; readonly fault: DockerfileError }

const instructionNames =
  `ADD ARG CMD COPY ENTRYPOINT ENV EXPOSE FROM HEALTHCHECK LABEL MAINTAINER ONBUILD RUN SHELL
  STOPSIGNAL USER VOLUME WORKDIR`.split(/\s+/)
const instructionsMax = 500
/** How many leading characters of a file are examined to detect a Dockerfile. */
const headMax = 4_000
const hereDocument = /<<(-?)(["']?)([A-Za-z_][\w.]*)\2/g

/** Whether a file is a Dockerfile, judging by its name or its first instruction. */
export function isDockerfile(name: string, text: string): boolean {
  if (/(^|[/.])(dockerfile|containerfile)([.-][\w-]+)?$/i.test(name)) return true
  const first =
    text
      .slice(0, headMax)
      .split('\n')
      .find((line) => !/^\s*(#|$)/.test(line)) ?? ''
  return /^\s*(FROM\s+(--platform=\S+\s+)?\S+(\s+AS\s+\S+)?|ARG\s+\w+(=\S*)?)\s*$/i.test(first)
}

export function parseDockerfile(text: string): ParsedDockerfile {
  const lines = text.replaceAll('\r\n', '\n').split('\n')
  const instructions: Instruction[] = []
  const escapeCharacter = /^#\s*escape\s*=\s*`/i.test(lines[0] ?? '') ? '`' : '\\'
  let index = 0
  const failure = (line: number, message: string): ParsedDockerfile => ({
    ok: false,
    fault: { line, text: message },
  })
  while (index < lines.length) {
    if (isBlank(lines[index])) {
      index++
      continue
    }
    const line = index + 1
    const joined = joinContinuations(lines, index, escapeCharacter)
    index = joined.next
    const [, keyword = '', rest = ''] = /^\s*(\S+)\s*([\s\S]*)$/.exec(joined.text) ?? []
    const name = keyword.toUpperCase()
    if (!instructionNames.includes(name)) return failure(line, unknownInstructionMessage(keyword))
    if (rest === '') return failure(line, `${name} needs something after it.`)
    const documents: HereDocument[] = []
    const takesDocuments = name === 'RUN' || name === 'COPY' || name === 'ADD'
    for (const found of takesDocuments ? rest.matchAll(hereDocument) : []) {
      const [, tabs, quote, end = ''] = found
      const close = lines.findIndex(
        (line, i) => i >= index && (tabs ? line.trimStart() : line) === end,
      )
      if (close < 0)
        return failure(line, `The text after <<${end} has no end. Add a line with ${end}.`)
      const body = lines
        .slice(index, close)
        .map((line) => `${tabs ? line.replace(/^\t+/, '') : line}\n`)
      documents.push({ name: end, text: body.join(''), isRaw: quote !== '' })
      index = close + 1
    }
    instructions.push({ line, name, text: rest.trim(), documents })
    if (instructions.length > instructionsMax) {
      return failure(line, `A Dockerfile has at most ${instructionsMax} instructions here.`)
    }
  }
  const first = instructions.find(({ name }) => name !== 'ARG')
  if (!first)
    return failure(1, 'A Dockerfile needs a base image. Begin with FROM, like FROM alpine.')
  if (first.name !== 'FROM') {
    return failure(first.line, `${first.name} needs an image to work on. Put FROM before it.`)
  }
  return { ok: true, instructions }
}

const isBlank = (line = '') => /^\s*(#|$)/.test(line)

/**
 * Joins the line at `from` with its continuation lines, skipping comments and blank lines between
 * them. Returns the text and the index of the next line.
 */
function joinContinuations(lines: readonly string[], from: number, escapeCharacter: string) {
  let text = ''
  let index = from
  for (;;) {
    const line = lines[index++] ?? ''
    const trimmed = line.trimEnd()
    if (!trimmed.endsWith(escapeCharacter)) return { text: text + line, next: index }
    text += trimmed.slice(0, -1)
    while (index < lines.length && isBlank(lines[index])) index++
    if (index >= lines.length) return { text, next: index }
  }
}

function unknownInstructionMessage(keyword: string): string {
  const looksLikeYaml = keyword.endsWith(':')
  const suggestion = instructionNames.find((name) => name[0] === keyword[0]?.toUpperCase())
  if (looksLikeYaml) return `"${keyword}" isn't an instruction of a Dockerfile. Is this a manifest?`
  const hint = suggestion
    ? `Did you mean ${suggestion}?`
    : 'If it belongs to the line above, end that with \\.'
  return `"${keyword}" isn't an instruction of a Dockerfile. ${hint}`
}
