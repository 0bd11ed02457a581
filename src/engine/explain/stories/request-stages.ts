// Lists the stages of a request in the order of upstream's handler chain, from the request's trace.
import {
  type Credential,
  type RequestTrace,
  type StageName,
  stageNames,
} from '../../api/request-trace'
import type { Refusal, Write } from '../../client/causes'
import type { RequestStage } from '../../lab/explanations/story'
import { formatList } from '../../lab/explanations/words'
import type { CauseStep } from '../../sim/causes'
import { admissionItems } from './admission-items'

/** The stages that are listed for every write. Any other stage is listed only if it refuses the request. */
const writeStages = [
  'Authentication',
  'Authorization',
  'Mutating admission',
  'Validation',
  'Validating admission',
  'etcd',
] as const

type WriteStage = (typeof writeStages)[number]

const credentialTexts: { readonly [credential in Credential]: string } = {
  certificate: 'The client certificate belongs to',
  serviceAccountToken: 'The ServiceAccount token belongs to',
  bootstrapToken: 'The bootstrap token belongs to',
  none: 'Without credentials, the caller is',
}

/** Returns the stages of a write that etcd stored. */
export function storedStages(step: CauseStep, write: Write, trace: RequestTrace): RequestStage[] {
  const verb = step.verb === 'evict' ? 'delete' : step.verb
  return stagesFor(verb).map((name) =>
    name === 'etcd'
      ? { name, outcome: 'passed', items: [`Committed as revision ${write.revision}.`] }
      : passedStage(name, trace),
  )
}

/** Returns the stages of a refused request: those it passed, the refusal, and those it didn't reach. */
export function refusedStages(refusal: Refusal): RequestStage[] {
  const { info, trace, status } = refusal
  const name = trace.stage
  const isRead = /^(get|list|watch)$/.test(info.verb) || !info.isResource
  const all = isRead ? writeStages.slice(0, 2) : stagesFor(info.verb)
  const offsetOf = (stage: StageName) => stageNames.indexOf(stage) - stageNames.indexOf(name)
  const passed = all.filter((stage) => offsetOf(stage) < 0 && trace.hasEntered(stage))
  const later = all.filter((stage) => offsetOf(stage) > 0)
  const items = name.endsWith('admission') ? admissionItemsOf(name, trace) : []
  return [
    ...passed.map((stage) => passedStage(stage, trace)),
    {
      name,
      outcome: 'refused',
      items,
      error: `${status.code} ${status.reason ?? ''}`.trim(),
      message: status.message,
    },
    ...later.map((stage): RequestStage => ({ name: stage, outcome: 'notReached', items: [] })),
  ]
}

/** A deletion has no object to validate. */
function stagesFor(verb: string): readonly WriteStage[] {
  return writeStages.filter((name) => name !== 'Validation' || !verb.startsWith('delete'))
}

function passedStage(name: WriteStage, trace: RequestTrace): RequestStage {
  return { name, outcome: 'passed', items: passedItems(name, trace) }
}

/** Describes what a stage before etcd did with a request that passed it. */
export function passedItems(name: StageName, trace: RequestTrace): readonly string[] {
  if (name === 'Authentication') return authenticationItems(trace)
  if (name === 'Authorization') return authorizationItems(trace)
  if (name === 'Validation') return ['The fields are valid.']
  const items = admissionItemsOf(name, trace)
  const effect = name === 'Mutating admission' ? 'changed' : 'objected to'
  return items.length > 0 ? items : [`No plugin, policy or webhook ${effect} it.`]
}

function admissionItemsOf(name: StageName, { admission }: RequestTrace): readonly string[] {
  const phase = name === 'Mutating admission' ? 'mutating' : 'validating'
  return admissionItems(admission.filter((entry) => entry.phase === phase))
}

function authenticationItems({ authentication, impersonated }: RequestTrace): readonly string[] {
  if (!authentication) return []
  const { caller, credential } = authentication
  const items = [`${credentialTexts[credential]} ${caller.user}${groupsText(caller.groups)}.`]
  if (!impersonated) return items
  return [
    ...items,
    `That user impersonates ${impersonated.user}${groupsText(impersonated.groups)}.`,
  ]
}

/** Omits `system:authenticated`, which every user with a credential is in. */
function groupsText(groups: readonly string[]): string {
  const named = groups.filter((group) => group !== 'system:authenticated')
  if (named.length === 0) return ''
  return `, in the ${named.length === 1 ? 'group' : 'groups'} ${formatList(named)}`
}

function authorizationItems(trace: RequestTrace): readonly string[] {
  const reason = trace.authorization?.reason
  if (reason) return [`${reason}.`]
  const { user = '', groups = [] } = trace.impersonated ?? trace.authentication?.caller ?? {}
  if (groups.includes('system:masters')) return ['The group system:masters may do everything.']
  return user.startsWith('system:node:') ? ['The Node authorizer allowed it.'] : []
}
