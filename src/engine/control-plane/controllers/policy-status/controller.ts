import type { ValidatingAdmissionPolicy } from '../../../api/generated/admissionregistration-v1'
import { apiVersionOf, resourcePath } from '../../../api/object'
import { CUSTOMRESOURCEDEFINITIONS, VALIDATINGPOLICIES } from '../../../api/resources'
import { ignoreNotFound } from '../../../client/result'
import { type SyncResult, startWorkers, synced, WorkQueue } from '../../../client/work-queue'
import type { Task } from '../../../sim/task'
import type { Controller } from '../context'

const workers = 5

/**
 * Type-checks each generation of a ValidatingAdmissionPolicy, and reports the warnings in its
 * status. Upstream's `validatingadmissionpolicystatus.Controller`, which reads the schemas of
 * custom resources from the OpenAPI endpoint instead of an informer.
 */
export const policyStatusController: Controller = {
  name: 'validatingadmissionpolicy-status-controller',
  setup: (context) => {
    const client = context.client('validatingadmissionpolicy-status-controller')
    const policies = context.informer(VALIDATINGPOLICIES).store
    const crds = context.informer(CUSTOMRESOURCEDEFINITIONS).store
    const queue = new WorkQueue(context.env)
    const add = ({ metadata }: ValidatingAdmissionPolicy) => queue.add(metadata.name)
    policies.addHandler({ onAdd: add, onUpdate: add })
    function* sync(name: string): Task<SyncResult> {
      const { metadata, spec, status } = policies.get(name) ?? {}
      const observedGeneration = metadata?.generation ?? 0
      if (!spec || observedGeneration <= (status?.observedGeneration ?? 0)) return synced
      const warnings = context.cel().typeCheckPolicy(spec, [...crds.values()])
      context.env.causes.decide({ saw: 'saw a policy that it had not type-checked' })
      const written = yield* client.request({
        method: 'PATCH',
        path: resourcePath(VALIDATINGPOLICIES, { name, subresource: 'status' }),
        contentType: 'application/apply-patch+yaml',
        query: { fieldManager: 'validatingadmissionpolicy-status', force: 'true' },
        body: {
          apiVersion: apiVersionOf(VALIDATINGPOLICIES),
          kind: VALIDATINGPOLICIES.kind,
          metadata: { name },
          status: {
            observedGeneration,
            typeChecking: warnings.length > 0 ? { expressionWarnings: warnings } : {},
          },
        },
      })
      return ignoreNotFound(written)
    }
    return () => startWorkers(context.env, queue, workers, sync)
  },
}
