import './rule.css'
import { useEffect, useLayoutEffect, useMemo } from 'react'
import type { NetworkPolicy } from '#engine/api/generated/networking-v1'
import type { KubeObject } from '#engine/api/object'
import type { PicturePart } from '#engine/lab/lessons/mark'
import type { RuleMark } from '#engine/lab/lessons/stage-direction'
import { CloseButton } from '../../../base/controls/close-button'
import { useTargetObjects } from '../../../kinds/cluster/targets'
import { GraphIndex } from '../../../kinds/graph/object-index'
import { policyMarks } from '../../../kinds/graph/policy-marks'
import { routeMarks } from '../../../kinds/graph/route-marks'
import type { RuleMarks } from '../../../kinds/graph/rule-marks'
import { graphOf } from '../../../kinds/graph/source'
import { supports } from '../../../session/capabilities'
import { subjectOf } from '../../../session/objects/object-path'
import { usePage, useSession } from '../../../session/owners/contexts'
import type { Session } from '../../../session/owners/session'
import { type Derived, derive } from '../../../session/sources/derive'
import { useValue } from '../../../session/sources/hooks'
import { hidesExplanations, spoilersOf, spoilersStore } from '../../../session/teaching/spoilers'
import { markRule } from '../../../session/view/direction-state'
import { rulePartsStore } from './rule-state'

/** Describes the highlighted Ingress, route or NetworkPolicy rule below the App view, and fills `rulePartsStore`. */
export default function RuleBar({ rule }: { readonly rule: RuleMark }) {
  const page = usePage()
  const [object] = useTargetObjects(rule.objects)
  return (
    <div className="app-rule enlarged" data-testid="app-rule">
      <p role="status">
        {object ? (
          <RuleText object={object} mark={rule.mark} />
        ) : (
          `${rule.objects.name ?? "The rule's object"} isn't in the cluster.`
        )}
      </p>
      <CloseButton
        label="Stop marking the rule"
        keys="Esc"
        onClick={() => markRule(page, undefined)}
      />
    </div>
  )
}

function RuleText({ object, mark }: { readonly object: KubeObject; readonly mark: PicturePart }) {
  const session = useSession()
  const { page } = session
  const { field, text, parts } = useValue(
    useMemo(() => marksOf(session, object, mark), [session, object, mark]),
  )
  useLayoutEffect(() => {
    rulePartsStore(page).setState({ parts })
    return () => rulePartsStore(page).setState({ parts: {} })
  }, [page, parts])
  const { kind, key } = subjectOf(object)
  useEffect(() => {
    // App may mount together with this bar, and sets `page.stage` only after it has measured itself.
    const request = requestAnimationFrame(() => page.stage?.reveal({ kind, key }))
    return () => cancelAnimationFrame(request)
  }, [page, kind, key])
  return (
    <>
      {object.kind} <b translate="no">{object.metadata.name}</b> <code translate="no">{field}</code>{' '}
      {text}
    </>
  )
}

function marksOf(session: Session, object: KubeObject, mark: PicturePart): Derived<RuleMarks> {
  const { page, cluster } = session
  const { graph, objects } = graphOf(session)
  if (object.kind !== 'NetworkPolicy')
    return derive([graph], () => routeMarks(object, mark, graph.get()))
  return derive([graph, objects, cluster.pods, spoilersStore(page)], () => {
    const others = objects.get().filter(({ kind }) => kind !== 'Pod')
    return policyMarks(object as NetworkPolicy, mark, {
      graph: graph.get(),
      index: new GraphIndex([...others, ...cluster.pods.all()]),
      isSimulated: supports(session, 'xray'),
      hidesExplanations: hidesExplanations(spoilersOf(page)),
    })
  })
}
