import { CircleHelp, PencilLine, SquareTerminal } from 'lucide-react'
import type { Container, Pod } from '#engine/api/generated/core-v1'
import { keyOf } from '#engine/api/object'
import type { PodInspection } from '#engine/lab/inspections/inspection'
import { IconButton } from '../../base/controls/icon-button'
import { ManualLink } from '../../base/controls/manual-link'
import { shellStore } from '../../commands/shell/shell-state'
import { openDescribeImageDialog } from '../../commands/workloads/describe-image'
import { amountsText, type ContainerView, containerViews } from '../../kinds/pod/container-view'
import { useCountdown } from '../../marks/timer-hooks'
import { ToneIcon } from '../../marks/tone-icon'
import { useCapability } from '../../session/capabilities'
import { useSession } from '../../session/owners/contexts'
import { Breakable, type Fact, Facts, Section, timeText } from '../parts'
import { useEpoch } from '../use-now'
import { Probes } from './probes'

interface Props {
  readonly pod: Pod
  readonly inspection?: PodInspection
}

/**
 * Lists a pod's containers in start order: init containers and sidecars, then regular containers,
 * then ephemeral containers.
 */
export function Containers({ pod, inspection }: Props) {
  const views = containerViews(pod)
  const sections = [
    {
      title: 'Init containers',
      shown: views.filter(({ role }) => role === 'init' || role === 'sidecar'),
    },
    { title: 'Containers', shown: views.filter(({ role }) => role === 'main') },
    { title: 'Ephemeral containers', shown: views.filter(({ role }) => role === 'ephemeral') },
  ]
  return sections
    .filter(({ shown }) => shown.length > 0)
    .map(({ title, shown }) => (
      <Section key={title} title={title}>
        <ul className="space-y-2.5">
          {shown.map((view) => (
            <ContainerCard
              key={view.container.name}
              pod={pod}
              view={view}
              inspection={inspection?.containers.find(({ name }) => name === view.container.name)}
            />
          ))}
        </ul>
      </Section>
    ))
}

interface CardProps {
  readonly pod: Pod
  readonly view: ContainerView
  readonly inspection?: PodInspection['containers'][number]
}

function ContainerCard({ pod, view, inspection }: CardProps) {
  const session = useSession()
  const { container, role, tone, message } = view
  const [hasTerminal, hasXray] = [useCapability('terminal'), useCapability('xray')]
  const backOff = useCountdown(inspection?.backOffUntil)
  const facts: readonly Fact[] = [
    ...useRunFacts(view),
    ...(backOff ? [['Next restart', `in ${backOff}`] as const] : []),
    ['Requests', amountsText(container.resources?.requests)],
    ['Limits', amountsText(container.resources?.limits)],
    ...portFact(container),
    ...(hasXray || view.probes.length === 0 ? [] : [['Probes', view.probes.join(', ')] as const]),
  ]
  return (
    <li className="rounded-lg border border-line px-3 py-2" data-testid="container">
      <div className="mb-1 flex items-center gap-1.5 text-[13px]">
        <ToneIcon tone={tone} />
        <b className="font-semibold wrap-anywhere">{container.name}</b>
        {role === 'sidecar' && <span className="text-xs text-muted">sidecar</span>}
        {hasTerminal && view.startedAt !== undefined && (
          <IconButton
            icon={SquareTerminal}
            label={`Open a shell in ${container.name}`}
            tip="Open a shell"
            className="ml-auto"
            onClick={() =>
              shellStore(session)
                .getState()
                .open({ pod: keyOf(pod), container: container.name })
            }
          />
        )}
      </div>
      <p className="mb-1 font-mono text-xs wrap-anywhere text-muted">
        <Breakable text={container.image ?? ''} />
      </p>
      {inspection?.source && (
        <ProgramSource source={inspection.source} pod={pod} container={container} />
      )}
      <Facts facts={facts} />
      {message && (
        <p translate="no" className="mt-1 text-xs wrap-anywhere text-muted">
          {message}
        </p>
      )}
      {hasXray && <Probes probes={inspection?.probes ?? []} container={container} />}
    </li>
  )
}

interface SourceProps {
  readonly source: 'described' | 'guessed'
  readonly pod: Pod
  readonly container: Container
}

/**
 * A notice that the image's behavior is guessed or user-described rather than built in, with a
 * button to describe it.
 */
function ProgramSource({ source, pod, container }: SourceProps) {
  const session = useSession()
  const isGuess = source === 'guessed'
  const Icon = isGuess ? CircleHelp : PencilLine
  return (
    <p className="mb-1.5 flex items-start gap-1.5 text-xs" data-testid="program-source">
      <Icon size={13} aria-hidden className="mt-0.5 shrink-0" />
      <span>
        <b className="font-semibold">{isGuess ? 'Guessed' : 'Described'}</b>{' '}
        {isGuess
          ? "What this program does isn't known here, so a generic one runs in its place."
          : 'This image does what you said it does.'}{' '}
        <button
          type="button"
          className="link"
          onClick={() => void openDescribeImageDialog(session, pod, container)}
        >
          {isGuess ? 'Describe this image…' : 'Change description…'}
        </button>{' '}
        {isGuess && <ManualLink topic="standIns" />}
      </span>
    </p>
  )
}

/** Returns the rows for a container's current state, restart count and last termination. */
function useRunFacts(view: ContainerView): readonly Fact[] {
  const epochMs = useEpoch()
  const { word, startedAt, exitCode, lastEnd, restarts } = view
  const since = startedAt === undefined ? '' : ` since ${timeText(startedAt, epochMs)}`
  const code = exitCode === undefined ? '' : `, exit code ${exitCode}`
  const state: Fact = ['State', `${word}${since}${code}`]
  if (!lastEnd) return [state, ['Restarts', restarts]]
  const { reason = 'Terminated', finishedAt } = lastEnd
  const end = `${reason}, exit code ${lastEnd.exitCode}, at ${timeText(finishedAt, epochMs)}`
  return [state, ['Restarts', restarts], ['Last run', end]]
}

function portFact({ ports = [] }: Container): readonly Fact[] {
  if (ports.length === 0) return []
  const texts = ports.map(
    ({ containerPort, hostPort, protocol = 'TCP' }) =>
      `${containerPort}/${protocol}${hostPort ? `, host port ${hostPort}` : ''}`,
  )
  return [['Ports', texts.join('; ')]]
}
