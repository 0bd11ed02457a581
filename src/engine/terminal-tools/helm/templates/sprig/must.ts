import type { Functions } from '../../../../std/go-template/signature'

/**
 * Adds `mustFirst` for `first`, and so on. In Sprig, one returns an error where the other panics,
 * which has the same effect in a template.
 */
export const withMustVariants = (functions: Functions): Functions =>
  Object.fromEntries(
    Object.entries(functions).flatMap(([name, callee]) => [
      [name, callee],
      [`must${name.charAt(0).toUpperCase()}${name.slice(1)}`, callee],
    ]),
  )
