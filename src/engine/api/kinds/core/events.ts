// The Event strategies (`pkg/registry/core/event`, `pkg/apis/core/validation/events.go`).
import type { Event } from '../../generated/core-v1'
import type { Event as NewEvent } from '../../generated/events-v1'
import { type FieldError, invalid, Path, required } from '../../machinery/field'
import { isQualifiedName } from '../../machinery/names'
import { semanticEqual } from '../../machinery/semantic-equal'
import { FIELD_IMMUTABLE, reportInvalid } from '../checks'
import { type KindStrategy, strategyOf } from '../strategy'

/**
 * The validated fields of an Event, from either the core group or `events.k8s.io`, which name them
 * differently. Errors use the core group's field names, except for `controllerField`.
 */
interface EventFields {
  readonly namespace: string
  /** The namespace of the object that the Event is about. */
  readonly about: string
  readonly eventTime: unknown
  readonly controller: string
  readonly controllerField: string
  readonly instance: string
  readonly action: string
  readonly reason: string
  readonly message: string
}

const fieldLengthMax = 128
const messageMax = 1024

/**
 * Validates an Event. The reporting fields are required only with an `eventTime`, which legacy
 * clients don't send.
 */
function validateEvent(fields: EventFields, errors: FieldError[]): void {
  const { namespace, about, eventTime, controller, controllerField } = fields
  const matchesLegacyRule = about === '' ? namespace === 'default' : about === namespace
  const matchesNewRule = about !== '' || namespace === 'default' || namespace === 'kube-system'
  if (!(eventTime ? matchesNewRule : matchesLegacyRule)) {
    const at = Path.of('involvedObject', 'namespace')
    errors.push(invalid(at, about, 'does not match event.namespace'))
  }
  if (!eventTime) return
  const at = Path.of(controllerField)
  if (!controller) errors.push(required(at))
  reportInvalid(isQualifiedName(controller), controller, at, errors)
  checkRequiredString(fields.instance, fieldLengthMax, 'reportingInstance', errors)
  checkRequiredString(fields.action, fieldLengthMax, 'action', errors)
  checkRequiredString(fields.reason, fieldLengthMax, 'reason', errors)
  if (fields.message.length > messageMax)
    checkRequiredString(fields.message, messageMax, 'message', errors)
}

function checkRequiredString(text: string, max: number, field: string, errors: FieldError[]): void {
  if (text === '') errors.push(required(field))
  if (text.length > max) errors.push(invalid(field, '', `can have at most ${max} characters`))
}

/** The strategy for Events in the core group. */
export const eventStrategy: KindStrategy<Event> = strategyOf<Event>({
  allowCreateOnUpdate: true,
  validate(event, errors) {
    const fields = {
      namespace: event.metadata.namespace ?? '',
      about: event.involvedObject?.namespace ?? '',
      eventTime: event.eventTime,
      controller: event.reportingComponent ?? '',
      controllerField: 'reportingComponent',
      instance: event.reportingInstance ?? '',
      action: event.action ?? '',
      reason: event.reason ?? '',
      message: event.message ?? '',
    }
    validateEvent(fields, errors)
  },
})

/** The strategy for Events in `events.k8s.io`: the same objects, with stricter validation. */
export const newEventStrategy: KindStrategy<NewEvent> = strategyOf<NewEvent>({
  allowCreateOnUpdate: true,
  validate(event, errors) {
    validateNewEventFields(event, errors)
    if (!event.eventTime) errors.push(required('eventTime'))
    if (event.type !== 'Normal' && event.type !== 'Warning') {
      errors.push(invalid('type', '', `has invalid value: ${event.type ?? ''}`))
    }
    for (const [field, name] of deprecatedFields) {
      const value: unknown = event[field]
      const isSet = typeof value === 'object' ? Object.values(value ?? {}).some(Boolean) : value
      if (isSet) errors.push(invalid(name, '', 'needs to be unset'))
    }
  },
  validateUpdate(next, old, errors) {
    validateNewEventFields(next, errors)
    for (const [field, name] of immutableFields) {
      if (semanticEqual(next[field], old[field])) continue
      errors.push(invalid(name, next[field] ?? null, FIELD_IMMUTABLE))
    }
  },
})

/** The fields that a new Event must leave unset, each with its name in the core group. */
const deprecatedFields = [
  ['deprecatedFirstTimestamp', 'firstTimestamp'],
  ['deprecatedLastTimestamp', 'lastTimestamp'],
  ['deprecatedCount', 'count'],
  ['deprecatedSource', 'source'],
] as const

/** The fields that an Event update must not change, each with its name in the core group. */
const immutableFields = [
  ['regarding', 'involvedObject'],
  ['reason', 'reason'],
  ['note', 'message'],
  ['deprecatedSource', 'source'],
  ['deprecatedFirstTimestamp', 'firstTimestamp'],
  ['deprecatedLastTimestamp', 'lastTimestamp'],
  ['deprecatedCount', 'count'],
  ['type', 'type'],
  ['eventTime', 'eventTime'],
  ['action', 'action'],
  ['related', 'related'],
  ['reportingController', 'reportingController'],
  ['reportingInstance', 'reportingInstance'],
] as const

function validateNewEventFields(event: NewEvent, errors: FieldError[]): void {
  const fields = {
    namespace: event.metadata.namespace ?? '',
    about: event.regarding?.namespace ?? '',
    eventTime: event.eventTime,
    controller: event.reportingController ?? '',
    controllerField: 'reportingController',
    instance: event.reportingInstance ?? '',
    action: event.action ?? '',
    reason: event.reason ?? '',
    message: event.note ?? '',
  }
  validateEvent(fields, errors)
}
