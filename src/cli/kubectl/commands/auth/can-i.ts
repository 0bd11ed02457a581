// `kubectl auth can-i`. Mirrors `CanIOptions.RunAccessCheck` and `RunAccessList` in k8s.io/kubectl.
import type {
  SelfSubjectAccessReview,
  SelfSubjectAccessReviewSpec,
  SelfSubjectRulesReview,
} from '../../../../api/generated/authorization-v1'
import type { Task } from '../../../../sim/task'
import type { Call } from '../../call'
import type { Command } from '../../command'
import { findResource } from '../../discovery'
import { Failure } from '../../failure'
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
      if (args.length > 0) throw new Failure('list option must be specified with no arguments')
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
    throw new Failure(
      `you must specify two arguments: verb resource or verb resource/resourceName.\nSee '${call.path} -h' for help and examples.`,
    )
  }
  if (target.startsWith('/')) {
    if (subresource) throw new Failure('--subresource can not be used with NonResourceURL')
    if (!urlVerbs.includes(verb)) yield* warn(call, `verb '${verb}' is not a known verb`)
    return { nonResourceAttributes: { path: target, verb } }
  }
  if (!verbs.includes(verb)) yield* warn(call, `verb '${verb}' is not a known verb`)
  const [type = '', name = ''] = target.split('/')
  const found = type === '*' ? undefined : findResource(yield* call.client.resources(), type)
  if (!found && type !== '*') yield* warn(call, `the server doesn't have a resource type '${type}'`)
  if (found && !found.namespaced && !flags.is('all-namespaces')) {
    const groupSuffix = found.group ? ` in group '${found.group}'` : ''
    yield* warn(call, `resource '${found.resource}' is not namespace scoped${groupSuffix}`)
  }
  const [resource = '', ...group] = type.split('.')
  return {
    resourceAttributes: {
      ...(flags.is('all-namespaces') ? {} : { namespace: call.namespace }),
      verb,
      group: found?.group ?? (type === '*' ? '*' : group.join('.')),
      resource: found?.resource ?? resource,
      ...(subresource ? { subresource } : {}),
      ...(name ? { name } : {}),
    },
  }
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
    yield* call.printError(
      `warning: the list may be incomplete: ${status.evaluationError ?? ''}`.replace(/: $/, ''),
    )
  }
  const list = (values: readonly string[] = []) => `[${values.join(' ')}]`
  const resourceRows = status.resourceRules.flatMap(
    ({ apiGroups = [], resources = [], resourceNames, verbs: allowed }) =>
      apiGroups.flatMap((group) =>
        resources.map((resource) => [
          group === '' ? resource : `${resource}.${group}`,
          list(),
          list(resourceNames),
          list(allowed),
        ]),
      ),
  )
  const urlRows = status.nonResourceRules.map(({ nonResourceURLs, verbs: allowed }) => [
    '',
    list(nonResourceURLs),
    list(),
    list(allowed),
  ])
  const heading = ['Resources', 'Non-Resource URLs', 'Resource Names', 'Verbs']
  const rows = [...resourceRows.sort(([a = ''], [b = '']) => (a < b ? -1 : 1)), ...urlRows]
  const lines = call.flags.is('no-headers') ? rows : [heading, ...rows]
  yield* call.print(new TabWriter().text(lines))
}
