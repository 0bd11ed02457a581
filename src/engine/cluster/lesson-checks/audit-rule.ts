// Answers a check's `auditRule` from the policy that a running API server has loaded.
import { fail } from '../../api/cel/values'
import { requestInfo } from '../../api/machinery/request-info'
import type { ApiServer } from '../../control-plane/apiserver/server'
import type { Simulation } from '../../sim/simulation'

/** `request` is a method and a path, and its user is an ordinary one. */
export function findAuditRule(sim: Simulation, machine: string, request: string): object {
  const [, method, path] = /^([A-Z]+) (\/[^\s?]*)$/.exec(request) ?? []
  if (!method || !path) return fail(`"${request}" is not a request such as 'GET /api/v1/pods'`)
  const process = sim.machine(machine)?.process('kube-apiserver')
  const audit = process?.alive ? (process.program as ApiServer).audit : undefined
  if (!audit) return fail(`no API server on "${machine}" writes an audit log`)
  const user = { user: 'user', groups: ['system:authenticated'] }
  const { level = 'None', omitStages = [] } = audit.firstRule(requestInfo(method, path), user) ?? {}
  return { level, omitStages }
}
