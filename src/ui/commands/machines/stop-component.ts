// Stop and Start for a component. They type an administrator's commands into the terminal.
import { CirclePlay, CircleStop } from 'lucide-react'
import type { MachineState } from '#engine/lab/state'
import { unitNameOf } from '#engine/std/unit-name'
import { formatList } from '../../base/words'
import {
  type ComponentId,
  componentIds,
  componentProcess,
  componentSubject,
  isSystemdUnit,
} from '../../kinds/machine/component-catalog'
import { type Session, timeOf } from '../../session/owners/session'
import { perSession } from '../../session/owners/stores'
import { waitFor } from '../../session/sources/wait-for'
import { hidesMachineFaults, spoilersOf } from '../../session/teaching/spoilers'
import { notify } from '../../session/view/ui-state'
import { noteAction } from '../../session/work/latest-action'
import { type ObjectAction, submenu } from '../action'
import { plainOutput } from '../shell/plain-output'
import { shellKeyboardsStore, typeAndRead } from '../shell/shell-keyboard'
import { shellStore } from '../shell/shell-state'
import { notifyDone, withdrawUndo } from '../undo-history'

type Verb = 'stop' | 'start'

/** One verb for one component, on one or more machines of the same role. */
interface Change {
  readonly verb: Verb
  readonly component: ComponentId
  readonly machines: readonly MachineState[]
}

const VERBS = {
  stop: { label: 'Stop', doing: 'Stopping', done: 'Stopped', inverse: 'start', icon: CircleStop },
  start: { label: 'Start', doing: 'Starting', done: 'Started', inverse: 'stop', icon: CirclePlay },
} as const

const KUBERNETES = '/etc/kubernetes'

interface PendingCommand {
  readonly verb: Verb
  readonly ended: Promise<boolean>
}

/** The latest command that hasn't ended, by the key of its component's subject. */
const pendingOf = perSession(() => new Map<string, PendingCommand>())

const pendingVerb = (session: Session, machine: string, component: ComponentId): Verb | undefined =>
  pendingOf(session).get(componentSubject(machine, component).key)?.verb

const nameOn = (machine: MachineState, component: ComponentId): string =>
  componentProcess(machine, component)?.name ?? component

/**
 * The kubelet runs a static pod only while its manifest is in the directory `manifests`. Several
 * machines share one line, because each line is an action of its own. Without `-n`, ssh would read
 * the terminal, and a paused clock gives no time to a command that waits for input.
 */
function commandLine({ verb, component, machines }: Change): string {
  const name = nameOn(machines[0]!, component)
  const [inside, outside] = [`${KUBERNETES}/manifests/`, `${KUBERNETES}/`]
  const [from, to] = verb === 'stop' ? [inside, outside] : [outside, inside]
  const command = isSystemdUnit(machines[0]!, name)
    ? `systemctl ${verb} ${unitNameOf(name)}`
    : `mv ${from}${name}.yaml ${to}`
  const hosts = machines.map(({ id }) => id).join(' ')
  return machines.length > 1
    ? `for host in ${hosts}; do ssh -n $host sudo ${command}; done`
    : `ssh -n ${hosts} sudo ${command}`
}

/** Selects a shell that waits at the user's own empty prompt, so that no typed text is lost. */
function selectFreeShell(session: Session): number {
  const { tabs, selectWithoutShowing } = shellStore(session).getState()
  const keyboards = shellKeyboardsStore(session).getState()
  const isFree = (id: number) => keyboards[id]?.isAtEmptyPrompt && !keyboards[id].isRemote
  return selectWithoutShowing(tabs.find(({ id, target }) => !target && isFree(id))?.id)
}

/** Types a change's command, and shows any error. Returns whether it succeeded. */
async function runCommand(session: Session, change: Change): Promise<boolean> {
  const { verb, component, machines } = change
  const line = commandLine(change)
  const output = await typeAndRead(session, [line], { tab: selectFreeShell(session) })
  if (output === undefined) return false
  // Both commands print nothing unless they fail.
  const error = plainOutput(output, line)
  if (error) {
    const name = nameOn(machines[0]!, component)
    const where = machines.length > 1 ? 'at least one master' : machines[0]!.id
    notify(session.page, `Couldn't ${verb} ${name} on ${where}. ${error}`, 'bad')
    return false
  }
  // A shell doesn't return the action of a line, and Undo is offered only for the latest one.
  const state = await session.engine.lab.state().catch(() => undefined)
  noteAction(session, state?.latestAction)
  // The menus read the published state, which may be older than the command.
  const isPublished = () => timeOf(session) >= (state?.time ?? 0)
  await waitFor([session.lab], isPublished, session.ended)
  return true
}

/** Runs a change after the earlier ones of its component. Until it ends, menus count it as done. */
async function enqueue(session: Session, change: Change): Promise<boolean> {
  const pending = pendingOf(session)
  const keys = change.machines.map(({ id }) => componentSubject(id, change.component).key)
  const earlier = Promise.all(keys.map((key) => pending.get(key)?.ended))
  const entry = { verb: change.verb, ended: earlier.then(() => runCommand(session, change)) }
  for (const key of keys) pending.set(key, entry)
  const hasSucceeded = await entry.ended
  for (const key of keys) if (pending.get(key) === entry) pending.delete(key)
  return hasSucceeded
}

/** Reports a change with its Undo at once, and again when its command has ended. */
async function perform(session: Session, asked: Change, isUndo = false): Promise<void> {
  const { verb, component } = asked
  const { doing, done, inverse } = VERBS[verb]
  const isPending = ({ id }: MachineState) => pendingVerb(session, id, component) === verb
  const machines = asked.machines.filter((machine) => !isPending(machine))
  const [first] = machines
  if (!first) return
  const name = nameOn(first, component)
  const what = `${name} on ${formatList(machines.map(({ id }) => id))}`
  let isUndone = false
  const undo = () => {
    isUndone = true
    return perform(session, { verb: inverse, component, machines }, true)
  }
  const report = (text: string) =>
    notifyDone(session, {
      text,
      subject: componentSubject(first.id, component),
      undo: isUndo ? undefined : { undoes: `${inverse} ${what}`, undo },
    })
  report(`${doing} ${what}…`)
  const hasSucceeded = await enqueue(session, { verb, component, machines })
  withdrawUndo(session, undo)
  if (!hasSucceeded || isUndone) return
  const moved = verb === 'stop' ? 'away' : 'back'
  report(
    isSystemdUnit(first, name)
      ? `${done} ${what}.`
      : `Moved the manifest of ${what} ${moved}, so that the kubelet ${verb}s it.`,
  )
}

/** Undefined if the user can't stop the component there, or the page hides what is stopped. */
function verbFor(session: Session, machine: MachineState, id: ComponentId): Verb | undefined {
  const isProviders = session.spec.hosted && machine.role !== 'worker'
  if (id === 'kube-proxy' || isProviders || machine.power !== 'on') return undefined
  if (hidesMachineFaults(spoilersOf(session.page))) return undefined
  const pending = pendingVerb(session, machine.id, id)
  if (pending) return VERBS[pending].inverse
  if (machine.movedManifests?.includes(id)) return 'start'
  const process = componentProcess(machine, id)
  if (!process) return undefined
  // A crashed unit is started again by itself, and so is a static pod that has its manifest.
  return process.state === 'exited' && isSystemdUnit(machine, process.name) ? 'start' : 'stop'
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
