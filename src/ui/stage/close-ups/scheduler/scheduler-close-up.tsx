import './scheduler-close-up.css'
import { useMemo, useState, useSyncExternalStore } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import { controllerOf } from '#engine/api/object'
import type { InspectedDecision, PodInspection } from '#engine/lab/inspections/inspection'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { templatePod, useTargetPods } from '../../../kinds/cluster/target-pods'
import { useTargetObjects } from '../../../kinds/cluster/targets'
import { componentSubject } from '../../../kinds/machine/component-catalog'
import { shortMachineName } from '../../../kinds/machine/names'
import { byAge } from '../../../kinds/objects/by-age'
import { isSystemNamespace } from '../../../kinds/objects/system-namespaces'
import { useCapability } from '../../../session/capabilities'
import { useInspections } from '../../../session/engine/use-inspection'
import { useSession } from '../../../session/owners/contexts'
import { useAll } from '../../../session/sources/hooks'
import {
  hiddenReason,
  hidesExplanations,
  hidesMachineFaults,
  spoilersStore,
} from '../../../session/teaching/spoilers'
import { ActiveOn, ObjectChooser } from '../leader-heading'
import { Arrow, Box, Empty, Heading, Status } from '../parts'
import { ViewSwitch } from '../view-switch'
import { demandsOf, nodeRowsOf, outcomeOf, undecidedText } from './node-rows'
import { Room } from './room'
import { candidatesOf, resourcesOf } from './room-model'

/** What each score plugin or scoring strategy favors. */
const FAVORS: { readonly [plugin: string]: string } = {
  DynamicResources: 'preferred devices',
  MostAllocated: 'fuller node',
  RequestedToCapacityRatio: 'utilization',
  ImageLocality: 'has the image',
  InterPodAffinity: 'pod affinity',
  NodeAffinity: 'node affinity',
  NodeResourcesBalancedAllocation: 'balance',
  NodeResourcesFit: 'free room',
  PodTopologySpread: 'spread',
  TaintToleration: 'fewer taints',
}

/** Explains how a node with less free CPU or memory can still score higher: NodeResourcesFit's `LeastAllocated`. */
const FREE_ROOM_RULE =
  'Free room averages the free shares of CPU and memory. An unset request counts as 100m or 200Mi.'

const VIEW_NAMES: { readonly [view: string]: string } = {
  cpu: 'CPU',
  memory: 'Memory',
  pods: 'Pods',
  scores: 'Scores',
}

export default function SchedulerCloseUp({ closeUp }: { readonly closeUp: CloseUp<'scheduler'> }) {
  // The `key` resets the chosen view when another manifest field is highlighted.
  return <Scheduler key={JSON.stringify(closeUp.mark)} closeUp={closeUp} />
}

/** If several pods were created together, returns the one that the scheduler handled last. */
function useLastScheduled(pods: readonly Pod[]) {
  const candidates = useMemo(() => candidatesOf(pods), [pods])
  const inspections = useInspections<PodInspection>(
    (useCapability('xray') ? candidates : []).map(({ metadata: { namespace = '', name } }) => ({
      kind: 'pod',
      namespace,
      name,
    })),
  )
  const times = candidates.map((_, index) => inspections?.[index]?.decision?.at ?? 0)
  const last = times.indexOf(Math.max(...times))
  return { pod: candidates[last], inspection: inspections?.[last] }
}

function Scheduler({ closeUp }: { readonly closeUp: CloseUp<'scheduler'> }) {
  const { cluster, lab } = useSession()
  const { objects, mark } = closeUp
  const all = useAll(cluster.pods)
  const choices = useMemo(
    () =>
      all
        .filter(({ metadata }) => !isSystemNamespace(metadata.namespace))
        .sort((a, b) => byAge(b, a)),
    [all],
  )
  const workload = useTargetObjects(objects).at(-1)
  const own = useTargetPods(objects)
  const isWorkload = workload !== undefined && workload.kind !== 'Pod'
  const named = workload ? [workload as Pod] : []
  const { pod, inspection } = useLastScheduled(
    isWorkload ? own : objects ? named : choices.slice(0, 1),
  )
  const machine = useSyncExternalStore(
    lab.subscribe,
    () => lab.get()?.leases.find(({ name }) => name === 'kube-scheduler')?.machine,
  )
  const [chosenView, setView] = useState(mark ? undefined : 'scores')
  const hidden = spoilersStore.use((state) => hidesMachineFaults(state) && hiddenReason(state))
  const explains = !spoilersStore.use(hidesExplanations)
  const hasScores = useCapability('xray') && !hidden
  if (hidden && !mark) return <Empty>{hidden}</Empty>
  const drawn = pod ?? (workload && templatePod(workload))
  const explained = explains ? inspection : undefined
  const { resources, initial } = resourcesOf(drawn, mark, explained?.decision)
  const views = hasScores ? [...resources, 'scores'] : resources
  const view = views.find((one) => one === chosenView) ?? initial
  const { schedulerName = 'default-scheduler' } = drawn?.spec ?? {}
  const isDefault = schedulerName === 'default-scheduler'
  const isActive = machine !== undefined
  return (
    <>
      <Heading cards={machine && isDefault ? [componentSubject(machine, 'kube-scheduler')] : []}>
        <ObjectChooser closeUp={closeUp} shown={pod} objects={choices} />
        {!isDefault && <span className="cu-aside">schedulerName: {schedulerName}</span>}
        {isDefault && hasScores && (view === 'scores' || !isActive) && (
          <ActiveOn machine={machine} />
        )}
        <ViewSwitch views={views} names={VIEW_NAMES} value={view} onChange={setView} />
      </Heading>
      {view !== 'scores' && drawn ? (
        <Room
          pod={drawn}
          resource={view}
          mark={mark}
          inspection={explained}
          isActive={isActive}
          explains={explains}
        />
      ) : pod ? (
        <Cycle pod={pod} inspection={inspection} isActive={isActive} />
      ) : (
        <Empty>No pod to show yet.</Empty>
      )}
    </>
  )
}

interface CycleProps {
  readonly pod: Pod
  readonly inspection: PodInspection | undefined
  readonly isActive: boolean
}

function Cycle({ pod, inspection, isActive }: CycleProps) {
  const { decision, isPreassigned } = inspection ?? {}
  const { nodeName } = pod.spec
  const node = nodeName ?? decision?.node
  return (
    <div className="cycle">
      <Box className="cycle-end">
        <span className="cu-label">The pod asks for</span>
        <b>{demandsOf(pod).join('\n') || 'any node'}</b>
      </Box>
      <Arrow />
      {decision?.evaluated ? (
        <Nodes decision={decision} />
      ) : (
        <Box look={isActive || node ? 'absent' : 'off'}>
          {inspection && (decision?.message ?? undecidedText(pod, { isActive, isPreassigned }))}
        </Box>
      )}
      <Arrow />
      <Box className="cycle-end" tone={node ? 'green' : 'amber'} data-testid="binding">
        <span className="cu-label">{node ? (decision ? '3. Bind' : 'Node') : 'No node'}</span>
        <b title={node}>{node ? shortMachineName(node) : 'Pending'}</b>
        {decision && decision.node === node && <small>{outcomeOf(decision)}</small>}
        {nodeName && decision?.machine && <BoundBy pod={pod} machine={decision.machine} />}
      </Box>
    </div>
  )
}

/** Names the scheduler if there are several, and whether the Events show that it bound all replicas. */
function BoundBy({ pod, machine }: { readonly pod: Pod; readonly machine: string }) {
  const { cluster, spec } = useSession()
  const events = useAll(cluster.events)
  if (spec.masters === 1 || spec.hosted) return null
  const owner = controllerOf(pod)?.uid
  const replicas = cluster.pods.all().filter((each) => owner && controllerOf(each)?.uid === owner)
  const bound = new Set(
    events
      .filter((event) => event.reason === 'Scheduled' && event.reportingInstance?.endsWith(machine))
      .map((event) => event.involvedObject.uid),
  )
  const hasAll = replicas.length > 1 && replicas.every(({ metadata }) => bound.has(metadata.uid))
  return (
    <small className="cu-aside">
      {machine} bound {hasAll ? `all ${replicas.length} replicas` : 'it'}
    </small>
  )
}

function Nodes({ decision }: { readonly decision: InspectedDecision }) {
  const { rows, plugins, shared, omitted } = nodeRowsOf(decision)
  const strategy = FAVORS[decision.scoringStrategy ?? '']
  const favors = (plugin: string) =>
    (plugin === 'NodeResourcesFit' && strategy) || (FAVORS[plugin] ?? plugin)
  const explainsRoom = !strategy && plugins.includes('NodeResourcesFit')
  const leadMax = (decision.scores[0]?.total ?? 0) - shared
  return (
    <div className="cycle-nodes">
      <p className="cu-row cu-label">
        <span /> <span>1. Filter</span> {decision.feasible > 0 && <span>2. Score</span>}
      </p>
      {rows.map(({ nodes: [name, ...others], reason, total, leads }) => (
        <Box
          key={name}
          className="cu-row"
          tone={name === decision.node ? 'green' : undefined}
          title={reason}
          data-testid="node-row"
          data-node={name}
        >
          <b title={[name, ...others].join(', ')}>
            {shortMachineName(name!)} {others.length > 0 && <small>+{others.length}</small>}
          </b>
          <Status tone={reason ? 'red' : 'green'}>
            {reason ? <span translate="no">{reason}</span> : 'fits'}
          </Status>
          {!reason && total === undefined && <small>no score needed</small>}
          {total !== undefined && (
            <>
              <span className="cycle-bar">
                <small title="Points that all these nodes have">{shared}</small>
                {leads?.map(
                  (lead, index) =>
                    lead > 0 && (
                      <small
                        key={plugins[index]}
                        className="cu-segment"
                        data-hue={(index % 6) + 1}
                        title={`${plugins[index]} +${lead}`}
                        style={{ flexGrow: lead / leadMax }}
                      >
                        <span>+{lead}</span> <span>{favors(plugins[index]!)}</span>
                      </small>
                    ),
                )}
              </span>
              <b data-testid="score-total">{total}</b>
            </>
          )}
        </Box>
      ))}
      <small className="cycle-legend cu-flow">
        <span>{omitted}</span>
        {plugins.map((plugin, index) => (
          <span key={plugin} data-hue={(index % 6) + 1} title={plugin}>
            ■ {favors(plugin)}
          </span>
        ))}
      </small>
      {explainsRoom && <small className="cu-aside">{FREE_ROOM_RULE}</small>}
    </div>
  )
}
