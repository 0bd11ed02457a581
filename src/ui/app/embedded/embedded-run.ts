import { defaultSpec } from '../../../lab/spec'
import { pageStore } from '../../base/stores'
import { isRunLink } from '../../runs/link'
import { runStartFrom } from '../../runs/run-files'
import { parseRunLink } from '../../runs/run-link'
import { useArrangement } from '../../session/arrangement-state'
import type { RunStart } from '../../session/runs/tab-run'

/**
 * The text below the stage of an embedded page: the note that the link's author wrote, or an error
 * if the link is invalid.
 */
export const useEmbedded = pageStore<{ readonly note: string }>(() => ({ note: '' }))

/**
 * The run that an embedded page starts with: the one in its link, without confirmation, or else a
 * new cluster.
 */
export async function embeddedRunStart(): Promise<RunStart> {
  const { hash } = location
  addEventListener('hashchange', () => location.reload())
  const newClusterStart = { spec: defaultSpec, id: undefined }
  if (!isRunLink(hash)) return newClusterStart
  const parsed = await parseRunLink(hash)
  if (!parsed.ok) {
    useEmbedded.setState({ note: "This link doesn't work. This is a new cluster." })
    return newClusterStart
  }
  // An embedded page has no editor and no inspector.
  const {
    note = '',
    arrangement,
    selection: _,
    texts: __,
    ...next
  } = await runStartFrom(parsed.run)
  useEmbedded.setState({ note })
  if (arrangement) useArrangement.getState().set(arrangement)
  return next
}
