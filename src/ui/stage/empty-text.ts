import { PODS } from '#engine/api/resources'
import { isEmbedded } from '../base/modes/embedded'
import { viewsOf } from '../kinds/cluster/views'
import { useBlindSpot } from '../kinds/cluster/visibility'
import { supports } from '../session/capabilities'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useDerived } from '../session/sources/hooks'
import { lessonTabStore } from '../session/teaching/lesson-tab'
import { workshopProgressOf } from '../session/teaching/open-workshop'
import { viewStore } from '../session/view/view-settings'
import { useCells, useStageContext } from './stage-context'

/**
 * Returns the text of the empty workload row, which suggests the first step. '' if the cluster has
 * pods or workloads, or isn't ready for them.
 */
export function useEmptyText(): string {
  const session = useSession()
  const { api, spec } = session
  const views = viewsOf(session)
  const editorOpen = viewStore.use(({ editorOpen }) => editorOpen)
  const isInLesson = lessonTabStore.use(({ isOpen }) => isOpen)
  const ready = useDerived(
    () =>
      derive([api, views.nodeReady], () => {
        const readyStatuses = Object.values(views.nodeReady.get())
        return api.get().state === 'answering' && readyStatuses.includes('True')
      }),
    [api, views],
  )
  const { count } = useCells().podIndex
  const { model, layout } = useStageContext()
  const { chips, tiers } = layout
  const podBlindSpot = useBlindSpot(PODS)
  const { pods } = session.cluster
  const hasPods = useDerived(() => derive([pods], () => pods.all().length > 0), [pods])
  if (count > 0 || chips.size > 0 || tiers) return ''
  if (!supports(session, 'setup')) {
    if (hasPods) return 'Only system pods. To see them, choose “Show system objects” in the menu.'
    return podBlindSpot ? '' : 'No pods.'
  }
  if (!ready) return ''
  if (isInLesson || isEmbedded || workshopProgressOf(session.page)) return 'No pods yet.'
  if (spec.workers === 0 && !spec.nodes && model.workers.length === 0)
    return 'No workers, so pods stay Pending. Start a new cluster with some.'
  return editorOpen
    ? 'No pods yet. Apply the manifest on the left.'
    : 'No pods yet. Open and apply the manifest.'
}
