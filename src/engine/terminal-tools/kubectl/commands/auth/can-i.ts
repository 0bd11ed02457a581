// `kubectl auth can-i`. Mirrors `CanIOptions.RunAccessCheck` and `RunAccessList` in k8s.io/kubectl.
import type {
  SelfSubjectAccessReview,
  SelfSubjectAccessReviewSpec,
  SelfSubjectRulesReview,
} from '../../../../api/generated/authorization-v1'
import { findResource } from '../../../../client/discovery'
import type { Task } from '../../../../sim/task'
import { CliFailure } from '../../../cobra/failure'
import type { Call, Command } from '../../call'
import { ruleColumns, ruleRows } from '../../describers/access'
import { interfaceOf } from '../../interface/interface'
import { TabWriter } from '../../printers/tab-writer'

const verbs = [
  'get',
  'list',
  'watch',
  'create',
  'update',
  'patch',
  'delete',
  'deletecollection',
  '*',
  'use',
  'bind',
  'impersonate',
  'escalate',
  'approve',
  'sign',
  'attest',
]
const urlVerbs = ['get', 'put', 'post', 'head', 'options', 'delete', 'patch', '*']
const authorizationApiPath = '/apis/authorization.k8s.io/v1'

export const canI: Command = {
  ...interfaceOf('auth can-i'),
  *run(call) {
    const { flags, args } = call
    if (flags.is('list')) {
      if (flags.is('quiet') || flags.is('all-namespaces') || flags.text('subresource')) {
        const options = 'quiet, all-namespaces nor subresource options'
        throw new CliFailure(`list option can't be specified with neither ${options}`)
      }
      if (args.length > 0) throw new CliFailure('list option must be specified with no arguments')
      yield* listRules(call)
      return 0
    }
    const spec = yield* specOf(call)
    const { status } = yield* call.client.request<SelfSubjectAccessReview>({
      method: 'POST',
      path: `${authorizationApiPath}/selfsubjectaccessreviews`,
      body: {
        kind: 'SelfSubjectAccessReview',
        apiVersion: 'authorization.k8s.io/v1',
        metadata: {},
        spec,
      },
    })
    if (!flags.is('quiet')) yield* call.print(`${status.allowed ? 'yes' : formatDenial(status)}\n`)
    return status.allowed ? 0 : 1
  },
}

const formatDenial = ({ reason, evaluationError }: SelfSubjectAccessReview['status']) =>
  `no${reason ? ` - ${reason}` : ''}${evaluationError ? ` - ${evaluationError}` : ''}`

function* specOf(call: Call): Task<SelfSubjectAccessReviewSpec> {
  const { flags, args } = call
  const [verb = '', target = ''] = args
  const subresource = flags.text('subresource')
  if (args.length !== 2) {
    throw new CliFailure(
      `you must specify two arguments: verb resource or verb resource/resourceName.\nSee '${call.path} -h' for help and examples.`,
    )
  }
  if (target.startsWith('/')) {
    if (subresource) throw new CliFailure('--subresource can not be used with NonResourceURL')
    if (!urlVerbs.includes(verb)) yield* warn(call, `verb '${verb}' is not a known verb`)
    return { nonResourceAttributes: { path: target, verb } }
  }
  const [type = '', ...nameParts] = target.split('/')
  const name = nameParts.join('/')
  const found = yield* resolveResource(call, type)
  if (found && !found.namespaced && !flags.is('all-namespaces')) {
    yield* warn(call, `resource '${found.resource}' is not namespace scoped${inGroup(found.group)}`)
  }
  if (!verbs.includes(verb)) yield* warn(call, `verb '${verb}' is not a known verb`)
  return {
    resourceAttributes: {
      ...(flags.is('all-namespaces') ? {} : { namespace: call.namespace }),
      verb,
      group: found?.group ?? '',
      resource: found?.resource ?? type,
      ...(subresource ? { subresource } : {}),
      ...(name ? { name } : {}),
    },
  }
}

const inGroup = (group: string) => (group ? ` in group '${group}'` : '')

/** Looks a resource up in discovery. Undefined if it is a wildcard or isn't served. */
function* resolveResource(call: Call, type: string): Task<ReturnType<typeof findResource>> {
  if (type === '*') return undefined
  const found = findResource(yield* call.client.resources(), type.toLowerCase())
  const [resource = '', ...group] = type.toLowerCase().split('.')
  // Users and groups aren't API resources, but rules for impersonation name them.
  if (!found && type !== 'users' && type !== 'groups') {
    const missing = `'${resource}'${inGroup(group.join('.'))}`
    yield* warn(call, `the server doesn't have a resource type ${missing}`)
  }
  return found
}

const warn = (call: Call, text: string) => call.printError(`Warning: ${text}\n`)

function* listRules(call: Call): Task<void> {
  const { status } = yield* call.client.request<SelfSubjectRulesReview>({
    method: 'POST',
    path: `${authorizationApiPath}/selfsubjectrulesreviews`,
    body: {
      kind: 'SelfSubjectRulesReview',
      apiVersion: 'authorization.k8s.io/v1',
      metadata: {},
      spec: { namespace: call.namespace },
    },
  })
  if (status.incomplete) {
    yield* call.printError(`Warning: the list may be incomplete: ${status.evaluationError}`)
  }
  const rows = ruleRows([...status.resourceRules, ...status.nonResourceRules])
  const lines = call.flags.is('no-headers') ? rows : [ruleColumns, ...rows]
  yield* call.print(new TabWriter().text(lines))
}
