// Builds an app from named additions, for tests that need no text and no cluster.
import type { App, Offer, Plan } from '#manifest/additions/addition'
import { offersFor } from '#manifest/additions/offers'
import { applyPlan } from '#manifest/trial/edit-plan'
import { tryPlan } from '#manifest/trial/try-plan'

export const empty: App = {
  file: [],
  otherFiles: [],
  live: [],
  defaultNamespace: 'default',
  hasRemedies: true,
}

/** A step is an addition's id, with its target and its variant: `connection Deployment/my-app redis`. */
export function offerOf(app: App, step: string): Offer {
  const [id, target, variant] = step.split(' ')
  const index = app.file.findIndex(({ kind, metadata }) => `${kind}/${metadata.name}` === target)
  const offers = offersFor(app, target ? index : undefined)
  const offer = offers.find((one) => one.id === id && one.variant === variant)
  if (!offer) throw new Error(`"${step}" isn't offered`)
  return offer
}

/** Returns a step's plan after its trial. Throws the reason if the trial refuses it. */
export function triedPlan(app: App, step: string): Plan {
  const tried = tryPlan(app, offerOf(app, step).plan())
  if ('refusal' in tried) throw new Error(tried.refusal)
  return tried.plan
}

/** `steps` are separated by commas. */
export const appAfter = (steps: string, start = empty): App =>
  steps.split(/, ?/).reduce((app, step) => applyPlan(app, triedPlan(app, step)), start)
