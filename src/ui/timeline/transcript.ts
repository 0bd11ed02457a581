import { copyText } from '../base/sharing/clipboard'
import { clockText } from '../base/time'
import { formatCount } from '../base/words'
import type { ActivityItem } from '../kinds/activity/item'
import type { Page } from '../session/owners/page'
import { notify } from '../session/view/ui-state'

/** Copies the captions among `items` to the clipboard, one per line with its virtual time. */
export async function copyTranscript(page: Page, items: readonly ActivityItem[]): Promise<void> {
  const lines = items
    .filter(({ source }) => source !== 'api')
    .map(({ time, text }) => `${clockText(time, 0)}  ${text}\n`)
  if (await copyText(lines.join('')))
    notify(page, `Copied ${formatCount(lines.length, 'caption')}.`)
  else notify(page, "Couldn't copy the transcript. Allow this page to use the clipboard.", 'bad')
}
