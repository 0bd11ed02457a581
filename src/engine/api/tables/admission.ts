// Table printers for admission webhooks and policies, after Kubernetes'
// `pkg/printers/internalversion`.
import type {
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  MutatingWebhookConfiguration,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
  ValidatingWebhookConfiguration,
} from '../generated/admissionregistration-v1'
import { formatSelectorAsGo } from '../machinery/go-selector'
import { AGE, age, integer, NAME, type Printer, printer, text } from './column'

const UNSET = '<unset>'

const WEBHOOKS = printer<MutatingWebhookConfiguration | ValidatingWebhookConfiguration>(
  [NAME, integer('Webhooks', 'How many webhooks are asked.'), AGE],
  (configuration, now) => [
    configuration.metadata.name,
    (configuration.webhooks ?? []).length,
    age(configuration, now),
  ],
)

const PARAM_KIND = text('ParamKind', 'The kind of the objects that hold parameters.')

const VALIDATING_POLICY = printer<ValidatingAdmissionPolicy>(
  [NAME, integer('Validations', 'How many rules are checked.'), PARAM_KIND, AGE],
  (policy, now) => [
    policy.metadata.name,
    (policy.spec?.validations ?? []).length,
    paramKind(policy),
    age(policy, now),
  ],
)

const MUTATING_POLICY = printer<MutatingAdmissionPolicy>(
  [NAME, integer('Mutations', 'How many changes are made.'), PARAM_KIND, AGE],
  (policy, now) => [
    policy.metadata.name,
    (policy.spec?.mutations ?? []).length,
    paramKind(policy),
    age(policy, now),
  ],
)

function paramKind({ spec }: ValidatingAdmissionPolicy | MutatingAdmissionPolicy): string {
  const { apiVersion = '', kind = '' } = spec?.paramKind ?? {}
  return spec?.paramKind ? `${apiVersion}/${kind}` : UNSET
}

const POLICY_BINDING = printer<ValidatingAdmissionPolicyBinding | MutatingAdmissionPolicyBinding>(
  [
    NAME,
    text('PolicyName', 'The policy that is put to use.'),
    text('ParamRef', 'Which objects hold the parameters.'),
    AGE,
  ],
  (binding, now) => {
    const { name, namespace, selector } = binding.spec?.paramRef ?? {}
    const chosen = selector ? formatSelectorAsGo(selector) : UNSET
    return [
      binding.metadata.name,
      binding.spec?.policyName ?? '',
      name ? `${namespace || '*'}/${name}` : chosen,
      age(binding, now),
    ]
  },
)

const group = 'admissionregistration.k8s.io'

export const ADMISSION_PRINTERS: { readonly [kind: string]: Printer } = {
  [`${group}/MutatingWebhookConfiguration`]: WEBHOOKS,
  [`${group}/ValidatingWebhookConfiguration`]: WEBHOOKS,
  [`${group}/ValidatingAdmissionPolicy`]: VALIDATING_POLICY,
  [`${group}/ValidatingAdmissionPolicyBinding`]: POLICY_BINDING,
  [`${group}/MutatingAdmissionPolicy`]: MUTATING_POLICY,
  [`${group}/MutatingAdmissionPolicyBinding`]: POLICY_BINDING,
}
