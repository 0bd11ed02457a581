// Lists the stages of a request in the order of upstream's handler chain, from the request's trace.
import type { AdmissionEntry, Credential, RequestTrace } from '../../api/request-trace'
import type { Refusal, Write } from '../../client/causes'
import type { RequestStage } from '../../lab/story'
import { formatList } from '../../lab/words'
import type { Step } from '../../sim/causes'
import { admissionItems } from './admission-items'

/** The stages of a write. Validating admission comes after validation. */
const writeStages = [
  'Authentication',
  'Authorization',
  'Mutating admission',
  'Validation',
  'Validating admission',
  'etcd',
] as const

/** The checks that are listed only if they refuse, each with the stage that it precedes. */
const otherChecks = {
  Decoding: 'Mutating admission',
  'The field ownership check': 'Mutating admission',
  'The escalation check': 'Validation',
  'The disruption budget check': 'etcd',
  "Kubarium's pod limit": 'etcd',
} as const

type WriteStage = (typeof writeStages)[number]
type StageName = WriteStage | keyof typeof otherChecks

const credentialTexts: { readonly [credential in Credential]: string } = {
  certificate: 'The client certificate belongs to',
  serviceAccountToken: 'The ServiceAccount token belongs to',
  bootstrapToken: 'The bootstrap token belongs to',
  none: 'Without credentials, the caller is',
}

/** Returns the stage that refused a request. `etcd` includes conflicts and missing objects. */
export function refusingStage({ status, trace, info }: Refusal): StageName {
  const { code, reason, message = '' } = status
  if (code === 401) return 'Authentication'
  if (code === 403 && !trace.authorization?.allowed) return 'Authorization'
  const denied = deniedEntry(trace)
  if (denied) return denied.phase === 'mutating' ? 'Mutating admission' : 'Validating admission'
  if (code === 400 || code === 413 || code === 415) return 'Decoding'
  if (code === 429 && info.subresource === 'eviction') return 'The disruption budget check'
  if (reason === 'Conflict' && message.startsWith('Apply failed'))
    return 'The field ownership check'
  if (code === 422) return 'Validation'
  if (code !== 403) return 'etcd'
  if (message.includes('attempting to grant RBAC permissions')) return 'The escalation check'
  if (message.includes('Kubarium')) return "Kubarium's pod limit"
  // ResourceQuota, the last validating plugin, runs as part of the transaction here.
  return / quota: /.test(message) ? 'Validating admission' : 'Validation'
}

function deniedEntry({ admission }: RequestTrace): AdmissionEntry | undefined {
  return admission.find(({ outcome }) => outcome === 'denied')
}

/** Returns the stages of a write that etcd stored. */
export function storedStages(step: Step, write: Write, trace: RequestTrace): RequestStage[] {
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
  const name = refusingStage(refusal)
  const isRead = /^(get|list|watch)$/.test(info.verb) || !info.isResource
  const all = isRead ? writeStages.slice(0, 2) : stagesFor(info.verb)
  const next = name in otherChecks ? otherChecks[name as keyof typeof otherChecks] : name
  const position = writeStages.indexOf(next as WriteStage)
  // A conflict or a missing object can end an update before admission.
  const isEarly = name === 'etcd' && (status.reason === 'NotFound' || status.reason === 'Conflict')
  const passed = all.filter((stage) => writeStages.indexOf(stage) < (isEarly ? 2 : position))
  const later = all.filter((stage) => writeStages.indexOf(stage) >= position && stage !== name)
  const items = name.endsWith('admission') ? [...admissionItemsOf(name, trace)] : []
  if (name === 'Validating admission' && !deniedEntry(trace))
    items.push('ResourceQuota stopped the request.')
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

function passedItems(name: WriteStage, trace: RequestTrace): readonly string[] {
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
