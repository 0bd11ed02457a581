import type { Job } from '#engine/api/generated/batch-v1'
import { keyOf } from '#engine/api/object'
import { perSession } from '../../session/owners/stores'
import { type Derived, derive } from '../../session/sources/derive'
import { editorLinkOf } from '../../session/work/editor-link'
import { idOf } from './node-id'

/**
 * Derives the IDs of the editor's Jobs that ran, and that `ttlSecondsAfterFinished` then removed. Their
 * events show that they ran, also after a reload.
 */
export const expiredJobsOf = perSession((session): Derived<readonly string[]> => {
  const { drafts } = editorLinkOf(session)
  const { jobs, events } = session.cluster
  const hasRun = ({ metadata }: Job) =>
    events.all().some(({ involvedObject: { kind, namespace, name } }) => {
      return kind === 'Job' && namespace === metadata.namespace && name === metadata.name
    })
  return derive([drafts, jobs, events], (before: readonly string[] = []) =>
    drafts
      .get()
      .map(({ object }) => object as Job)
      .filter((job) => job.kind === 'Job' && job.spec?.ttlSecondsAfterFinished !== undefined)
      .filter((job) => !jobs.get(keyOf(job)) && (before.includes(idOf(job)) || hasRun(job)))
      .map(idOf),
  )
})
