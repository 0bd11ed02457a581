// The audit flags of kube-apiserver: upstream's `AuditOptions`.

import { aggregateMessages, fieldErrorText } from '../../../api/machinery/field'
import { ConfigError, decodeConfig, wrapErrors } from '../../../api/schema/config-file'
import { Auditor, type AuditSink } from '../../../control-plane/apiserver/audit/auditor'
import {
  type AuditPolicy,
  policyFields,
  validatePolicy,
} from '../../../control-plane/apiserver/audit/policy'
import { reportNotice } from '../../../sim/notices'
import { ignoredGap } from '../../../std/gap'
import type { ComponentFlags } from '../flags'
import { AuditLogFile } from './audit-log-file'
import { readFile, type Startup } from './startup'

/** Smaller than in a file, because the simulation's trace also keeps each line. */
const stdoutEventLengthMax = 16 * 1024

/** Undefined if no event is recorded. Throws a `ConfigError` for a bad flag, policy or log path. */
export function loadAuditor(startup: Startup): Auditor | undefined {
  const { env, flags } = startup
  const policyPath = flags.text('audit-policy-file')
  const logPath = flags.text('audit-log-path')
  if (logPath) validateLogFlags(flags)
  const policy = policyPath && loadPolicy(startup, policyPath)
  const sink = logPath && openSink(startup, logPath)
  return policy && sink ? new Auditor(env, policy, sink) : undefined
}

function validateLogFlags(flags: ComponentFlags): void {
  const choices = { mode: ['batch', 'blocking', 'blocking-strict'], format: ['legacy', 'json'] }
  for (const [name, allowed] of Object.entries(choices)) {
    const value = flags.text(`audit-log-${name}`)
    if (value === undefined || allowed.includes(value)) continue
    throw new ConfigError(`invalid audit log ${name} ${value}, allowed ${name}s are "${allowed}"`)
  }
  for (const name of ['audit-log-maxage', 'audit-log-maxbackup', 'audit-log-maxsize']) {
    const value = flags.number(name) ?? 0
    if (value < 0) throw new ConfigError(`--${name} ${value} can't be a negative number`)
  }
}

function loadPolicy(startup: Startup, path: string): AuditPolicy {
  const prefix = 'loading audit policy file'
  const text = readFile(
    startup,
    path,
    (error) => `${prefix}: failed to read file path "${path}": ${error}`,
  )
  const warning = 'W reader.go:82] Audit policy contains errors, falling back to lenient decoding'
  const decode = () =>
    decodeConfig<AuditPolicy>(text, {
      kind: 'Policy',
      apiVersions: ['audit.k8s.io/v1'],
      fields: policyFields,
      onUnknownFields: (message) => startup.env.note('program.output', `${warning}: ${message}`),
    })
  const suffix = `: from file ${path}`
  const policy = wrapErrors(`${prefix}: failed decoding`, decode, suffix)
  const errors = validatePolicy(policy).map(fieldErrorText)
  if (errors.length === 0 && !policy.rules?.length)
    errors.push('loaded illegal policy with 0 rules')
  if (errors.length > 0) throw new ConfigError(`${prefix}: ${aggregateMessages(errors)}${suffix}`)
  return policy
}

/** Undefined if the log would be in the container's own files, which no shell can read. */
function openSink({ env, flags, hostPathOf }: Startup, path: string): AuditSink | undefined {
  const write = (line: string) => env.note('program.output', line)
  if (path === '-' || path === '/dev/stdout') return { eventLengthMax: stdoutEventLengthMax, write }
  const hostPath = hostPathOf?.(path)
  if (!hostPath) {
    reportNotice(
      env,
      ignoredGap(
        'option',
        '--audit-log-path',
        `Kubarium discards the audit log, because ${path} isn't in a hostPath volume`,
      ),
    )
    return undefined
  }
  const file = new AuditLogFile(env, hostPath, {
    sizeMiB: flags.number('audit-log-maxsize') ?? 100,
    backups: flags.number('audit-log-maxbackup') ?? 100,
    ageDays: flags.number('audit-log-maxage') ?? 366,
  })
  const error = hostPathOf?.(path, 'write') ? file.open() : 'read-only file system'
  if (error) throw new ConfigError(`ensureLogFile: open ${path}: ${error}`)
  return file
}
