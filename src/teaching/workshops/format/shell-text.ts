// Cuts a command into pieces without parsing it, because a command with placeholders may not parse.

export const documentStart = /(?<!<)<<-? *["'\\]?\w/

/** Joins continued lines, and removes a here-document's text and what follows it. */
export function withoutDocument(command: string): string {
  const joined = command.replace(/\\\n/g, ' ')
  const start = joined.search(documentStart)
  const end = start < 0 ? -1 : joined.indexOf('\n', start)
  return end < 0 ? joined : joined.slice(0, end)
}

/** Like `withoutDocument`, and also empties quotes and removes comments. */
export const unquotedText = (command: string): string =>
  withoutDocument(command).replace(/(?<!\S)#.*|'[^']*'?|"(?:\\.|[^"\\])*"?|\\./g, (found) =>
    found.startsWith('#') ? '' : "''",
  )
