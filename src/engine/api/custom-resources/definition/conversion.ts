// Defaults and validates a CRD's `spec.conversion`: apiextensions-apiserver's
// `validateCustomResourceConversion`. The errors have the field names of upstream's internal type.
import type { CustomResourceConversion } from '../../generated/apiextensions-v1'
import { checkOneOf } from '../../kinds/checks'
import { validateClientConfig } from '../../kinds/cluster/webhooks'
import { type FieldError, forbidden, invalid, Path, required } from '../../machinery/field'

const CONVERSION = Path.of('spec', 'conversion')
const CLIENT_CONFIG = CONVERSION.child('webhookClientConfig')
const REVIEW_VERSIONS = CONVERSION.child('conversionReviewVersions')
const STRATEGIES = ['None', 'Webhook']

/** The versions of ConversionReview that the API server can send. */
export const reviewVersions: readonly string[] = ['v1', 'v1beta1']

export function withConversionDefaults(
  conversion: CustomResourceConversion = { strategy: 'None' },
): CustomResourceConversion {
  const { webhook } = conversion
  const service = webhook?.clientConfig?.service
  if (!webhook || !service || service.port !== undefined) return conversion
  const clientConfig = { ...webhook.clientConfig, service: { ...service, port: 443 } }
  return { ...conversion, webhook: { ...webhook, clientConfig } }
}

export function validateConversion(
  conversion: CustomResourceConversion,
  errors: FieldError[],
): void {
  const { strategy } = conversion
  const { clientConfig, conversionReviewVersions: versions = [] } = conversion.webhook ?? {}
  const at = CONVERSION.child('strategy')
  checkOneOf(strategy, STRATEGIES, at, errors)
  if (strategy !== 'Webhook') {
    const detail = 'should not be set when strategy is not set to Webhook'
    if (clientConfig) errors.push(forbidden(CLIENT_CONFIG, detail))
    if (versions.length > 0) errors.push(forbidden(REVIEW_VERSIONS, detail))
    return
  }
  if (clientConfig) validateClientConfig(clientConfig, CLIENT_CONFIG, errors)
  else errors.push(required(CLIENT_CONFIG, 'required when strategy is set to Webhook'))
  for (const [i, version] of versions.entries()) {
    if (versions.indexOf(version) === i) continue
    errors.push(invalid(REVIEW_VERSIONS.index(i), version, 'duplicate version'))
  }
  if (versions.length === 0) errors.push(required(REVIEW_VERSIONS))
  else if (!versions.some((version) => reviewVersions.includes(version))) {
    const detail = `must include at least one of ${reviewVersions.join(', ')}`
    errors.push(invalid(REVIEW_VERSIONS, versions, detail))
  }
}
