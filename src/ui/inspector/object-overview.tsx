import type { KubeObject } from '#engine/api/object'
import { comparisonOf, kindOf, statusOf } from '../kinds/built-in-kinds'
import { diagnosisOf, entryFor, withVerdict, withWarning } from '../kinds/cluster/diagnosis'
import { relatedSources, relatedTo } from '../kinds/cluster/related'
import { viewsOf } from '../kinds/cluster/views'
import { isAutoscaler } from '../kinds/load/horizontal-pod-autoscaler'
import { conditionsOf } from '../kinds/objects/conditions'
import { selectorOf, selectorText } from '../kinds/objects/relations'
import { serviceMismatch } from '../kinds/service/mismatch'
import { Explanation } from '../marks/explanation'
import { ToneIcon } from '../marks/tone-icon'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useDerived } from '../session/sources/hooks'
import type { Subject } from '../session/subject'
import { ApiMismatch } from './api-mismatch'
import { AutoscalerDetails } from './autoscaler/autoscaler-details'
import { WorkloadBehavior } from './behavior/workload-behavior'
import { WorkloadCalls } from './calls/workload-calls'
import { ComparisonTable } from './comparison-table'
import { ConditionList } from './condition-list'
import { DeletionHolds } from './deletion-holds'
import { DiagnosedCause } from './diagnosed-cause'
import { Folded } from './folded'
import { KindDetails } from './kind-details'
import { Annotations, FilterChip, Labels } from './labels'
import { ManifestQuote } from './manifest-quote'
import { NextList } from './next-list'
import { ObjectEvents } from './object-events'
import { Actions, Section, StatusSummary } from './parts'
import { Relations } from './relations'

interface Props {
  readonly subject: Subject
  readonly object: KubeObject
  /** Whether the object has been deleted, in which case its last known state is shown. */
  readonly isDeleted: boolean
}

/**
 * The Overview tab for an object of any kind: its status, next steps, desired and observed state,
 * and related objects.
 */
export function ObjectOverview({ subject, object, isDeleted }: Props) {
  const session = useSession()
  const { status, pods, rows, mismatch } = useDerived(
    () =>
      derive(
        [...relatedSources(session), session.lab, viewsOf(session).endpoints, diagnosisOf(session)],
        () => {
          const { related } = relatedTo(session, subject, object)
          const machines = session.lab.get()?.machines ?? []
          const entry = entryFor(diagnosisOf(session).get(), object)
          return {
            status: withWarning(withVerdict(statusOf(object, related), entry), entry),
            pods: related.pods,
            rows: comparisonOf(object, related),
            mismatch:
              subject.kind === 'service' ? serviceMismatch(related.endpoints, machines) : undefined,
          }
        },
      ),
    [session, subject, object],
  )
  return (
    <>
      <StatusSummary
        tone={`tone-${status.tone}`}
        subject={subject}
        word={
          <>
            <ToneIcon tone={status.tone} /> {status.word}
          </>
        }
      >
        {status.sentence}
        {!isDeleted && <DiagnosedCause object={object} after={status.sentence} />}
      </StatusSummary>
      <ApiMismatch mismatch={mismatch} />
      <ManifestQuote object={object} />
      {!isDeleted && isAutoscaler(object) && <AutoscalerDetails autoscaler={object} />}
      {!isDeleted && (
        <Actions subject={subject} except={object.kind === 'Service' ? 'request' : undefined} />
      )}
      {!isDeleted && object.metadata.deletionTimestamp && (
        <Explanation>
          <DeletionHolds object={object} />
        </Explanation>
      )}
      {!isDeleted && <NextList subject={subject} object={object} />}
      <ComparisonTable rows={rows} />
      {!isDeleted && <WorkloadCalls object={object} />}
      {!isDeleted && <WorkloadBehavior object={object} />}
      <KindDetails object={object} pods={pods} />
      <Selector object={object} />
      <EventsAndOwners object={object} />
      <Folded>
        <ConditionsAndMetadata object={object} />
      </Folded>
    </>
  )
}

function Selector({ object }: { readonly object: KubeObject }) {
  const selector = selectorText(selectorOf(object))
  if (!selector) return null
  return (
    <Section title="Selector">
      <FilterChip selector={selector} />
    </Section>
  )
}

/** The sections Events and Owners, which all kinds share. */
export function EventsAndOwners({ object }: { readonly object: KubeObject }) {
  const { kind = '', metadata } = object
  return (
    <>
      {kind !== 'Event' && (
        <Section title="Events">
          <ObjectEvents kind={kind} name={metadata.name} namespace={metadata.namespace} />
        </Section>
      )}
      <Relations object={object} />
    </>
  )
}

/** The sections Conditions, Labels and Annotations, which all kinds share. */
export function ConditionsAndMetadata({ object }: { readonly object: KubeObject }) {
  const { metadata } = object
  const conditions = conditionsOf(object)
  const hasAnnotations = Object.keys(metadata.annotations ?? {}).length > 0
  return (
    <>
      {conditions && (
        <Section title="Conditions">
          <ConditionList kind={kindOf(object)} rows={conditions} />
        </Section>
      )}
      <Section title="Labels">
        <Labels labels={metadata.labels} />
      </Section>
      {hasAnnotations && (
        <Section title="Annotations">
          <Annotations annotations={metadata.annotations} />
        </Section>
      )}
    </>
  )
}
