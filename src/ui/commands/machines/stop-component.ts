// Stop and Start for a component. They type an administrator's commands into the terminal.
import { CirclePlay, CircleStop } from 'lucide-react'
import type { MachineState } from '../../../lab/state'
import { formatList } from '../../base/words'
import {
  type ComponentId,
  componentIds,
  componentProcess,
  componentSubject,
  isSystemdUnit,
} from '../../kinds/machine/component-catalog'
import type { Session } from '../../session/owners/session'
import { hidesMachineFaults, spoilersOf } from '../../session/teaching/spoilers'
import { notify } from '../../session/view/ui-state'
import { noteAction } from '../../session/work/latest-action'
import { type ObjectAction, submenu } from '../action'
import { plainOutput } from '../shell/plain-output'
import { shellKeyboardsStore, typeAndRead } from '../shell/shell-keyboard'
import { shellStore } from '../shell/shell-state'
import { notifyDone } from '../undo-history'

type Verb = 'stop' | 'start'

/** One verb for one component, on one or more machines of the same role. */
interface Change {
  readonly verb: Verb
  readonly component: ComponentId
  readonly machines: readonly MachineState[]
}

const VERBS = {
  stop: { label: 'Stop', done: 'Stopped', inverse: 'start', icon: CircleStop },
  start: { label: 'Start', done: 'Started', inverse: 'stop', icon: CirclePlay },
} as const

const KUBERNETES = '/etc/kubernetes'

const nameOn = (machine: MachineState, component: ComponentId): string =>
  componentProcess(machine, component)?.name ?? component

/**
 * The kubelet runs a static pod only while its manifest is in the directory `manifests`. Several
 * machines share one line, because each line is an action of its own.
 */
function commandLine({ verb, component, machines }: Change): string {
  const name = nameOn(machines[0]!, component)
  const [inside, outside] = [`${KUBERNETES}/manifests/`, `${KUBERNETES}/`]
  const [from, to] = verb === 'stop' ? [inside, outside] : [outside, inside]
  const command = isSystemdUnit(machines[0]!, name)
    ? `systemctl ${verb} ${name}`
    : `mv ${from}${name}.yaml ${to}`
  const hosts = machines.map(({ id }) => id).join(' ')
  return machines.length > 1
    ? `for host in ${hosts}; do ssh $host sudo ${command}; done`
    : `ssh ${hosts} sudo ${command}`
}

/** Selects a shell that waits at the user's own empty prompt, so that no typed text is lost. */
function selectFreeShell(session: Session): number {
  const { tabs, selectWithoutShowing } = shellStore(session).getState()
  const keyboards = shellKeyboardsStore(session).getState()
  const isFree = (id: number) => keyboards[id]?.isAtEmptyPrompt && !keyboards[id].isRemote
  return selectWithoutShowing(tabs.find(({ id, target }) => !target && isFree(id))?.id)
}

async function perform(session: Session, change: Change, isUndo = false): Promise<void> {
  const { verb, component, machines } = change
  const line = commandLine(change)
  if (session.lab.get()?.speed === 0)
    notify(session.page, 'The clock is paused. The command takes effect when it runs again.')
  const output = await typeAndRead(session, [line], { tab: selectFreeShell(session) })
  if (output === undefined) return
  const first = machines[0]!
  const name = nameOn(first, component)
  // Both commands print nothing unless they fail.
  const error = plainOutput(output, line)
  if (error) {
    const where = machines.length > 1 ? 'at least one master' : first.id
    notify(session.page, `Couldn't ${verb} ${name} on ${where}. ${error}`, 'bad')
    return
  }
  // A shell doesn't return the action of a line, and Undo is offered only for the latest one.
  const state = await session.engine.lab.state().catch(() => undefined)
  noteAction(session, state?.latestAction)
  const what = `${name} on ${formatList(machines.map(({ id }) => id))}`
  const { done, inverse } = VERBS[verb]
  const moved = verb === 'stop' ? 'away' : 'back'
  const undo = () => perform(session, { ...change, verb: inverse }, true)
  notifyDone(session, {
    text: isSystemdUnit(first, name)
      ? `${done} ${what}.`
      : `Moved the manifest of ${what} ${moved}, so that the kubelet ${verb}s it.`,
    subject: componentSubject(first.id, component),
    undo: isUndo ? undefined : { undoes: `${inverse} ${what}`, undo },
  })
}

/** Undefined if the user can't stop the component there, or the page hides what is stopped. */
function verbFor(session: Session, machine: MachineState, id: ComponentId): Verb | undefined {
  const process = componentProcess(machine, id)
  const isProviders = session.spec.hosted && machine.role !== 'worker'
  if (!process || id === 'kube-proxy' || isProviders || machine.power !== 'on') return undefined
  if (hidesMachineFaults(spoilersOf(session.page))) return undefined
  // A crashed process is started again by itself.
  return process.state === 'exited' ? 'start' : 'stop'
}

/** `suffix` follows the verb, in the label and in the id. */
function actionOf(session: Session, change: Change, suffix = ''): ObjectAction {
  const { label, icon } = VERBS[change.verb]
  return {
    id: `${change.verb}${suffix}`,
    label: `${label}${suffix}`,
    icon,
    section: 'power',
    needs: 'terminal',
    opensPanel: true,
    danger: change.verb === 'stop',
    primary: true,
    run: () => void perform(session, change),
  }
}

/** Stop or Start on this machine. A master's static pod also has them for all masters. */
export function stopActions(
  session: Session,
  machine: MachineState,
  component: ComponentId,
): readonly ObjectAction[] {
  const own = verbFor(session, machine, component)
  if (!own) return []
  const masters = session.lab.get()?.machines.filter(({ role }) => role === 'master') ?? []
  const isShared = masters.length > 1 && !isSystemdUnit(machine, nameOn(machine, component))
  const onAll = (verb: Verb) => {
    const machines = masters.filter((one) => verbFor(session, one, component) === verb)
    const change = { verb, component, machines }
    return machines.length > 0 ? actionOf(session, change, ' on all masters') : []
  }
  return [
    actionOf(session, { verb: own, component, machines: [machine] }),
    ...(isShared ? (['stop', 'start'] as const).flatMap(onAll) : []),
  ]
}

/** The same for a machine's menu, because a small stage doesn't draw the components. */
export function stopMenus(session: Session, machine: MachineState): readonly ObjectAction[] {
  const actions = componentIds.flatMap((component) => {
    const verb = verbFor(session, machine, component)
    if (!verb) return []
    const change = { verb, component, machines: [machine] }
    return actionOf(session, change, ` ${nameOn(machine, component)}`)
  })
  if (actions.length === 0) return []
  const entry = { id: 'stop', label: 'Stop or start component', icon: CircleStop } as const
  return [submenu({ ...entry, section: 'power', needs: 'terminal', opensPanel: true }, actions)]
}
