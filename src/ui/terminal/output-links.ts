import type { IBuffer, ILink, ILinkProvider, Terminal } from '@xterm/xterm'
import { keyOf } from '#engine/api/object'
import { openBrowser } from '../commands/browser/browser-commands'
import { isSimulatedUrl } from '../commands/browser/simulated-url'
import { goTo } from '../commands/go-to'
import type { Session } from '../session/owners/session'

/** A URL, the address that `port-forward` and `proxy` print, or a name. */
const word = /https?:\/\/[^\s"'`<>|]*[\w/=]|\b127\.0\.0\.1:\d+|[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?/g
/** A link is searched in this many rows of a wrapped line, on each side of the pointer. */
const wrappedRowsMax = 4

/**
 * Returns an xterm link provider. A click on a pod's name selects the pod on the stage, and a click on
 * a URL of the simulation opens it in the browser.
 */
export function outputLinks(terminal: Terminal, session: Session): ILinkProvider {
  return {
    provideLinks(row, callback) {
      const { cols } = terminal
      const { first, text: line } = wrappedLine(terminal.buffer.active, row - 1)
      const cellAt = (index: number) => ({
        x: (index % cols) + 1,
        y: first + Math.floor(index / cols) + 1,
      })
      const links = [...line.matchAll(word)].flatMap(({ 0: text, index }): ILink | [] => {
        const activate = actionFor(session, text)
        const range = { start: cellAt(index), end: cellAt(index + text.length - 1) }
        const isInRow = range.start.y <= row && row <= range.end.y
        return activate && isInRow ? { text, range, activate } : []
      })
      callback(links.length > 0 ? links : undefined)
    },
  }
}

function wrappedLine(buffer: IBuffer, row: number): { first: number; text: string } {
  let first = row
  while (first > row - wrappedRowsMax && buffer.getLine(first)?.isWrapped) first--
  let text = buffer.getLine(first)?.translateToString() ?? ''
  for (let y = first + 1; y <= row + wrappedRowsMax && buffer.getLine(y)?.isWrapped; y++)
    text += buffer.getLine(y)?.translateToString()
  return { first, text }
}

/** Undefined if the word isn't a link. */
function actionFor(session: Session, text: string): (() => void) | undefined {
  const url = text.startsWith('127.0.0.1:') ? `http://${text}` : text
  if (isSimulatedUrl(session, url)) return () => openBrowser(session, url)
  const pod = session.cluster.pods.all().find(({ metadata }) => metadata.name === text)
  return pod && (() => goTo(session.page, { kind: 'pod', key: keyOf(pod) }))
}
