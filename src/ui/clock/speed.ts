import { resumeSpeedStore, stopClock } from '../commands/clock'
import { runLab } from '../commands/lab'
import { allSpeeds, type ClockSpeed, isFastForwarding } from '../session/engine/clock-mode'
import type { Session } from '../session/owners/session'
import { viewStore } from '../session/view/view-settings'

/** Formats a clock speed: `1/100×`, `10×`, `max`. */
export function speedText(speed: ClockSpeed | 'auto'): string {
  if (speed === 'auto') return 'Auto'
  if (speed === 'max') return 'max'
  return speed > 0 && speed < 1 ? `1/${Math.round(1 / speed)}×` : `${speed}×`
}

export function setSpeed(session: Session, speed: ClockSpeed): void {
  const lab = session.lab.get()
  if (lab && isFastForwarding(lab)) session.engine.lab.cancel()
  void runLab(session, [{ type: 'speed', speed }])
}

/** Sets the speed that the user has chosen. Choosing Auto or 1× also decides what 1 means later. */
export function chooseSpeed(session: Session, speed: ClockSpeed | 'auto'): void {
  if (speed === 'auto' || speed === 1) viewStore(session.page).setState({ isAuto: speed !== 1 })
  setSpeed(session, speed === 'auto' ? 1 : speed)
}

/**
 * Switches to the next slower or faster speed. The slowest and the fastest speed are the limits.
 */
export function changeSpeed(session: Session, by: 1 | -1): void {
  const speed = session.lab.get()?.speed ?? 1
  const index = allSpeeds.indexOf(speed === 0 ? resumeSpeedStore(session).getState().speed : speed)
  const next = allSpeeds[Math.min(allSpeeds.length - 1, Math.max(0, index + by))]
  if (next !== undefined) setSpeed(session, next)
}

/** Pauses the clock, or resumes it at its previous speed. */
export function togglePause(session: Session): void {
  const lab = session.lab.get()
  if (!lab) return
  if (lab.speed === 0 && !isFastForwarding(lab))
    setSpeed(session, resumeSpeedStore(session).getState().speed)
  else {
    if (isFastForwarding(lab)) session.engine.lab.cancel()
    void stopClock(session)
  }
}
