// The `--allow-downloads` and `--mirror` flags.
import { type DownloadMirror, parseHttpUrl } from '../../worker/download/route'
import { type FlagValues, UsageError } from '../command-line'

export interface DownloadPolicy {
  /** Whether public sites may be contacted. A mirror's own prefix is always allowed. */
  readonly allowsInternet: boolean
  readonly mirrors: readonly DownloadMirror[]
}

export const mirrorFlag = { mirror: { type: 'string', multiple: true } } as const
export const downloadFlags = { ...mirrorFlag, 'allow-downloads': { type: 'boolean' } } as const

const example = 'https://k8s.io/examples=http://192.0.2.1:8000/examples'

function parseMirror(text: string): DownloadMirror {
  const [, from = '', to = ''] = /^([^=]+)=(.*)$/.exec(text) ?? []
  const prefix = parseHttpUrl(from.includes('://') ? from : `https://${from}`)
  const target = parseHttpUrl(to)
  if (!prefix || !target) {
    throw new UsageError(`--mirror must be PREFIX=URL, such as ${example}, not "${text}"`)
  }
  if ([prefix, target].some((url) => url.href !== url.origin + url.pathname)) {
    throw new UsageError('--mirror takes no credentials, query or fragment')
  }
  prefix.protocol = 'https:'
  return { prefix: prefix.href.replace(/\/$/, ''), target: target.href.replace(/\/$/, '') }
}

export function parseDownloadPolicy(flags: FlagValues): DownloadPolicy {
  const { mirror } = flags
  return {
    allowsInternet: flags['allow-downloads'] === true,
    mirrors: Array.isArray(mirror) ? mirror.map(parseMirror) : [],
  }
}
