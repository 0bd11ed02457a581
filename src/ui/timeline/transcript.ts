import { copyText } from '../base/clipboard'
import { clockText } from '../base/time'
import { formatCount } from '../base/words'
import type { ActivityItem } from '../kinds/activity/item'
import { useUi } from '../session/ui-state'

/** Copies the captions among `items` to the clipboard, one per line with its virtual time. */
export async function copyTranscript(items: readonly ActivityItem[]): Promise<void> {
  const lines = items
    .filter(({ source }) => source !== 'api')
    .map(({ time, text }) => `${clockText(time, 0)}  ${text}\n`)
  const { notify } = useUi.getState()
  if (await copyText(lines.join(''))) notify(`Copied ${formatCount(lines.length, 'caption')}.`)
  else notify("Couldn't copy the transcript. Allow this page to use the clipboard.", 'bad')
}
