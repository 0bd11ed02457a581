import type { YAMLParseError } from 'yaml'
import { parseManifest } from '../parse/parse-manifest'
import { lineCounterOf, strictTrees } from '../parse/syntax-trees'

const REMEDIES: readonly (readonly [message: RegExp, remedy: string])[] = [
  [/^Comments must/, 'Put a space before the #.'],
  [/^Tabs/, 'Indent it with spaces.'],
  [/^Invalid escape/, 'Remove the backslash before the apostrophe.'],
  [/closing|^Flow/, 'Indent the later lines of this value further than its key.'],
]

const remedyFor = ({ message }: YAMLParseError) =>
  REMEDIES.find(([pattern]) => pattern.test(message))?.[1] ??
  'Align it with the other fields, or put a line with --- before it if it begins another object.'

/**
 * Says which line of a valid manifest keeps the `yaml` package from editing it, and how to reformat
 * that. Undefined if there is no such line.
 */
export function reformatAdvice(original: string): { advice: string } | undefined {
  const text = original.replace(/^\uFEFF/, '')
  const [error] = strictTrees(text).flatMap(({ errors }) => errors)
  if (!error || parseManifest(text).errors.length > 0) return undefined
  const { line } = lineCounterOf(text).linePos(error.pos[0])
  const advice = `kubectl accepts line ${line}, but the editor can't rewrite it. ${remedyFor(error)}`
  return { advice }
}
