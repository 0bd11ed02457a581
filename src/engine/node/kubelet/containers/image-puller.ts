import type { Container, Pod } from '../../../api/generated/core-v1'
import { validateImageReference } from '../../../api/images/image-reference'
import type { Login } from '../../../api/images/private-image'
import type { EventRecorder } from '../../../client/event-recorder'
import type { ProcessEnv } from '../../../sim/process'
import { Future, type Task } from '../../../sim/task'
import type { Cri, CriResult, ImageStatus } from '../../runtime/cri'
import { Backoff, formatGoMillis } from '../backoff'
import { recordPodAction } from '../pod-steps'
import type { WaitingReason } from '../pod-view'

export type PullOutcome =
  { readonly ok: true } | { readonly ok: false; readonly waiting: WaitingReason }

const cancelled: PullOutcome = {
  ok: false,
  waiting: {
    reason: 'ErrImagePull',
    message: 'rpc error: code = Canceled desc = context canceled',
  },
}

/**
 * The kubelet's image manager: pulls up to `parallelMax` images at a time, records events,
 * and backs off after failures.
 */
export class ImagePuller {
  readonly #env: ProcessEnv
  readonly #recorder: EventRecorder
  readonly #backoff = new Backoff()
  readonly #failures = new Map<string, { readonly at: number; readonly message: string }>()
  readonly #parallelMax: number
  readonly #pulls = new Set<object>()
  #nextPullEnd = new Future<true>()

  constructor(env: ProcessEnv, recorder: EventRecorder, parallelMax: number) {
    this.#parallelMax = parallelMax
    this.#env = env
    this.#recorder = recorder
  }

  /**
   * Pulls the container's image if its pull policy requires it, like `EnsureImageExists`. On
   * failure, returns the container's waiting reason. `login` is undefined for a public image.
   */
  *ensure(
    cri: Cri,
    pod: Pod,
    container: Container,
    fieldPath: string,
    interruptible: <T>(future: Future<T>) => Task<T | undefined>,
    login?: Login,
  ): Task<PullOutcome> {
    const image = container.image ?? ''
    const policy = pullPolicy(container)
    // A pod without the login can't use a private image that another pod has pulled.
    const present = cri.image(image) !== undefined && (login ?? 'valid') === 'valid'
    const nameError = validateImageReference(image)
    if (nameError) {
      const reason = `couldn't parse image name ${JSON.stringify(image)}: ${nameError}`
      const message = `Failed to apply default image tag ${JSON.stringify(image)}: ${reason}`
      return this.#rejectInvalidName(pod, message, fieldPath)
    }
    const recordEvent = (type: 'Normal' | 'Warning', reason: string, message: string) =>
      this.#recorder.event(pod, type, reason, message, fieldPath)
    if (policy !== 'Always' && present) {
      recordEvent('Normal', 'Pulled', presentMessage(image))
      return { ok: true }
    }
    if (policy === 'Never') {
      const message = `Container image "${image}" is not present with pull policy of Never`
      recordEvent('Warning', 'ErrImageNeverPull', message)
      recordEvent('Warning', 'Failed', 'Error: ErrImageNeverPull')
      return { ok: false, waiting: { reason: 'ErrImageNeverPull', message } }
    }
    const key = `${pod.metadata.uid}_${image}`
    const failure = this.#failures.get(key)
    if (failure && this.remainingBackOff(pod.metadata.uid ?? '', image) > 0) {
      recordEvent('Normal', 'BackOff', `Back-off pulling image "${image}"`)
      recordEvent('Warning', 'Failed', 'Error: ImagePullBackOff')
      const message = `Back-off pulling image "${image}": ErrImagePull: ${failure.message}`
      return { ok: false, waiting: { reason: 'ImagePullBackOff', message } }
    }
    const outcome = yield* this.#pull(cri, image, {
      policy,
      key,
      login,
      recordEvent,
      interruptible,
    })
    if (outcome.ok) {
      const text = present
        ? `pulled ${image} for {pod} again, as imagePullPolicy Always requires`
        : `pulled ${image} for {pod}`
      this.#env.causes.current = recordPodAction(this.#env, pod, { verb: 'pull', text, container })
    }
    return outcome
  }

  /**
   * Returns the remaining back-off after a pod's failed pull of an image; 0 if the pull may be
   * retried now.
   */
  remainingBackOff(podUid: string, image: string): number {
    const key = `${podUid}_${image}`
    const failure = this.#failures.get(key)
    return failure ? this.#backoff.remaining(key, failure.at, this.#now()) : 0
  }

  /**
   * Abandons the pulls in progress after the runtime has died, so that queued pulls don't wait for
   * them forever.
   */
  reset(): void {
    this.#pulls.clear()
    this.#wakeQueued()
  }

  #wakeQueued(): void {
    const ended = this.#nextPullEnd
    this.#nextPullEnd = new Future()
    ended.resolve(true)
  }

  forget(podUid: string): void {
    this.#backoff.forget(`${podUid}_`)
    for (const key of [...this.#failures.keys()]) {
      if (key.startsWith(`${podUid}_`)) this.#failures.delete(key)
    }
  }

  *#pull(
    cri: Cri,
    image: string,
    pull: {
      readonly policy: string
      readonly key: string
      readonly login: Login | undefined
      readonly recordEvent: (type: 'Normal' | 'Warning', reason: string, message: string) => void
      readonly interruptible: <T>(future: Future<T>) => Task<T | undefined>
    },
  ): Task<PullOutcome> {
    const { policy, key, login, recordEvent, interruptible } = pull
    const requestedAt = this.#now()
    recordEvent('Normal', 'Pulling', `Pulling image "${image}"`)
    while (this.#pulls.size >= this.#parallelMax) {
      if (!(yield* interruptible(this.#nextPullEnd))) return cancelled
    }
    const startedAt = this.#now()
    const pulledMeanwhile =
      policy !== 'Always' && !login && startedAt > requestedAt ? cri.image(image) : undefined
    const pulling = new Future<CriResult<ImageStatus>>()
    this.#pulls.add(pulling)
    if (pulledMeanwhile) pulling.resolve({ ok: true, value: pulledMeanwhile })
    else cri.pullImage(image, login).onDone((result) => pulling.resolve(result))
    pulling.onDone(() => {
      if (this.#pulls.delete(pulling)) this.#wakeQueued()
    })
    const pulled = yield* interruptible(pulling)
    if (!pulled) return cancelled
    const now = this.#now()
    if (pulled.ok) {
      this.#failures.delete(key)
      const times = `${formatGoMillis(now - startedAt)} (${formatGoMillis(now - requestedAt)} including waiting)`
      const size = `Image size: ${pulled.value.sizeBytes} bytes.`
      recordEvent('Normal', 'Pulled', `Successfully pulled image "${image}" in ${times}. ${size}`)
      return { ok: true }
    }
    const message = pulled.error
    recordEvent('Warning', 'Failed', `Failed to pull image "${image}": ${message}`)
    recordEvent('Warning', 'Failed', 'Error: ErrImagePull')
    this.#backoff.next(key, this.#failures.get(key)?.at ?? now, now)
    this.#failures.set(key, { at: now, message })
    return { ok: false, waiting: { reason: 'ErrImagePull', message } }
  }

  #rejectInvalidName(pod: Pod, message: string, fieldPath: string): PullOutcome {
    this.#recorder.event(pod, 'Warning', 'InspectFailed', message, fieldPath)
    this.#recorder.event(pod, 'Warning', 'Failed', 'Error: InvalidImageName', fieldPath)
    return { ok: false, waiting: { reason: 'InvalidImageName', message } }
  }

  #now(): number {
    return this.#env.clock.monotonic()
  }
}

/**
 * Returns the container's `imagePullPolicy`, or the API server's default for a pod that was not
 * defaulted.
 */
function pullPolicy(container: Container): string {
  if (container.imagePullPolicy) return container.imagePullPolicy
  const image = container.image ?? ''
  const tag = /:([^/:]+)$/.exec(image)?.[1]
  return tag === undefined || tag === 'latest' ? 'Always' : 'IfNotPresent'
}

function presentMessage(image: string): string {
  return `Container image "${image}" already present on machine and can be accessed by the pod`
}
