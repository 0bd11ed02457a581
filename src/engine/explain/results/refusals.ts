// States the writes that the API has refused.
import type { RefusedWrite } from '../../lab/explanations/result'
import { shortenMiddle } from '../../std/shorten'
import type { Statement } from '../statements/statement'

const errorsMax = 5

/** Splits kubectl's output into its errors, without the patch or the diff that an error may quote. */
const errorsOf = (refusal: string) =>
  refusal
    .replace(/error when applying patch:\n.*\nto:\n.*\n.*\nfor: "[^"]*": /g, '')
    .replace(/patch: Invalid value: ".*": (?=strict decoding error)/g, '')
    .split(/\n(?=Error from server|resource mapping|error |unable to )/)
    .map((error) => shortenMiddle(error.replace(/\n@@.*/s, '').trim(), 200, 150))

export const refusalsOf = (refused: readonly RefusedWrite[]): readonly Statement[] =>
  refused.slice(0, errorsMax).map(({ line, refusal }) => ({
    kind: 'refused',
    line,
    errors: errorsOf(refusal).slice(0, errorsMax),
  }))
