// The annotation with which a pod lists its calls: `db:5432, cache optional, invoices.billing:9000`.

import { isPort } from '../../std/ports'
import { maskPasswords } from './mask'

export const callsAnnotation = 'kubarium.io/calls'

export interface CallEntry {
  readonly host: string
  /** Undefined for the Service's own port. */
  readonly port: number | undefined
  readonly isOptional: boolean
}

export interface ParsedCalls {
  readonly entries: readonly CallEntry[]
  /** One sentence for each entry that was left out. */
  readonly errors: readonly string[]
}

const entryPattern = /^([a-z0-9][a-z0-9.-]{0,252})(?::(\d{1,5}))?(?:\s+(optional|required))?$/
const quotedLengthMax = 60

/** Parses entries that are separated by commas or line breaks. Letter case doesn't matter. */
export function parseCalls(text: string): ParsedCalls {
  const entries: CallEntry[] = []
  const errors: string[] = []
  for (const part of text.split(/[,\n]/).map((each) => each.trim())) {
    if (part === '') continue
    const [, host, digits, word] = entryPattern.exec(part.toLowerCase()) ?? []
    const port = digits === undefined ? undefined : Number(digits)
    if (host && isPort(port ?? 1)) entries.push({ host, port, isOptional: word === 'optional' })
    else {
      const quoted = maskPasswords(part).slice(0, quotedLengthMax)
      errors.push(`“${quoted}” isn't a call. Write db, db:5432 or db:5432 optional.`)
    }
  }
  return { entries, errors }
}

export function formatCalls(entries: readonly CallEntry[]): string {
  return entries
    .map(({ host, port, isOptional }) =>
      [host, port === undefined ? '' : `:${port}`, isOptional ? ' optional' : ''].join(''),
    )
    .join(', ')
}
