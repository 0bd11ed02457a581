import type { Gap } from '../../../std/gap'
import { TemplateError } from '../../../std/go-template/syntax'

/** Everything that a template can observe apart from its chart. */
export interface TemplateHost {
  /** The time in milliseconds since 1970. */
  readonly now: number
  /** Returns a number in [0, 1). */
  readonly random: () => number
  /** Returns an object, a list if `name` is empty, or `{}`. Undefined without a cluster. */
  readonly lookup?:
    | ((...args: [apiVersion: string, kind: string, namespace: string, name: string]) => object)
    | undefined
  /** Whether `required` and `fail` only log their message, as in `helm lint`. */
  readonly isLint?: boolean | undefined
  readonly log?: ((line: string) => void) | undefined
  /** Undefined outside a run, as in the editor's preview. */
  readonly recordGap?: (gap: Gap) => void
}

/** Fails a template. `renderTemplates` finds the gap at the end of the chain of causes. */
export function failWithGap(gap: Gap): never {
  throw new TemplateError(gap.notice, { cause: gap })
}
