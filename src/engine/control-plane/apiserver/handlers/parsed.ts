import type { Status } from '../../../api/generated/meta-v1'

/**
 * The result of one step in handling an API request, such as parsing or a lookup: a value, or the
 * error Status to respond with.
 */
export type Parsed<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly status: Status }
