import type { CopyProgress } from '#engine/import-export/copy/plan'
import { applyCopy } from '#hosts/worker/apply-copy'
import type { Page } from '../../session/owners/page'
import { openRunSession, switchRun } from '../../session/runs/switch-run'
import { claimNewRunId } from '../../session/runs/tab-run'
import { openDialog } from '../../session/view/ui-state'
import type { PlannedCopy } from './copy-state'

interface BuildOptions {
  readonly signal: AbortSignal
  onProgress(progress: CopyProgress): void
}

/**
 * Builds a copy as a new run in the background, then switches to it and opens its report. If it is
 * cancelled or fails, the current run continues.
 */
export async function buildCopy(
  page: Page,
  { plan, source }: PlannedCopy,
  options: BuildOptions,
): Promise<void> {
  const { signal } = options
  const start = { spec: plan.spec, id: await claimNewRunId() }
  const session = signal.aborted ? undefined : openRunSession(page, start)
  if (!session) return
  const stopped = new Promise<undefined>((resolve, reject) => {
    signal.addEventListener('abort', () => resolve(undefined))
    session.engine.onFailure((message) => reject(new Error(`the simulation failed: ${message}`)))
  })
  const result = await Promise.race([applyCopy(plan, session.engine, options), stopped]).catch(
    (error) => {
      session.close()
      throw error
    },
  )
  if (!result) return session.close()
  await switchRun(session.page.run, { ...start, copy: { ...result, source } }, session)
  openDialog(page, 'copy-report')
}
