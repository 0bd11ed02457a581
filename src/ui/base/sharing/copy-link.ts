import { copyPendingText } from './clipboard'
import { iframeHtml } from './iframe-html'
import { LINK_MAX } from './packed-text'

/** The maximum length of a message in the strictest common chat programs. */
const CHAT_MESSAGE_MAX = 2_000
/** A cautious limit for mail. Users report that Outlook can't open links of 11,000 characters. */
const MAIL_LINK_MAX = 8_000

interface Options {
  /** The title of the embedded frame. Undefined to copy a plain link. */
  readonly frameTitle: string | undefined
  /** The sentence that says how to share a file instead. */
  readonly fileAdvice: string
}

type Outcome =
  | { readonly type: 'copied'; readonly notice: string }
  | { readonly type: 'refused'; readonly text: string }
  | { readonly type: 'too long' }

/** Copies the link or the embed code for a URL fragment. Call it before any `await`. */
export async function copyLink(
  pendingHash: Promise<string>,
  { frameTitle, fileAdvice }: Options,
): Promise<Outcome> {
  const pending = pendingHash.then((hash) => {
    if (hash.length > LINK_MAX) return undefined
    if (frameTitle !== undefined) return iframeHtml(hash, frameTitle)
    return `${location.origin}${location.pathname}${hash}`
  })
  const isCopied = await copyPendingText(pending)
  const text = await pending
  if (text === undefined) return { type: 'too long' }
  if (!isCopied) return { type: 'refused', text }
  const notice = frameTitle === undefined ? linkNotice(text, fileAdvice) : 'Embed code copied'
  return { type: 'copied', notice }
}

function linkNotice({ length }: string, fileAdvice: string): string {
  if (length > MAIL_LINK_MAX)
    return `Link copied. Mail and chat may cut a link this long. ${fileAdvice}`
  return length > CHAT_MESSAGE_MAX
    ? 'Link copied. Some chat programs cut a link this long, so send it by mail.'
    : 'Link copied'
}
