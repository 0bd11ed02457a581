import { toByteArray } from '../../../std/bytes'
import { decodeText } from '../../../std/decode-text'
import { downloadInPage } from '../../session/downloads/page-download'
import type { Session } from '../../session/session'
import { openInEditor } from '../editor-commands'
import { FILE_BYTES_MAX } from './limits'

/** Downloads a text file into a new tab. Returns an error message on failure. */
export async function openUrl(
  session: Session,
  text: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  const url = text.includes('://') ? text : `https://${text}`
  const result = await downloadInPage(session, { url, signal, isEntered: true })
  if (signal.aborted) return undefined
  if ('reason' in result) return result.message
  if (result.status !== 200) return `The server responded with ${result.status}. Check the URL.`
  if (result.body.length > FILE_BYTES_MAX) {
    return 'The file is too large for the editor. Use kubectl apply -f URL in the terminal.'
  }
  const decoded = decodeText(toByteArray(result.body))
  if ('reason' in decoded) return `Couldn't open the file because ${decoded.reason}.`
  openInEditor(new URL(url).pathname.split('/').at(-1) || 'untitled.yaml', decoded.text)
  return undefined
}
