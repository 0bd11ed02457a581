import type { ILink, ILinkProvider, Terminal } from '@xterm/xterm'
import { keyOf } from '../../api/object'
import { goTo } from '../commands/go-to'
import type { Session } from '../session/owners/session'

const name = /[a-z0-9](?:[-a-z0-9.]*[a-z0-9])?/g

/**
 * Returns an xterm link provider that turns pod names in the output into links. A click selects the
 * pod on the stage.
 */
export function podLinks(terminal: Terminal, session: Session): ILinkProvider {
  return {
    provideLinks(row, callback) {
      const line = terminal.buffer.active.getLine(row - 1)?.translateToString(true) ?? ''
      const links: ILink[] = []
      for (const match of line.matchAll(name)) {
        const [text] = match
        const pod = session.cluster.pods.all().find(({ metadata }) => metadata.name === text)
        if (!pod) continue
        links.push({
          text,
          range: {
            start: { x: match.index + 1, y: row },
            end: { x: match.index + text.length, y: row },
          },
          activate: () => goTo(session.page, { kind: 'pod', key: keyOf(pod) }),
        })
      }
      callback(links.length > 0 ? links : undefined)
    },
  }
}
