// What the lab shows about a container beyond its CRI status.
import { seconds } from '../../sim/time'
import type { BehaviorSource } from './container-state'
import type { ContainerStatus } from './cri'
import type { ImageStore } from './images/image-store'
import type { Shim } from './shim'

export interface ContainerDiagnosis {
  /** Whether its program is described or guessed. Undefined for a simulated program. */
  readonly source: BehaviorSource | undefined
  /** Its last log lines. Undefined unless a simulated program ended with an error, not by a signal. */
  readonly lastOutput: string | undefined
  readonly badScript?: ContainerStatus['badScript']
  readonly skippedWork?: string
  readonly failedCalls?: ContainerStatus['failedCalls']
}

const signalCodeBase = 128
const outputPeriod = seconds(2)

export function diagnose(
  status: ContainerStatus,
  shim: Shim,
  images: ImageStore,
): ContainerDiagnosis {
  const { id, exitCode, finishedAt, badScript, skippedWork, failedCalls } = status
  const source = sourceOf(status, shim, images)
  const hasFailed = !source && exitCode !== 0 && (exitCode < signalCodeBase || exitCode === 255)
  return {
    source,
    ...(badScript && { badScript }),
    ...(skippedWork && { skippedWork }),
    ...(failedCalls && { failedCalls }),
    lastOutput: hasFailed ? shim.logs.tail(id, finishedAt - outputPeriod) : undefined,
  }
}

/** What the close-up of a pod shows about a container's run. */
export function describeRun(status: ContainerStatus, shim: Shim, images: ImageStore) {
  const image = shim.container(status.id)?.image ?? images.manifest(status.config.image)?.image
  const lastLine = shim.logs.lastLine(status.id)
  if (!image || image.isStandIn || sourceOf(status, shim, images)) return { lastLine }
  const { entrypoint, cmd, stopSignal = 'SIGTERM' } = image
  return { lastLine, image: { entrypoint, cmd, stopSignal } }
}

function sourceOf(
  { id, config, guessed }: ContainerStatus,
  shim: Shim,
  images: ImageStore,
): BehaviorSource | undefined {
  const running = shim.container(id)
  if (running) return running.source
  if (images.manifest(config.image)?.image.isUserDescribed) return 'described'
  return guessed === 'program' ? 'guessed' : undefined
}
