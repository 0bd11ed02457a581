// How long a session waits for what is asked of it, and how often it looks: virtual time, and of the host
// what ends in Ms.
import { millis, minutes, seconds } from '../../sim/time'

export const bootMax = minutes(10)
/** Must be shorter than the time that `Cluster.needsExtras` allows for loading the extras. */
export const bootCheckEvery = millis(100)
export const settleDefault = minutes(10)
/** With nothing written for so long, nothing will be. */
export const apiWriteMax = minutes(10)
export const checkEvery = seconds(1)
export const answerEvery = millis(1)
/** What takes longer waits for the cluster, which stands still. */
export const answerPausedMax = seconds(2)
export const publishEveryMs = 100
export const publishSeldomMs = 300
/** Who has typed something looks for what comes of it. */
export const attentiveMs = 100
export const requestMax = minutes(2)
/** A line that waits for the cluster may take long; one that waits for ever must not. */
export const typedMax = minutes(30)
/** A Dockerfile has many lines, and each may take minutes. */
export const buildMax = minutes(600)
/** Faster than this nobody could follow a message on its way. */
export const messageSpeedMax = 0.1
