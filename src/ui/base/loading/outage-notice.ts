// Shows why the page is waiting. It is plain DOM with its own styles, because the files that it
// waits for may be React's or the page's styles.
import { currentOutage, type DownloadOutage, subscribeToOutage } from '#page-loader/outage'
import { packagedLesson } from '../modes/scorm-mode'

const WAITING = 'Waiting for the network. Kubarium continues when the connection is back.'
const GONE = {
  page: 'Kubarium needs a file that is gone, probably after an update. Reload to continue your run.',
  player: 'Kubarium needs a file that is gone, probably after an update. Reload to start again.',
  package:
    "The learning platform no longer has a file. If the activity has closed, save your result and don't reload.",
}

const noticeStyle = `position:relative;z-index:2147483647;flex:none;display:flex;gap:4px 12px;
  flex-wrap:wrap;align-items:center;justify-content:center;padding:6px 12px;
  border-bottom:1px solid var(--amber,GrayText);background:var(--amber-soft,Canvas);
  color:var(--ink,CanvasText);font:500 14px/1.4 var(--font-sans,system-ui)`

type Host = keyof typeof GONE

export const outageText = (
  outage: DownloadOutage,
  host: Host = packagedLesson() ? 'package' : 'page',
): string => (outage === 'gone' ? GONE[host] : WAITING)

/** Whether the page's narrator has loaded, and no dialog keeps the user from it. */
function hasNarrator(): boolean {
  const narrator = document.querySelector('.narrator')
  return narrator !== null && narrator.closest('[inert], [aria-hidden="true"]') === null
}

/** Whether the line above the page shows an outage, so that the narrator needn't. */
export const hasOutageLine = (): boolean => !!document.querySelector('body > [role="alert"]')

/** Shows each outage that the narrator can't in a line above the page, for as long as it lasts. */
export function showOutages(host: Host): void {
  const notice = document.createElement('div')
  notice.setAttribute('role', 'alert')
  notice.className = 'enlarged'
  notice.style.cssText = noticeStyle
  notice.dataset.testid = 'outage'
  // An open dialog of React Aria disables all other elements.
  notice.dataset.reactAriaTopLayer = 'true'
  const reload = Object.assign(document.createElement('button'), {
    className: 'btn',
    textContent: 'Reload',
    onclick: () => location.reload(),
  })
  const show = (outage: DownloadOutage | undefined) => {
    // `page-guard.js` may have replaced the page with the same message.
    const isReplaced = document.body.matches('[role="alert"]')
    if (!outage || isReplaced || hasNarrator()) return notice.remove()
    notice.replaceChildren(outageText(outage, host), outage === 'gone' ? reload : '')
    document.body.classList.add('flex', 'flex-col')
    document.body.prepend(notice)
  }
  subscribeToOutage(show)
  show(currentOutage())
}
