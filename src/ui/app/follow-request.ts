import type { ClusterRequest } from '#engine/lab/spec/cluster-request'
import { carryOver } from '#teaching/workshops/play/carry-over'
import { shellStore } from '../commands/shell/shell-state'
import type { Session } from '../session/owners/session'
import { openRunSession, switchRun } from '../session/runs/switch-run'
import { claimNewRunId } from '../session/runs/tab-run'
import { workshopProgressOf } from '../session/teaching/open-workshop'
import { notify } from '../session/view/ui-state'

/**
 * Starts the requested cluster in the background with the user's files, switches to it, and repeats
 * the command in its terminal. If that cluster fails, the current run continues.
 */
export async function followRequest(from: Session, { spec, line }: ClusterRequest): Promise<void> {
  const { page } = from
  const { run } = page
  const progress = workshopProgressOf(page)
  const preparedAt = Object.fromEntries(
    Object.keys(progress?.preparedAt ?? {}).map((part) => [part, 0]),
  )
  const start = {
    spec,
    workshop: progress && { ...progress, preparedAt },
    id: await claimNewRunId(),
  }
  const session = openRunSession(page, start)
  const errors = await new Promise<readonly string[]>((resolve, reject) => {
    session.engine.onFailure(reject)
    carryOver(from.engine.lab, session.engine.lab).then(resolve, reject)
  }).catch((error) => notify(page, `The cluster couldn't be created. ${error}`, 'bad'))
  if (!errors) return session.close()
  await switchRun(run, start, session)
  if (session.ended.aborted) return
  if (errors.length > 0) notify(page, `Not everything was copied. ${errors[0]}`, 'bad')
  shellStore(session).getState().add(line)
}
