// The timeouts and polling intervals of an engine. Names that end in `Ms` are wall time, and the
// other durations are virtual time.
import { millis, minutes, seconds } from '#engine/sim/time'

export const bootTimeout = minutes(10)
/**
 * How often a boot or a restore checks its progress. It must be shorter than the time between
 * `Cluster.needsExtras` becoming true and the first use of the lazily loaded code.
 */
export const bootPollInterval = millis(100)
export const defaultSettleTimeout = minutes(10)
/** How long a `step` command waits for the next API write. */
export const apiWriteTimeout = minutes(10)
/**
 * How long `nextRow` waits for a row. It is longer than the five minutes for which a pod tolerates an
 * unreachable node.
 */
export const nextRowTimeout = minutes(10)
/**
 * How long a `step` command waits for the next caption. It is longer than a rollout's default progress
 * deadline, and than the cluster autoscaler's delay before it removes a node.
 */
export const captionTimeout = minutes(15)
/** How long it waits in a cluster in which nothing is under way. */
export const idleCaptionTimeout = minutes(1)
/**
 * How far a `step` runs past its caption. A caption is written at a commit, and the stage agrees with it
 * only after the watch events have arrived.
 */
export const captionWatchDelay = millis(100)
export const settlePollInterval = seconds(1)
/** How often `awaitStep` checks whether the lesson's step is done. */
export const stepPollInterval = millis(100)
/** How often a command checks whether its result has arrived. */
export const resultPollInterval = millis(1)
/**
 * How far virtual time may advance for a shell to handle terminal input while the clock is paused.
 * A slower command continues when the user resumes the clock.
 */
export const pausedShellTimeout = seconds(2)
export const publishIntervalMs = 100
/**
 * The interval between state updates to the page during a boot or a replay. It is longer than usual,
 * because computing and rendering them slows both.
 */
export const bootPublishIntervalMs = 300
/**
 * For this long after terminal input, the engine sleeps as little as possible, so that the output
 * appears promptly.
 */
export const typingWindowMs = 100
export const trafficRequestTimeout = minutes(2)
/**
 * The timeout of a typed line. It is long because a line such as `kubectl wait` may wait for the
 * cluster.
 */
export const typedLineTimeout = minutes(30)
/** The timeout of an image build. Each of a Dockerfile's many instructions may take minutes. */
export const buildTimeout = minutes(600)
/**
 * The highest speed at which the page shows network messages. Above it, the user couldn't follow
 * them.
 */
export const messageSpeedMax = 0.1
