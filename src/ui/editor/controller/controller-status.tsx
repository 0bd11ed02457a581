import { CircleCheck, CircleDashed, CircleX } from 'lucide-react'
import type { Deployment } from '#engine/api/generated/apps-v1'
import type { Pod } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import {
  type ScriptReport,
  type ScriptsInspection,
  scriptDigest,
} from '#engine/lab/inspections/scripts'
import { formatCount } from '../../base/words'
import { isAccessDenied } from '../../commands/access/forbidden-help'
import { closeUpActions } from '../../commands/close-up-actions'
import { podView } from '../../kinds/pod/state'
import { useInspection } from '../../session/engine/use-inspection'
import { usePage, useSession } from '../../session/owners/contexts'
import type { Page } from '../../session/owners/page'
import { useAll, useObject } from '../../session/sources/hooks'
import { inspectorTabStore } from '../../session/view/inspector-tab'
import { showDetails } from '../../session/view/ui-state'
import { activeTab, tabsStore } from '../tabs/tabs'
import { ControllerProblem, type ProblemProps } from './controller-problem'
import { CONTROLLER_NAMESPACE, controllerNames } from './names'

const LINK = 'btn btn-quiet h-6 px-1.5 text-xs text-accent'
const STATE_WORDS: Record<ScriptReport['state'], string> = {
  starting: 'Starting',
  standby: 'Waiting for the Lease',
  syncing: 'Waiting for its caches',
  running: 'Running',
  ended: 'Stopped',
}

/** The state of the active tab's controller. Renders nothing until its Deployment exists. */
export default function ControllerStatus({ editor }: Pick<ProblemProps, 'editor'>) {
  const page = usePage()
  const session = useSession()
  const { name, text } = tabsStore.use(activeTab)
  const names = controllerNames(name)
  const key = `${CONTROLLER_NAMESPACE}/${names.object}`
  const deployment = useObject(session.cluster.deployments, key)
  const { pod, report } = useActiveReplica(names.object) ?? {}
  if (!deployment) return null
  const isOutdated = report?.digest !== undefined && report.digest !== scriptDigest(text)
  const problems = isOutdated ? [] : (report?.problems ?? [])
  // A refused watch is the cause of the slow reconcile that is logged after it.
  const problem = problems.find(({ message }) => isAccessDenied(message)) ?? problems[0]
  const isRunning = report?.state === 'running'
  let icon = <CircleDashed size={14} aria-hidden className="text-muted" />
  if (report?.problems.length) icon = <CircleX size={14} aria-hidden className="text-red" />
  else if (isRunning) icon = <CircleCheck size={14} aria-hidden className="text-green" />
  const [closeUp] = closeUpActions(session, { kind: 'deployment', key })
  return (
    <section
      className="max-h-[45%] shrink-0 overflow-y-auto border-t border-line text-xs"
      aria-label="Controller"
      data-testid="controller-status"
    >
      <div className="flex items-center py-1 pr-1 pl-3">
        {icon}
        <p className="ml-2 min-w-0 flex-1">
          <span role="status">{describeState(deployment, pod, report)}</span>
          {isRunning && (
            <span className="text-muted"> · {formatCount(report.reconcileCount, 'reconcile')}</span>
          )}
        </p>
        {pod && (
          <button type="button" className={LINK} onClick={() => showLogs(page, pod)}>
            Logs
          </button>
        )}
        <button type="button" className={LINK} onClick={() => closeUp?.run()}>
          Close-up
        </button>
      </div>
      <div role="status">
        {isOutdated && (
          <p className="px-3 pb-1.5 text-muted">The pod doesn't have this tab's code yet.</p>
        )}
        {report && problem && (
          <ControllerProblem
            problem={problem}
            path={report.path}
            script={text}
            names={names}
            editor={editor}
          />
        )}
      </div>
    </section>
  )
}

/** Returns the pod that reconciles, or else another, with the report of its latest container. */
function useActiveReplica(app: string) {
  const { scripts = [] } = useInspection<ScriptsInspection>({ kind: 'scripts' }) ?? {}
  const replicas = useAll(useSession().cluster.pods).flatMap((pod) => {
    const { namespace, name, labels, deletionTimestamp } = pod.metadata
    if (namespace !== CONTROLLER_NAMESPACE || labels?.app !== app || deletionTimestamp) return []
    return {
      pod,
      report: scripts.findLast((one) => one.namespace === namespace && one.pod === name),
    }
  })
  const inState = (state: string) => replicas.find(({ report }) => report?.state === state)
  return inState('running') ?? inState('syncing') ?? inState('ended') ?? replicas[0]
}

function describeState({ spec }: Deployment, pod?: Pod, report?: ScriptReport): string {
  if (!pod) return spec?.replicas === 0 ? 'Scaled to 0 replicas' : 'Waiting for a pod'
  if (report && report.state !== 'ended') return STATE_WORDS[report.state]
  const { state, word } = podView(pod, { nodeReady: 'True' })
  return state === 'ready' ? STATE_WORDS[report?.state ?? 'starting'] : word
}

function showLogs(page: Page, pod: Pod): void {
  inspectorTabStore(page.shown).getState().show('logs')
  showDetails(page, { kind: 'pod', key: keyOf(pod) })
}
