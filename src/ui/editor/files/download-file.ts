import { archiveEnding } from '#engine/import-export/app/archive'
import { readBytesMax } from '#engine/import-export/app/limits'
import { baseName } from '#engine/import-export/app/paths'
import { toByteArray } from '#engine/std/bytes'
import { percentDecoded } from '#teaching/workshops/format/links'
import { downloadInPage, type PageDownload } from '../../session/downloads/page-download'
import type { Session } from '../../session/owners/session'
import { FILE_BYTES_MAX } from './limits'

/** Returns an error message on failure. A text file is named after its host and path. */
export async function downloadFile(
  session: Session,
  request: PageDownload,
): Promise<File | string> {
  const url = request.url.includes('://') ? request.url : `https://${request.url}`
  const result = await downloadInPage(session, { ...request, url, bytesMax: readBytesMax })
  if ('reason' in result) return result.message
  if (result.status !== 200) return `The server responded with ${result.status}. Check the URL.`
  const { host, pathname } = new URL(url)
  const name = percentDecoded(baseName(pathname)).replaceAll('/', '-') || 'untitled.yaml'
  const ending = archiveEnding(result.body.slice(0, 512))
  const content = [toByteArray(result.body)]
  if (ending) return new File(content, name.replace(/(\.tar\.gz|\.zip|\.tar|\.tgz)?$/i, ending))
  if (result.body.length > FILE_BYTES_MAX) {
    return 'The file is too large for the editor. Use kubectl apply -f URL in the terminal.'
  }
  return new File(content, `${host}${pathname.replace(/\/+/g, '/').replace(/[^/]*$/, '')}${name}`)
}
