import type { Deployment } from '#engine/api/generated/apps-v1'
import { imagesOf } from '../kinds/pod/names'
import { progressText } from '../kinds/workloads/progress'
import { replicaSet } from '../kinds/workloads/replica-set'
import { replicaSetsOf, revisionOf } from '../kinds/workloads/revisions'
import { subjectOf } from '../session/objects/object-path'
import { useSession } from '../session/owners/contexts'
import { useAll } from '../session/sources/hooks'
import { ExpandableList, Hint, Section, SubjectLink } from './parts'

/** Lists a Deployment's ReplicaSets, newest revision first. */
export function Revisions({ deployment }: { readonly deployment: Deployment }) {
  const { cluster } = useSession()
  const sets = replicaSetsOf(deployment, useAll(cluster.replicaSets))
  return (
    <Section title="Revisions, newest first">
      {sets.length === 0 && <Hint>No revisions</Hint>}
      <ExpandableList items={sets} what="revisions" first={4}>
        {(set, index) => (
          <li key={set.metadata.name}>
            <div className="flex items-baseline gap-2">
              <span className="text-muted tabular-nums">{revisionOf(set)}</span>
              <SubjectLink subject={subjectOf(set)}>{set.metadata.name}</SubjectLink>
              <span className="ml-auto shrink-0 text-muted tabular-nums">
                {progressText(replicaSet.progress(set))}
              </span>
            </div>
            <p className="truncate text-xs text-muted">
              {imagesOf(set.spec?.template).join(', ')}
              {index === 0 ? ', current' : ''}
            </p>
          </li>
        )}
      </ExpandableList>
    </Section>
  )
}
