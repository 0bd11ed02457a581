// The kinds of API Priority and Fairness (`pkg/apis/flowcontrol/validation`).
import type {
  FlowSchema,
  LimitedPriorityLevelConfiguration,
  PolicyRulesWithSubjects,
  PriorityLevelConfiguration,
  QueuingConfiguration,
} from '../../generated/flowcontrol-v1'
import {
  type FieldError,
  forbidden,
  invalid,
  notSupported,
  Path,
  required,
} from '../../machinery/field'
import { fillUnset, mapField, put } from '../copy-on-write'
import { type KindStrategy, strategyOf } from '../strategy'

const SPEC = Path.of('spec')
const PRECEDENCE = SPEC.child('matchingPrecedence')
const precedenceMax = 10_000
const queuesMax = 10_000_000
/** The field of a FlowSchema subject that must be set for each subject kind. */
const SUBJECT_FIELDS = { Group: 'group', ServiceAccount: 'serviceAccount', User: 'user' } as const

export const flowSchemaStrategy: KindStrategy<FlowSchema> = strategyOf<FlowSchema>({
  namespaced: false,
  hasStatus: true,
  hasGeneration: true,
  defaults: (schema) =>
    mapField(schema, 'spec', (spec) =>
      put(spec, 'matchingPrecedence', spec.matchingPrecedence || 1000),
    ),
  validate({ metadata, spec }, errors) {
    const precedence = spec?.matchingPrecedence ?? 0
    if (precedence <= 0) errors.push(invalid(PRECEDENCE, precedence, 'must be a positive value'))
    if (precedence > precedenceMax) {
      errors.push(invalid(PRECEDENCE, precedence, `must not be greater than ${precedenceMax}`))
    }
    if (precedence === 1 && metadata.name !== 'exempt') {
      const detail = "only the schema named 'exempt' may have matchingPrecedence 1"
      errors.push(invalid(PRECEDENCE, precedence, detail))
    }
    const method = spec?.distinguisherMethod
    if (method && method.type !== 'ByNamespace' && method.type !== 'ByUser') {
      const at = SPEC.child('distinguisherMethod', 'type')
      errors.push(notSupported(at, method, ['ByNamespace', 'ByUser']))
    }
    if (!spec?.priorityLevelConfiguration?.name) {
      const at = SPEC.child('priorityLevelConfiguration', 'name')
      errors.push(required(at, 'must reference a priority level'))
    }
    spec?.rules?.forEach((rule, i) => {
      validateRule(rule, SPEC.child('rules').index(i), errors)
    })
  },
})

function validateRule(rule: PolicyRulesWithSubjects, path: Path, errors: FieldError[]): void {
  const subjects = path.child('subjects')
  if (!rule.subjects?.length) {
    errors.push(required(subjects, 'subjects must contain at least one value'))
  }
  rule.subjects?.forEach((subject, i) => {
    const expectedField = SUBJECT_FIELDS[subject.kind as keyof typeof SUBJECT_FIELDS]
    const at = subjects.index(i)
    if (!expectedField) {
      errors.push(notSupported(at.child('kind'), subject.kind, Object.keys(SUBJECT_FIELDS)))
      return
    }
    for (const [kind, field] of Object.entries(SUBJECT_FIELDS)) {
      if (field === expectedField) {
        if (!subject[field]) {
          errors.push(
            required(at.child(field), `${field} is required when subject kind is '${kind}'`),
          )
        }
      } else if (subject[field]) {
        const detail = `${field} is forbidden when subject kind is not '${kind}'`
        errors.push(forbidden(at.child(field), detail))
      }
    }
  })
  if (rule.resourceRules?.length || rule.nonResourceRules?.length) return
  const detail = 'at least one of resourceRules and nonResourceRules has to be non-empty'
  errors.push(required(path, detail))
}

export const priorityLevelStrategy: KindStrategy<PriorityLevelConfiguration> =
  strategyOf<PriorityLevelConfiguration>({
    namespaced: false,
    hasStatus: true,
    hasGeneration: true,
    defaults: (level) =>
      mapField(level, 'spec', (spec) =>
        mapField(mapField(spec, 'limited', limitedDefaults), 'exempt', (exempt) =>
          fillUnset(exempt, { nominalConcurrencyShares: 0, lendablePercent: 0 }),
        ),
      ),
    validate({ metadata, spec }, errors) {
      const { type = '', limited, exempt } = spec ?? {}
      if ((metadata.name === 'exempt') !== (type === 'Exempt')) {
        const detail = "must be 'Exempt' if and only if `name` is 'exempt'"
        errors.push(invalid(SPEC.child('type'), type, detail))
      }
      const at = SPEC.child('limited')
      if (type === 'Exempt') {
        if (limited) errors.push(forbidden(at, 'must be nil if the type is not Limited'))
      } else if (type === 'Limited') {
        if (exempt) {
          errors.push(forbidden(SPEC.child('exempt'), 'must be nil if the type is Limited'))
        }
        if (limited) validateLimited(limited, at, errors)
        else errors.push(required(at, 'must not be empty when type is Limited'))
      } else errors.push(notSupported(SPEC.child('type'), type, ['Exempt', 'Limited']))
    },
  })

function limitedDefaults(
  limited: LimitedPriorityLevelConfiguration,
): LimitedPriorityLevelConfiguration {
  const next = fillUnset(limited, { nominalConcurrencyShares: 30, lendablePercent: 0 })
  return mapField(next, 'limitResponse', (response) =>
    mapField(response, 'queuing', ({ handSize, queues, queueLengthLimit }) => ({
      handSize: handSize || 8,
      queues: queues || 64,
      queueLengthLimit: queueLengthLimit || 50,
    })),
  )
}

function validateLimited(
  limited: LimitedPriorityLevelConfiguration,
  path: Path,
  errors: FieldError[],
): void {
  const { nominalConcurrencyShares: shares = 0, limitResponse, lendablePercent = 0 } = limited
  if (shares < 0) {
    const at = path.child('nominalConcurrencyShares')
    errors.push(invalid(at, shares, 'must be a non-negative integer'))
  }
  const { type = '', queuing } = limitResponse ?? {}
  const at = path.child('limitResponse')
  const when = 'if limited.limitResponse.type is'
  if (type === 'Reject') {
    if (queuing) errors.push(forbidden(at.child('queuing'), `must be nil ${when} not Limited`))
  } else if (type === 'Queue') {
    if (queuing) validateQueuing(queuing, at.child('queuing'), errors)
    else errors.push(required(at.child('queuing'), `must not be empty ${when} Limited`))
  } else errors.push(notSupported(at.child('type'), type, ['Queue', 'Reject']))
  if (lendablePercent < 0 || lendablePercent > 100) {
    const detail = 'must be between 0 and 100, inclusive'
    errors.push(invalid(path.child('lendablePercent'), lendablePercent, detail))
  }
}

function validateQueuing(queuing: QueuingConfiguration, path: Path, errors: FieldError[]): void {
  const { queues = 0, handSize = 0, queueLengthLimit: length = 0 } = queuing
  if (length <= 0) errors.push(invalid(path.child('queueLengthLimit'), length, 'must be positive'))
  if (queues <= 0) errors.push(invalid(path.child('queues'), queues, 'must be positive'))
  else if (queues > queuesMax) {
    errors.push(invalid(path.child('queues'), queues, `must not be greater than ${queuesMax}`))
  }
  if (handSize <= 0) errors.push(invalid(path.child('handSize'), handSize, 'must be positive'))
  else if (handSize > queues) {
    const detail = `should not be greater than queues (${queues})`
    errors.push(invalid(path.child('handSize'), handSize, detail))
  }
}
