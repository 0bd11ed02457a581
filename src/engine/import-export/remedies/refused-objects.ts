// Shortens the errors of `kubectl apply` and Helm to one sentence for each object.
import { shortenMiddle } from '../../std/shorten'

/** The characters that remain at each end of a long reason. */
const keptLength = 300

/** The forms of an error, the most specific first. */
const forms = [
  /for name: "(?<name>.*?)".*(?<reason>no matches for kind "(?<kind>.*?)" in version ".*?")/,
  /(?<kind>\w+)(\.[\w.-]+)? "(?<name>[^"]*)" is (invalid|forbidden): \[?(?<reason>.*)/,
  /object \S*\/(?<name>\S*) \S+, Kind=(?<kind>\w+): (failed to create typed .*?\): )?(?<reason>.*)/,
  /(when \w+|to decode) "(?<file>.*?)": ((?<kind>\w+) in version .*? as a \w+: )?(?<reason>.*)/,
]

/** Matches an error of kubectl or Helm, with the lines of its causes or its refused patch. */
const errorMessage =
  /^(error[: ]|The \w+ "|resource mapping).*(\n(\* |\{|to:|Resource: |Name: "|for: ).*)*/gim

/** Returns the errors in a terminal's text, which mixes both streams. */
export const errorsIn = (output: string): string =>
  output.replaceAll('\r', '').match(errorMessage)?.join('\n') ?? ''

/** `errors` has no warnings. An error of an unknown form is kept, and only shortened. */
export function describeRefused(errors: string): readonly string[] {
  const messages = errors
    .replace(/\nensure CRDs are installed first/g, '')
    .replace(/error when applying patch:\n.*?\nfor: /gs, '')
    .replace(/denied the request:.*(\n+(?!error|The \w+ "|resource mapping).+)+/gi, (lines) =>
      lines.replace(/\s*\n\s*/g, ' '),
    )
    .replace(/ *\n[*+\-\s]+/g, ' ')
    .split(/\n| && (?=server-side)|, (?=resource mapping)/)
  return messages.filter(Boolean).map((message) => {
    const found = forms.map((form) => form.exec(message)?.groups).find(Boolean)
    if (!found) return `Part of the app wasn't applied: ${shorten(message)}`
    const { kind = 'An object', name, file, reason = '' } = found
    const subject = file ? `${kind} in ${file}` : `${kind} ${name}`
    const rest = message.includes('failed to create resource') ? ', and Helm stopped there' : ''
    return `${subject} was refused${rest}: ${shorten(reason)}`
  })
}

function shorten(reason: string): string {
  const core = reason
    .replace(/Invalid value: \S*\{.*?\}: | \(e\.g\. .*?'\)/g, '')
    .replace(/[.\s]+$/, '')
  return `${shortenMiddle(core, keptLength, keptLength)}.`
}
