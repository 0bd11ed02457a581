import { Container, File, FileX, Folder, RotateCw } from 'lucide-react'
import { shortImage } from '#engine/lab/explanations/pod-names'
import type { ProbeInspection } from '#engine/lab/inspections/inspection'
import { formatCount } from '../../../base/words'
import { Results } from '../figure'
import { Box, Status } from '../parts'
import { type ContainerModel, latestResults } from './pod-model'

const PROBE_MARKS_MAX = 5

interface Props {
  readonly model: ContainerModel
  /** Whether the pod has volumes or changed files. If so, the image is labeled as the source of "Own files". */
  readonly hasFiles: boolean
}

export function ContainerBox({ model, hasFiles }: Props) {
  const { container, role, tone, word, restarts, probes, mounts, contents } = model
  const isRunning = model.startedAt !== undefined
  return (
    <li className="cu-container" data-testid="close-up-container" data-name={container.name}>
      <small className="cu-ports" data-running={isRunning}>
        {!!contents?.ports.length && `port ${contents.ports.join(', ')}`}
      </small>
      <Box
        tone={tone === 'red' ? tone : undefined}
        look={isRunning || tone === 'red' ? undefined : 'absent'}
      >
        <p className="cu-container-head cu-flow" data-noun="container">
          <Container aria-hidden />
          <b className="truncate">{container.name}</b>
          <small>
            {role !== 'main' && role} <span className="cu-wide">container</span>
          </small>
          <Status tone={tone}>{word}</Status>
        </p>
        {(restarts > 0 || probes.length > 0) && (
          <p className="cu-checks cu-flow">
            <Restarts model={model} />
            {probes.map((probe) => (
              <Probe key={probe.type} probe={probe} />
            ))}
          </p>
        )}
        <p className="cu-own-files cu-line">
          <small className="truncate" title={container.image}>
            <span>{isRunning && hasFiles ? 'Own files, from ' : 'Image '}</span>
            <b>{shortImage(container.image ?? '')}</b>
          </small>
          <Files files={contents?.changes ?? []} />
          {isRunning && contents?.changes.length === 0 && (
            <small className="cu-aside">No new files</small>
          )}
        </p>
        {mounts.length > 0 && (
          <p className="cu-mounts">
            {mounts.map(({ name, mountPath, readOnly }) => (
              <span
                key={mountPath}
                className="cu-tag"
                title={`${mountPath}${readOnly ? ', read-only' : ''}`}
              >
                <Folder role="img" aria-label={`Mounts ${name} at`} />
                <Path path={mountPath} />
              </span>
            ))}
          </p>
        )}
      </Box>
    </li>
  )
}

export function Restarts({ model: { restarts, lastEnd } }: Pick<Props, 'model'>) {
  if (restarts === 0) return null
  return (
    <b key={restarts} className="cu-tag cu-new text-amber">
      <RotateCw aria-hidden />
      {formatCount(restarts, 'restart')}
      {lastEnd && (
        <small className="cu-wide">
          after {lastEnd.reason === 'OOMKilled' ? lastEnd.reason : `exit code ${lastEnd.exitCode}`}
        </small>
      )}
    </b>
  )
}

function Probe({ probe }: { readonly probe: ProbeInspection }) {
  const { type, check, streak, passing, threshold } = probe
  const failure = streak < threshold ? `failed ${streak} of ${threshold}` : 'fails'
  return (
    <span className="cu-tag" title={check}>
      {type} <span className="cu-wide">probe </span>
      <Results results={latestResults(probe, PROBE_MARKS_MAX)} />
      {streak === 0 && <small>waits</small>}
      {streak > 0 && (
        <b className={passing ? 'sr-only' : 'text-red'}>{passing ? 'passes' : failure}</b>
      )}
    </span>
  )
}

/** A path that is cut at its start if it doesn't fit. */
function Path({ path }: { readonly path: string }) {
  return (
    <b className="truncate" dir="rtl">
      <bdi dir="ltr">{path}</bdi>
    </b>
  )
}

interface FilesProps {
  readonly files: readonly { readonly path: string; readonly isDeleted?: boolean }[]
}

/** As many of the files as fit on one line. */
export function Files({ files }: FilesProps) {
  return (
    <span className="cu-files cu-flow">
      {files.map(({ path, isDeleted }) => {
        const Icon = isDeleted ? FileX : path.endsWith('/') ? Folder : File
        return (
          <span
            key={path}
            className="cu-tag cu-new"
            data-tone={isDeleted ? 'red' : 'accent'}
            title={path}
          >
            <Icon aria-hidden />
            <Path path={path} />
            {isDeleted && ' deleted'}
          </span>
        )
      })}
    </span>
  )
}
