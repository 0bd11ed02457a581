import { clockActions } from '../clock/clock-actions'
import type { PageAction } from '../commands/action'
import { clusterActions } from '../commands/cluster-actions'
import { zoneActions } from '../commands/machines/zone-power'
import { editorActions } from '../editor/editor-actions'
import { filterActions } from '../filter/filter-actions'
import { transferActions } from '../import-export/transfer-actions'
import { learnActions } from '../lessons/learn-actions'
import { runActions } from '../runs/run-actions'
import { needing, supported } from '../session/capabilities'
import type { Session } from '../session/owners/session'
import { setupActions } from '../setup/setup-actions'
import { stageActions } from '../stage/stage-actions'
import { welcomeAction } from '../welcome/welcome-state'
import { viewActions } from './view-actions'

/**
 * The current actions for the cluster and the page. Excludes the editor's actions and those on
 * single objects.
 */
export function pageActions(session: Session): readonly PageAction[] {
  const { page } = session
  return supported(session, [
    ...clockActions(session),
    ...clusterActions(session),
    ...zoneActions(session),
    ...needing('setup', setupActions(page)),
    ...needing('runs', runActions(session)),
    ...transferActions(session),
    ...viewActions(page),
    ...needing('lessons', learnActions(page)),
    { ...welcomeAction(page), group: 'View', keywords: 'tour demo' },
    ...stageActions(session),
    ...filterActions(session),
  ])
}

/** The page's actions and the editor's, for the command palette and the keyboard help. */
export function allActions(session: Session): readonly PageAction[] {
  return [...pageActions(session), ...supported(session, editorActions(session.page))]
}
