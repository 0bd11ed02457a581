// Gathers what the notes of a text need from the session.

import { useEffect, useMemo, useState } from 'react'
import type { Service } from '#engine/api/generated/core-v1'
import { usesSelector } from '#engine/api/networking/service-selector'
import { type KubeObject, keyOf } from '#engine/api/object'
import { jsonEqual } from '#engine/std/json-equal'
import { diagnosisOf } from '../../kinds/cluster/diagnosis'
import { lazyKinds } from '../../kinds/cluster/lazy-kinds'
import { viewsOf } from '../../kinds/cluster/views'
import { expiredJobsOf } from '../../kinds/graph/expired-jobs'
import { idOf } from '../../kinds/graph/node-id'
import { graphOf } from '../../kinds/graph/source'
import { lastApplied } from '../../kinds/objects/last-applied'
import { otherNamespacesOf } from '../../session/objects/listed-objects'
import { useSession } from '../../session/owners/contexts'
import type { Session } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { derive, deriveAsIs } from '../../session/sources/derive'
import { useDerived, useValue } from '../../session/sources/hooks'
import { LazySource } from '../../session/sources/lazy-module'
import { viewStore } from '../../session/view/view-settings'
import { type Draft, editorLinkOf } from '../../session/work/editor-link'
import { isFirstText } from '../examples/first'
import { type LineNote, lineNotes, type NotedObject } from './line-notes'

/** The diagnosis. Undefined while explanations are hidden, or the user has turned the notes off. */
export const notedDiagnosisOf = perSession((session) => {
  const [diagnosis, view] = [diagnosisOf(session), viewStore(session.page)]
  return deriveAsIs([diagnosis, view], () =>
    view.getState().lineNotes ? diagnosis.get() : undefined,
  )
})

/** The live objects by their ids. Their statuses are stale. */
export const liveObjectsOf = perSession((session) => {
  const { objects } = graphOf(session)
  return deriveAsIs([objects], () => new Map(objects.get().map((one) => [idOf(one), one])))
})

/** The latest prediction for each object by its id, with the text and the live object that it is for. */
export type Predictions = ReadonlyMap<string, NotedObject>

const NO_PREDICTIONS: Predictions = new Map()
/** A changing cluster gets a new prediction at most this often. */
const PREDICTION_INTERVAL_MS = 400

/** Predicts what Apply will do, after each edit and as the cluster changes. */
export function usePredictions(drafts: readonly Draft[]): Predictions {
  const session = useSession()
  const [predictions, setPredictions] = useState(NO_PREDICTIONS)
  const isApplying = useValue(editorLinkOf(session).applying).length > 0
  useEffect(() => {
    if (isApplying) return setPredictions(NO_PREDICTIONS)
    const [objects, diagnosis] = [liveObjectsOf(session), notedDiagnosisOf(session)]
    const own = drafts.filter(({ manifest }) => manifest)
    const inputs = deriveAsIs([objects, derive([diagnosis], diagnosis.get)], () => ({}))
    let timer: ReturnType<typeof setTimeout> | undefined
    let version: number | undefined
    const predict = async () => {
      timer = undefined
      if (version === inputs.version || !diagnosis.get() || !own[0]) return
      const [asked, live] = [inputs.version, objects.get()]
      version = asked
      // The first visit has no edit, and so needn't load the API's validation.
      const isUntouched =
        isFirstText(own[0].text ?? '') &&
        own.every(({ object, manifest }) => isAsApplied(manifest!, live.get(idOf(object))))
      const manifests = own.map(({ manifest }) => manifest!)
      const effects = isUntouched
        ? []
        : await (await import('./predict-apply')).predictApply(session, manifests)
      const entries = own.map((draft, at) => {
        const id = idOf(draft.object)
        return [id, { draft, live: live.get(id), effects: effects[at] }] as const
      })
      if (version === asked) setPredictions(new Map(entries))
    }
    void predict()
    const unsubscribe = inputs.subscribe(() => {
      if (version !== inputs.version) timer ??= setTimeout(predict, PREDICTION_INTERVAL_MS)
    })
    return () => {
      version = undefined
      clearTimeout(timer)
      unsubscribe()
    }
  }, [session, drafts, isApplying])
  return predictions
}

/** Also true if nothing was applied yet. kubectl records a manifest with empty annotations. */
function isAsApplied(manifest: KubeObject, live: KubeObject | undefined): boolean {
  const applied = live && lastApplied(live)
  const metadata = { annotations: {}, ...manifest.metadata }
  return !applied || jsonEqual(applied, { ...manifest, metadata })
}

/** Returns the counts that a Service's or a Job's note has, and its diagnosis lacks. */
function countsOf(session: Session, { live }: NotedObject): Partial<NotedObject> {
  if (live?.kind === 'Service' && usesSelector(live as Service)) {
    const all = viewsOf(session).endpoints.get().get(keyOf(live)) ?? []
    return { endpoints: all.filter(({ ready }) => ready).length }
  }
  const job = live?.kind === 'Job' && session.cluster.jobs.get(keyOf(live))
  const progress = job && lazyKinds.get()?.kindOf(job).progress?.(job)
  return progress ? { completions: [progress.done, progress.desired] } : {}
}

/** It loads only when a problem's field is missing from the text, and so may have its default. */
const lazyDefaults = new LazySource(() => import('./local-apply'))

export function useLineNotes(
  drafts: readonly Draft[],
  predictions = NO_PREDICTIONS,
  mistakes?: readonly LineNote[],
): readonly LineNote[] {
  const session = useSession()
  const objects = useValue(liveObjectsOf(session))
  // A Job that was removed after its TTL has been applied.
  const expired = useValue(expiredJobsOf(session))
  const noted = useMemo(
    () =>
      drafts.map((draft): NotedObject => {
        const [live, known] = [objects.get(idOf(draft.object)), predictions.get(idOf(draft.object))]
        const holds = known?.live === live && jsonEqual(known?.draft.manifest, draft.manifest)
        const hasNamesake = live && otherNamespacesOf(session.cluster, live).length > 0
        return {
          draft,
          live,
          defaulted: () => lazyDefaults.get()?.withDefaults(draft.object),
          namespace: hasNamesake && draft.followsKubectl ? live.metadata.namespace : undefined,
          effects: holds && !expired.includes(idOf(draft.object)) ? known?.effects : undefined,
        }
      }),
    [session, drafts, objects, predictions, expired],
  )
  return useDerived(() => {
    const diagnosis = notedDiagnosisOf(session)
    const { endpoints } = viewsOf(session)
    return derive([diagnosis, endpoints, session.cluster.jobs, lazyKinds, lazyDefaults], () => {
      const all = noted.map((one) => ({ ...one, ...countsOf(session, one) }))
      return diagnosis.get() ? lineNotes(all, diagnosis.get()!, mistakes) : []
    })
  }, [session, noted, mistakes])
}
