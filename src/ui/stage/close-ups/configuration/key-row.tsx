// The row of one ConfigMap or Secret key: its value in the API, and a line for each variable or file that has it.

import type { Lookup, Outlook } from '#engine/explain/references/config-holdings'
import { encodeBase64 } from '#engine/std/base64'
import { type Bytes, bytesOf } from '#engine/std/bytes'
import { shortPodName, workloadNameOf } from '../../../kinds/pod/names'
import { usePodHue } from '../../../kinds/workloads/hues'
import { useCountdown } from '../../../marks/timer-hooks'
import { Arrow, Box, Name, Status } from '../parts'
import { excerpt, type KeyGroup, type SettingLine } from './configuration-model'

interface Look {
  readonly lookup: Lookup
  /** Whether the user has asked for the values of Secrets. */
  readonly isRevealed: boolean
  /** Whether to hide explanations, such as when an outdated value will be updated. */
  readonly isHidden: boolean
  /** Whether the title names the ConfigMap or Secret. */
  readonly isAboutSource: boolean
  /** Why the page may not see all pods of a real cluster. Undefined if it sees all. */
  readonly blindSpot: string | undefined
}

interface Props {
  readonly group: KeyGroup
  readonly look: Look
}

const MASK = '••••••'

const OUTLOOKS: { readonly [outlook in Outlook]?: string } = {
  noPod: 'no pod has it now',
  unmounted: 'no container mounts this volume',
  overridden: 'overridden by another of this name',
  notStarted: 'no running container',
  ended: 'at its last start',
  restart: 'stays until the container restarts',
  restartFails: 'stays; a restart fails while a source is missing',
  replacement: 'stays until the pod is replaced',
  frozen: 'never follows: the node keeps the immutable one',
  blocked: "can't follow while a source is missing",
  noKubelet: "can't follow while the kubelet is down",
  unseen: "the node hasn't got the change",
}

const isSecretKey = ({ origin }: KeyGroup) =>
  origin.type === 'key' && origin.source.kind === 'Secret'

/** Whether the key's row has a Secret's value, which stays masked until the user asks for it. */
export const isSecretGroup = (group: KeyGroup): boolean =>
  (isSecretKey(group) && group.value !== undefined) ||
  group.lines.some(({ isSecret, value }) => isSecret && value !== undefined)

export function KeyRow({ group, look }: Props) {
  const { origin, value, lines } = group
  const wanted = origin.type === 'field' ? bytesOf(origin.text) : value
  const outdated = lines.find((line) => line.isStale && line.value !== undefined)?.value
  return (
    <div className="cu-key cu-row" data-testid="config-key">
      <KeyBox group={group} look={look} outdated={outdated} />
      <Arrow />
      <ul>
        {lines.map((line, at) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a line has no state of its own
          <PodLine key={at} line={line} other={line.isStale ? wanted : outdated} look={look} />
        ))}
        {lines.length === 0 && (
          <li className="cu-box cu-flow" data-look="absent">
            {look.blindSpot ?? 'No pod has it as a variable or a file.'}
          </li>
        )}
      </ul>
    </div>
  )
}

function KeyBox({ group, look, outdated }: Props & { readonly outdated: Bytes | undefined }) {
  const { origin, value, isLit } = group
  const lit = { 'data-lit': isLit || undefined }
  if (origin.type === 'removed')
    return (
      <Box className="cu-flow" look="absent" {...lit}>
        No source has this key now
      </Box>
    )
  if (origin.type === 'field') {
    return (
      <Box className="cu-flow" {...lit}>
        <small>{origin.field}</small>{' '}
        {origin.field !== 'serviceAccountToken' && (
          <code>{excerpt(bytesOf(origin.text), undefined)}</code>
        )}
      </Box>
    )
  }
  const { source, key } = origin
  const stored = look.lookup(source)

  const absence =
    stored === 'missing'
      ? `${look.isAboutSource ? `the ${source.kind} ` : ''}doesn't exist`
      : stored === 'unknown'
        ? 'not visible'
        : key === undefined
          ? 'no keys'
          : 'no such key'
  const isAbsent = value === undefined && stored !== 'unknown'
  return (
    <Box className="cu-flow" look={isAbsent ? 'absent' : undefined} {...lit}>
      <small>{look.isAboutSource ? 'data' : <Name>{`${source.kind} ${source.name}`}</Name>}</small>{' '}
      <span>
        {key !== undefined && stored !== 'missing' && (
          <code>
            <Name>{key}</Name>:{' '}
          </code>
        )}
        {value === undefined ? (
          <i>{absence}</i>
        ) : isSecretKey(group) && look.isRevealed ? (
          <>
            <code>{excerpt(encodeBase64(value), undefined)}</code> <small>base64 of</small>{' '}
            <code>
              <b>{excerpt(value, outdated)}</b>
            </code>
          </>
        ) : (
          <code>
            <b>{isSecretKey(group) ? MASK : excerpt(value, outdated)}</b>
          </code>
        )}
      </span>
    </Box>
  )
}

interface LineProps {
  readonly line: SettingLine
  /** The value to compare with. A long value is shortened around its first difference from this one. */
  readonly other: Bytes | undefined
  readonly look: Look
}

function PodLine({ line, other, look }: LineProps) {
  const { pods, use, container, isLit } = line
  const [pod] = pods
  const hue = usePodHue(pod)
  const who =
    pod && (pods.length > 1 ? `${pods.length} × ${workloadNameOf(pod)}` : shortPodName(pod))
  const field = use.part === 'volume' ? `volume ${use.item}` : use.part
  const isOptional = use.origin.type === 'key' && use.origin.isOptional
  return (
    <li
      className="cu-box cu-flow"
      data-tone="hue"
      data-hue={hue}
      data-lit={isLit || undefined}
      data-testid="config-line"
    >
      <span>
        <b>
          <Name>{who ?? 'template'}</Name>
        </b>{' '}
        {container && (
          <small>
            <Name>{container}</Name>
          </small>
        )}
      </span>{' '}
      <small>
        <Name>{field}</Name>, {use.way === 'folder' ? 'file in its folder' : use.way}
        {isOptional && ', optional'}
      </small>{' '}
      <code>{use.place}</code> <Value line={line} other={other} look={look} />{' '}
      <Forecast line={line} isHidden={look.isHidden} />
    </li>
  )
}

function Value({ line, other, look }: LineProps) {
  const { value, isDirectory, isSecret, isStale, outlook, use } = line
  const tone = isStale ? 'amber' : undefined
  if (value !== undefined) {
    return (
      <code className="cu-tag" data-tone={tone}>
        {isSecret && !look.isRevealed ? MASK : excerpt(value, other)}
      </code>
    )
  }
  if (!isDirectory && !isStale && outlook !== 'current') return <span />
  return (
    <i className="cu-tag" data-tone={tone}>
      {isDirectory ? 'a directory' : use.way === 'variable' ? 'not set' : 'no file'}
    </i>
  )
}

function Forecast({ line, isHidden }: { readonly line: SettingLine; readonly isHidden: boolean }) {
  const { outlook, isStale, word, use, value } = line
  const left = useCountdown(line.refreshAt)
  if (outlook === 'current')
    return value === undefined ? <span /> : <Status tone="green">current</Status>
  if (isStale && outlook !== 'ended') {
    const refresh = left ? `follows within ${left}` : 'follows now'
    return <Status tone="amber">{isHidden ? 'out of date' : (OUTLOOKS[outlook] ?? refresh)}</Status>
  }
  if (word && outlook !== 'ended') return <span>{word}</span>
  if (outlook === 'unknown' || outlook === 'fixed') {
    const rule = use.way === 'folder' ? 'written by the kubelet' : 'set when the container starts'
    return <small>{!isHidden && rule}</small>
  }
  const text = outlook === 'overridden' && isHidden ? '' : OUTLOOKS[outlook]
  return <span>{word ? `${text}; now ${word}` : text}</span>
}
