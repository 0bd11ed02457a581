import { useMemo } from 'react'
import { viewsOf } from '../kinds/cluster/views'
import { derive } from '../session/derive'
import { useValue } from '../session/hooks'
import { useSession } from '../session/session'
import { useView } from '../session/view-settings'
import { useCells } from './stage-context'

/**
 * Returns the text of the empty waiting area. In a cluster without pods, the text suggests the
 * first step.
 */
export function useEmptyText(): string {
  const session = useSession()
  const { api, spec } = session
  const views = viewsOf(session)
  const editorOpen = useView(({ editorOpen }) => editorOpen)
  const source = useMemo(
    () =>
      derive([api, views.nodeReady], () => {
        const readyStatuses = Object.values(views.nodeReady.get())
        return api.get().state === 'answering' && readyStatuses.includes('True')
      }),
    [api, views],
  )
  const ready = useValue(source)
  const { count } = useCells().podIndex
  if (count > 0 || !ready) return 'No pending pods'
  if (spec.workers === 0) return 'No workers, so pods stay Pending. Start a new cluster with some.'
  return editorOpen
    ? 'No pods yet. Apply the manifest on the left to create some.'
    : 'No pods yet. Open the manifest and apply it.'
}
