// Reads a manifest by URL, like cli-runtime's `URLVisitor`.
import type { Task } from '../../sim/task'
import type { Bytes } from '../../std/bytes'
import { reasonPhrases } from '../../userland/net/statuses'
import { CliFailure } from '../cobra/failure'
import type { Call } from './call'

export const isUrl = (path: string): boolean => /^https?:\/\//.test(path)

/** Returns the body of a URL. Throws a `CliFailure` unless the status is 200. */
export function* readManifestUrl({ env }: Call, url: string): Task<Bytes> {
  const response = env.readUrl ? yield* env.readUrl(url) : 'no network'
  if (typeof response === 'string') throw new CliFailure(`Get "${url}": ${response}`)
  const { status, body } = response
  if (status === 200) return body
  const statusText = `${status} ${reasonPhrases[status] ?? ''}`.trim()
  throw new CliFailure(
    `unable to read URL "${url}", server reported ${statusText}, status code=${status}`,
  )
}
