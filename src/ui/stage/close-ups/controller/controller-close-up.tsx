import './controller-close-up.css'
import { useMemo } from 'react'
import type { KubeObject } from '#engine/api/object'
import type {
  AutoscalerInspection,
  ControllerInspection,
  UserChangesInspection,
} from '#engine/lab/inspections/inspection'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { durationText } from '../../../base/time'
import { relatedSources } from '../../../kinds/cluster/related'
import { useTargetObjects } from '../../../kinds/cluster/targets'
import { componentSubject } from '../../../kinds/machine/component-catalog'
import { isSystemNamespace } from '../../../kinds/objects/system-namespaces'
import { useInspections } from '../../../session/engine/use-inspection'
import { kindOfPlural, subjectOf } from '../../../session/objects/object-path'
import { useSession } from '../../../session/owners/contexts'
import { perSession } from '../../../session/owners/stores'
import { derive, deriveAsIs } from '../../../session/sources/derive'
import { useDerived, useValue } from '../../../session/sources/hooks'
import { hiddenReason, hidesMachineFaults, spoilersStore } from '../../../session/teaching/spoilers'
import { ActiveOn, ObjectChooser } from '../leader-heading'
import { Empty, Heading } from '../parts'
import { useScript } from '../script/replicas'
import { ScriptCloseUp } from '../script/script-close-up'
import { LoopDiagram } from './loop-diagram'
import { chainOf, isAutoscaler, loopsOf } from './loops'
import { MarkedField } from './marked-field'

const choicesOf = perSession(({ cluster }) => {
  const workloads = [
    cluster.deployments,
    cluster.statefulSets,
    cluster.daemonSets,
    cluster.cronJobs,
  ]
  const tables = [
    ...workloads,
    cluster.replicaSets,
    cluster.replicationControllers,
    cluster.jobs,
    cluster.horizontalPodAutoscalers,
    cluster.customObjects,
    cluster.persistentVolumeClaims,
    cluster.nodes,
    cluster.namespaces,
  ]
  return deriveAsIs(tables, () =>
    tables
      .flatMap((table): readonly KubeObject[] => table.all())
      .filter(({ metadata }) => !isSystemNamespace(metadata.namespace ?? metadata.name)),
  )
})

function referenceTo({ kind = '', metadata: { namespace = '', name = '' } }: KubeObject) {
  return { kind, namespace, name }
}

/** Returns the close-up's object, or else the one that the user changed last. */
function useShownObject({ objects }: CloseUp, choices: readonly KubeObject[]) {
  const named = useTargetObjects(objects).at(-1)
  const [latest] =
    useInspections<UserChangesInspection>(objects ? [] : [{ kind: 'userChanges' }]) ?? []
  return useMemo((): KubeObject | undefined => {
    if (objects) {
      // The actions for a deleted object are still recorded.
      const { resource, namespace, name } = objects
      const kind = kindOfPlural(resource)
      return named ?? (kind && name ? { kind, metadata: { namespace, name } } : undefined)
    }
    const idOf = ({ kind, namespace, name }: ReturnType<typeof referenceTo>) =>
      `${kind}/${namespace}/${name}`
    const byId = new Map(choices.map((choice) => [idOf(referenceTo(choice)), choice]))
    return (
      latest?.changes.map(({ object }) => byId.get(idOf(object))).findLast(Boolean) ?? choices[0]
    )
  }, [objects, named, latest, choices])
}

export default function ControllerCloseUp({
  closeUp,
}: {
  readonly closeUp: CloseUp<'controller'>
}) {
  const script = useScript(closeUp)
  const hidden = spoilersStore.use((state) => hidesMachineFaults(state) && hiddenReason(state))
  if (hidden) return <Empty>{hidden}</Empty>
  if (script === 'loading') return null
  return script ? <ScriptCloseUp {...script} /> : <BuiltInControllers closeUp={closeUp} />
}

function BuiltInControllers({ closeUp }: { readonly closeUp: CloseUp<'controller'> }) {
  const session = useSession()
  const choices = useValue(choicesOf(session))
  const object = useShownObject(closeUp, choices)
  const sources = useMemo(() => [...relatedSources(session), choicesOf(session)], [session])
  const chain = useDerived(
    () => derive(sources, () => (object ? chainOf(session, object) : [])),
    [session, sources, object],
  )
  // Each of the three controllers has its own hook, so that it stays on screen while another one's data loads.
  const inspect = (index: number) =>
    chain
      .slice(index, index + 1)
      .map((each) => ({ kind: 'controller' as const, object: referenceTo(each) }))
  const [first] = useInspections<ControllerInspection>(inspect(0)) ?? []
  const [second] = useInspections<ControllerInspection>(inspect(1)) ?? []
  const [third] = useInspections<ControllerInspection>(inspect(2)) ?? []
  const [report] =
    useInspections<AutoscalerInspection>(
      chain
        .filter(isAutoscaler)
        .map(referenceTo)
        .map((each) => ({ ...each, kind: 'autoscaler' })),
    ) ?? []
  const loops = useDerived(
    () =>
      derive([...sources, session.lab], () =>
        loopsOf(session, chain, { inspections: [first, second, third], report }),
      ),
    [session, sources, chain, first, second, third, report],
  )
  const pause = spoilersStore.use((state) =>
    state.isQuestionOpen ? undefined : first?.pauseMicros,
  )
  const machine = first?.machine
  const chip = machine ? [componentSubject(machine, 'kube-controller-manager')] : []
  return (
    <>
      <Heading title="Controllers" cards={[...chip, ...chain.map(subjectOf)]}>
        <ObjectChooser closeUp={closeUp} shown={object} objects={choices} />
        {first && <ActiveOn machine={machine} />}
        {pause !== undefined && session.spec.masters > 1 && (
          <small className="cu-aside">after a pause of {durationText(pause)}</small>
        )}
      </Heading>
      {loops.length === 0 ? (
        <Empty>
          {object?.metadata.uid
            ? 'No controller has acted on it recently.'
            : `${closeUp.objects?.name ?? 'The object'} doesn't exist.`}
        </Empty>
      ) : (
        <div className="loops">
          {closeUp.mark && object && (
            <MarkedField object={object} mark={closeUp.mark} report={report} />
          )}
          {first &&
            loops.map((loop) => <LoopDiagram key={`${loop.actor} ${loop.name}`} loop={loop} />)}
        </div>
      )}
    </>
  )
}
