// The fields outside pod specs that Kubarium stores and validates, but doesn't act on.
import {
  pullSecrets,
  type UnsimulatedFields,
  unsimulatedVolumes,
} from '#engine/api/kinds/pod/field-support'

const field = (path: string, sentence: string): UnsimulatedFields => ({ paths: [path], sentence })

const deviceFeatures = (prefix: string, names: readonly string[]) =>
  names.map((name) => field(`${prefix}.${name}`, 'The scheduler allocates devices without it.'))
const claimFeatures = (spec: string) =>
  deviceFeatures(`${spec}.devices.requests.exactly`, ['adminAccess', 'capacity'])

/**
 * The unsimulated fields of each kind. The path `kind` means that no component acts on the kind at all. Service's
 * fields apply only without a cloud provider. A test checks this table against the engine's source.
 */
export const notSimulated: ReadonlyMap<string, readonly UnsimulatedFields[]> = new Map(
  Object.entries({
    Service: [
      {
        paths: ['spec.type'],
        sentence:
          "There's no provider, so the Service gets no external address. Its node port works.",
        values: /^LoadBalancer$/,
      },
      field('spec.loadBalancerIP', "There's no provider to assign it."),
    ],
    PersistentVolume: [unsimulatedVolumes('spec')],
    ServiceAccount: [pullSecrets],
    VolumeAttributesClass: [field('kind', "The CSI driver can't modify volumes.")],
    DeviceClass: deviceFeatures('spec', ['extendedResourceName']),
    ResourceClaim: claimFeatures('spec'),
    ResourceClaimTemplate: claimFeatures('spec.spec'),
    ResourceSlice: [
      field('spec.driver', "No driver runs here, so a pod that gets these devices won't start."),
      ...deviceFeatures('spec', ['sharedCounters', 'devices.consumesCounters']),
      ...deviceFeatures('spec.devices', ['allowMultipleAllocations', 'bindingConditions']),
    ],
    FlowSchema: [field('kind', "Requests aren't limited by it.")],
    PriorityLevelConfiguration: [field('kind', "Requests aren't limited by it.")],
  }),
)
