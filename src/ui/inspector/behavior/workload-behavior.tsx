import { Suspense } from 'react'
import { type KubeObject, keyOf } from '#engine/api/object'
import { behaviorAnnotation } from '#engine/lab/calls/behavior'
import { lazyComponent } from '../../base/loading/lazy-component'
import { canEditCalls } from '../../commands/workloads/call-actions'
import { behaviorOf } from '../../kinds/graph/behavior-edit'
import { standInsOf } from '../../kinds/graph/calls'
import { idOf } from '../../kinds/graph/node-id'
import { graphOf } from '../../kinds/graph/source'
import { supports } from '../../session/capabilities'
import { useSession } from '../../session/owners/contexts'
import { useValue } from '../../session/sources/hooks'
import { FoldedSection } from '../folded'
import { Hint, Section } from '../parts'

const BehaviorForm = lazyComponent(() => import('./behavior-form'))

/** The section Behavior of a stand-in or its pod, or of another workload that has the annotation. */
export function WorkloadBehavior({ object }: { readonly object: KubeObject }) {
  const session = useSession()
  const graph = graphOf(session)
  const { nodes } = useValue(graph.declared)
  const id = (object.kind === 'Pod' && graph.workloadOfPod(keyOf(object))) || idOf(object)
  const node = nodes.find((each) => each.id === id)
  const text = behaviorOf(object)
  const isStandIn = standInsOf(object).length > 0
  const form = isStandIn && canEditCalls(session) && node && !node.owner && (
    <Suspense>
      <BehaviorForm key={id} id={id} />
    </Suspense>
  )
  if (!text) {
    const folded = <FoldedSection title="Behavior">{form}</FoldedSection>
    return form && <div className="mt-4 border-t border-line">{folded}</div>
  }
  const obstacle = !supports(session, 'xray')
    ? 'It applies only in the simulator.'
    : isStandIn
      ? !session.spec.calls && 'This cluster was created without calls.'
      : "It applies only to stand-ins, whose programs Kubarium doesn't know."
  return (
    <Section title="Behavior">
      <code className="mb-2 block font-mono text-xs wrap-anywhere">{text}</code>
      {obstacle && (
        <Hint>
          The annotation {behaviorAnnotation} has no effect here. {obstacle}
        </Hint>
      )}
      {form}
    </Section>
  )
}
