// `kubectl certificate approve` and `deny`. Mirrors `CertificateOptions.modifyCertificateCondition`
// in k8s.io/kubectl.
import type {
  CertificateSigningRequest,
  CertificateSigningRequestCondition,
} from '../../../api/generated/certificates-v1'
import { formatTime } from '../../../api/machinery/time'
import { resourcePath } from '../../../api/object'
import type { Task } from '../../../sim/task'
import { CliFailure } from '../../cobra/failure'
import type { Call, Command } from '../call'
import { interfaceOf } from '../interface/interface'
import { ObjectPrinter } from '../printers/print-objects'
import { manifestTargets } from '../select'

interface CsrDecision {
  readonly type: 'Approved' | 'Denied'
  readonly reason: string
  readonly operation: string
}

const decisionCommand = (name: string, { type, reason, operation }: CsrDecision): Command => ({
  ...interfaceOf(`certificate ${name}`),
  *run(call) {
    const names = yield* csrNames(call)
    if (names.length === 0) {
      throw new CliFailure('one or more CSRs must be specified as <name> or -f <filename>')
    }
    const printer = new ObjectPrinter(call, { operation })
    const resource = yield* call.client.resource('certificatesigningrequests')
    for (const csrName of names) {
      const csr = yield* call.client.get<CertificateSigningRequest>(resource, { name: csrName })
      const conditions = csr.status?.conditions ?? []
      const opposite = type === 'Approved' ? 'Denied' : 'Approved'
      if (conditions.some((condition) => condition.type === opposite)) {
        throw new CliFailure(`certificate signing request "${csrName}" is already ${opposite}`)
      }
      const hasCondition = conditions.some((condition) => condition.type === type)
      if (hasCondition && !call.flags.is('force')) {
        yield* printer.print({ ...csr, kind: resource.kind })
        continue
      }
      const now = formatTime(call.env.now())
      const condition: CertificateSigningRequestCondition = {
        type,
        status: 'True',
        reason,
        message: `This CSR was ${type.toLowerCase()} by kubectl certificate ${name}.`,
        lastUpdateTime: now,
      }
      const others = conditions.filter((condition) => condition.type !== type)
      const changed = yield* call.client.request<CertificateSigningRequest>({
        method: 'PUT',
        path: resourcePath(resource, { name: csrName, subresource: 'approval' }),
        body: { ...csr, status: { ...csr.status, conditions: [...others, condition] } },
      })
      yield* printer.print(changed)
    }
  },
})

function* csrNames(call: Call): Task<readonly string[]> {
  const fileTargets = yield* manifestTargets(call, call.flags.list('filename'))
  const names = call.args.map((arg) => arg.replace(/^(csr|certificatesigningrequest[\w.]*)\//, ''))
  return [...names, ...fileTargets.map(({ name }) => name)]
}

export const certificate: Command = {
  ...interfaceOf('certificate'),
  commands: [
    decisionCommand('approve', {
      type: 'Approved',
      reason: 'KubectlApprove',
      operation: 'approved',
    }),
    decisionCommand('deny', { type: 'Denied', reason: 'KubectlDeny', operation: 'denied' }),
  ],
}
