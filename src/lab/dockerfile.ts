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

export interface DockerfileFault {
  readonly line: number
  readonly text: string
}

export type ReadDockerfile =
  | { readonly ok: true; readonly instructions: readonly Instruction[] }
  | { readonly ok: false; readonly fault: DockerfileFault }

const known =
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

export function readDockerfile(text: string): ReadDockerfile {
  const lines = text.replaceAll('\r\n', '\n').split('\n')
  const instructions: Instruction[] = []
  const lineEnd = /^#\s*escape\s*=\s*`/i.test(lines[0] ?? '') ? '`' : '\\'
  let at = 0
  const refuse = (line: number, fault: string): ReadDockerfile => ({
    ok: false,
    fault: { line, text: fault },
  })
  while (at < lines.length) {
    if (isBlank(lines[at])) {
      at++
      continue
    }
    const line = at + 1
    const joined = joinedLines(lines, at, lineEnd)
    at = joined.next
    const [, word = '', rest = ''] = /^\s*(\S+)\s*([\s\S]*)$/.exec(joined.text) ?? []
    const name = word.toUpperCase()
    if (!known.includes(name)) return refuse(line, unknownText(word))
    if (rest === '') return refuse(line, `${name} needs something after it.`)
    const documents: HereDocument[] = []
    const takesDocuments = name === 'RUN' || name === 'COPY' || name === 'ADD'
    for (const found of takesDocuments ? rest.matchAll(hereDocument) : []) {
      const [, tabs, quote, end = ''] = found
      const close = lines.findIndex((one, i) => i >= at && (tabs ? one.trimStart() : one) === end)
      if (close < 0)
        return refuse(line, `The text after <<${end} has no end. Add a line with ${end}.`)
      const body = lines.slice(at, close).map((one) => `${tabs ? one.replace(/^\t+/, '') : one}\n`)
      documents.push({ name: end, text: body.join(''), isRaw: quote !== '' })
      at = close + 1
    }
    instructions.push({ line, name, text: rest.trim(), documents })
    if (instructions.length > instructionsMax) {
      return refuse(line, `A Dockerfile has at most ${instructionsMax} instructions here.`)
    }
  }
  const first = instructions.find(({ name }) => name !== 'ARG')
  if (!first)
    return refuse(1, 'A Dockerfile needs a base image. Begin with FROM, like FROM alpine.')
  if (first.name !== 'FROM') {
    return refuse(first.line, `${first.name} needs an image to work on. Put FROM before it.`)
  }
  return { ok: true, instructions }
}

const isBlank = (line = '') => /^\s*(#|$)/.test(line)

/**
 * Joins the line at `from` with its continuation lines, skipping comments and blank lines between
 * them. Returns the text and the index of the next line.
 */
function joinedLines(lines: readonly string[], from: number, lineEnd: string) {
  let text = ''
  let at = from
  for (;;) {
    const line = lines[at++] ?? ''
    const trimmed = line.trimEnd()
    if (!trimmed.endsWith(lineEnd)) return { text: text + line, next: at }
    text += trimmed.slice(0, -1)
    while (at < lines.length && isBlank(lines[at])) at++
    if (at >= lines.length) return { text, next: at }
  }
}

function unknownText(word: string): string {
  const looksLikeYaml = word.endsWith(':')
  const near = known.find((name) => name[0] === word[0]?.toUpperCase())
  if (looksLikeYaml) return `"${word}" isn't an instruction of a Dockerfile. Is this a manifest?`
  const hint = near ? `Did you mean ${near}?` : 'If it belongs to the line above, end that with \\.'
  return `"${word}" isn't an instruction of a Dockerfile. ${hint}`
}
